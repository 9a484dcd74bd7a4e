/** Detects clock skew between logs from replies that were logged before their requests. */

import { minBy } from 'es-toolkit';
import { parseInstance, parseVote } from '../../../domain/runResult/eventPayloads.ts';
import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import { groupBy } from '../../../util/sorted.ts';
import { type LogSource, sourceKeys } from './logSources.ts';
import type { LogNodeNames } from './nodeNames.ts';
import type { LogTimelineEntry } from './timeline.ts';

/** Allowed skew, because a line is written slightly after the event that it describes. */
const TOLERANCE_MS = 10;

const COMPARED_EVENTS = /vote|^\+new-epoch|slaveof-noone|^\+promoted-slave|^role-changed/;
/** The first elections tell as much as all of them, and each is compared with every other. */
const MAX_COMPARED_EVENTS = 2000;

/** Bounds on how far the clock of `subject` is ahead of the clock of `reference`. */
interface SkewBounds {
  readonly subject: LogSource;
  readonly reference: LogSource;
  minMs: number;
  maxMs: number;
  /** The line of the subject's log that last tightened the bounds. */
  line: number;
}

/** Returns a warning for each pair of logs whose timestamps contradict causal order. */
export function clockSkewWarnings(all: readonly LogTimelineEntry[], names: LogNodeNames): Diagnostic[] {
  const entries = all.filter(({ event }) => COMPARED_EVENTS.test(event)).slice(0, MAX_COMPARED_EVENTS);
  const pairs = new Map<string, SkewBounds>();
  const bySource = groupBy(entries, ({ source }) => source);
  const byName = new Map([...bySource.keys()].map((source) => [names.sourceName(source), source]));
  addVoteBounds(entries, bySource, byName, pairs, names);
  addPromotionBounds(entries, bySource, byName, pairs, names);
  return [...pairs.values()].filter(isSkewed).map((bounds) => skewWarning(bounds, names));
}

type SourcePair = readonly [subject: LogSource, reference: LogSource];

/** Tightens a pair's bounds: `entry` shows that the subject's clock is between `minMs` and `maxMs` ahead. */
function tightenBounds(
  pairs: Map<string, SkewBounds>,
  [subject, reference]: SourcePair,
  entry: LogTimelineEntry,
  minMs: number,
  maxMs: number,
): void {
  const key = `${subject.file}\0${subject.origin}\0${subject.kind}\0${reference.file}\0${reference.origin}`;
  const known = pairs.get(key);
  if (known === undefined) {
    pairs.set(key, { subject, reference, minMs, maxMs, line: entry.line });
    return;
  }
  if (minMs > known.minMs || maxMs < known.maxMs) known.line = entry.line;
  known.minMs = Math.max(known.minMs, minMs);
  known.maxMs = Math.min(known.maxMs, maxMs);
}

/**
 * Derives bounds from votes: a vote is cast after the candidate requests it and before the candidate receives
 * it (S-VOTE-1, S-ASK-1).
 */
function addVoteBounds(
  entries: readonly LogTimelineEntry[],
  bySource: ReadonlyMap<LogSource, readonly LogTimelineEntry[]>,
  byName: ReadonlyMap<string, LogSource>,
  pairs: Map<string, SkewBounds>,
  names: LogNodeNames,
): void {
  for (const vote of entries) {
    if (vote.event !== '+vote-for-leader') continue;
    const { candidate: id, epoch } = parseVote(vote.message);
    const candidate = byName.get(names.sentinelName(id));
    if (candidate === undefined || candidate === vote.source) continue;
    const log = bySource.get(candidate) ?? [];
    const voter = names.sourceName(vote.source);
    const requested = log.find(({ event, message }) => event === '+new-epoch' && Number(message) === epoch);
    const received = log.find(({ event, message }) => {
      const words = message.split(' ');
      return (
        event === 'vote-received' && Number(words.at(-1)) === epoch && names.sentinelName(words[0]!) === voter
      );
    });
    if (requested === undefined || received === undefined) continue;
    tightenBounds(
      pairs,
      [vote.source, candidate],
      vote,
      vote.atMs - received.atMs,
      vote.atMs - requested.atMs,
    );
  }
}

/**
 * Derives bounds from promotions: a replica becomes master after the leader prepares the command and before
 * the leader sees the new role (S-FSM-5).
 */
function addPromotionBounds(
  entries: readonly LogTimelineEntry[],
  bySource: ReadonlyMap<LogSource, readonly LogTimelineEntry[]>,
  byName: ReadonlyMap<string, LogSource>,
  pairs: Map<string, SkewBounds>,
  names: LogNodeNames,
): void {
  const promotionStarts = new Map<string, LogTimelineEntry>();
  for (const entry of entries) {
    const instance = parseInstance(entry.message);
    if (instance.type === '') continue;
    const node = names.dataName(instance);
    const key = `${names.sourceName(entry.source)} ${node}`;
    if (entry.event === '+failover-state-send-slaveof-noone') promotionStarts.set(key, entry);
    const promotionStart = promotionStarts.get(key);
    const server = byName.get(node);
    if (entry.event !== '+promoted-slave' || promotionStart === undefined || server === undefined) continue;
    const promotion = nearestPromotion(bySource.get(server) ?? [], entry.atMs);
    if (promotion === null) continue;
    const minMs = promotion.atMs - entry.atMs;
    tightenBounds(pairs, [server, entry.source], promotion, minMs, promotion.atMs - promotionStart.atMs);
  }
}

function nearestPromotion(log: readonly LogTimelineEntry[], atMs: number): LogTimelineEntry | null {
  const promotions = log.filter(({ event, message }) => event === 'role-changed' && message === 'master');
  return minBy(promotions, (each) => Math.abs(each.atMs - atMs)) ?? null;
}

function isSkewed({ minMs, maxMs }: SkewBounds): boolean {
  return minMs > TOLERANCE_MS || maxMs < -TOLERANCE_MS;
}

function skewWarning(
  { subject, reference, minMs, maxMs, line }: SkewBounds,
  names: LogNodeNames,
): Diagnostic {
  const ahead = minMs > TOLERANCE_MS;
  const [lower, upper] = ahead ? [minMs, maxMs] : [-maxMs, -minMs];
  const by = lower <= upper ? `${lower} to ${upper} ms` : `about ${lower} ms`;
  const middle = Math.round(lower <= upper ? (lower + upper) / 2 : lower);
  return {
    severity: 'warning',
    at: { file: subject.file, line, column: 1 },
    message: `the clock of ${names.sourceName(subject)} is ${by} ${ahead ? 'ahead of' : 'behind'} ${names.sourceName(reference)}`,
    found: 'a reply logged before its request',
    expected: 'synchronised clocks',
    hint: `--offset ${sourceKeys(subject)[0]}=${ahead ? '-' : '+'}${middle}ms`,
    code: 'needs-option',
  };
}
