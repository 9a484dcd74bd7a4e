/** How a Redis node's events are told, when they tell something that no other line says. */
import type { EventName } from '../../../../../models/events.ts';
import {
  attemptOf,
  eventsOf,
  lostMastership,
  near,
  redisNode,
  type StoryContext,
  short,
} from '../../../../analysis/explain/context.ts';
import { parseInstance } from '../../../../domain/document/payload.ts';
import type { RunEvent } from '../../../../domain/document/runDocument.ts';
import { isExplainedLoss, isStartTold } from './actions.ts';
import { quoting } from './plainTellers.ts';
import type { Told } from './rows.ts';
import type { EventFormatter } from './teller.ts';

function roleChanged(context: StoryContext, event: RunEvent): Told | null {
  if (event.message === 'master') {
    return {
      cell: 'MASTER',
      tone: 'good',
      key: `master:${event.node}:${event.t}`,
      ...promotion(context, event),
    };
  }
  const demoted = lostMastership(context, event.node, event.t) !== undefined || isRepaired(context, event);
  const master = event.message.slice('replica '.length);
  return {
    cell: demoted ? 'replica' : 'follows',
    tone: 'good',
    key: demoted ? `demote:${event.node}` : spreadKey(context, event),
    windowMs: 100,
    text: `now a replica of ${short(context, master)}`,
    rank: 1,
  };
}

/** Who made the node a master: a Sentinel or an operator, or its own master handing over. */
function promotion(context: StoryContext, event: RunEvent): { text: string; rule: string } {
  const isHandedOver = context.document.actions.some(
    ({ do: verb, args, t }) => verb === 'command' && args[1] === 'FAILOVER' && Math.abs(event.t - t) < 10_000,
  );
  if (isHandedOver) return { text: 'takes over by PSYNC FAILOVER', rule: 'R-FO-1' };
  const isStart = near(context, 'ready', event.node, event.t, 5) !== undefined;
  return { text: isStart ? '' : 'obeys REPLICAOF NO ONE', rule: 'S-FSM-5' };
}

function isRepaired(context: StoryContext, event: RunEvent): boolean {
  return eventsOf(context, '+fix-slave-config').some(
    (order) => Math.abs(order.t - event.t) <= 50 && parseInstance(order.message).host === event.node,
  );
}

/** A replica that is told to follow belongs to the switch of the observers, which comes at the same time. */
function spreadKey(context: StoryContext, event: RunEvent): string {
  const order = eventsOf(context, '+slave-reconf-sent').find((sent) => Math.abs(sent.t - event.t) <= 100);
  const master = order?.message.split(' ')[5];
  const known =
    order !== undefined && master !== undefined && attemptOf(context, order.node, master, event.t);
  return known ? `spread:${master}` : `follows:${event.t}`;
}

function ready(context: StoryContext, event: RunEvent): Told | null {
  if (isStartTold(context, event.node, event.t)) return null;
  return {
    cell: 'ready',
    tone: 'good',
    key: `ready:${event.t}`,
    windowMs: 5,
    text: 'accepts connections',
    life: 'begins',
  };
}

function linkLost(context: StoryContext, event: RunEvent): Told | null {
  if (isExplainedLoss(context, event.t)) return null;
  return {
    cell: 'no link',
    tone: 'warn',
    key: 'replica-link-lost',
    windowMs: 1500,
    text: 'lost the link to the master',
  };
}

function partialResync(_context: StoryContext, event: RunEvent): Told | null {
  return {
    cell: 'in sync',
    tone: 'good',
    key: `partial:${Math.floor(event.t / 1000)}`,
    windowMs: 1000,
    text: 'partial resync: what it missed',
    rule: 'R-PSYNC-1',
  };
}

function fullResync(context: StoryContext, event: RunEvent): Told | null {
  const refusal = eventsOf(context, 'partial-resync-refused').findLast(
    (other) => other.t <= event.t && event.t - other.t < 60_000,
  );
  return {
    cell: 'in sync',
    tone: 'good',
    key: 'full-resync-done',
    windowMs: 100,
    text: `full resync: ${refusalReason(refusal?.message ?? '')}`,
    rule: refusal === undefined ? '' : 'R-PSYNC-1',
  };
}

function refusalReason(message: string): string {
  if (message.startsWith('Replication ID mismatch')) return 'another history';
  if (message.startsWith('Requested offset for second ID')) return 'it was ahead';
  if (message.includes('backlog')) return 'backlog too short';
  return 'all data sent';
}

function writesRefused(context: StoryContext, event: RunEvent): Told {
  const config = redisNode(context, event.node)?.config;
  const needed = config === undefined ? 'too few replicas' : `under ${config.minReplicasToWrite} good`;
  return {
    cell: 'refuses',
    tone: 'bad',
    key: `writes-refused:${event.node}`,
    windowMs: 5,
    text: `-NOREPLICAS: ${needed}`,
    rule: 'R-MINREP-3',
  };
}

export const REDIS_TELLERS: Partial<Record<EventName, EventFormatter>> = {
  'role-changed': roleChanged,
  ready,
  'replica-link-lost': linkLost,
  'partial-resync': partialResync,
  'full-resync-done': fullResync,
  'writes-refused': writesRefused,
  'writes-accepted': quoting('accepts', 'good', 'writes are accepted again'),
  'fatal-config': quoting('refuses', 'bad', 'refuses its configuration', 600_000, 'ends'),
  exited: quoting('exits', 'bad', 'the process has ended by itself', 100, 'ends'),
  loading: quoting('loading', 'warn', 'loads its data and answers -LOADING'),
  loaded: quoting('loaded', 'good', 'has loaded its data'),
  'replica-auth-failed': quoting('no auth', 'bad', 'the master refuses its password', 600_000),
  'not-in-sync': quoting('no sync', 'bad', 'is not in sync, nor on its way', 600_000),
  'master-timeout': quoting('timeout', 'warn', 'no data from its master for repl-timeout'),
  'replica-timeout': quoting('timeout', 'warn', 'no acknowledgement from a replica for repl-timeout'),
  'full-resync-failed': quoting(
    'disk',
    'bad',
    'cannot write the data set of its master: asks again',
    600_000,
  ),
  'disk-error': quoting('disk', 'bad', 'a save failed; writes may get -MISCONF', 600_000),
  'shutdown-waits': quoting('waits', 'warn', 'holds writes until the replicas have caught up'),
  'shutdown-refused': quoting('stays', 'warn', 'the shutdown was refused'),
};
