/** Evaluates rules on the scrapes of one run and records which alerts fire, when, and for which node. */
import { memoize } from 'es-toolkit';
import { metricsNamedBy } from './exporter/unmodelledMetrics.ts';
import { extrapolateBackward } from './extrapolation.ts';
import { lowDiscrepancy, type MonitoredRun } from './monitoredRun.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import { selectorsOf } from './promql/expression.ts';
import { SeriesStore } from './promql/seriesStore.ts';
import { type Firing, GroupEvaluator } from './rules/groupEvaluator.ts';
import type { PrometheusRule, RuleGroup } from './rules/rule.ts';
import { Scraper } from './scraper.ts';
import { shownInstance } from './shownLabels.ts';

const GROUP_PHASE_STEP = 0.618;

/** An alert that fired in a run at or after time zero. Times are milliseconds after time zero. */
export interface FiredAlert {
  readonly alert: string;
  /** The alert's `instance` label, as it may be shown. Null if it has none. */
  readonly node: string | null;
  readonly firstMs: number;
  readonly lastMs: number;
}

/** Returns how far a rule looks back: the longest range plus offset of any selector. */
export function lookbackMs({ expression }: PrometheusRule): number {
  return Math.max(0, ...selectorsOf(expression).map(({ rangeMs, offsetMs }) => (rangeMs ?? 0) + offsetMs));
}

/** Returns the Redis exporter metrics that the rules use, without the `redis_` prefix. */
export function metricsUsedBy(groups: readonly RuleGroup[]): ReadonlySet<string> {
  const selectors = groups.flatMap(({ rules }) => rules.flatMap(({ expression }) => selectorsOf(expression)));
  const names = selectors.flatMap((selector) => metricsNamedBy(selector) ?? []);
  return new Set(names.flatMap((name) => (name.startsWith('redis_') ? name.slice('redis_'.length) : [])));
}

/** The state of Prometheus after evaluating the rules over a whole run. */
export interface RuleEvaluation {
  readonly store: SeriesStore;
  readonly running: readonly GroupEvaluator[];
  /** How far the rules look back. */
  readonly rangeMs: number;
  /** Alerts that fired at or after time zero. */
  readonly fired: readonly FiredAlert[];
}

function scheduleGroups(
  { zeroUs, sinceUs }: MonitoredRun,
  groups: readonly RuleGroup[],
  everyMs: number,
  seed: number,
): readonly GroupEvaluator[] {
  const startMs = Math.ceil((sinceUs - zeroUs) / 1000);
  return groups.map((group, index) => {
    const intervalMs = group.everyMs ?? everyMs;
    // The seed shifts the evaluation times of all rule groups together. The offset between two groups stays
    // fixed, because in Prometheus it depends only on their names.
    const phase = lowDiscrepancy(seed, 0.569840291) + index * GROUP_PHASE_STEP;
    return new GroupEvaluator(group, intervalMs, startMs + Math.floor((phase % 1) * intervalMs));
  });
}

/** Evaluates all groups to the end of the run. */
export function evaluateRules(
  monitoring: MonitoredRun,
  groups: readonly RuleGroup[],
  setup: PrometheusSetup,
  seed: number,
): RuleEvaluation {
  const { zeroUs, sinceUs, zeroUnixMs, endMs } = monitoring;
  const store = new SeriesStore();
  const scraper = new Scraper(store, monitoring);
  const rangeMs = Math.max(0, ...groups.flatMap(({ rules }) => rules.map(lookbackMs)));
  if (rangeMs > (zeroUs - sinceUs) / 1000) {
    scraper.storeUntil(0);
    extrapolateBackward(store, rangeMs);
  }
  const running = scheduleGroups(monitoring, groups, setup.evaluateEveryMs, seed);
  const fired = new Map<string, FiredAlert>();
  const shownNode = memoize((instance: string): string => shownInstance(instance, setup));
  const onFiring = ({ alert, labels, atMs }: Firing) => {
    if (atMs < 0) return;
    const node = labels.instance ? shownNode(labels.instance) : null;
    const key = `${alert}\n${node ?? ''}`;
    fired.set(key, { alert, node, firstMs: fired.get(key)?.firstMs ?? atMs, lastMs: atMs });
  };
  for (;;) {
    const next = running.reduce((first, each) => (each.nextMs < first.nextMs ? each : first));
    if (next.nextMs > endMs) return { store, running, rangeMs, fired: [...fired.values()] };
    scraper.storeUntil(next.nextMs);
    next.run(store, zeroUnixMs, onFiring);
  }
}
