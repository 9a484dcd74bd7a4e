/**
 * Stores scrapes as Prometheus does: the exporter's samples, `up`, and a staleness marker for each series
 * that has disappeared.
 */
import { metricsMissingOn } from './exporter/infoFields.ts';
import { emitMetrics } from './exporter/metrics.ts';
import { missingForMetric } from './exporter/settings.ts';
import type { MonitoredRun } from './monitoredRun.ts';
import { applyRelabelings } from './prometheus/relabel.ts';
import type { ScrapeTarget } from './prometheusSetup.ts';
import { NAME_LABEL, type SeriesLabels } from './promql/labels.ts';
import { appendSample, type Series, type SeriesStore } from './promql/seriesStore.ts';
import type { TargetScrape } from './targetScrape.ts';

/** Added to the uptime of servers that never restarted, so that they appear to have run for weeks. */
const EXTRA_UPTIME_SEC = 2_000_000;

interface TargetState {
  readonly target: ScrapeTarget;
  readonly up: Series;
  /** The wanted metrics that this target's exporter and server have. */
  readonly metrics: ReadonlySet<string>;
  /** The role in the latest INFO. The exporter keeps it while its node is down. */
  role: string;
  /**
   * Cache of series, keyed by metric name and the exporter's label values. Null for a series dropped by
   * relabeling.
   */
  readonly series: Map<string, Series | null>;
  /** The series that the latest scrape contained. */
  last: Set<Series>;
}

export class Scraper {
  /** The values that the exporters have given to labels. */
  readonly exportedValues = new Set<string>();
  readonly #store: SeriesStore;
  readonly #monitoring: MonitoredRun;
  readonly #targetStates = new Map<ScrapeTarget, TargetState>();
  #next = 0;

  constructor(store: SeriesStore, monitoring: MonitoredRun) {
    this.#store = store;
    this.#monitoring = monitoring;
  }

  /** Stores the scrapes that have ended by `atMs`. */
  storeUntil(atMs: number): void {
    const { scrapes, zeroUs } = this.#monitoring;
    for (; this.#next < scrapes.length; this.#next++) {
      const each = scrapes[this.#next]!;
      if ((each.scrape.endedUs - zeroUs) / 1000 > atMs) return;
      this.#storeScrape(each, 0);
    }
  }

  /** Stores the scrapes since `sinceMs` again, shifted by `laterMs`, as if nothing had changed in between. */
  repeat(sinceMs: number, laterMs: number): void {
    const { scrapes, zeroUs } = this.#monitoring;
    for (const each of scrapes) {
      if ((each.scrape.startedUs - zeroUs) / 1000 >= sinceMs) this.#storeScrape(each, laterMs);
    }
  }

  #storeScrape({ target, scrape, isGone }: TargetScrape, laterMs: number): void {
    const { zeroUs, sinceUs, zeroUnixMs } = this.#monitoring;
    const atMs = Math.round((scrape.startedUs - zeroUs) / 1000) + laterMs;
    const state = this.#stateOf(target);
    const before = state.last;
    state.last = new Set();
    const hasRoleLabel = target.exporter.switches.includes('append-instance-role-label');
    if (hasRoleLabel && (scrape.outcome === 'answered' || target.isStateless)) {
      state.role = /^role:(\w+)/m.exec(scrape.info)?.[1] ?? '';
    }
    const append = (name: string, value: number, sampleLabels: SeriesLabels = {}) => {
      if (!state.metrics.has(name)) return;
      const labels = hasRoleLabel ? { ...sampleLabels, instance_role: state.role } : sampleLabels;
      const series = this.#seriesOf(state, name, labels);
      if (series === null) return;
      appendSample(series, value, atMs);
      state.last.add(series);
    };
    const isTimedOut = scrape.outcome === 'silent';
    if (!isTimedOut && target.node !== null) {
      const runSec = (scrape.endedUs - sinceUs) / 1_000_000;
      const ageSec = (uptimeSec: number) => (uptimeSec > runSec ? EXTRA_UPTIME_SEC + laterMs / 1000 : 0);
      emitMetrics(scrape, target.exporter, state.metrics, (atMs + zeroUnixMs) / 1000, ageSec, append);
    }
    for (const series of before) if (!state.last.has(series)) appendSample(series, null, atMs);
    appendSample(state.up, isGone ? null : isTimedOut ? 0 : 1, atMs);
  }

  #stateOf(target: ScrapeTarget): TargetState {
    let state = this.#targetStates.get(target);
    if (state === undefined) {
      const up = this.#store.seriesOf({ ...target.labels, [NAME_LABEL]: 'up' });
      state = { target, up, metrics: this.#metricsOf(target), role: '', series: new Map(), last: new Set() };
      this.#targetStates.set(target, state);
    }
    return state;
  }

  #metricsOf({ node, exporter }: ScrapeTarget): ReadonlySet<string> {
    const { wanted, simulation } = this.#monitoring;
    const { redis, sentinels } = simulation.cluster.scenario.deployment;
    const missing = metricsMissingOn([...redis, ...sentinels].find(({ name }) => name === node)?.server);
    return new Set(
      [...wanted].filter((name) => !missing.includes(name) && missingForMetric(exporter, name) === null),
    );
  }

  /** Returns the series for a sample. Null if relabeling drops it. */
  #seriesOf({ target, series: cache }: TargetState, name: string, sampleLabels: SeriesLabels): Series | null {
    let key = name;
    for (const label in sampleLabels) key += `\u0000${sampleLabels[label]}`;
    let series = cache.get(key);
    if (series === undefined) {
      for (const value of Object.values(sampleLabels)) this.exportedValues.add(value);
      const labels = applyRelabelings(
        { ...sampleLabels, ...target.labels, [NAME_LABEL]: `redis_${name}` },
        target.relabelings,
      );
      series = labels === null ? null : this.#store.seriesOf(labels);
      cache.set(key, series);
    }
    return series;
  }
}
