/** How far a limit can be trusted: the bound on its failure rate, and its dependence on assumed speeds. */

import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { effectiveWorkloadOf, hasDataOrLoad } from '../../../domain/scenario/snapshotCosts.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { formatList, pluralize } from '../../../util/text/format.ts';
import type { RequestedSetting } from '../shared/dimensions.ts';
import { intervalsOf, limitsOf, type ProbedInterval } from './findLimits.ts';
import { type ProbedVariant, spansText } from './sentences.ts';

/** The exact one-sided 95 % bound after this many runs without a failure. */
const boundAfter = (runs: number): number => 1 - 0.05 ** (1 / runs);

/** The values beside one that fails, or else both ends of the range. */
function confirmedPointsOf(interval: ProbedInterval<ProbedVariant>): ProbedVariant[] {
  const { first, last, below, above } = interval;
  return below || above ? [below ? first : [], above ? last : []].flat() : limitsOf(interval);
}

/** 0 unless each limit was confirmed under named faults. */
const faultSeedsOf = (points: readonly ProbedVariant[]): number =>
  Math.min(...points.map(({ faultSeeds = 0 }) => faultSeeds));

export function failureRateOf(interval: ProbedInterval<ProbedVariant>): { failureRateBound?: number } {
  const seeds = faultSeedsOf(confirmedPointsOf(interval));
  return seeds === 0 ? {} : { failureRateBound: boundAfter(seeds) };
}

export function confirmationSentences(
  intervals: readonly ProbedInterval<ProbedVariant>[],
  isTest: boolean,
): string[] {
  const points = intervals.flatMap(confirmedPointsOf);
  if (points.length === 0) return [];
  const lead = `Confirmed at ${formatList([...new Set(points.map(({ variant }) => variant.name))])} with`;
  const seeds = faultSeedsOf(points);
  if (seeds === 0)
    return [
      `${lead} ${pluralize(points[0]!.variant.seeds, 'seed')}${isTest ? ' of test' : ''}. A rare failure, like a split vote, can remain.`,
    ];
  const percent = Math.ceil(1000 * boundAfter(seeds)) / 10;
  return [
    `${lead} ${pluralize(seeds, 'new seed')}${isTest ? ' of each named fault' : ''}: at most ${percent} % of runs fail (95 % confidence).`,
  ];
}

/** Half of each speed that the scenario uses and does not state. */
export function halvedSpeedsOf(scenario: Scenario): RequestedSetting[] {
  if (!hasDataOrLoad(scenario)) return [];
  const { workload, network } = scenario;
  const used = effectiveWorkloadOf(scenario);
  const speeds = {
    bandwidth: network.bandwidthBytesPerSecond === undefined && used.bandwidthBytesPerSecond,
    'saving-speed': workload?.savingBytesPerSecond === undefined && used.savingBytesPerSecond,
    'loading-speed': workload?.loadingBytesPerSecond === undefined && used.loadingBytesPerSecond,
  };
  const at = fileStart('--change');
  return Object.entries(speeds).flatMap(([name, speed]) =>
    speed ? { name, value: `${Math.round(speed / 2)}b/s`, nameAt: at, valueAt: at } : [],
  );
}

export interface HalfSpeedSearch {
  readonly speeds: readonly string[];
  readonly points: readonly ProbedVariant[];
  readonly hasMoved: boolean;
}

export function halfSpeedSentence({ speeds, points, hasMoved }: HalfSpeedSearch): string {
  const { configuration } = points[0]!.variant;
  const subject = configuration === '' ? 'The result' : `With ${configuration}, the result`;
  if (!hasMoved) return `${subject} is the same at half the assumed ${formatList(speeds)}.`;
  const spans = spansText(intervalsOf(points));
  return `${subject} rests on the assumed ${formatList(speeds)}: at half the speed, ${spans === '' ? 'no value passes' : `it is ${spans}`}. State yours with --change.`;
}
