/** The context that is needed to describe an event of a run, and queries on that context. */

import type { MonitoredMaster } from '../../models/sentinel/config.ts';
import { majority } from '../../models/sentinel/quorum.ts';
import type { Deployment, RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import { parseInstance, parseVote } from '../domain/runResult/eventPayloads.ts';
import type { RunAction, RunDocument, RunEvent, RunFailover } from '../domain/runResult/runDocument.ts';
import { groupBy } from '../util/sorted.ts';
import { type NodeLabels, nodeLabelsOf } from './nodeLabels.ts';

/** Everything that the description of an event can look up besides the event itself. */
export interface EventContext {
  readonly document: RunDocument;
  readonly deployment: Deployment | undefined;
  readonly nodeLabels: NodeLabels;
  /** Event name → all events with that name, in order. */
  readonly byEvent: ReadonlyMap<string, readonly RunEvent[]>;
}

export function createEventContext(document: RunDocument, deployment: Deployment | undefined): EventContext {
  const byEvent = groupBy(document.events, ({ event }) => event);
  return { document, deployment, nodeLabels: nodeLabelsOf(document, deployment), byEvent };
}

/** Returns a node's short label for the grid of nodes, such as `s1` or `r2`. */
export function shortLabel(context: EventContext, node: string): string {
  return context.nodeLabels.shortNames.get(node) ?? node;
}

export function eventsOf(context: EventContext, event: string): readonly RunEvent[] {
  return context.byEvent.get(event) ?? [];
}

/** Finds an event with this name within `windowMs` before or after `at`. A null `node` matches any node. */
export function findEventNear(
  context: EventContext,
  event: string,
  node: string | null,
  at: number,
  windowMs: number,
): RunEvent | undefined {
  return eventsOf(context, event).find(
    (candidate) => (node === null || candidate.node === node) && Math.abs(candidate.t - at) <= windowMs,
  );
}

export function actionMentions(action: RunAction, node: string): boolean {
  return action.args.flat().includes(node);
}

/** Returns the number of Sentinels that monitor the master. */
export function countMonitoringSentinels({ deployment }: EventContext, master: string): number {
  const monitors = ({ config }: SentinelNode) => config.masters.some(({ name }) => name === master);
  return deployment?.sentinels.filter(monitors).length ?? 0;
}

/** Returns the configuration of a master on the first Sentinel that monitors it. */
export function findMonitoredMaster(context: EventContext, master: string): MonitoredMaster | undefined {
  for (const sentinel of context.deployment?.sentinels ?? []) {
    const found = sentinel.config.masters.find((candidate) => candidate.name === master);
    if (found !== undefined) return found;
  }
  return undefined;
}

export function findRedisNode(context: EventContext, node: string): RedisNode | undefined {
  return context.deployment?.redis.find((candidate) => candidate.name === node);
}

/** Returns the number of Sentinels that voted for the candidate in the epoch. Fewer votes may have reached it. */
export function votesFor(context: EventContext, candidate: string, epoch: number): number {
  const voters = new Set<string>();
  for (const event of eventsOf(context, '+vote-for-leader')) {
    const vote = parseVote(event.message);
    if (vote.candidate === candidate && vote.epoch === epoch) voters.add(event.node);
  }
  return voters.size;
}

/** Finds the first failover that had replaced this node as master by the time `before`. */
export function findReplacingFailover(
  context: EventContext,
  node: string,
  before: number,
): RunFailover | undefined {
  return context.document.failovers.find(
    (failover) => failover.from === node && failover.promotedAt !== null && failover.promotedAt <= before,
  );
}

/** Returns the first time from `at` on when the node becomes a replica, or null if it never does. */
export function demotedAfter(context: EventContext, node: string, at: number): number | null {
  const found = eventsOf(context, 'role-changed').find(
    (event) => event.node === node && event.t >= at && event.message.startsWith('replica'),
  );
  return found?.t ?? null;
}

/** Whether a server that starts at `at` connects to a master before anyone tells it to. */
export function startsAsReplica(context: EventContext, node: string, at: number): boolean {
  const connecting = eventsOf(context, 'replica-connecting').find(
    (event) => event.node === node && event.t >= at,
  );
  return connecting !== undefined && connecting.t < (demotedAfter(context, node, at) ?? Infinity);
}

/** Returns the first time from `at` on when a failover promotes the node, or null if none does. */
export function promotedAfter(context: EventContext, node: string, at: number): number | null {
  const found = context.document.failovers.find(
    ({ to, promotedAt }) => to === node && promotedAt !== null && promotedAt >= at,
  );
  return found?.promotedAt ?? null;
}

/** True if no Sentinel reported the same event for the same instance in the preceding `windowMs`. */
export function isFirstReport(context: EventContext, event: RunEvent, windowMs: number): boolean {
  const { type, host } = parseInstance(event.message);
  return !eventsOf(context, event.event).some((other) => {
    if (other === event || other.t > event.t || event.t - other.t > windowMs) return false;
    if (
      other.t === event.t &&
      context.document.events.indexOf(other) > context.document.events.indexOf(event)
    ) {
      return false;
    }
    const subject = parseInstance(other.message);
    return subject.type === type && subject.host === host;
  });
}

/**
 * Votes needed to become leader: a majority of the master's Sentinels, and at least the quorum (S-ELECT-2).
 */
export function configuredVotesNeeded(
  context: EventContext,
  master = context.deployment?.sentinels[0]?.config.masters[0]?.name ?? '',
): number {
  const quorum = findMonitoredMaster(context, master)?.quorum ?? 0;
  return Math.max(
    majority(countMonitoringSentinels(context, master) || context.nodeLabels.sentinels.length),
    quorum,
  );
}
