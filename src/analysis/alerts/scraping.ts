/** What Prometheus stores of a scrape: the exporter's samples, `up`, and the end of every series that was not there again. */
import { emitMetrics } from './exporter/metrics.ts';
import type { Target } from './installation.ts';
import type { Monitoring, TargetScrape } from './monitoring.ts';
import { relabeled } from './prometheus/relabel.ts';
import { type Labels, NAME } from './promql/labels.ts';
import { put, type Series, type Store } from './promql/store.ts';

/** Servers that never failed have run for weeks. */
const AGE_SEC = 2_000_000;

interface Asked {
  readonly target: Target;
  readonly up: Series;
  /** By the name and the values of the labels that the exporter gives them. */
  readonly series: Map<string, Series | null>;
  /** Those of the last scrape. */
  last: Set<Series>;
}

export class Scraper {
  readonly #store: Store;
  readonly #monitoring: Monitoring;
  readonly #asked = new Map<Target, Asked>();
  #next = 0;

  constructor(store: Store, monitoring: Monitoring) {
    this.#store = store;
    this.#monitoring = monitoring;
  }

  /** Stores the scrapes that have ended by then. */
  storeUntil(atMs: number): void {
    const { scrapes, zeroUs } = this.#monitoring;
    for (; this.#next < scrapes.length; this.#next++) {
      const each = scrapes[this.#next]!;
      if ((each.scrape.endedUs - zeroUs) / 1000 > atMs) return;
      this.#put(each, 0);
    }
  }

  /** Stores the last scrapes once more, as if they had come so much later: nothing has happened since. */
  repeat(sinceMs: number, laterMs: number): void {
    const { scrapes, zeroUs } = this.#monitoring;
    for (const each of scrapes) {
      if ((each.scrape.startedUs - zeroUs) / 1000 >= sinceMs) this.#put(each, laterMs);
    }
  }

  #put({ target, scrape }: TargetScrape, laterMs: number): void {
    const { zeroUs, sinceUs, zeroUnixMs, wanted } = this.#monitoring;
    const atMs = Math.round((scrape.startedUs - zeroUs) / 1000) + laterMs;
    const asked = this.#askedOf(target);
    const before = asked.last;
    asked.last = new Set();
    const append = (name: string, value: number, own: Labels = {}) => {
      if (!wanted.has(name)) return;
      const series = this.#seriesOf(asked, name, own);
      if (series === null) return;
      put(series, value, atMs);
      asked.last.add(series);
    };
    const isSilent = scrape.outcome === 'silent';
    if (!isSilent && target.node !== null) {
      const runSec = (scrape.endedUs - sinceUs) / 1_000_000;
      const ageSec = (uptimeSec: number) => (uptimeSec > runSec ? AGE_SEC + laterMs / 1000 : 0);
      emitMetrics(scrape, wanted, (atMs + zeroUnixMs) / 1000, ageSec, append);
    }
    for (const series of before) if (!asked.last.has(series)) put(series, null, atMs);
    put(asked.up, isSilent ? 0 : 1, atMs);
  }

  #askedOf(target: Target): Asked {
    let asked = this.#asked.get(target);
    if (asked === undefined) {
      const up = this.#store.seriesOf({ ...target.labels, [NAME]: 'up' });
      asked = { target, up, series: new Map(), last: new Set() };
      this.#asked.set(target, asked);
    }
    return asked;
  }

  /** Null: relabeling leaves it out. */
  #seriesOf({ target, series: known }: Asked, name: string, own: Labels): Series | null {
    let key = name;
    for (const label in own) key += `\u0000${own[label]}`;
    let series = known.get(key);
    if (series === undefined) {
      const labels = relabeled({ ...own, ...target.labels, [NAME]: `redis_${name}` }, target.relabelings);
      series = labels === null ? null : this.#store.seriesOf(labels);
      known.set(key, series);
    }
    return series;
  }
}
