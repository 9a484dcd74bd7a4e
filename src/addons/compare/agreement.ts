/** Statistical criteria for whether a simulated measure agrees with the recorded one. */
import { median } from '../../domain/metrics/quantile.ts';
import { fisherExact, ksExact, ksStatistic } from './exactTests.ts';

/** Significance level of the Fisher and Kolmogorov-Smirnov tests. */
const SIGNIFICANCE_LEVEL = 0.01;
/** If a measure occurs in no recording, it may occur in at most this share of the simulated runs. */
const MAX_UNRECORDED_SHARE = 0.1;
const RELATIVE_SHIFT_TOLERANCE = 0.05;

/** Unit of a measure. `ms`: a time or duration; `count`: a number of occurrences; `lost`: lost writes. */
export type MeasureUnit = 'ms' | 'count' | 'lost';

/**
 * By unit: how far the simulated values may always be shifted to fit the recorded ones. Large values may be
 * shifted further (`RELATIVE_SHIFT_TOLERANCE`). 0 allows no shift at all.
 */
const MIN_SHIFT_TOLERANCE: Record<MeasureUnit, number> = { ms: 100, lost: 3, count: 0 };

/** The values of a measure, one for each run in which the measure occurs, and the total number of runs. */
export interface MeasureSample {
  readonly values: readonly number[];
  readonly runs: number;
}

export interface Agreement {
  readonly agrees: boolean;
  /** The deciding criterion: how often the measure occurs, its absence from all recordings, or its values. */
  readonly by: 'occurrence' | 'unrecorded' | 'values';
  readonly fisherP: number;
  /** P-value of the Kolmogorov-Smirnov test. Null if no values were compared. */
  readonly ksP: number | null;
  /** Offset added to the simulated values before the test, in the measure's unit. */
  readonly shift: number;
}

function ascending(values: readonly number[]): number[] {
  return [...values].sort((a, b) => a - b);
}

/**
 * Tests whether a measure occurs equally often and has the same distribution in recorded and simulated runs.
 */
export function evaluateAgreement(
  unit: MeasureUnit,
  recorded: MeasureSample,
  simulated: MeasureSample,
): Agreement {
  const recordedCount = recorded.values.length;
  const simulatedCount = simulated.values.length;
  const fisherP = fisherExact(recordedCount, recorded.runs, simulatedCount, simulated.runs);
  const verdict = (agrees: boolean, by: Agreement['by']): Agreement => {
    return { agrees, by, fisherP, ksP: null, shift: 0 };
  };
  if (fisherP <= SIGNIFICANCE_LEVEL) return verdict(false, 'occurrence');
  if (recordedCount === 0 && simulatedCount > MAX_UNRECORDED_SHARE * simulated.runs)
    return verdict(false, 'unrecorded');
  if (recordedCount === 0 || simulatedCount === 0) return verdict(true, 'occurrence');
  const { p, shift } = compareValues(ascending(recorded.values), ascending(simulated.values), unit);
  return { agrees: p > SIGNIFICANCE_LEVEL, by: 'values', fisherP, ksP: p, shift };
}

interface ValueFit {
  readonly p: number;
  readonly shift: number;
}

/** Tests the values unshifted first and, if that fails, again after the best allowed shift. */
function compareValues(
  recorded: readonly number[],
  simulated: readonly number[],
  unit: MeasureUnit,
): ValueFit {
  const unshiftedP = ksExact(recorded, simulated);
  const minTolerance = MIN_SHIFT_TOLERANCE[unit];
  if (unshiftedP > SIGNIFICANCE_LEVEL || minTolerance === 0) return { p: unshiftedP, shift: 0 };
  const maxShift = Math.max(minTolerance, Math.abs(median(recorded)) * RELATIVE_SHIFT_TOLERANCE);
  const shift = bestShift(recorded, simulated, maxShift);
  return { p: ksExact(recorded, shiftValues(simulated, shift)), shift };
}

function shiftValues(values: readonly number[], shift: number): number[] {
  return values.map((value) => value + shift);
}

/**
 * Finds the shift within ±`maxShift` that minimises the Kolmogorov-Smirnov distance. The candidates are zero,
 * the two limits and every difference between a recorded and a simulated value.
 */
function bestShift(recorded: readonly number[], simulated: readonly number[], maxShift: number): number {
  let best = { shift: 0, distance: ksStatistic(recorded, simulated) };
  const shifts = new Set(
    recorded
      .flatMap((recordedValue) => simulated.map((simulatedValue) => recordedValue - simulatedValue))
      .concat(maxShift, -maxShift),
  );
  for (const shift of [...shifts].sort((a, b) => Math.abs(a) - Math.abs(b))) {
    if (Math.abs(shift) > maxShift) break;
    const distance = ksStatistic(recorded, shiftValues(simulated, shift));
    if (distance < best.distance) best = { shift, distance };
  }
  return best.shift;
}
