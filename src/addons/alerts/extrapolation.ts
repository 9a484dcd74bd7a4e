/**
 * Extrapolates series over idle periods instead of simulating them: values stay constant, except counters,
 * uptimes and offsets, which grow at their observed rate.
 */
import { growsWhenIdle } from './exporter/infoFields.ts';
import { NAME_LABEL } from './promql/labels.ts';
import { appendSample, type Series, type SeriesStore } from './promql/seriesStore.ts';

/** Maximum samples added per series, even for a rule that looks back a month. */
const MAX_SAMPLES = 5_000;

/** Returns the growth of a series per millisecond on an idle cluster. */
function growthPerMs({ labels, atMs, values }: Series): number {
  const [first, last] = [values[0], values.at(-1)];
  if (!growsWhenIdle(labels[NAME_LABEL]!.replace('redis_', ''))) return 0;
  return Math.max(0, (last ?? 0) - (first ?? 0)) / Math.max(1, atMs.at(-1)! - atMs[0]!);
}

/** Extends every series `rangeMs` into the past, for rules that look back that far. */
export function extrapolateBackward(store: SeriesStore, rangeMs: number): void {
  for (const series of store.all()) {
    const [firstMs, secondMs] = series.atMs as [number, number?];
    const value = series.values[0] ?? null;
    if (value === null || secondMs === undefined) continue;
    const stepMs = Math.max(secondMs - firstMs, Math.ceil(rangeMs / MAX_SAMPLES));
    const growthRate = growthPerMs(series);
    const count = Math.ceil(rangeMs / stepMs);
    const times = Array.from({ length: count }, (_, index) => firstMs - (count - index) * stepMs);
    series.atMs = [...times, ...series.atMs];
    series.values = [...times.map((atMs) => value - (firstMs - atMs) * growthRate), ...series.values];
  }
}

/**
 * Returns a function that extends every live series into the future, with one sample every `stepMs` from
 * `fromMs` to `toMs`.
 */
export function createForwardExtrapolator(
  store: SeriesStore,
): (fromMs: number, toMs: number, stepMs: number) => void {
  const liveSeries = store.all().flatMap((series) => {
    const value = series.values.at(-1) ?? null;
    return value === null ? [] : { series, value, lastMs: series.atMs.at(-1)!, pace: growthPerMs(series) };
  });
  return (fromMs, toMs, stepMs) => {
    for (const { series, value, lastMs, pace: growthRate } of liveSeries) {
      for (let atMs = fromMs; atMs <= toMs; atMs += stepMs)
        appendSample(series, value + (atMs - lastMs) * growthRate, atMs);
    }
  };
}
