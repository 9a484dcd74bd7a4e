/**
 * Measures split brain: the time in which two servers of the same master name accepted writes. The writes of
 * one of them are lost.
 */

import { sumBy } from 'es-toolkit';
import { isPodEvent } from '../../../models/events.ts';
import { isOverBeforeZero, meaningOf } from '../runResult/actions/classifyActions.ts';
import { parseInstance } from '../runResult/eventPayloads.ts';
import { eventsOfIncarnation, startsAsReplica } from '../runResult/incarnations.ts';
import type { RunDocument, RunEvent, ServerSpan } from '../runResult/runDocument.ts';
import { initialMastersOf } from './initialMasters.ts';

/** A condition that keeps a server from accepting writes. */
type WriteBlocker = 'replica' | 'ended' | 'suspended' | 'loading' | 'refusing' | 'paused';

/** Event → the blocker that it adds, or removes if prefixed with `-`. */
const BLOCKER_CHANGES: ReadonlyMap<string, WriteBlocker | `-${WriteBlocker}`> = new Map([
  ['exited', 'ended'],
  ['shutdown-refused', '-ended'],
  ['ready', '-ended'],
  ['loading', 'loading'],
  ['loaded', '-loading'],
  ['writes-refused', 'refusing'],
  ['writes-accepted', '-refusing'],
  ['writes-paused', 'paused'],
  ['writes-unpaused', '-paused'],
]);

interface BlockerChange {
  readonly t: number;
  readonly node: string;
  readonly what: WriteBlocker | `-${WriteBlocker}`;
}

type SplitBrainRun = Pick<RunDocument, 'events' | 'actions' | 'final' | 'durationMs'> &
  Partial<Pick<RunDocument, 'startUp'>>;

/** Leaves out the events that precede a failover during the start-up, because they name a former master. */
function withoutReplacedMasters(events: readonly RunEvent[]): readonly RunEvent[] {
  return events.slice(events.findLastIndex(({ t, event }) => t < 0 && event === '+switch-master') + 1);
}

/** Returns the split-brain time in ms, summed over all master names. */
export function splitBrainMs(run: SplitBrainRun, fromMs = 0): number {
  return sumBy(oldMasterSpans(run), ({ from, until }) => Math.max(0, until - Math.max(from, fromMs)));
}

/** The parts of `spans` in which their server was the old master of a split brain. */
export function splitBrainWithin(run: SplitBrainRun, spans: readonly ServerSpan[]): ServerSpan[] {
  if (spans.length === 0) return [];
  return oldMasterSpans(run)
    .flatMap(({ node, from, until }) =>
      spans
        .filter((span) => span.node === node)
        .map((span) => ({ node, from: Math.max(from, span.from), until: Math.min(until, span.until) })),
    )
    .filter(({ from, until }) => until - from >= MIN_SPLIT_BRAIN_MS);
}

/** A clause that follows the mention of a split brain. */
export const unmeasuredLossText = (oldMaster: string): string =>
  `its loss was not measured: no client could reach ${oldMaster}`;

/** When a server accepted writes although one that was promoted later did too. */
function oldMasterSpans(run: SplitBrainRun): ServerSpan[] {
  // A pod can become a second master by starting as one. Then only the start-up may name the first master.
  const hasPods = run.events.some(({ event }) => isPodEvent(event));
  if (!hasPods && !run.events.some(isPromotion)) return [];
  const named = hasPods ? [...(run.startUp ?? []), ...run.events] : run.events;
  const masterNameOf = masterNamesByServer(named);
  const masters = initialMastersOf(run, hasPods ? withoutReplacedMasters(named) : named);
  const blockers = new Map(
    [...masterNameOf.keys()].map((node) => [
      node,
      new Set<WriteBlocker>(masters.has(node) ? [] : ['replica']),
    ]),
  );
  const promotions = run.events.filter(isPromotion);
  const spans: { node: string; from: number; until: number }[] = [];
  let since = 0;
  const advanceTo = (t: number) => {
    if (t <= since) return;
    const rankOf = (node: string): number =>
      promotions.findLast((each) => each.node === node && each.t <= since)?.t ??
      (masters.has(node) ? -1 : -2);
    for (const node of oldMastersOf(blockers, masterNameOf, rankOf)) {
      const last = spans.findLast((span) => span.node === node);
      if (last?.until === since) last.until = t;
      else spans.push({ node, from: since, until: t });
    }
    since = t;
  };
  for (const { t, node, what } of changesOf(run)) {
    advanceTo(t);
    if (what.startsWith('-')) blockers.get(node)?.delete(what.slice(1) as WriteBlocker);
    else blockers.get(node)?.add(what as WriteBlocker);
  }
  advanceTo(run.durationMs);
  return spans;
}

/** For each master name, the servers that accept writes, except the one with the highest rank. */
function oldMastersOf(
  blockers: ReadonlyMap<string, ReadonlySet<WriteBlocker>>,
  masterNameOf: ReadonlyMap<string, string>,
  rankOf: (node: string) => number,
): string[] {
  return [...blockers.keys()]
    .filter((node) => blockers.get(node)!.size === 0)
    .sort((a, b) => rankOf(b) - rankOf(a))
    .filter(
      (node, index, all) =>
        all.findIndex((each) => masterNameOf.get(each) === masterNameOf.get(node)) < index,
    );
}

function isPromotion({ event, message }: RunEvent): boolean {
  return event === 'role-changed' && message === 'master';
}

/** Maps each server to the master name under which the Sentinels first knew it. */
function masterNamesByServer(events: readonly RunEvent[]): Map<string, string> {
  const names = new Map<string, string>();
  for (const { message } of events) {
    const { type, host, master } = parseInstance(message);
    if ((type === 'master' || type === 'slave') && !names.has(host)) names.set(host, master);
  }
  return names;
}

function changesOf({ events, actions }: Pick<RunDocument, 'events' | 'actions'>): BlockerChange[] {
  const changes: BlockerChange[] = [];
  for (const action of actions) {
    if (isOverBeforeZero(action, actions)) continue;
    const ends = meaningOf(action)?.life === 'ends';
    // Skip `start`: a restarted server accepts writes only from its `ready` event on.
    if (!ends && action.do !== 'resume') continue;
    const blocker = action.do === 'pause' ? 'suspended' : 'ended';
    const what = ends ? blocker : '-suspended';
    for (const node of action.args.flat()) changes.push({ t: action.t, node: String(node), what });
  }
  for (const each of events) {
    const { t, node, event } = each;
    const what = event === 'role-changed' ? roleChangeOf(each) : BLOCKER_CHANGES.get(event);
    if (what !== undefined) changes.push({ t, node, what });
    if (event !== 'ready') continue;
    const later = eventsOfIncarnation(events, each);
    changes.push(
      { t, node, what: '-paused' },
      { t, node, what: '-suspended' },
      { t, node, what: startsAsReplica(later) ? 'replica' : '-replica' },
      { t, node, what: minReplicasBlockerAfterStart(later) },
    );
  }
  return changes.sort((a, b) => a.t - b.t);
}

function roleChangeOf(event: RunEvent): 'replica' | '-replica' {
  return isPromotion(event) ? '-replica' : 'replica';
}

/**
 * Infers whether min-replicas-to-write blocks a restarted server. Such a server refuses writes from its
 * start, but logs that only when it first counts its replicas, so this looks ahead to that event
 * (R-MINREP-1).
 */
function minReplicasBlockerAfterStart(later: readonly RunEvent[]): 'refusing' | '-refusing' {
  const first = later.find(({ event }) => event === 'writes-refused' || event === 'writes-accepted');
  return first?.event === 'writes-refused' ? 'refusing' : '-refusing';
}

/** Every failover has two masters for an instant. Reports leave out overlaps that are shorter than this. */
export const MIN_SPLIT_BRAIN_MS = 50;
