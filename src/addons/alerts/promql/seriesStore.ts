/** An in-memory store of Prometheus time series. Times are milliseconds after time zero of the run. */
import type { Selector } from './expression.ts';
import { labelsKey, NAME_LABEL, type SeriesLabels } from './labels.ts';

/** A series, with its samples in time order. */
export interface Series {
  readonly labels: SeriesLabels;
  atMs: number[];
  /** Null is a staleness marker: the series ends at that time. */
  values: (number | null)[];
}

/** Prometheus' lookback delta: an instant query ignores older samples. */
const LOOKBACK_MS = 300_000;

export class SeriesStore {
  readonly #byName = new Map<string, Map<string, Series>>();

  append(labels: SeriesLabels, value: number | null, atMs: number): void {
    appendSample(this.seriesOf(labels), value, atMs);
  }

  /** Returns the series with these labels, creating an empty one if needed. */
  seriesOf(labels: SeriesLabels): Series {
    const name = labels[NAME_LABEL]!;
    let family = this.#byName.get(name);
    if (family === undefined) {
      family = new Map();
      this.#byName.set(name, family);
    }
    const key = labelsKey(labels);
    let series = family.get(key);
    if (series === undefined) {
      series = { labels, atMs: [], values: [] };
      family.set(key, series);
    }
    return series;
  }

  all(): Series[] {
    return this.families().flatMap(([, series]) => series);
  }

  /** Returns all series grouped by metric name, in alphabetical order. */
  families(): [name: string, series: Series[]][] {
    const names = [...this.#byName.keys()].sort();
    return names.map((name) => [name, [...this.#byName.get(name)!.values()]]);
  }

  /** Returns the series that match a selector, in order of creation. */
  select({ metric, matchers }: Selector): Series[] {
    const families = metric === null ? [...this.#byName.values()] : [this.#byName.get(metric)];
    const selected: Series[] = [];
    for (const family of families) {
      for (const series of family?.values() ?? []) {
        if (matchers.every((matcher) => matches(series.labels[matcher.label] ?? '', matcher))) {
          selected.push(series);
        }
      }
    }
    return selected;
  }
}

export function appendSample({ atMs: times, values }: Series, value: number | null, atMs: number): void {
  times.push(atMs);
  values.push(value);
}

function matches(value: string, { operator, value: wanted, pattern }: Selector['matchers'][number]): boolean {
  if (operator === '=') return value === wanted;
  if (operator === '!=') return value !== wanted;
  return pattern!.test(value) === (operator === '=~');
}

/** Returns the index of the last sample at or before `atMs`, or -1 if there is none. */
function lastSampleIndex({ atMs: times }: Series, atMs: number): number {
  let index = times.length - 1;
  while (index >= 0 && times[index]! > atMs) index--;
  return index;
}

/** Returns the index of the sample that an instant query at `atMs` sees, or -1 if it sees none. */
export function currentSampleIndex(series: Series, atMs: number): number {
  const index = lastSampleIndex(series, atMs);
  if (index < 0 || series.values[index] === null) return -1;
  return series.atMs[index]! < atMs - LOOKBACK_MS ? -1 : index;
}

export interface Samples {
  readonly atMs: readonly number[];
  readonly values: readonly number[];
}

/**
 * Returns the samples in the range that ends at `atMs`. Both ends are inclusive, as in Prometheus 2 and
 * earlier.
 */
export function samplesWithin(series: Series, atMs: number, rangeMs: number): Samples {
  const samples = { atMs: [] as number[], values: [] as number[] };
  const last = lastSampleIndex(series, atMs);
  let first = last;
  while (first >= 0 && series.atMs[first]! >= atMs - rangeMs) first--;
  for (let index = first + 1; index <= last; index++) {
    const value = series.values[index]!;
    if (value === null) continue;
    samples.atMs.push(series.atMs[index]!);
    samples.values.push(value);
  }
  return samples;
}
