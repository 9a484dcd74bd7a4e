/** Properties of promotions and demotions: why they happen, and what they do to a server's clients. */
import { entryOf } from '../../../models/connectionTable.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { mayBeDownForReboot, type NodeRecord } from '../../records/masterRecord.ts';
import { isOpen, onMessage } from '../../records/messages.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels, onSentinelMessage } from '../../records/observeSentinels.ts';
import {
  automaticFailover,
  oneEntry,
  sameClock,
  trackedSentinel,
  workingLink,
} from '../../records/preconditions.ts';
import type { View } from '../../records/sentinelRecord.ts';
import { serverRecordsOf } from '../../records/serverRecord.ts';
import { TICK_MS } from '../../records/tickTolerance.ts';
import { HELLO_PERIOD_MS, INFO_PERIOD_MS } from '../quorum/sentinelPeriods.ts';

/** Why a Sentinel that runs no failover may not point this server at its master. Null if it may (S-ROLE-5..9). */
function objectionToRepair(
  { sentinel, master }: View,
  { node, link, downMs }: NodeRecord,
  atMs: number,
): string | null {
  const own = master.nodes.get(master.node)!;
  if (master.sdown.value || own.link.replicaSinceMs !== null) return 'its master is down or a replica';
  if (link.info === null) return 'it has not seen its role';
  const { replica } = link.info;
  if (replica === null && master.step.value === '+selected-slave' && master.selected === node)
    return 'it has selected that server';
  if (
    replica !== null &&
    link.handoverSinceMs === null &&
    replica.master_host === master.address.split(' ')[0] &&
    sentinel.nodeAt(replica.master_host, replica.master_port) === master.node
  )
    return 'that was its master already';
  const infoAgeMs = atMs + sentinel.clockOffsetMs - master.infoClockMs;
  if (infoAgeMs > 2 * INFO_PERIOD_MS + TICK_MS) return 'it has no recent INFO of its master';
  const sinceMs = Math.max(Math.min(link.replicaofChangedMs, link.handoverSinceMs ?? Infinity), downMs);
  if (sameClock.sinceMs(sentinel) >= sinceMs) return null;
  const waitMs = replica === null ? 4 * HELLO_PERIOD_MS : master.config.failoverTimeoutMs;
  return atMs - sinceMs < waitMs ? `it has not waited ${waitMs} ms for a newer configuration` : null;
}

/** Why a Sentinel may not send REPLICAOF with this target, or with none. Null if it may. */
function objectionTo(view: View, server: NodeRecord, target: string | null, atMs: number): string | null {
  const { step, selected, node, announcedNode } = view.master;
  if (target === null)
    return step.value === '+selected-slave' && selected === server.node
      ? null
      : 'it has not selected that server';
  if (target === server.node) return 'that is the server itself';
  if (target === node) return objectionToRepair(view, server, atMs);
  return target === announcedNode ? null : 'that is not its master';
}

/** Checks that a failover begins only if the Sentinel could not reach a working master. */
function checkOutage(scope: PropertyScope): void {
  const [network, servers] = [networkOf(scope), serverRecordsOf(scope)];
  observeSentinels(scope).on('+try-failover', ({ node, subject, atMs }, { sentinel, master }) => {
    const server = servers.find((each) => each.node === subject);
    const { isConnected, connectedMs, subscribedMs, errorReplyMs, replicaSinceMs, isSubscribed } =
      sentinel.linkTo(subject);
    if (
      !automaticFailover.holds(master) ||
      !server ||
      !isConnected ||
      !isSubscribed ||
      replicaSinceMs !== null
    )
      return;
    const { downAfterMs } = master.config;
    const sinceMs = Math.max(
      workingLink.sinceMs(network, sentinel, server),
      connectedMs,
      subscribedMs,
      errorReplyMs,
    );
    const isFarAway = network.roundTripMs(sentinel.machine, server.machine) + TICK_MS > downAfterMs;
    if (!isFarAway && !mayBeDownForReboot(master) && atMs - sinceMs > downAfterMs + 2 * master.pingPeriodMs)
      scope.fail(`${node} began a failover, although ${subject} was a working master that it could reach`);
  });
}

export const roleChangeHasCause = defineProperty({
  name: 'role-change-has-cause',
  statement:
    'A server changes its role only on request. A Sentinel requests it only in a failover of a master that it really lacked, or to repair a role that has long been wrong.',
  preconditions: [trackedSentinel, oneEntry, sameClock, workingLink, automaticFailover],
  parameters: ['failover-timeout'],
  formula:
    'a repair needs a working master, and waits 8 s for a second master or failover-timeout for a replica of another',
  exercisedWhen: 'a Sentinel sent REPLICAOF',
  rules: ['S-FSM-5', 'S-RECONF-3', 'S-RECONF-6', 'S-ROLE-5', 'S-ROLE-6', 'S-ROLE-8', 'S-ROLE-9', 'R-RSM-10'],
  check(scope) {
    checkOutage(scope);
    onSentinelMessage(scope, 'sent', ['REPLICAOF'], ({ to }, sentinel, end, atMs) => {
      const node = sentinel.nodeBehind(end);
      const target = to && sentinel.nodeAt(to.host, to.port);
      const [view, other] = sentinel.views.filter(({ master }) => master.nodes.has(node));
      if (!view || other || [node, view.master.node].some((each) => !oneEntry.holds(sentinel.linkTo(each))))
        return;
      if (target !== null && !scope.cluster.processByName.has(target)) return;
      const objection = objectionTo(view, view.master.nodes.get(node)!, target, atMs);
      scope.assert(
        objection === null,
        `${sentinel.node} sent REPLICAOF ${target ?? 'NO ONE'} to ${node}, although ${objection}`,
      );
    });
    const servers = serverRecordsOf(scope);
    const allowances = servers.map(() => 0);
    for (const { index } of servers)
      onMessage(scope, index, 'read', ['REPLICAOF', 'FAILOVER', 'PSYNC', 'UNKNOWN'], (request) => {
        // Count the role changes that each request allows. FAILOVER allows two, since an abort changes the
        // role back. So does an unknown command, which may be a renamed FAILOVER.
        allowances[index]! +=
          request.kind === 'PSYNC' ? Number(request.failover) : request.kind === 'REPLICAOF' ? 1 : 2;
      });
    const lastChanges = servers.map(({ process }) =>
      (process.state as RedisState | null)?.config.replicaof === null ? `${process.incarnation} master` : '',
    );
    scope.on('role-changed', ({ node, role }, { process, message }) => {
      const change = `${servers[process]!.process.incarnation} ${message}`;
      if (lastChanges[process] === change) scope.fail(`${node} began again in the role that it had`);
      lastChanges[process] = change;
      if (allowances[process]!-- <= 0) scope.fail(`${node} became a ${role} without a request`);
    });
  },
});

export const roleChangeCompletes = defineProperty({
  name: 'role-change-completes',
  statement:
    'A server whose role a Sentinel changes saves it if it can, and disconnects its clients and subscribers. No client stays blocked on a demoted master.',
  exercisedWhen: 'a server changed its role',
  rules: ['S-RECONF-1', 'R-DEMOTE-1', 'R-WAIT-4', 'R-ROLE-6'],
  check(scope) {
    const servers = serverRecordsOf(scope);
    const { processes } = scope.cluster.world.state;
    scope.on('role-changed', ({ node, role }, { process: index }) => {
      const { process, isSavingRole, sentinelTransaction } = servers[index]!;
      const state = process.state as RedisState;
      const dismissed = process.ends.filter(
        (end) =>
          isOpen(end) &&
          end !== sentinelTransaction &&
          end.peer.process >= servers.length &&
          entryOf(state.clients, end.id) !== undefined &&
          sentinelTransaction !== null,
      );
      if (role === 'replica' && state.waiting.length > 0)
        scope.fail(`${node} became a replica, but left a client blocked`);
      const mustSave = isSavingRole && state.configFile === 'writable';
      const fileBefore = state.disk.config;
      scope.at(scope.nowMs() + 0.001, () => {
        const kept = dismissed.find(isOpen);
        scope.assert(
          kept === undefined,
          () => `${node} became a ${role}, but kept its client ${processes[kept!.peer.process]!.name}`,
        );
        scope.assert(
          !mustSave || state.disk.config !== fileBefore,
          `${node} became a ${role}, but did not save that`,
        );
      });
    });
  },
});
