/**
 * Timeline formatters for the events of Redis servers. Events that repeat what another row shows are skipped.
 */
import type { EventName } from '../../../../../models/events.ts';
import {
  actionMentions,
  attemptOf,
  type EventContext,
  eventsOf,
  findEventNear,
  findRedisNode,
  findReplacingFailover,
  shortLabel,
} from '../../../../analysis/explain/eventContext.ts';
import { parseInstance } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { formatExactMs, pluralize } from '../../../../util/text/format.ts';
import { isLinkLossExplained, isStartShown } from './actionFormatters.ts';
import type { EventFormatter } from './eventFormatter.ts';
import { fixedText, textWithMessage } from './fixedTextFormatters.ts';
import type { FormattedEvent, Tone } from './timelineRows.ts';

function formatRoleChange(context: EventContext, event: RunEvent): FormattedEvent | null {
  if (event.message === 'master') {
    return {
      cell: 'MASTER',
      tone: 'good',
      key: `master:${event.node}:${event.t}`,
      ...describePromotion(context, event),
    };
  }
  const demoted =
    findReplacingFailover(context, event.node, event.t) !== undefined || wasFixedBySentinel(context, event);
  const master = event.message.slice('replica '.length);
  return {
    cell: demoted ? 'demoted' : 'replica',
    tone: 'good',
    key: demoted ? `demote:${event.node}` : reconfigurationKey(context, event),
    windowMs: 100,
    text: `now replicates from ${shortLabel(context, master)}`,
    rank: 1,
  };
}

/**
 * Describes what made the node a master: REPLICAOF NO ONE from a Sentinel or an operator, or a FAILOVER
 * command on its master.
 */
function describePromotion(context: EventContext, event: RunEvent): { text: string; rule: string } {
  const isHandedOver = context.document.actions.some(
    ({ do: verb, args, t }) => verb === 'command' && args[1] === 'FAILOVER' && Math.abs(event.t - t) < 10_000,
  );
  const isCoordinated = context.document.failovers.some(
    ({ coordinated, to, tryAt, promotedAt }) =>
      coordinated && to === event.node && tryAt <= event.t && event.t <= (promotedAt ?? -1),
  );
  if (isHandedOver || isCoordinated) return { text: 'promoted by PSYNC FAILOVER', rule: 'R-FO-1' };
  const isStart = findEventNear(context, 'ready', event.node, event.t, 5) !== undefined;
  return { text: isStart ? '' : 'promoted by REPLICAOF NO ONE', rule: 'S-FSM-5' };
}

function wasFixedBySentinel(context: EventContext, event: RunEvent): boolean {
  return eventsOf(context, '+fix-slave-config').some(
    (command) => Math.abs(command.t - event.t) <= 50 && parseInstance(command.message).host === event.node,
  );
}

/**
 * Row key for a replica that a failover points to the new master. It shares the row in which the other
 * Sentinels switch to that master, which happens at the same time.
 */
function reconfigurationKey(context: EventContext, event: RunEvent): string {
  const command = eventsOf(context, '+slave-reconf-sent').find((sent) => Math.abs(sent.t - event.t) <= 100);
  const master = command?.message.split(' ')[5];
  const attempt =
    command !== undefined && master !== undefined && attemptOf(context, command.node, master, event.t);
  return attempt ? `spread:${master}` : `follows:${event.t}`;
}

function formatReady(context: EventContext, event: RunEvent): FormattedEvent | null {
  if (isStartShown(context, event.node, event.t)) return null;
  return {
    cell: 'ready',
    tone: 'good',
    key: `ready:${event.t}`,
    windowMs: 5,
    text: 'accepts connections',
    life: 'begins',
  };
}

const formatExit = textWithMessage('exits', 'bad', 'the process exits', 100, 'ends');

/** True if an `exited` event only confirms an action that the timeline already shows. */
function isKillShown(context: EventContext, { node, t }: RunEvent): boolean {
  return context.document.actions.some(
    (action) =>
      (action.do === 'kill' || action.do === 'crash-container') &&
      action.t === t &&
      actionMentions(action, node),
  );
}

function formatLinkLost(context: EventContext, event: RunEvent): FormattedEvent | null {
  if (isLinkLossExplained(context, event.t)) return null;
  return {
    cell: 'no link',
    tone: 'warn',
    key: 'replica-link-lost',
    windowMs: 1500,
    text: 'loses the replication link',
  };
}

function formatPartialResync(_context: EventContext, event: RunEvent): FormattedEvent | null {
  return {
    cell: 'in sync',
    tone: 'good',
    key: `partial:${Math.floor(event.t / 1000)}`,
    windowMs: 1000,
    text: 'partial resync',
    rule: 'R-PSYNC-1',
  };
}

function formatFullResync(context: EventContext, event: RunEvent): FormattedEvent | null {
  const refusal = eventsOf(context, 'partial-resync-refused').findLast(
    (other) => other.t <= event.t && event.t - other.t < 60_000,
  );
  return {
    cell: 'in sync',
    tone: 'good',
    key: 'full-resync-done',
    windowMs: 100,
    text: `full resync${refusalReason(refusal?.message ?? '')}`,
    rule: refusal === undefined ? '' : 'R-PSYNC-1',
  };
}

function refusalReason(message: string): string {
  if (message.startsWith('Replication ID mismatch')) return ': replication ID mismatch';
  if (message.startsWith('Requested offset for second ID')) return ': it was ahead of the master';
  if (message.includes('backlog')) return ': backlog too small';
  return '';
}

function formatWritesRefused(context: EventContext, event: RunEvent): FormattedEvent {
  const config = findRedisNode(context, event.node)?.config;
  const needed =
    config === undefined
      ? 'too few replicas'
      : `fewer than ${pluralize(config.minReplicasToWrite, 'good replica')}`;
  return {
    cell: 'refuses',
    tone: 'bad',
    key: `writes-refused:${event.node}`,
    windowMs: 5,
    text: `-NOREPLICAS: ${needed}`,
    rule: 'R-MINREP-3',
  };
}

function proxyFormatter(tone: Tone, state: string): EventFormatter {
  return (context, { event, node, message }) => ({
    cell: '',
    tone,
    key: `${event}:${node}:${message}`,
    text: `HAProxy ${node} marks ${shortLabel(context, message.replace(/:\d+$/, ''))} as ${state}`,
  });
}

export const REDIS_FORMATTERS: Partial<Record<EventName, EventFormatter>> = {
  'proxy-server-down': proxyFormatter('warn', 'down'),
  'proxy-server-up': proxyFormatter('good', 'up'),
  'role-changed': formatRoleChange,
  ready: formatReady,
  'replica-link-lost': formatLinkLost,
  'partial-resync': formatPartialResync,
  'full-resync-done': formatFullResync,
  'handover-requested': fixedText(
    'pauses',
    'warn',
    'pauses writes until the replica has caught up',
    'R-FO-1',
  ),
  'handover-aborted': textWithMessage('ABORT', 'bad', 'aborts FAILOVER and stays master'),
  'writes-refused': formatWritesRefused,
  'writes-paused': (_context, { node, message }) => ({
    cell: 'pauses',
    tone: 'warn',
    key: `writes-paused:${node}`,
    text: `pauses writes for up to ${formatExactMs(Number(message))} (CLIENT PAUSE)`,
  }),
  'writes-accepted': textWithMessage('accepts', 'good', 'accepts writes again'),
  'fatal-config': textWithMessage('refuses', 'bad', 'refuses to start', 600_000, 'ends'),
  exited: (context, event) => (isKillShown(context, event) ? null : formatExit(context, event)),
  loading: textWithMessage('loading', 'warn', 'loads its data and replies -LOADING'),
  loaded: textWithMessage('loaded', 'good', 'has loaded its data'),
  'replica-auth-failed': textWithMessage('no auth', 'bad', 'the master rejects its password', 600_000),
  'not-in-sync': textWithMessage('no sync', 'bad', 'is not in sync and is not syncing', 600_000),
  'master-timeout': textWithMessage('timeout', 'warn', 'no data from its master for repl-timeout'),
  'replica-timeout': textWithMessage('timeout', 'warn', 'no acknowledgement from a replica for repl-timeout'),
  'full-resync-failed': textWithMessage(
    'no sync',
    'bad',
    'cannot save or load the master’s data set and retries',
    600_000,
  ),
  'disk-error': textWithMessage('disk', 'bad', 'a save failed; writes may get -MISCONF', 600_000),
  'client-buffer-overrun': textWithMessage(
    'drops',
    'warn',
    'disconnects a client whose output buffer is full',
  ),
  'shutdown-waits': textWithMessage('waits', 'warn', 'pauses writes until the replicas have caught up'),
  'shutdown-refused': textWithMessage('stays', 'warn', 'the shutdown was refused'),
};
