/** Property: a Sentinel's periodic requests and reconnections keep their periods. */

import type { End } from '../../../models/network/connection.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { LinkRecord } from '../../records/linkRecord.ts';
import type { NodeRecord } from '../../records/masterRecord.ts';
import { helloIn } from '../../records/messages.ts';
import {
  observeSentinels,
  onSentinelMessage,
  type SentinelObserver,
} from '../../records/observeSentinels.ts';
import { oneEntry, sameClock, steadyNode, trackedSentinel } from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import type { SentinelRecord, View } from '../../records/sentinelRecord.ts';
import { TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';

/**
 * Sentinel's periods for INFO, hello messages and reconnection (S-PERIOD-2, S-PERIOD-3, S-PERIOD-6,
 * S-LINK-3).
 */
export const INFO_PERIOD_MS = 10_000;
export const FAST_INFO_PERIOD_MS = 1000;
export const HELLO_PERIOD_MS = 2000;
export const RECONNECT_PERIOD_MS = 1000;
/** Sentinel keeps a connection that is younger than this, even if it is silent (S-SDOWN-3, S-SDOWN-4). */
const MIN_CONNECTION_AGE_MS = 15_000;

/** Since when the node must get INFO every second. Infinite if it need not. */
function urgentSinceMs({ master: { odown, step } }: View, { role, link }: NodeRecord): number {
  if (role !== 'replica') return Infinity;
  if (link.info?.replica?.master_link_down_since_seconds) return link.infoMs;
  return Math.min(odown.value ? odown.sinceMs : Infinity, step.value === null ? Infinity : step.sinceMs);
}

function checkRequests(sentinels: SentinelObserver, view: View, known: NodeRecord): void {
  const { sentinel, master } = view;
  const { node, role, link, helloMs, knownSinceMs } = known;
  if (link.pendingCount > 0 || !link.isConnected || (role !== 'sentinel' && !link.isSubscribed)) return;
  // After a switch, the master's entry keeps the times of the old one (S-PERIOD-4).
  const hasOldTimes = role === 'master' && (helloMs === knownSinceMs || link.infoMs < knownSinceMs);
  if (hasOldTimes && sameClock.sinceMs(sentinel) !== NEVER) return;
  const readyMs = Math.max(link.connectedMs, link.subscribedMs, link.congestedUntilMs, link.errorReplyMs);
  // S-COORD-6: a server that is handing over gets no hello.
  const isHandingOver =
    role !== 'sentinel' &&
    sentinel.traits.coordinatedFailover &&
    (master.request === 'coordinated' || link.info?.master_failover_state !== 'no-failover');
  if (sameClock.sinceMs(sentinel) < helloMs && !isHandingOver)
    sentinels.assertNotOverdue(
      sentinel,
      Math.max(helloMs + HELLO_PERIOD_MS, readyMs, link.infoMs, master.step.sinceMs),
      0,
      'send a hello to',
      node,
    );
  if (role === 'sentinel' || sameClock.sinceMs(sentinel) >= link.infoMs) return;
  const lastMs = Math.max(link.infoMs, knownSinceMs, sentinel.blockedUntilMs);
  const dueMs = Math.min(
    lastMs + INFO_PERIOD_MS,
    Math.max(lastMs + FAST_INFO_PERIOD_MS, urgentSinceMs(view, known)),
  );
  sentinels.assertNotOverdue(sentinel, Math.max(dueMs, readyMs), 0, 'send INFO to', node);
}

function checkReconnection(
  scope: PropertyScope,
  { sentinel, master }: View,
  { node, role, link, knownSinceMs }: NodeRecord,
): void {
  const silentFromMs = Math.max(link.pongMs, link.unansweredSinceMs ?? Infinity);
  const commandsDueMs = Math.max(
    link.connectedMs + MIN_CONNECTION_AGE_MS,
    silentFromMs + master.config.downAfterMs / 2,
  );
  const hellosDueMs =
    role === 'sentinel'
      ? Infinity
      : Math.max(link.subscribedMs + MIN_CONNECTION_AGE_MS, link.pushMs + 3 * HELLO_PERIOD_MS);
  const dueMs = Math.max(Math.min(commandsDueMs, hellosDueMs), knownSinceMs);
  if (dueMs > sentinel.nowMs || sentinel.isInTilt || link.end === null) return;
  // After a clock jump, Sentinel measures the silence from a time of the old clock.
  if (sameClock.sinceMs(sentinel) > link.pongMs) return;
  // After a switch, the master's entry keeps the last reconnection time of the old one (S-SWITCH-3).
  if (role === 'master' && link.connectedMs < knownSinceMs && sameClock.sinceMs(sentinel) !== NEVER) return;
  if (
    sameClock.sinceMs(sentinel) <
    (role === 'sentinel' ? link.connectedMs : Math.min(link.connectedMs, link.subscribedMs))
  )
    scope.assert(
      sentinel.nowMs - Math.max(dueMs, steadyNode.sinceMs(sentinel)) <= RECONNECT_PERIOD_MS + 2 * TICK_MS,
      () => `${sentinel.node} kept a silent connection to ${node}`,
    );
}

/** Null for a peer that several masters share: they have one link to it, and each may send on it. */
function onlyViewWith({ views }: SentinelRecord, node: string, masterName: string | undefined): View | null {
  let found: View | null = null;
  for (const view of views) {
    const { nodes, config } = view.master;
    if (!nodes.has(node) || (masterName !== undefined && masterName !== config.name)) continue;
    if (found !== null) return null;
    found = view;
  }
  return found;
}

function checkLowerLimits(scope: PropertyScope): void {
  const lastPings = new Map<LinkRecord, { end: End; atMs: number; connectedMs: number }>();
  const assertWaited = (
    sentinel: SentinelRecord,
    { node, link, knownSinceMs }: NodeRecord,
    sinceMs: number,
    atMs: number,
    periodMs: number,
    what: string,
  ): void => {
    // Allow one tick, since the timestamps within a tick differ by its disk writes.
    if (
      atMs - sinceMs < periodMs - TICK_MS &&
      oneEntry.holds(link) &&
      Math.max(steadyNode.sinceMs(sentinel), knownSinceMs) < sinceMs
    )
      scope.assertAtLeast(atMs - sinceMs, periodMs, `${sentinel.node} ${what} ${node} too soon`);
  };
  onSentinelMessage(scope, 'sent', ['PING', 'INFO', 'PUBLISH'], (request, sentinel, end, atMs) => {
    const node = sentinel.nodeBehind(end);
    const view = onlyViewWith(sentinel, node, helloIn(request)?.masterName);
    if (view === null) return;
    const { master } = view;
    const known = master.nodes.get(node)!;
    const { link } = known;
    const { kind } = request;
    if (kind === 'INFO') {
      const periodMs = urgentSinceMs(view, known) === Infinity ? INFO_PERIOD_MS : FAST_INFO_PERIOD_MS;
      assertWaited(sentinel, known, link.infoMs, atMs, periodMs, 'sent INFO to');
    }
    // A promotion is announced at once (S-PERIOD-7).
    if (kind === 'PUBLISH' && master.step.sinceMs < known.helloMs)
      assertWaited(sentinel, known, known.helloMs, atMs, HELLO_PERIOD_MS, 'sent a hello to');
    if (kind !== 'PING') return;
    const last = lastPings.get(link);
    if (last?.end === end)
      assertWaited(sentinel, known, last.atMs, atMs, master.pingPeriodMs / 2, 'sent PING to');
    else if (last !== undefined)
      assertWaited(sentinel, known, last.connectedMs, atMs, RECONNECT_PERIOD_MS, 'reconnected to');
    lastPings.set(link, { end, atMs, connectedMs: link.connectedMs });
  });
}

export const sentinelKeepsPeriods = defineProperty({
  name: 'sentinel-keeps-periods',
  statement:
    'A Sentinel sends INFO and hello messages at their periods, replaces connections that are silent or have old credentials, and does nothing more often than it should.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['down-after-milliseconds'],
  formula: `INFO: 10 s, or 1 s for a replica without a master link or during ODOWN or a failover; hello: 2 s; reconnection: 1 s; each within one ${TICK_TEXT}`,
  exercisedWhen: 'a Sentinel was connected to a node',
  rules: [
    'S-PERIOD-2',
    'S-PERIOD-3',
    'S-PERIOD-5',
    'S-PERIOD-6',
    'S-LINK-3',
    'S-LINK-11',
    'S-SDOWN-3',
    'S-SDOWN-4',
  ],
  check(scope) {
    const sentinels = observeSentinels(scope);
    checkLowerLimits(scope);
    sentinels.on('+set', ({ node, message }, { sentinel, master }) => {
      if (!/ auth-(?:pass|user) /i.test(message) || sentinel.traits.keepsConnectionsOnNewAuth) return;
      for (const { role, link } of master.nodes.values())
        if (role !== 'sentinel' && link.isConnected)
          scope.fail(`${node} kept a connection with its old credentials`);
    });
    sentinels.always((view) => {
      for (const known of view.master.nodes.values()) {
        if (!oneEntry.holds(known.link)) continue;
        checkRequests(sentinels, view, known);
        checkReconnection(scope, view, known);
      }
    });
  },
});
