/** The common expectation that a group has one writable master. */
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { rootsByServer } from '../../../src/simulation/run/nodeRoles.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { runningServers } from '../../world/clusterQueries.ts';

const noManualRoles: Precondition<[Scenario]> = {
  name: 'no-manual-roles',
  text: 'No operator sends REPLICAOF.',
  holds: ({ timeline }) =>
    !timeline.some(({ verb }) => verb.do === 'command' && /^(REPLICAOF|SLAVEOF)$/i.test(verb.words[0] ?? '')),
};

function checkSplitBrain(scope: PropertyScope): void {
  const { cluster } = scope;
  if (!noManualRoles.holds(cluster.scenario)) return;
  const groups = rootsByServer(cluster);
  const checkWritable = () => {
    const writable = new Map<string, string>();
    for (const { process, state } of runningServers(cluster)) {
      if (state.config.replicaof !== null || state.fenced || state.load !== null) continue;
      const group = groups.get(process.name)!;
      const other = writable.get(group);
      if (other !== undefined) scope.fail(`${other} and ${process.name} both accept writes`);
      writable.set(group, process.name);
    }
  };
  scope.on(['role-changed', 'writes-accepted', 'ready', 'loaded'], ({ event }) => {
    if (event === 'role-changed') scope.markExercised();
    checkWritable();
  });
  scope.afterAction(() => {
    checkWritable();
  });
}

export const oneWritableMaster = defineProperty({
  name: 'one-writable-master',
  statement: 'At most one server in a group accepts writes at a time (no split brain).',
  preconditions: [noManualRoles],
  parameters: ['min-replicas-to-write', 'min-replicas-max-lag'],
  exercisedWhen: 'a server changed its role',
  rules: ['R-LOSS-3', 'R-LOSS-5', 'R-SENT-3', 'S-ROLE-5'],
  holds: false,
  counterexample: 'one-writable-master',
  check: checkSplitBrain,
});
