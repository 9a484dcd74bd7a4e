/** The math behind `rate`, `increase`, `delta` and related functions: how a series changed within a range. */

import { sum } from 'es-toolkit';
import type { Samples } from './seriesStore.ts';

/**
 * Returns the change from the first to the last value. A counter that decreases is taken to have reset to
 * zero.
 */
function totalChange(values: readonly number[], isCounter: boolean): number {
  let change = values.at(-1)! - values[0]!;
  if (!isCounter) return change;
  for (let index = 1; index < values.length; index++) {
    if (values[index]! < values[index - 1]!) change += values[index - 1]!;
  }
  return change;
}

/**
 * Returns the change over a range, extrapolated as in Prometheus: to each boundary if a sample is near it,
 * otherwise by half a sample interval.
 */
export function extrapolatedChange(
  { atMs, values }: Samples,
  untilMs: number,
  rangeMs: number,
  isCounter: boolean,
): number | null {
  if (values.length < 2) return null;
  const change = totalChange(values, isCounter);
  const sampledSec = (atMs.at(-1)! - atMs[0]!) / 1000;
  const stepSec = sampledSec / (values.length - 1);
  let beforeSec = (atMs[0]! - (untilMs - rangeMs)) / 1000;
  const afterSec = (untilMs - atMs.at(-1)!) / 1000;
  if (isCounter && change > 0 && values[0]! >= 0) {
    beforeSec = Math.min(beforeSec, sampledSec * (values[0]! / change));
  }
  const thresholdSec = stepSec * 1.1;
  const coveredSec =
    sampledSec +
    (beforeSec < thresholdSec ? beforeSec : stepSec / 2) +
    (afterSec < thresholdSec ? afterSec : stepSec / 2);
  return change * (coveredSec / sampledSec);
}

/** Returns the change between the last two samples, per second if `isRate`. */
export function lastChange({ atMs, values }: Samples, isRate: boolean): number | null {
  if (values.length < 2) return null;
  const [before, last] = values.slice(-2) as [number, number];
  const spanSec = (atMs.at(-1)! - atMs.at(-2)!) / 1000;
  if (!isRate) return last - before;
  return (last < before ? last : last - before) / spanSec;
}

/** Least-squares fit. Returns the slope per second and the fitted value at `atMs`. */
export function linearRegression(
  { atMs: times, values }: Samples,
  atMs: number,
): { slope: number; value: number } | null {
  if (values.length < 2) return null;
  const n = values.length;
  const xs = times.map((time) => (time - atMs) / 1000);
  const [x, y] = [sum(xs), sum(values)];
  const covariance = sum(xs.map((each, index) => each * values[index]!)) - (x * y) / n;
  const variance = sum(xs.map((each) => each * each)) - (x * x) / n;
  const slope = covariance / variance;
  return { slope, value: y / n - (slope * x) / n };
}
