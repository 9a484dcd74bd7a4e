/** Series as Prometheus has stored them by now. Times are milliseconds after time zero of the run. */
import type { Selector } from './expression.ts';
import { keyOf, type Labels, NAME } from './labels.ts';

/** In the order of time. */
export interface Series {
  readonly labels: Labels;
  atMs: number[];
  /** Null: the series has ended here (a stale marker). */
  values: (number | null)[];
}

/** A value is looked for no further back than this. */
const LOOKBACK_MS = 300_000;

export class Store {
  readonly #byName = new Map<string, Map<string, Series>>();

  append(labels: Labels, value: number | null, atMs: number): void {
    put(this.seriesOf(labels), value, atMs);
  }

  /** It is there from now on, perhaps without a sample. */
  seriesOf(labels: Labels): Series {
    const name = labels[NAME]!;
    let family = this.#byName.get(name);
    if (family === undefined) {
      family = new Map();
      this.#byName.set(name, family);
    }
    const key = keyOf(labels);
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

  /** By the names of their metrics, in the order of the alphabet. */
  families(): [name: string, series: Series[]][] {
    const names = [...this.#byName.keys()].sort();
    return names.map((name) => [name, [...this.#byName.get(name)!.values()]]);
  }

  /** In the order in which they first appeared. */
  select({ metric, matchers }: Selector): Series[] {
    const families = metric === null ? [...this.#byName.values()] : [this.#byName.get(metric)];
    const found: Series[] = [];
    for (const family of families) {
      for (const series of family?.values() ?? []) {
        if (matchers.every((matcher) => matches(series.labels[matcher.label] ?? '', matcher))) {
          found.push(series);
        }
      }
    }
    return found;
  }
}

export function put({ atMs: times, values }: Series, value: number | null, atMs: number): void {
  times.push(atMs);
  values.push(value);
}

function matches(value: string, { operator, value: wanted, pattern }: Selector['matchers'][number]): boolean {
  if (operator === '=') return value === wanted;
  if (operator === '!=') return value !== wanted;
  return pattern!.test(value) === (operator === '=~');
}

/** The place of the last sample up to `atMs`; -1 when there is none. */
function lastPlace({ atMs: times }: Series, atMs: number): number {
  let place = times.length - 1;
  while (place >= 0 && times[place]! > atMs) place--;
  return place;
}

/** The place of the sample that counts at an instant; -1 when the series has none. */
export function currentPlace(series: Series, atMs: number): number {
  const place = lastPlace(series, atMs);
  if (place < 0 || series.values[place] === null) return -1;
  return series.atMs[place]! < atMs - LOOKBACK_MS ? -1 : place;
}

export interface Samples {
  readonly atMs: readonly number[];
  readonly values: readonly number[];
}

/** What lies within a span that ends at `atMs`, both ends included, as up to Prometheus 2. */
export function samplesWithin(series: Series, atMs: number, rangeMs: number): Samples {
  const found = { atMs: [] as number[], values: [] as number[] };
  const last = lastPlace(series, atMs);
  let first = last;
  while (first >= 0 && series.atMs[first]! >= atMs - rangeMs) first--;
  for (let place = first + 1; place <= last; place++) {
    const value = series.values[place]!;
    if (value === null) continue;
    found.atMs.push(series.atMs[place]!);
    found.values.push(value);
  }
  return found;
}
