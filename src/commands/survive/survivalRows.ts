/** Groups failures with the same behavior into the rows of the survival table, most severe first. */

import { maxOf, minOf } from '../../util/extremes.ts';
import { groupBy } from '../../util/sorted.ts';
import { nameFailures } from './failureNames.ts';
import type { ComponentFailure, NamedFailures, Topology } from './failures.ts';
import {
  isSurvived,
  longDowntimeMs,
  type MinMax,
  rolledBackField,
  type SurvivalSummary,
} from './survivalSummary.ts';

/** A failure with the summary of its runs. */
export interface FailureResult {
  readonly failure: ComponentFailure;
  readonly summary: SurvivalSummary;
  readonly isMasterLost: boolean;
}

/** The failures of one name, with their own figures. */
export interface FailureKind extends NamedFailures {
  readonly isSingle: boolean;
  /** The Cause of one of their runs that is not survived, as sentences. The first call may take replays. */
  readonly why?: (() => string | undefined) | undefined;
  readonly summary: SurvivalSummary;
}

export interface SurvivalRow {
  /** Names of the failures, simplest first. A failure that contains a listed one is omitted. */
  readonly what: readonly string[];
  /** One for each name. */
  readonly kinds: readonly FailureKind[];
  readonly isSurvived: boolean;
  readonly isMasterLost: boolean;
  /**
   * Totals over the row's failures. A double failure is left out if one of its two parts is not survived even
   * alone.
   */
  readonly summary: SurvivalSummary;
  readonly failures: readonly ComponentFailure[];
}

/** A survived failure gets a separate row if it loses at least this many writes (five seconds' worth). */
const MANY_WRITES = 50;

const frequencyOf = (runs: number, all: number) => (runs === 0 ? 'none' : runs === all ? 'all' : 'some');

/** The same text for failures that end alike. */
export function behaviorOf(summary: SurvivalSummary): string {
  const { runs, replaced, stopped, stuck, emptied, rolledBack = 0, splitBrainRuns, lostWrites } = summary;
  const shares = [replaced, stopped, stuck, emptied, rolledBack, splitBrainRuns].map((each) =>
    frequencyOf(each, runs),
  );
  const losesManyWrites = isSurvived(summary) && lostWrites[1] >= MANY_WRITES;
  return [...shares, losesManyWrites, longDowntimeMs(summary) !== null].join('/');
}

const behaviorKey = ({ summary, isMasterLost }: FailureResult): string =>
  [behaviorOf(summary), isMasterLost].join('/');

function mergeRanges(ranges: readonly (MinMax | null)[]): MinMax | null {
  const present = ranges.filter((range) => range !== null);
  if (present.length === 0) return null;
  return [minOf(present.map(([from]) => from)), maxOf(present.map(([, to]) => to))];
}

export function sumSummaries(summaries: readonly SurvivalSummary[]): SurvivalSummary {
  const sum = (
    figure: 'runs' | 'replaced' | 'stopped' | 'stuck' | 'emptied' | 'rolledBack' | 'splitBrainRuns',
  ) => summaries.reduce((all, summary) => all + (summary[figure] ?? 0), 0);
  return {
    runs: sum('runs'),
    replaced: sum('replaced'),
    stopped: sum('stopped'),
    stuck: sum('stuck'),
    emptied: sum('emptied'),
    ...rolledBackField(sum('rolledBack')),
    ...(summaries[0]?.isLossAllowed && { isLossAllowed: true }),
    splitBrainRuns: sum('splitBrainRuns'),
    failoverMs: mergeRanges(summaries.map(({ failoverMs }) => failoverMs)),
    withoutWritesMs: mergeRanges(summaries.map(({ withoutWritesMs }) => withoutWritesMs)),
    lostWrites: mergeRanges(summaries.map(({ lostWrites }) => lostWrites)) ?? [0, 0],
  };
}

/**
 * The sort key of a row. Single failures come before double failures. Total data loss ranks above manual
 * recovery, which ranks above stopped writes.
 */
function severityKey({
  summary,
  failures,
  isMasterLost,
  isSurvived: isRowSurvived,
}: SurvivalRow): readonly number[] {
  const { runs, emptied, rolledBack = 0, splitBrainRuns, stuck, stopped, replaced } = summary;
  const minComponents = Math.min(...failures.map(({ parts }) => parts.length));
  const involvesLinks = failures.every(({ parts }) => parts.some(({ kind }) => kind === 'link'));
  const shares = [emptied, rolledBack, stuck, splitBrainRuns, stopped, replaced].map((each) => each / runs);
  const failedShare = Math.min(1, (emptied + rolledBack + stuck + splitBrainRuns + stopped) / runs);
  return [
    isRowSurvived ? -3 : -minComponents,
    involvesLinks && !isRowSurvived ? 0 : 1,
    failedShare,
    ...shares,
    Number(isMasterLost),
  ];
}

function bySeverity(one: SurvivalRow, other: SurvivalRow): number {
  const [key, otherKey] = [severityKey(one), severityKey(other)];
  const firstDifference = key.findIndex((value, index) => value !== otherKey[index]);
  return firstDifference < 0 ? 0 : otherKey[firstDifference]! - key[firstDifference]!;
}

export function groupIntoRows(results: readonly FailureResult[], topology: Topology): SurvivalRow[] {
  const fatal = results.filter(({ failure, summary }) => failure.parts.length === 1 && !isSurvived(summary));
  // If one part of a double failure is not survived even alone, the double failure goes into the row of that
  // part.
  const fatalPartOf = ({ failure: { parts, form } }: FailureResult) =>
    fatal.find(({ failure }) => failure.form === form && parts.includes(failure.parts[0]!));
  const groups = groupBy(results, (each) => behaviorKey(fatalPartOf(each) ?? each));
  const allFailures = results.map(({ failure }) => failure);
  return [...groups.values()]
    .map((members): SurvivalRow => {
      const { isMasterLost } = members[0]!;
      const counted = members.filter((each) => (fatalPartOf(each) ?? each) === each);
      const summary = sumSummaries(counted.map((each) => each.summary));
      const failures = members.map(({ failure }) => failure);
      const kinds = nameFailures(failures, allFailures, topology).map((named) => ({
        ...named,
        isSingle: named.failures[0]!.parts.length === 1,
        summary: sumSummaries(
          members.flatMap((each) => (named.failures.includes(each.failure) ? each.summary : [])),
        ),
      }));
      const what = kinds.map(({ name }) => name);
      return { what, kinds, isSurvived: isSurvived(summary), isMasterLost, summary, failures };
    })
    .sort(bySeverity);
}
