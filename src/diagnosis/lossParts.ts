/** Splits the lost writes of a run by the way in which they were lost. */

import type { SourcedSetting } from '../domain/deployment/config/settingOrigin.ts';
import type { LostWrite, WriteCopy, WriteTrace } from '../domain/runResult/lostWrites.ts';
import { lossTextsOf } from '../domain/runResult/outcomeTexts.ts';
import { lastDiscardOf } from '../explain/lostWritesFinding.ts';
import { memoize } from '../util/memoize.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList } from '../util/text/format.ts';
import type { ReplayedRun } from './replay.ts';

export interface LossPart {
  readonly count: number;
  /** How the writes were lost, as a clause in which "them" stands for the writes. */
  readonly text: string;
  /** What happened, as a clause that stands alone. It cites `setting`. */
  readonly reason: string;
  /** Set if `reason` says no more than `text`. */
  readonly isSelfEvident?: true;
  /** Set if a setting may keep writes that are lost in this way. */
  readonly way?: 'restart' | 'eviction' | 'replication';
  /** The server that acknowledged them or restarted without them, and the times of the first and the last one. */
  readonly server: string;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The setting that allowed the loss. Only `chargedLossPartsOf` looks for it. */
  readonly setting?: SourcedSetting | undefined;
  /** The time of the event that lost the first of the writes. See `lossOnsetMs`. */
  readonly onsetMs: number;
  /** The copy of the first write whose removal made the loss final. */
  readonly discardedCopy: WriteCopy | undefined;
}

type PartTexts = Pick<LossPart, 'text' | 'reason' | 'isSelfEvident' | 'way'>;

const holdersOf = ({ by, trace }: LostWrite): string[] => [
  ...new Set(trace?.copies.map(({ node }) => node).filter((node) => node !== by)),
];

function unreplicatedText({ by, reason }: LostWrite, successor: string): string {
  if (reason === 'isolated-master') return `${by} accepted them while partitioned from ${successor}`;
  if (reason === 'old-master-still-writable') return `${by} accepted them after it was replaced`;
  if (reason === 'stale-server') return `${by} accepted them while ${successor} was down`;
  return `they had not reached ${successor}`;
}

/** True unless the server, which was down at that time, was promoted after its start. */
function startedAsMaster({ document }: ReplayedRun, node: string, downAtMs: number): boolean {
  const events = document.events.filter((each) => each.node === node && each.t > downAtMs);
  return !events.some(({ event, message }) => event === 'role-changed' && message === 'master');
}

function unreplicatedTexts(write: LostWrite, run: ReplayedRun, { node, gap }: WriteTrace): PartTexts {
  const text = unreplicatedText(write, node);
  const holders = holdersOf(write);
  if (gap !== 'down') {
    const kept = holders.length === 0 ? '' : `: only ${formatList(holders)} got them`;
    const reason = `${write.by} acknowledged writes that did not reach ${node}, which became the master${kept}`;
    return { text, reason, way: 'replication' };
  }
  // No setting is blamed: one that refused these writes would stop all writes whenever a server is down.
  const takeover = startedAsMaster(run, node, write.t)
    ? 'started as a master without them'
    : `was promoted: only ${formatList([write.by, ...holders])} had them`;
  return {
    text,
    reason: `${node} was down while ${write.by} acknowledged writes, and then ${takeover}`,
  };
}

function textsOf(write: LostWrite, run: ReplayedRun): PartTexts {
  const { reason, trace } = write;
  const { because } = lossTextsOf(reason);
  if (reason === 'evicted')
    return { text: because, reason: 'the master evicted keys at maxmemory', way: 'eviction' };
  const plain = { text: because, reason: `writes were lost because ${because}` };
  if (trace === undefined) return plain;
  if (trace.gap === 'deletion') return { ...plain, isSelfEvident: true };
  if (trace.gap !== 'restart') return unreplicatedTexts(write, run, trace);
  return {
    text: `${trace.node} restarted without them`,
    reason: `${trace.node} restarted without data that it had held, and was the master afterwards`,
    way: 'restart',
  };
}

/**
 * The time of the event that lost the write: a restart or deletion, or else the write itself, which was not
 * replicated.
 */
function lossOnsetMs({ t, trace }: LostWrite): number {
  return trace?.gap === 'restart' || trace?.gap === 'deletion' ? trace.at : t;
}

function discardedCopyOf({ by, trace }: LostWrite): WriteCopy | undefined {
  if (trace?.gap === 'restart') return lastDiscardOf(trace);
  return trace?.copies.find(({ node }) => node === by);
}

/** Merges parts that share a row. The row begins with the first, and is otherwise like the largest. */
function mergeParts(alike: readonly LossPart[]): LossPart {
  const { onsetMs, discardedCopy } = alike[0]!;
  const largest = alike.toSorted((a, b) => b.count - a.count)[0]!;
  return { ...largest, onsetMs, discardedCopy, count: alike.reduce((sum, { count }) => sum + count, 0) };
}

/** The parts of the run's lost writes, the largest first. They add up to the headline's count. */
export const lossPartsOf = memoize((run: ReplayedRun): LossPart[] => {
  const keyOf = (write: LostWrite): string =>
    [write.by, write.reason, write.trace?.node, holdersOf(write).length].join(' ');
  const groups = [...groupBy(run.lostWrites(), keyOf).values()].sort((a, b) => a.at(-1)!.t - b.at(-1)!.t);
  const parts = groups.map((writes): LossPart => {
    const [first] = writes as [LostWrite];
    return {
      count: writes.length,
      ...textsOf(first, run),
      server: first.trace?.gap === 'restart' ? first.trace.node : first.by,
      firstMs: first.t,
      lastMs: writes.at(-1)!.t,
      onsetMs: lossOnsetMs(first),
      discardedCopy: discardedCopyOf(first),
    };
  });
  return [...groupBy(parts, ({ text }) => text).values()].map(mergeParts).sort((a, b) => b.count - a.count);
});
