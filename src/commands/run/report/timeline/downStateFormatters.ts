/** Timeline formatters for Sentinel's SDOWN, ODOWN and failover-delay events. */

import { isNumeric } from '../../../../../models/network/address.ts';
import {
  type EventContext,
  eventsOf,
  findEventNear,
  findMonitoredMaster,
  isDuringFailover,
  isFirstReport,
  shortLabel,
} from '../../../../analysis/explain/eventContext.ts';
import { parseDelay, parseInstance } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { downSpans } from '../../../../domain/runResult/stateSpans.ts';
import { formatExactMs, formatRoughTime } from '../../../../util/text/format.ts';
import { formatQuorum } from './eventFormatter.ts';
import type { FormattedEvent } from './timelineRows.ts';

export function formatSdown(context: EventContext, event: RunEvent): FormattedEvent {
  const { type, host, master } = parseInstance(event.message);
  const isFirst = isFirstReport(context, event, 10_000);
  if (type !== 'master') return formatNonMasterSdown(context, type, host);
  const downAfter = findMonitoredMaster(context, master)?.downAfterMs;
  const [reason, rule] = downReason(context, host, event.t);
  const limit = downAfter === undefined ? 'down-after' : `${formatExactMs(downAfter)} (down-after)`;
  return {
    cell: 'SDOWN',
    tone: 'bad',
    key: `sdown:${host}`,
    windowMs: 20,
    text: isFirst ? `${shortLabel(context, host)} ${reason} for ${limit}` : '',
    rule,
  };
}

/** Why the master was marked as down, and the id of the rule that applies. */
function downReason(context: EventContext, host: string, at: number): readonly [string, string] {
  const before = (name: string) => eventsOf(context, name).filter(({ node, t }) => node === host && t <= at);
  if (before('disk-error').length > 0) return ['gave no valid reply', 'S-PING-4'];
  const isReplica = before('role-changed').at(-1)?.message.startsWith('replica') ?? false;
  return isReplica ? ['was a replica', 'S-SDOWN-5'] : ['gave no reply', 'S-SDOWN-2'];
}

function formatNonMasterSdown(context: EventContext, type: string, host: string): FormattedEvent {
  const kind = type === 'slave' ? 'replica' : 'Sentinel';
  // An instance whose hostname did not resolve has no address (S-HOST-2 in docs/reference/protocol-rules.md).
  const subject =
    host === '' ? `a ${kind} with an unresolved hostname` : `${kind} ${shortLabel(context, host)}`;
  return {
    cell:
      isNumeric(host) && eventsOf(context, 'pod-started').length > 0
        ? 'old IP'
        : `${shortLabel(context, host)} down`.trim().slice(0, 7),
    tone: 'warn',
    key: `sdown:${type}:${host}`,
    windowMs: 2000,
    text: `${subject} is marked as down`,
    rule: 'S-SDOWN-2',
  };
}

export function formatSdownEnd(context: EventContext, event: RunEvent): FormattedEvent | null {
  const { type, host } = parseInstance(event.message);
  // SENTINEL FAILOVER on Valkey 9 sets SDOWN for one tick, although the master replies (S-COORD-2).
  const isAfterCommand = findEventNear(context, 'user-failover', event.node, event.t, 500) !== undefined;
  const wasDown = downSpans(context.document.events).some(
    ({ sentinel, until }) => sentinel === event.node && until === event.t,
  );
  if (isAfterCommand && !wasDown) return null;
  return {
    cell: type === 'master' ? '-SDOWN' : `${shortLabel(context, host)} up`.slice(0, 7),
    tone: 'good',
    key: `seen:${type}:${host}`,
    windowMs: 2500,
    text: `${shortLabel(context, host)} replies again`,
  };
}

export function formatOdown(context: EventContext, event: RunEvent): FormattedEvent {
  const { master } = parseInstance(event.message);
  const startsFailover = findEventNear(context, '+try-failover', event.node, event.t, 5) !== undefined;
  const delayed = findEventNear(context, 'next-failover-delay', event.node, event.t, 5);
  return {
    cell: 'ODOWN',
    tone: 'bad',
    key: startsFailover ? `try:${event.node}:${master}` : `odown:${event.node}:${master}`,
    windowMs: 20,
    text: delayed === undefined ? `${formatQuorum(event.message)}: the master is down` : delayedText(delayed),
    rule: delayed === undefined ? 'S-ODOWN-2' : 'S-START-2',
    rank: 1,
  };
}

/**
 * Text for a Sentinel that may not start a failover yet, because its last attempt or its vote for another
 * Sentinel is too recent.
 */
function delayedText(delayed: RunEvent): string {
  const from = parseDelay(delayed.message);
  return from === null
    ? 'cannot start its own failover yet'
    : `cannot start its own failover before ${formatRoughTime(from)}`;
}

export function formatFailoverDelay(context: EventContext, event: RunEvent): FormattedEvent | null {
  if (findEventNear(context, '+odown', event.node, event.t, 5) !== undefined) return null;
  const from = parseDelay(event.message);
  const until = from === null ? 'yet' : `before ${formatRoughTime(from)}`;
  return {
    cell: 'waits',
    tone: 'warn',
    key: `delay:${event.message}`,
    windowMs: 100,
    text: `cannot start a failover ${until}`,
    rule: 'S-START-2',
  };
}

export function formatOdownEnd(context: EventContext, event: RunEvent): FormattedEvent | null {
  const { master } = parseInstance(event.message);
  if (isDuringFailover(context, master, event.t)) return null;
  return {
    cell: '-ODOWN',
    tone: 'good',
    key: `odown-ends:${master}`,
    windowMs: 1500,
    text: 'the master is no longer ODOWN',
    rule: 'S-ODOWN-3',
  };
}
