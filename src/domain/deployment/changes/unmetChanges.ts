/** Finds overrides that Redis accepts, but that the resulting layout can never satisfy. */
import { pluralize } from '../../../util/text/format.ts';
import { nodesInScope, settingOnNode, withoutScope } from '../changeScope.ts';
import type { Deployment } from '../deployment.ts';
import type { Change } from '../loadOptions.ts';
import { placementOf } from '../placement.ts';

interface UnmetChange {
  readonly change: Change;
  readonly message: string;
}

/** The changes of some nodes that a later, wider one undoes. */
function overriddenChanges(deployment: Deployment, changes: readonly Change[]): UnmetChange[] {
  return changes.flatMap((change, index) => {
    const nodes = nodesInScope(change.name, deployment);
    const covers = ({ name }: Change): boolean | undefined =>
      nodes?.every((node) => settingOnNode(name, node, deployment) === withoutScope(change.name));
    const later = changes.slice(index + 1).findLast(covers);
    if (later === undefined || later.name === change.name) return [];
    return {
      change,
      message: `the later change of ${later.name} overrides this one; to keep it, give it last`,
    };
  });
}

/** `deployment` is the result of `changes`. */
export function unmetChanges(deployment: Deployment, changes: readonly Change[]): UnmetChange[] {
  const { redis, sentinels } = deployment;
  const blame = (names: readonly string[], message: string): UnmetChange[] => {
    const change = changes.findLast(({ name }) => names.includes(withoutScope(name)));
    return change === undefined ? [] : [{ change, message }];
  };
  const quorum = Math.max(
    0,
    ...sentinels.flatMap(({ config }) => config.masters.map((master) => master.quorum)),
  );
  const minReplicas = Math.max(
    0,
    ...redis.map(({ config }) => (config.minReplicasMaxLagSec === 0 ? 0 : config.minReplicasToWrite)),
  );
  const replicas = redis.length - 1;
  const hosts = placementOf(deployment).hosts.length;
  return [
    ...overriddenChanges(deployment, changes),
    ...(quorum > sentinels.length
      ? blame(
          ['quorum', 'sentinels'],
          `quorum ${quorum} can never be reached with ${pluralize(sentinels.length, 'Sentinel')}`,
        )
      : []),
    ...(minReplicas > replicas
      ? blame(
          ['min-replicas-to-write', 'replicas'],
          `min-replicas-to-write ${minReplicas} can never be met with ${pluralize(replicas, 'replica')}`,
        )
      : []),
    ...blame(
      ['hosts', 'machines'],
      `there are nodes for only ${pluralize(hosts, 'host')}, so the other hosts stay empty`,
    ).filter(({ change }) => Number(change.value) > hosts),
  ];
}
