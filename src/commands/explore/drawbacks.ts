/** Finds what a choice gives up in a single fault. Such faults are rare, so the yearly figures can hide it. */
import { formatNumber } from '../../util/text/format.ts';
import { downtimeText } from './changeTexts.ts';
import { quantileEstimate } from './evaluateRequirement.ts';
import type { SampledVariant, StudyStatistics } from './statistics.ts';

/** The pause and partition figures come from few runs, so only a difference of this factor counts. */
const CLEAR_FACTOR = 1.25;

/** One clause for each figure in which `chosen` does worse than `other`. */
export function drawbacksOf(stats: StudyStatistics, chosen: SampledVariant, other: SampledVariant): string[] {
  const clauses: string[] = [];
  const [crash, otherCrash] = [chosen, other].map((candidate) =>
    quantileEstimate(stats.crashSample(candidate)?.downtimes ?? [], 50),
  );
  if (crash && otherCrash && otherCrash.high !== null && crash.low > otherCrash.high)
    clauses.push(
      `a master crash stops writes for ${downtimeText(crash.value)} instead of ${downtimeText(otherCrash.value)}`,
    );
  if (chosen.singleFaults === undefined || other.singleFaults === undefined) return clauses;
  const { longestPauseMs: pauseMs, partitionLostWrites: lost } = chosen.singleFaults;
  const { longestPauseMs: otherPauseMs, partitionLostWrites: otherLost } = other.singleFaults;
  if (pauseMs !== null && otherPauseMs !== null && otherPauseMs > CLEAR_FACTOR * pauseMs)
    clauses.push(
      `a pause starts a failover after ${downtimeText(pauseMs)} instead of ${downtimeText(otherPauseMs)}`,
    );
  if (lost > CLEAR_FACTOR * otherLost + 1)
    clauses.push(`a partition loses ${formatNumber(lost)} writes instead of ${formatNumber(otherLost)}`);
  return clauses;
}
