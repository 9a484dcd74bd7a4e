/** Finds the fault rate that needs the smallest change to alter the recommendation. */

import { podPresetOf } from '../../../experiment/faults/podRates.ts';
import { PRESETS, SCOPE_NOUNS, type YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import { formatYearlyCount } from '../../../util/text/formatEstimates.ts';
import { type SampledVariant, StudyStatistics } from './statistics.ts';

/** The factors that are tried on each rate, smallest change first. */
const RATE_FACTORS = [1.25, 1.5, 2, 3, 5, 10, 20, 50, 100].flatMap((factor) => [factor, 1 / factor]);

/** An assumed rate can be wrong by this factor. */
const LIKELY_ERROR = 10;

/** The same runs, weighted as if the rate of each fault had this factor. */
function withScaledRates(
  { study, candidates, faultCases }: StudyStatistics,
  factorOf: (fault: string) => number,
) {
  const scaled = candidates.map((candidate) => ({
    ...candidate,
    rates: candidate.rates.map((rate, index) => factorOf(faultCases[index]!.name) * rate),
  }));
  return new StudyStatistics(study, scaled);
}

const withScaledRate = (stats: StudyStatistics, fault: string, factor: number): StudyStatistics =>
  withScaledRates(stats, (name) => (name === fault ? factor : 1));

function withRatesOf(stats: StudyStatistics, preset: readonly YearlyFault[]): StudyStatistics {
  const { faults } = stats.study;
  const other = faults.some(({ mishap }) => mishap === 'drain') ? podPresetOf(preset) : preset;
  const rateIn = (all: readonly YearlyFault[], fault: string) =>
    all.find(({ name }) => name === fault)?.perYear ?? 1;
  return withScaledRates(stats, (name) => rateIn(other, name) / rateIn(faults, name));
}

/** True if the rates are assumed, and those of another preset or a likely error in one lead away from `best`. */
export function dependsOnRates(stats: StudyStatistics, best: SampledVariant): boolean {
  const { faults, setup } = stats.study;
  if (setup.faultPreset === null) return false;
  const factors = RATE_FACTORS.filter((each) => Math.max(each, 1 / each) <= LIKELY_ERROR);
  const alternatives = [
    ...Object.values(PRESETS).map((preset) => withRatesOf(stats, preset)),
    ...faults.flatMap(({ name }) => factors.map((factor) => withScaledRate(stats, name, factor))),
  ];
  const isEligible = ({ variant, test }: SampledVariant): boolean =>
    variant === best.variant || !test?.failure;
  return alternatives.some(
    (each) => each.bestOf(each.candidates.filter(isEligible))?.variant !== best.variant,
  );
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
