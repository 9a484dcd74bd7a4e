/** Compares a variant with the current configuration, figure by figure. */
import { compareInterval, type Difference } from '../../../domain/metrics/pairedComparison.ts';
import type { ComparedFigure, Comparison, Estimate, FigureChange } from '../shared/studyResult.ts';

/** A difference is negligible up to this fraction of the current value, or up to one second a year. */
export const NEGLIGIBLE_FRACTION = 0.03;
export const NEGLIGIBLE_MS = 1000;
/** Runs are added until a difference of this fraction of the current value is ruled out. */
const RESOLUTION_FRACTION = 0.1;

/** One yearly figure of a variant and of the current configuration. */
export interface PairedFigure {
  readonly figure: ComparedFigure;
  readonly value: number;
  readonly currentValue: number;
  /** True if the variant's confidence interval lies wholly above that of the current configuration. */
  readonly isAboveMargins: boolean;
  /** The variant minus the current configuration, from the runs that both have. The default level is 5 %. */
  difference(alpha?: number): Estimate;
}

export const isDuration = (figure: ComparedFigure) =>
  figure === 'withoutWrites' || figure === 'withoutReplicas';

function marginOf({ figure, currentValue }: PairedFigure, fraction: number): number {
  return Math.max(isDuration(figure) ? NEGLIGIBLE_MS : 0, fraction * currentValue);
}

const differenceOf = ({ low, high }: Estimate): Difference => compareInterval(low, high ?? Infinity);

function changeOf(paired: PairedFigure): FigureChange[] {
  const { figure } = paired;
  const estimate = paired.difference();
  const [{ value }, difference] = [estimate, differenceOf(estimate)];
  const negligible = marginOf(paired, NEGLIGIBLE_FRACTION);
  // Reports show the yearly figures. They differ from the paired runs if one of the two has more runs.
  const shown = paired.value - paired.currentValue;
  const increase = shown > 0 ? shown : value;
  if (difference === 'worse' && paired.isAboveMargins && shown > negligible)
    return [{ figure, verdict: 'worse', by: increase }];
  if (difference === 'worse' || Math.max(value, shown) > negligible)
    return [{ figure, verdict: 'unclear', by: increase }];
  return difference === 'better' && Math.max(value, shown) < -negligible
    ? [{ figure, verdict: 'better', by: shown }]
    : [];
}

export function compareWithCurrent(figures: readonly PairedFigure[]): Comparison {
  const changes = figures.flatMap(changeOf);
  const gains = changes.filter(({ verdict }) => verdict === 'better');
  if (gains.length > 0)
    return { standing: gains.length === changes.length ? 'better' : 'trade-off', changes };
  return { standing: changes.some(({ verdict }) => verdict === 'worse') ? 'worse' : 'similar', changes };
}

/**
 * Whether a variant improves on the current configuration. Null while more runs could change that.
 * @param alpha the significance level, corrected for repeated tests
 */
export function isCertainImprovement(figures: readonly PairedFigure[], alpha: number): boolean | null {
  const resolution = (paired: PairedFigure) => marginOf(paired, RESOLUTION_FRACTION);
  if (compareWithCurrent(figures).standing === 'better') {
    const isNoWorse = figures.every((paired) => paired.difference().high! <= resolution(paired));
    return isNoWorse && figures.some((paired) => differenceOf(paired.difference(alpha)) === 'better')
      ? true
      : null;
  }
  const isWorse = figures.some((paired) => differenceOf(paired.difference(alpha)) === 'worse');
  return isWorse || figures.every((paired) => paired.difference().low >= -resolution(paired)) ? false : null;
}
