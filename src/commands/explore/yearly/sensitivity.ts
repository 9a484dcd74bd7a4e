/** Finds the fault rate that needs the smallest change to alter the recommendation. */

import { SCOPE_NOUNS } from '../../../experiment/faults/yearlyRates.ts';
import { formatYearlyCount } from '../../../util/text/formatEstimates.ts';
import { type SampledVariant, StudyStatistics } from './statistics.ts';

/** The factors that are tried on each rate, smallest change first. */
const RATE_FACTORS = [1.25, 1.5, 2, 3, 5, 10, 20, 50, 100].flatMap((factor) => [factor, 1 / factor]);

/** The same runs, weighted as if one fault had another rate. */
function withScaledRate({ study, candidates, faultCases }: StudyStatistics, fault: string, factor: number) {
  const scaled = candidates.map((candidate) => ({
    ...candidate,
    rates: candidate.rates.map((rate, index) => (faultCases[index]!.name === fault ? factor * rate : rate)),
  }));
  return new StudyStatistics(study, scaled);
}

const firstTradeOff = (stats: StudyStatistics) =>
  stats.candidates.find((candidate) => stats.comparison(candidate)?.standing === 'trade-off');

/** Null if no single rate changes the recommendation when it is up to 100 times higher or lower. */
export function sensitivityText(
  stats: StudyStatistics,
  best: SampledVariant,
  nameOf: (candidate: SampledVariant) => string,
): string | null {
  const faults = stats.study.faults.filter(({ isApart }) => !isApart);
  const isKept =
    best.variant.isCurrent && stats.study.requirements.length === 0 && firstTradeOff(stats) === undefined;
  const changedOutcome = (scaled: StudyStatistics): string | null => {
    const other = scaled.best;
    if (other === null) return 'no variant would be recommended';
    if (other.variant !== best.variant) return `the result would be ${nameOf(other)}`;
    const tradeOff = isKept ? firstTradeOff(scaled) : undefined;
    return tradeOff === undefined ? null : `${nameOf(tradeOff)} would be a trade-off`;
  };
  for (const factor of RATE_FACTORS)
    for (const { name, label = name, per, perYear, hitsSite } of faults) {
      const outcome = changedOutcome(withScaledRate(stats, name, factor));
      if (outcome === null) continue;
      const each =
        per === 'cluster' || per === 'master' ? '' : ` per ${hitsSite ? 'site' : SCOPE_NOUNS[per]}`;
      const [rate, assumed] = [factor * perYear, perYear].map((value) =>
        value < 10 ? Number(value.toPrecision(2)) : formatYearlyCount(value),
      );
      return `If the yearly rate of “${label}” were ${rate}${each} instead of ${assumed}, ${outcome}.`;
    }
  return null;
}
