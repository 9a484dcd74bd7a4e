/** Quiet hours are not played: every series stays as it is, and what grows for ever grows on at the same pace. */
import { growsForEver } from './exporter/fields.ts';
import { NAME } from './promql/labels.ts';
import { put, type Series, type Store } from './promql/store.ts';

/** Of a series; a rule that looks back for a month is content with these. */
const MOST_SAMPLES = 5_000;

/** A millisecond. */
function paceOf({ labels, atMs, values }: Series): number {
  const [first, last] = [values[0], values.at(-1)];
  if (!growsForEver(labels[NAME]!.replace('redis_', ''))) return 0;
  return Math.max(0, (last ?? 0) - (first ?? 0)) / Math.max(1, atMs.at(-1)! - atMs[0]!);
}

/** Continues what is there into the past, as far as rules look back. */
export function extendBack(store: Store, rangeMs: number): void {
  for (const series of store.all()) {
    const [firstMs, secondMs] = series.atMs as [number, number?];
    const value = series.values[0] ?? null;
    if (value === null || secondMs === undefined) continue;
    const stepMs = Math.max(secondMs - firstMs, Math.ceil(rangeMs / MOST_SAMPLES));
    const pace = paceOf(series);
    const count = Math.ceil(rangeMs / stepMs);
    const times = Array.from({ length: count }, (_, place) => firstMs - (count - place) * stepMs);
    series.atMs = [...times, ...series.atMs];
    series.values = [...times.map((atMs) => value - (firstMs - atMs) * pace), ...series.values];
  }
}

/** Makes a function that continues what is there, from an instant up to another, with a sample at each step. */
export function quietTime(store: Store): (fromMs: number, toMs: number, stepMs: number) => void {
  const going = store.all().flatMap((series) => {
    const value = series.values.at(-1) ?? null;
    return value === null ? [] : { series, value, lastMs: series.atMs.at(-1)!, pace: paceOf(series) };
  });
  return (fromMs, toMs, stepMs) => {
    for (const { series, value, lastMs, pace } of going) {
      for (let atMs = fromMs; atMs <= toMs; atMs += stepMs) put(series, value + (atMs - lastMs) * pace, atMs);
    }
  };
}
