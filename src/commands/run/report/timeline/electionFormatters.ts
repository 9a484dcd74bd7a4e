import {
  attemptOf,
  configuredVotesNeeded,
  type EventContext,
  eventsOf,
  findEventNear,
  findRedisNode,
  shortLabel,
  votesFor,
} from '../../../../analysis/explain/eventContext.ts';
import { parseInstance, parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import { isForced } from '../../../../domain/runResult/failovers.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { formatMs, pluralize } from '../../../../util/text/format.ts';
import type { EventFormatter } from './eventFormatter.ts';
import { formatQuorum } from './eventFormatter.ts';
import type { FormattedEvent } from './timelineRows.ts';

export function formatTryFailover(context: EventContext, event: RunEvent): FormattedEvent {
  const { master } = parseInstance(event.message);
  const attempt = attemptOf(context, event.node, master, event.t);
  const odown = findEventNear(context, '+odown', event.node, event.t, 5);
  const forMaster =
    context.nodeLabels.redis.length > 0 && countFailoverMasters(context) > 1 ? ` for ${master}` : '';
  if (attempt?.coordinated) {
    const text = `coordinated failover${forMaster}: requests votes`;
    return {
      cell: 'PLANNED',
      tone: 'warn',
      key: `try:${event.node}:${master}`,
      windowMs: 20,
      text,
      rule: 'S-COORD-2',
      rank: 3,
    };
  }
  const forced = attempt !== undefined && isForced(attempt);
  const requestText = `requests votes${forMaster}`;
  return {
    cell: forced ? 'FORCED' : odown === undefined ? 'attempt' : 'ODOWN',
    tone: 'bad',
    key: `try:${event.node}:${master}`,
    windowMs: 20,
    text: forced
      ? `manual failover${forMaster}, no election`
      : odown === undefined
        ? requestText
        : `${formatQuorum(odown.message)}: ${requestText}`,
    rule: forced ? 'S-FORCE-1' : 'S-START-3',
    rank: 3,
  };
}

function countFailoverMasters(context: EventContext): number {
  return new Set(context.document.failovers.map((failover) => failover.master)).size;
}

export function formatVote(context: EventContext, event: RunEvent): FormattedEvent | null {
  const { candidate, epoch } = parseVote(event.message);
  const forced = context.document.failovers.some(
    (failover) => failover.leader === candidate && failover.epoch === epoch && isForced(failover),
  );
  if (forced) return null;
  const votes = votesFor(context, candidate, epoch);
  const attempt = context.document.failovers.find(
    (failover) => failover.leader === candidate && failover.epoch === epoch,
  );
  const needed = configuredVotesNeeded(context, attempt?.master);
  return {
    cell: `vote ${shortLabel(context, candidate)}`.slice(0, 7),
    tone: 'warn',
    key: `vote:${candidate}:${epoch}`,
    windowMs: 1500,
    text: `epoch ${epoch}: ${pluralize(votes, 'vote')}, ${needed} required`,
    rule: 'S-ELECT-2',
  };
}

export function formatElected(context: EventContext, event: RunEvent): FormattedEvent | null {
  const attempt = attemptOf(context, event.node, parseInstance(event.message).master, event.t);
  if (attempt !== undefined && isForced(attempt)) return null;
  return {
    cell: 'LEADER',
    tone: 'good',
    key: `elected:${event.t}:${event.node}`,
    text: 'wins the election',
    rule: 'S-FSM-2',
  };
}

export function abortFormatter(cell: string, text: string, rule: string): EventFormatter {
  return (context, event) => {
    const attempt = attemptOf(context, event.node, parseInstance(event.message).master, event.t);
    const votes = attempt === undefined ? 0 : votesFor(context, event.node, attempt.epoch);
    const votesText =
      rule === 'S-FSM-3'
        ? `: ${pluralize(votes, 'vote')}, ${configuredVotesNeeded(context, attempt?.master)} required`
        : '';
    return {
      cell,
      tone: 'bad',
      key: `abort:${event.node}:${event.t}`,
      text: text + votesText,
      rule,
    };
  };
}

export function formatSelectedReplica(context: EventContext, event: RunEvent): FormattedEvent {
  const { host } = parseInstance(event.message);
  return {
    cell: 'selects',
    key: `selected:${event.t}:${event.node}`,
    text: choiceReason(context, host),
    rule: 'S-SELECT-3',
  };
}

function choiceReason(context: EventContext, chosen: string): string {
  const replicas = context.nodeLabels.redis.filter((node) => !context.nodeLabels.masters.has(node));
  const priorities = replicas.map((node) => findRedisNode(context, node)?.config.replicaPriority);
  if (priorities.includes(undefined)) return 'by priority, offset and run ID';
  const own = findRedisNode(context, chosen)?.config.replicaPriority;
  if (own !== undefined && priorities.some((other) => other !== own)) return `replica-priority ${own}`;
  return 'by offset, then lowest run ID';
}

export function formatPromotedReplica(context: EventContext, event: RunEvent): FormattedEvent {
  const { host } = parseInstance(event.message);
  const change = eventsOf(context, 'role-changed').findLast(
    (other) => other.node === host && other.message === 'master' && other.t <= event.t,
  );
  const delayText = change === undefined ? '' : ` ${formatMs(event.t - change.t)} later`;
  return {
    cell: 'INFO',
    key: `promoted:${event.t}:${event.node}`,
    text: `confirms the promotion${delayText}`,
    rule: 'S-ROLE-4',
  };
}
