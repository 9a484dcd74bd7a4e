/** Liveness while faults remain: if the connected majority of a group is able to restore writes, it does so in time. */

import type { ClientState } from '../../../models/client/state.ts';
import { whyWritesRefused } from '../../../models/redis/refuse.ts';
import type { ClientPlan } from '../../../src/domain/scenario/scenario.ts';
import { type MasterGroup, masterGroupsOf } from '../../../src/simulation/run/masterGroups.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels } from '../../records/observeSentinels.ts';
import { NEVER } from '../../records/processRecord.ts';
import { serverRecordsOf } from '../../records/serverRecord.ts';
import { stateOf } from '../replication/onEachServer.ts';
import { majoritySideOf, OBSTACLES, obstaclesOf, type Side } from './majoritySide.ts';

const PROBE_INTERVAL_SEC = 2;

/** The clients that must find the group's master: they ask the Sentinels, and time out if a server does not reply. */
export function discoveringClientsOf({ cluster }: PropertyScope, group: MasterGroup): ClientPlan[] {
  const [first] = masterGroupsOf(cluster.scenario.deployment);
  return cluster.scenario.clients.filter(
    ({ name, master = first?.name, discover, timeoutUs, writeUs }) =>
      master === group.name &&
      cluster.processByName.has(name) &&
      discover !== null &&
      timeoutUs !== null &&
      writeUs !== null,
  );
}

export function lastAcknowledgedMs({ cluster, zeroUs }: PropertyScope, { name }: ClientPlan): number {
  const state = processOf(cluster, name).state as ClientState | null;
  return ((state?.ackedAtUs.at(-1) ?? NEVER) - zeroUs) / 1000;
}

/** Describes why the majority side of the network serves no writes. Null if it does. */
function outageOf(scope: PropertyScope, side: Side): string | null {
  for (const { record, announced } of side.voters) {
    const server = side.servers.find(({ node }) => node === announced);
    if (server === undefined)
      return `${record.node} still reports ${announced || 'an unused address'} as the master`;
    const refusal = whyWritesRefused(stateOf(server)!);
    if (refusal !== null) return `${announced} refuses writes with -${refusal.kind}`;
  }
  const network = networkOf(scope);
  const stalled = discoveringClientsOf(scope, side.group).find((client) => {
    const { machine, status } = processOf(scope.cluster, client.name);
    return (
      scope.nowMs() - lastAcknowledgedMs(scope, client) >
        1000 * PROBE_INTERVAL_SEC + (2 * client.writeUs!) / 1000 &&
      status === 'running' &&
      client.discover === 'sentinel' &&
      side.members.every(
        (each) =>
          network.clearSinceMs(machine, each.machine) < scope.nowMs() &&
          2000 * network.roundTripMs(machine, each.machine) < client.timeoutUs!,
      ) &&
      side.others.every((each) => !network.canConnect(machine, each.machine))
    );
  });
  return stalled === undefined ? null : `${stalled.name} has no write acknowledged`;
}

/** The time since which no network fault, TILT mode or resync has delayed that side. Infinite during one. */
function undisturbedSinceMs(scope: PropertyScope, { members, voters, servers }: Side): number {
  const network = networkOf(scope);
  const isBusy =
    voters.some(({ record }) => record.isInTilt) ||
    servers.some((server) => stateOf(server)!.link.phase === 'transfer');
  return isBusy
    ? Infinity
    : Math.max(...members.flatMap((one) => members.map((other) => network.undisturbedSinceMs(one, other))));
}

function limitMsOf({ voters }: Side): number {
  return Math.max(
    ...voters.map(({ master }) => 60_000 + 2 * master.downAfterMs + 6 * master.failoverTimeoutMs),
  );
}

function checkGroup(scope: PropertyScope, group: MasterGroup): void {
  /** Since when the same nodes could have restored writes, and have not. */
  let wait: { readonly sinceMs: number; readonly nodes: string } | null = null;
  let [promotedMs, excusedMs, probes] = [NEVER, NEVER, 0];
  const candidates = new Map<number, number>();
  scope.on(
    ['+try-failover', '-failover-abort-not-elected', '+promoted-slave'],
    ({ event, master, epoch, atMs }) => {
      if (event === '+try-failover') candidates.set(epoch, (candidates.get(epoch) ?? 0) + 1);
      else if (master !== group.name) return;
      else if (event === '+promoted-slave') promotedMs = atMs;
      else if (candidates.get(epoch)! > 1 || candidates.has(epoch + 1)) excusedMs = atMs;
    },
  );
  scope.on('role-changed', ({ node, atMs }, { process }) => {
    if (group.servers.includes(node) && serverRecordsOf(scope)[process]!.sentinelTransaction === null)
      excusedMs = atMs;
  });
  scope.everySecond(() => {
    if (probes++ % PROBE_INTERVAL_SEC !== 0) return;
    const side = majoritySideOf(scope, group);
    const outage = outageOf(scope, side);
    if (outage === null && wait === null) return;
    const nodes = side.members.map(({ node }) => node).join(', ');
    const disturbedMs = Math.max(undisturbedSinceMs(scope, side), excusedMs);
    const isAble = disturbedMs <= scope.nowMs() && obstaclesOf(scope, side).length === 0;
    const sinceMs = wait?.nodes === nodes ? Math.max(wait.sinceMs, disturbedMs) : scope.nowMs();
    const elapsedMs = scope.nowMs() - sinceMs;
    // A run that ends before the limit could not have failed.
    const isEvidence =
      promotedMs > sinceMs && 1000 * (sinceMs + limitMsOf(side)) < scope.cluster.scenario.durationUs;
    if (isAble && (outage === null ? isEvidence : elapsedMs > limitMsOf(side)))
      scope.assertAtMost(
        elapsedMs,
        limitMsOf(side),
        `${outage ?? 'writes resumed late'}, although ${nodes} were connected and undisturbed`,
      );
    wait = isAble && outage !== null ? { sinceMs, nodes } : null;
  });
}

export const writesResume = defineProperty({
  name: 'writes-resume',
  dependsOnSettings: true,
  statement:
    'If enough Sentinels, an eligible replica and a client stay connected and undisturbed, writes resume in time, even while faults remain.',
  assumptions: [
    ...Object.values(OBSTACLES),
    'the time starts again after a split vote, TILT mode, a full resync or an operator’s change',
    'a client counts if it asks all Sentinels, has a timeout, and reaches only this side',
  ],
  parameters: [
    'down-after-milliseconds',
    'failover-timeout',
    'quorum',
    'replica-priority',
    'min-replicas-to-write',
  ],
  formula:
    '60 s + 2 × down-after-milliseconds + 6 × failover-timeout: an interrupted attempt, its retry delay, a whole failover, and the repair of the other roles',
  exercisedWhen: 'a failover was due, and the run lasted beyond the limit',
  rules: ['S-SDOWN-5', 'S-START-2', 'S-ELECT-2', 'S-SELECT-2', 'S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6'],
  check(scope) {
    observeSentinels(scope);
    serverRecordsOf(scope);
    networkOf(scope);
    for (const group of masterGroupsOf(scope.cluster.scenario.deployment)) checkGroup(scope, group);
  },
});
