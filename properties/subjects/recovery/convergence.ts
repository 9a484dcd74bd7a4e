/** Liveness after the repair: the connected set of a group agrees on one master, which its replicas follow. */

import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import {
  commandsUndone,
  connectedMajority,
  PHASE_PRECONDITIONS,
  roomForWrites,
} from './phasePreconditions.ts';
import { onRepairedPhase, type RepairedPhase } from './repairedPhase.ts';
import { MAX_GAP_MS, recoveryLimitMs, resumedMsOf } from './writesResume.ts';

function roleProblemsOf({ cluster, group, servers, voters }: RepairedPhase): string[] {
  const masters = servers.filter(({ state }) => state.config.replicaof === null).map(({ name }) => name);
  const problems: string[] = [];
  for (const { name, process, state } of servers) {
    if (masters.includes(name)) continue;
    const upstream =
      cluster.world.state.processes[process.ends[state.link.connection ?? 0]?.peer.process ?? -1]?.name;
    if (state.link.phase !== 'connected') problems.push(`${name} is not connected to its master`);
    else if (upstream !== undefined && !masters.includes(upstream))
      problems.push(`${name} follows the replica ${upstream}`);
  }
  if (masters.length !== 1)
    problems.push(
      `${masters.length} masters in the group of ${group.master}${masters.length === 0 ? '' : ` (${masters.join(', ')})`}`,
    );
  for (const { name, master, announced, downForMs } of voters) {
    const reported = announced || master.address.hostname;
    if (!masters.includes(announced)) problems.push(`${name} reports ${reported} as master of ${group.name}`);
    if (downForMs(master) > MAX_GAP_MS) problems.push(`${name} marks ${reported} as down`);
  }
  return problems;
}

function entryProblemsOf({ cluster, history, servers, voters }: RepairedPhase): string[] {
  const wasToggled = cluster.scenario.timeline.some(
    ({ verb }) => verb.do === 'command' && /announce-hostnames/i.test(verb.words.join()),
  );
  return voters.flatMap(({ name, state, entriesOf, downForMs }) =>
    [...voters, ...servers].flatMap((node) => {
      const count = entriesOf(node.name).filter((entry) => downForMs(entry) <= MAX_GAP_MS).length;
      // S-HOST-4, S-HOST-7: a hostname and an address can be two entries.
      const mayRepeat = history.mayHaveLostEntries || state.announceHostnames || wasToggled;
      return node.name === name || count === 1 || (count > 1 && mayRepeat)
        ? []
        : `${name} has ${count} working entries for ${node.name}`;
    }),
  );
}

function checkConvergence(
  scope: PropertyScope,
  preconditions: readonly Precondition<[RepairedPhase]>[],
): void {
  onRepairedPhase(scope, preconditions, (phase, metSinceMs) => {
    const recoveredMs = metSinceMs + recoveryLimitMs(scope.cluster.scenario.deployment);
    if (metSinceMs > phase.fromMs && recoveredMs > phase.nowMs) return;
    const roleProblems = roleProblemsOf(phase);
    const problems = [
      ...(roleProblems.length > 0 ? roleProblems : entryProblemsOf(phase)),
      ...phase.clients
        .filter((client) => resumedMsOf(scope, client) === Infinity)
        .map(({ name }) => `${name} had no write acknowledged in the last 10 s`),
    ];
    scope.assert(problems.length === 0, problems.join('; '));
  });
}

const SHARED_FIELDS = {
  precondition: 'healed',
  parameters: ['down-after-milliseconds', 'failover-timeout', 'min-replicas-to-write'],
  formula:
    '90 s + 2 × down-after-milliseconds + 10 × failover-timeout after the last action, and the limit of writes-resume after an unmet precondition; each Sentinel has a working entry for each node, and a second only after announcing hostnames or a failed lookup',
  exercisedWhen: 'the run had faults, and lasted beyond the limit',
} as const;

export const convergence = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence',
  dependsOnSettings: true,
  statement:
    'The nodes that stay connected and undisturbed end with one master. Their Sentinels report it, their replicas follow it, and writes succeed.',
  preconditions: PHASE_PRECONDITIONS,
  rules: ['S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6', 'S-SWITCH-2', 'S-ELECT-7'],
  check: (scope) => checkConvergence(scope, PHASE_PRECONDITIONS),
});

const MINIMAL_PRECONDITIONS = [connectedMajority, roomForWrites, commandsUndone];

export const convergenceAlways = defineProperty({
  ...SHARED_FIELDS,
  name: 'convergence-always',
  statement: 'The cluster converges even after operator commands, full disks or overlapping failovers.',
  preconditions: MINIMAL_PRECONDITIONS,
  rules: ['S-FORCE-4', 'S-SWITCH-8', 'S-HELLO-10'],
  holds: false,
  counterexample: 'convergence-always',
  check: (scope) => checkConvergence(scope, MINIMAL_PRECONDITIONS),
});
