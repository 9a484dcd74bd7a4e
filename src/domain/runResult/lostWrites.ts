/**
 * Finds the acknowledged writes that are missing at the end of a run (R-ACKW-2) and classifies the reason for
 * each.
 */

import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { toMs } from '../../util/time.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { isPowerLoss } from '../scenario/actionTable.ts';
import { endsProcess } from './actions/classifyActions.ts';
import { parseInstance } from './eventPayloads.ts';
import type { LossReason } from './outcomeTexts.ts';
import type { LostWrites, RunAction, RunEvent } from './runDocument.ts';

export type DiscardCause = 'restart' | 'full resync' | 'deletion';

/** A server that has held a write. */
export interface WriteCopy {
  readonly node: string;
  /** Null if it still holds the write, or held it when it went down. `from` is the master of a full resync. */
  readonly discard: { readonly t: number; readonly cause: DiscardCause; readonly from: string | null } | null;
}

/** What the record of a simulation shows about one lost write. */
export interface WriteTrace {
  readonly copies: readonly WriteCopy[];
  /** The server whose data the final master has taken over, which may be that master itself. */
  readonly node: string;
  /** Why that data lacks the write: the server was down, did not receive it, or dropped it at the time `at`. */
  readonly gap: 'down' | 'not-received' | 'restart' | 'deletion';
  readonly at: number;
}

/** The facts about a run that are needed to classify lost writes. */
export interface LossContext {
  readonly events: readonly RunEvent[];
  readonly actions: readonly RunAction[];
  readonly zeroUs: number;
  /** Returns the name of the node at an `address:port` that the client recorded. */
  nodeAtEndpoint(endpoint: string, client: string, atUs: number): string | undefined;
  /** True if a server evicted the key to stay below its `maxmemory`. */
  isEvicted(key: string): boolean;
  /** Absent from a recording of real servers, where the events must do. */
  traceOf?(key: string, ackedUs: number): WriteTrace | null;
  readonly servers: readonly string[];
  /** Their configurations, if known. */
  readonly nodes?: readonly RedisNode[];
  /** The master at the end of the run, whose data decides which writes are lost. */
  readonly master: string;
}

/** One lost write: when it was acknowledged, in ms after time zero, and by which node. */
export interface LostWrite {
  readonly t: number;
  readonly by: string;
  readonly reason: LossReason;
  readonly trace?: WriteTrace;
}

/**
 * Returns a client's acknowledged writes that the final master lacks. `isKept` tells whether a key survived.
 */
export function findLostWrites(
  client: WriteRecord,
  isKept: (key: string) => boolean,
  context: LossContext,
): LostWrite[] {
  const lost: LostWrite[] = [];
  const { name, ackedSequences, ackedAtUs, ackedBy } = client;
  for (let i = 0; i < ackedSequences.length; i++) {
    const key = writeKey(name, ackedSequences[i]!);
    if (isKept(key)) continue;
    const t = toMs(ackedAtUs[i]! - context.zeroUs);
    const by = context.nodeAtEndpoint(ackedBy[i]!, name, ackedAtUs[i]!) ?? '';
    const isEvicted = context.isEvicted(key);
    const trace = isEvicted ? null : context.traceOf?.(key, ackedAtUs[i]!);
    if (trace) lost.push({ t, by, reason: tracedReason(t, by, trace, context), trace });
    else lost.push({ t, by, reason: isEvicted ? 'evicted' : lossReason(t, by, context) });
  }
  return lost;
}

/** Summarizes lost writes: their count, the first and last time, and the count per reason. */
export function summarizeLostWrites(lost: readonly LostWrite[]): LostWrites {
  const reasons: Record<string, number> = {};
  for (const { reason } of lost) reasons[reason] = (reasons[reason] ?? 0) + 1;
  return { count: lost.length, first: lost[0]?.t ?? null, last: lost.at(-1)?.t ?? null, reasons };
}

function tracedReason(
  t: number,
  by: string,
  { node, gap, at }: WriteTrace,
  context: LossContext,
): LossReason {
  if (gap === 'deletion') return 'deleted';
  if (gap === 'down') return 'stale-server';
  if (gap === 'not-received')
    return unreplicatedReason(t, by, { ...context, master: node }) ?? 'not-replicated';
  const end = context.actions.findLast(
    (action) => action.t <= at && endsProcess(action) && action.args.includes(node),
  );
  if (node === by || lastPromoted(end?.t ?? at, context.events) === node) return 'restarted-with-older-data';
  const hasAof = context.nodes?.some(({ name, config }) => name === node && config.appendonly);
  return hasAof && end !== undefined && isPowerLoss(end.do) ? 'power-loss' : 'replica-restarted';
}

/** Why a write did not reach the master, unless it was only replication lag. */
function unreplicatedReason(t: number, by: string, context: LossContext): LossReason | null {
  const { events } = context;
  if (isPartitioned(by, t, context)) return 'isolated-master';
  const successor = lastPromoted(t, events);
  if (successor !== null && successor !== by) return 'old-master-still-writable';
  const isReplaced = events.some((event) => event.t >= t && promotedNodeOf(event) !== null);
  return !isReplaced && isDemoted(by, t, events) ? 'demoted' : null;
}

/** Infers from the events why the final master lacks a write that node `by` acknowledged at `t`. */
export function lossReason(t: number, by: string, context: LossContext): LossReason {
  const { events, master } = context;
  if (by === master && hasRestartedWithoutSync(by, t, events)) return 'restarted-with-older-data';
  const reason = unreplicatedReason(t, by, context);
  if (reason !== null && reason !== 'demoted') return reason;
  const next = events.find(
    (event) =>
      event.t >= t && ((event.event === 'ready' && event.node === by) || promotedNodeOf(event) !== null),
  );
  if (next === undefined) return reason ?? (isFlushedSince(t, by, context) ? 'deleted' : 'unexplained');
  return next.event === 'ready' ? 'restarted-with-older-data' : 'not-replicated';
}

function isFlushedSince(t: number, node: string, { actions }: LossContext): boolean {
  return actions.some(
    ({ t: at, args: [target, command], reply }) =>
      at >= t && target === node && /^flush(all|db)$/i.test(String(command)) && reply === 'OK',
  );
}

function isDemoted(by: string, t: number, events: readonly RunEvent[]): boolean {
  return events.some(
    ({ t: at, node, event, message }) =>
      node === by && at > t && event === 'role-changed' && message !== 'master',
  );
}

export const SYNC_EVENTS: ReadonlySet<string> = new Set(['full-resync-done', 'partial-resync']);

/** True if the node restarted after `t` and has not synchronized from a master since. */
function hasRestartedWithoutSync(node: string, t: number, events: readonly RunEvent[]): boolean {
  const later = events.filter((event) => event.node === node && event.t >= t);
  return later.some(({ event }) => event === 'ready') && !later.some(({ event }) => SYNC_EVENTS.has(event));
}

/** Returns the node that this event promotes, even if it is a master already. Null for other events. */
function promotedNodeOf({ node, event, message }: RunEvent): string | null {
  if (event === '+promoted-slave') return parseInstance(message).host;
  return event === 'role-changed' && message === 'master' ? node : null;
}

/** Returns the most recently promoted node that is still a master at `t`, or null. */
function lastPromoted(t: number, events: readonly RunEvent[]): string | null {
  const promoted = new Set<string>();
  for (const event of events) {
    // Events are not strictly in time order: a process that is blocked on its disk stamps its events ahead of
    // others.
    if (event.t > t) continue;
    if (event.event === 'role-changed') promoted.delete(event.node);
    const promotedNode = promotedNodeOf(event);
    if (promotedNode === null) continue;
    promoted.delete(promotedNode);
    promoted.add(promotedNode);
  }
  return [...promoted].at(-1) ?? null;
}

/**
 * True if at `t` the node was partitioned from the server that is master at the end of the run. If it is that
 * server itself, true if it was partitioned from all other servers.
 */
function isPartitioned(node: string, t: number, { actions, servers, master }: LossContext): boolean {
  const survivors = servers.filter((name) => name !== node && (master === node || name === master));
  if (survivors.length === 0) return false;
  const partitionedFrom = new Set<string>();
  const isolation = new Map<string, number>();
  for (const [index, { t: at, do: actionName, args }] of actions.entries()) {
    if (at > t) break;
    if (actionName === 'isolate') for (const name of args) isolation.set(String(name), index);
    else if (actionName === 'rejoin') for (const name of args) isolation.delete(String(name));
    else if (actionName === 'cut' || actionName === 'cut-one-way')
      for (const name of oppositeSide(args, node)) partitionedFrom.add(name);
    else if (actionName === 'heal' && args.length === 0) partitionedFrom.clear();
    else if (actionName === 'heal') for (const name of oppositeSide(args, node)) partitionedFrom.delete(name);
  }
  return survivors.every((name) => partitionedFrom.has(name) || isolation.get(name) !== isolation.get(node));
}

/** Returns the opposite side of a partition from this node. Empty if the node is on neither side. */
function oppositeSide([left, right]: RunAction['args'], node: string): readonly string[] {
  if (!Array.isArray(left) || !Array.isArray(right)) return [];
  if (left.includes(node)) return right;
  return right.includes(node) ? left : [];
}
