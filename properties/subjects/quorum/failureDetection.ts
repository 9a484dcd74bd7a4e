import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { formatTime } from '../../../src/util/text/format.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { mayBeDownForReboot } from '../../records/masterRecord.ts';
import { isOpen } from '../../records/messages.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels, type View } from '../../records/observeSentinels.ts';
import {
  oneEntry,
  sameClock,
  steadyNode,
  trackedSentinel,
  workingLink,
} from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';
import { ASK_PERIOD_MS } from './quorum.ts';
import { RECONNECT_PERIOD_MS } from './sentinelPeriods.ts';

/**
 * A master that reports the replica role is marked as down only after this much more time: two INFO periods
 * (S-SDOWN-5).
 */
const WRONG_ROLE_MS = 20_000;

/** The earliest time from which down-after-milliseconds may count. `NEVER` if the messages do not show it. */
function unresponsiveFromMs({ sentinel, master }: View, node: string): number {
  const link = sentinel.linkTo(node);
  const { silentFromMs, replicaSinceMs } = link;
  const isMaster = node === master.node;
  const wrongRoleMs = (isMaster ? replicaSinceMs : null) ?? Infinity;
  if (!oneEntry.holds(link) || (isMaster && mayBeDownForReboot(master))) return NEVER;
  return sameClock.sinceMs(sentinel) < Math.min(silentFromMs, wrongRoleMs)
    ? Math.min(silentFromMs, wrongRoleMs + WRONG_ROLE_MS)
    : NEVER;
}

const noServices: Precondition<[Deployment]> = {
  name: 'no-services',
  text: 'On pods only the lower limit is checked, because the address of a Service can lead to another pod with each connection.',
  holds: ({ kubernetes }) => kubernetes === undefined,
};

export const sdownWithin = defineProperty({
  name: 'sdown-within',
  statement:
    'SDOWN follows down-after-milliseconds without a valid reply, never earlier and at most one timer tick later.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode, noServices],
  parameters: ['down-after-milliseconds'],
  formula: `down-after-milliseconds < time without a valid reply ≤ down-after-milliseconds + ${TICK_TEXT}; a master that reports the replica role gets 20 s more, and one that has rebooted has its own limit`,
  exercisedWhen: 'a Sentinel logged +sdown for an unresponsive node',
  rules: ['S-SDOWN-1', 'S-SDOWN-5', 'S-SDOWN-9', 'S-TIMER-2'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+sdown', ({ node, subject, role, atMs }, view) => {
      if (view.master.nodes.get(subject)?.role !== role) return;
      const silentMs = atMs - unresponsiveFromMs(view, subject);
      if (Number.isFinite(silentMs))
        scope.assert(
          silentMs >= view.master.config.downAfterMs,
          () => `${node} marked ${subject} as down after only ${formatTime(silentMs)}`,
        );
    });
    sentinels.on('+reboot', ({ node, subject, role, atMs }, { sentinel, master }) => {
      const limitMs = master.config.masterRebootDownAfterMs;
      const known = master.nodes.get(subject);
      if (role !== 'master' || limitMs === 0 || known === undefined) return;
      scope.at(atMs + limitMs + TICK_MS, () => {
        const isUndisturbed =
          trackedSentinel.holds(sentinel) &&
          steadyNode.holds(sentinel) &&
          steadyNode.sinceMs(sentinel) < atMs;
        if (
          isUndisturbed &&
          master.nodes.get(subject) === known &&
          known.link.readyMs < atMs &&
          oneEntry.holds(known.link)
        )
          scope.assert(master.sdown.value, `${node} did not mark the restarted ${subject} as down in time`);
      });
    });
    if (!noServices.holds(scope.cluster.scenario.deployment)) return;
    sentinels.always(({ sentinel, master }) => {
      const { downAfterMs } = master.config;
      for (const { node, role, link, sdown, knownSinceMs } of master.nodes.values()) {
        // A new entry counts from its creation, not from its first PING.
        if (
          sdown.value ||
          !oneEntry.holds(link) ||
          sameClock.sinceMs(sentinel) >= Math.max(knownSinceMs, link.validReplyMs)
        )
          continue;
        const wrongRoleMs = (role === 'master' ? link.replicaSinceMs : null) ?? Infinity;
        if (role === 'master' && (master.sdown.value || sameClock.sinceMs(sentinel) >= wrongRoleMs)) continue;
        // Sentinel notes the role only after it has looked up the replicas of that INFO.
        const roleNotedMs = Math.max(wrongRoleMs, sentinel.blockedUntilMs);
        const sinceMs = Math.max(
          Math.min(link.unansweredSinceMs ?? Infinity, roleNotedMs + WRONG_ROLE_MS),
          knownSinceMs,
        );
        if (scope.nowMs() - sinceMs > downAfterMs)
          sentinels.assertNotOverdue(sentinel, sinceMs, downAfterMs, `mark ${node} as down`);
      }
    });
  },
});

export const pingsInTime = defineProperty({
  name: 'pings-in-time',
  statement: 'A valid reply to PING ends SDOWN, and the next PING follows within one period.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['down-after-milliseconds'],
  formula: `min(down-after-milliseconds, 1 s) + ${TICK_TEXT}`,
  exercisedWhen: 'a node answered a PING',
  rules: ['S-PERIOD-5', 'S-PING-3', 'S-SDOWN-7'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.always((view) => {
      const { sentinel, master } = view;
      for (const { node, link, role, sdown } of master.nodes.values()) {
        if (
          !link.isConnected ||
          link.unansweredSinceMs !== null ||
          (role !== 'sentinel' && !(isOpen(link.subscription) && link.subscribedMs < link.validReplyMs))
        )
          continue;
        if (link.congestedUntilMs < link.validReplyMs && sameClock.sinceMs(sentinel) < link.pingMs)
          sentinels.assertNotOverdue(sentinel, link.validReplyMs, master.pingPeriodMs, 'send PING to', node);
        if (
          sdown.value &&
          scope.nowMs() - unresponsiveFromMs(view, node) < master.config.downAfterMs &&
          (role !== 'master' || link.replicaSinceMs === null)
        )
          sentinels.assertNotOverdue(
            sentinel,
            Math.max(link.validReplyMs, link.roleChangedMs),
            0,
            `end the SDOWN of ${node}`,
          );
      }
    });
  },
});

/** How long ago the Sentinel must have marked a crashed node as down. Negative if it still has time. */
function overdueMs({ cluster, zeroUs }: PropertyScope, { sentinel, master }: View, node: string): number {
  const process = cluster.processByName.has(node) ? processOf(cluster, node) : null;
  const link = sentinel.linkTo(node);
  const { validReplyMs, congestedUntilMs, pingMs } = link;
  if (process?.status !== 'down' || !oneEntry.holds(link) || !steadyNode.holds(sentinel)) return NEVER;
  const sinceMs = Math.max(
    (process.stoppedAtUs - zeroUs) / 1000,
    validReplyMs,
    congestedUntilMs,
    steadyNode.sinceMs(sentinel),
    master.nodes.get(node)!.knownSinceMs,
  );
  // After its clock jumps back, a Sentinel sends no PING until the clock is past the last one.
  if (sameClock.sinceMs(sentinel) > Math.min(validReplyMs, pingMs)) return NEVER;
  // Allow one reconnection period: the PING of the first reconnection restarts the time (S-SDOWN-2).
  return sentinel.nowMs - sinceMs - master.config.downAfterMs - RECONNECT_PERIOD_MS - 2 * TICK_MS;
}

export const deadAreDown = defineProperty({
  name: 'dead-are-down',
  statement: 'Every Sentinel that knows a crashed node marks it as down (SDOWN) in time.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['down-after-milliseconds'],
  formula: `down-after-milliseconds + 1 s + 2 × ${TICK_TEXT}`,
  exercisedWhen: 'a node was down for longer than the limit',
  rules: ['S-SDOWN-1', 'S-SDOWN-2', 'S-SDOWN-5', 'S-PERIOD-5', 'S-PING-1'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.always((view) => {
      for (const { node, sdown, link } of view.master.nodes.values())
        if (!link.isConnected && overdueMs(scope, view, node) > 0)
          scope.assert(
            sdown.value,
            () => `${view.sentinel.node} did not mark ${node} as down (SDOWN) in time`,
          );
    });
  },
});

export const odownWithin = defineProperty({
  name: 'odown-within',
  statement:
    'A Sentinel marks a crashed master as ODOWN in time if it is connected to a quorum that sees it down.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode, workingLink],
  parameters: ['down-after-milliseconds', 'quorum'],
  formula: 'the limit of dead-are-down + 2 × ask-period (1 s)',
  exercisedWhen: 'a Sentinel logged +odown for a crashed master, or reached the limit',
  rules: ['S-SDOWN-1', 'S-SDOWN-2', 'S-PERIOD-5', 'S-ASK-4', 'S-ODOWN-1'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const network = networkOf(scope);
    const agreementMs = 2 * ASK_PERIOD_MS;
    sentinels.on('+odown', ({ subject }, view) => {
      if (overdueMs(scope, view, subject) > NEVER) scope.markExercised();
    });
    sentinels.always((view) => {
      const { sentinel, master } = view;
      if (!master.sdown.value || master.odown.value || overdueMs(scope, view, master.node) <= agreementMs)
        return;
      const agreeing = sentinels.viewsOf(master.config.name).filter((peer) => {
        const link = sentinel.linkTo(peer.sentinel.node);
        const sinceMs = Math.max(
          link.connectedMs,
          workingLink.sinceMs(network, sentinel, peer.sentinel),
          master.nodes.get(peer.sentinel.node)?.knownSinceMs ?? Infinity,
        );
        return (
          link.isConnected &&
          network.roundTripMs(sentinel.machine, peer.sentinel.machine) < ASK_PERIOD_MS / 3 &&
          scope.nowMs() - sinceMs > agreementMs &&
          peer.master.address === master.address &&
          overdueMs(scope, peer, master.node) > agreementMs
        );
      });
      if (agreeing.length + 1 >= master.config.quorum)
        scope.assert(
          master.odown.value,
          `${sentinel.node} did not mark ${master.config.name} as ODOWN in time`,
        );
    });
  },
});
