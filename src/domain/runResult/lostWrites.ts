/**
 * Finds the acknowledged writes that are missing at the end of a run (R-ACKW-2) and classifies the reason for
 * each.
 */

import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { toMs } from '../../util/time.ts';
import type { RedisNode } from '../deployment/deployment.ts';
import { actionRowOf, isPowerLoss } from '../scenario/actionTable.ts';
import { endsProcess, isFault } from './actions/classifyActions.ts';
import { parseInstance } from './eventPayloads.ts';
import type { LossReason } from './outcomeTexts.ts';
import type { LostWrites, RunAction, RunEvent } from './runDocument.ts';

/** The facts about a run that are needed to classify lost writes. */
export interface LossContext {
  readonly events: readonly RunEvent[];
  readonly actions: readonly RunAction[];
  readonly zeroUs: number;
  /** Returns the name of the node at an `address:port` that the client recorded. */
  nodeAtEndpoint(endpoint: string, client: string, atUs: number): string | undefined;
  /** True if a server evicted the key to stay below its `maxmemory`. */
  isEvicted(key: string): boolean;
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
    lost.push({ t, by, reason: context.isEvicted(key) ? 'evicted' : lossReason(t, by, context) });
  }
  return lost;
}

/** Summarizes lost writes: their count, the first and last time, and the count per reason. */
export function summarizeLostWrites(lost: readonly LostWrite[]): LostWrites {
  const reasons: Record<string, number> = {};
  for (const { reason } of lost) reasons[reason] = (reasons[reason] ?? 0) + 1;
  return { count: lost.length, first: lost[0]?.t ?? null, last: lost.at(-1)?.t ?? null, reasons };
}

/** Why the final master lacks a write that node `by` acknowledged at `t`. */
export function lossReason(t: number, by: string, context: LossContext): LossReason {
  const { events, master } = context;
  if (by === master && hasRestartedWithoutSync(by, t, events)) return 'restarted-with-older-data';
  if (isPartitioned(by, t, context)) return 'isolated-master';
  const successor = lastPromoted(t, events);
  if (successor !== null && successor !== by) return 'old-master-still-writable';
  const next = events.find(
    (event) =>
      event.t >= t && ((event.event === 'ready' && event.node === by) || promotedNodeOf(event) !== null),
  );
  if (next === undefined) return isDemoted(by, t, events) ? 'demoted' : 'unexplained';
  return next.event === 'ready'
    ? 'restarted-with-older-data'
    : lossOnSuccessor(t, promotedNodeOf(next)!, context);
}

/** How long a write can wait for its fsync (R-LOSS-8, R-LOSS-9). */
const UNSYNCED_MS = { always: 0, everysec: 2000, no: Number.POSITIVE_INFINITY };

/** Tells a write that never reached the promoted replica from one that it had, and lost in a restart. */
function lossOnSuccessor(t: number, successor: string, { actions, events, nodes }: LossContext): LossReason {
  const config = nodes?.find(({ name }) => name === successor)?.config;
  const own = actions.filter(({ args }) => args.includes(successor));
  const earlier = own.findLast((action) => action.t < t);
  const end = own.find((action) => action.t >= t && endsProcess(action));
  const wasReplicating = earlier === undefined || !isFault(earlier);
  if (
    config === undefined ||
    end === undefined ||
    !wasReplicating ||
    !hasRestartedWithoutSync(successor, end.t, events)
  )
    return 'not-replicated';
  if (!config.appendonly)
    return actionRowOf(end.do).ends === 'shutdown' && config.save.length > 0
      ? 'not-replicated'
      : 'replica-restarted';
  return isPowerLoss(end.do) && end.t - t < UNSYNCED_MS[config.appendfsync] ? 'power-loss' : 'not-replicated';
}

function isDemoted(by: string, t: number, events: readonly RunEvent[]): boolean {
  return events.some(
    ({ t: at, node, event, message }) =>
      node === by && at > t && event === 'role-changed' && message !== 'master',
  );
}

const SYNC_EVENTS = new Set(['full-resync-done', 'partial-resync']);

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
