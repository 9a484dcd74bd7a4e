/** Properties of what a Sentinel does about a server that does not follow its master. */

import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { NodeRecord } from '../../records/masterRecord.ts';
import { observeSentinels, onSentinelMessage, type View } from '../../records/observeSentinels.ts';
import { oneEntry, sameClock, steadyNode, trackedSentinel } from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';
import { HELLO_PERIOD_MS, INFO_PERIOD_MS } from '../quorum/sentinelPeriods.ts';
import { RECONFIGURATION_TIMEOUT_MS } from './failoverTiming.ts';

/** How far the leader has got with one replica. After its timeout a replica is never sent REPLICAOF a third time. */
interface ReconfigurationProgress {
  readonly phase: 'sent' | 'sent-again' | 'syncing' | 'done';
  readonly sinceMs: number;
}

function checkReconfiguration(scope: PropertyScope): void {
  const sentinels = observeSentinels(scope);
  // Keyed by node record: +switch-master creates new records, so each failover starts without progress.
  const progress = new Map<NodeRecord | undefined, ReconfigurationProgress>();
  sentinels.on(
    ['+slave-reconf-sent', '-slave-reconf-sent-timeout', '+slave-reconf-inprog', '+slave-reconf-done'],
    ({ event, subject, atMs }, { master }) => {
      const known = master.nodes.get(subject);
      const phases = {
        '+slave-reconf-sent': progress.has(known) ? 'sent-again' : 'sent',
        '+slave-reconf-inprog': 'syncing',
        '-slave-reconf-sent-timeout': 'done',
        '+slave-reconf-done': 'done',
      } as const;
      progress.set(known, { phase: phases[event], sinceMs: atMs });
    },
  );
  sentinels.always(({ sentinel, master: { step, nodes, selected, config } }) => {
    if (step.value !== '+promoted-slave') return;
    const replicas = [...nodes.values()].filter(({ role, node }) => role === 'replica' && node !== selected);
    const states = replicas.flatMap((known) => progress.get(known) ?? []);
    const hasFreeSlot = states.filter(({ phase }) => phase !== 'done').length < config.parallelSyncs;
    if (!hasFreeSlot || ![...nodes.values()].every(({ link }) => oneEntry.holds(link))) return;
    const changedMs = Math.max(
      step.sinceMs,
      steadyNode.sinceMs(sentinel),
      ...states.map(({ sinceMs }) => sinceMs),
    );
    for (const known of replicas) {
      const { node, link, knownSinceMs } = known;
      const state = progress.get(known);
      if (state === undefined && link.isConnected && link.isSubscribed) {
        const sinceMs = Math.max(changedMs, knownSinceMs, link.connectedMs, link.subscribedMs);
        sentinels.assertNotOverdue(sentinel, sinceMs, 0, 'send REPLICAOF to', node);
      } else if (state?.phase === 'sent' && sameClock.sinceMs(sentinel) < state.sinceMs) {
        const sinceMs = Math.max(changedMs, state.sinceMs + RECONFIGURATION_TIMEOUT_MS);
        sentinels.assertNotOverdue(sentinel, sinceMs, 0, 'give up waiting for', node);
      }
    }
  });
  // S-RECONF-6: at the timeout, every replica that the leader reaches and has not told yet gets REPLICAOF.
  const lastToldMs = new Map<string, number>();
  scope.on('+slave-reconf-sent-be', ({ node, subject, atMs }) => lastToldMs.set(`${node} ${subject}`, atMs));
  sentinels.on('+failover-end-for-timeout', ({ node, atMs }, { master }) => {
    const untold = [...master.nodes.values()].filter(
      (known) =>
        known.role === 'replica' &&
        known.node !== master.selected &&
        !progress.has(known) &&
        known.link.isConnected &&
        known.link.isSubscribed,
    );
    scope.at(scope.nowMs() + 0.001, () => {
      for (const known of untold)
        scope.assert(
          (lastToldMs.get(`${node} ${known.node}`) ?? NEVER) >= atMs,
          `${node} ended the failover without sending REPLICAOF to ${known.node}`,
        );
    });
  });
}

export const reconfiguresEveryReplica = defineProperty({
  name: 'reconfigures-every-replica',
  statement:
    'While fewer than parallel-syncs replicas are in progress, the leader sends REPLICAOF to the next that it reaches, and gives up on one that does not obey. At the timeout it tells all the rest.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['parallel-syncs', 'failover-timeout'],
  formula: `one ${TICK_TEXT}; 10 s for a replica that does not obey`,
  exercisedWhen: 'a leader had a replica to reconfigure',
  rules: ['S-RECONF-3', 'S-RECONF-4', 'S-RECONF-5', 'S-RECONF-6'],
  check: checkReconfiguration,
});

/** True if, after its last INFO, the Sentinel must send REPLICAOF to this server at once (S-ROLE-5..9). */
function isRepairDue(
  { sentinel, master }: View,
  { link, downMs, knownSinceMs }: NodeRecord,
  atMs: number,
): boolean {
  const own = master.nodes.get(master.node)!;
  const { replica = null } = link.info ?? {};
  const target = replica && sentinel.nodeAt(replica.master_host, replica.master_port);
  const sinceMs = Math.max(link.replicaofChangedMs, downMs, knownSinceMs);
  const waitMs = replica === null ? 4 * HELLO_PERIOD_MS : master.config.failoverTimeoutMs;
  return (
    target !== master.node &&
    (target === null || sentinel.cluster.processByName.has(target)) &&
    master.step.value === null &&
    !master.sdown.value &&
    !master.odown.value &&
    own.link.info?.role === 'master' &&
    own.link.infoMs > Math.max(own.knownSinceMs, atMs - 2 * INFO_PERIOD_MS + TICK_MS) &&
    atMs - sinceMs > waitMs + TICK_MS &&
    oneEntry.holds(link) &&
    oneEntry.holds(own.link) &&
    steadyNode.holds(sentinel) &&
    sameClock.sinceMs(sentinel) <
      Math.min(link.replicaofChangedMs, own.link.infoMs, downMs === NEVER ? Infinity : downMs)
  );
}

export const wrongRoleRepaired = defineProperty({
  name: 'wrong-role-repaired',
  statement:
    'A Sentinel with a working master sends REPLICAOF to a second master or a replica of another server, at every INFO until that obeys.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['failover-timeout'],
  formula:
    'from 8 s for a second master, or failover-timeout for a replica of another, after that role or its last SDOWN began',
  exercisedWhen: 'a server had the wrong role for that long',
  rules: ['S-ROLE-5', 'S-ROLE-6', 'S-ROLE-8', 'S-ROLE-9', 'S-FSM-7'],
  check(scope) {
    observeSentinels(scope);
    const repairedMs = new Map<string, number>();
    scope.on(['+convert-to-slave', '+fix-slave-config'], ({ node, subject, atMs }) =>
      repairedMs.set(`${node} ${subject}`, atMs),
    );
    onSentinelMessage(scope, 'read', ['info'], (_, sentinel, end, atMs) => {
      const node = sentinel.nodeBehind(end);
      const view = sentinel.views.find(({ master }) => master.nodes.get(node)?.role === 'replica');
      if (view === undefined || !end.open || !isRepairDue(view, view.master.nodes.get(node)!, atMs)) return;
      scope.at(scope.nowMs() + 0.001, () =>
        scope.assert(
          (repairedMs.get(`${sentinel.node} ${node}`) ?? NEVER) >= atMs,
          `${sentinel.node} did not point ${node} to ${view.master.node}`,
        ),
      );
    });
  },
});
