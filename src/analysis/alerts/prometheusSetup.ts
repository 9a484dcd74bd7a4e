/**
 * The Prometheus setup of a simulation: scrape targets, scrape intervals and the rule evaluation interval.
 */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Relabeling } from './prometheus/relabel.ts';
import type { Labels } from './promql/labels.ts';

export interface ScrapeTarget {
  /**
   * The node whose exporter is scraped. Null for a target that is not simulated: its scrapes all succeed,
   * unless `isDown` makes them all fail.
   */
  readonly node: string | null;
  readonly isDown?: true;
  readonly labels: Labels;
  readonly everyMs: number;
  /** Scrape timeout. */
  readonly timeoutMs: number;
  /** `metric_relabel_configs`, applied to the target's series. */
  readonly relabelings: readonly Relabeling[];
}

export interface PrometheusSetup {
  readonly targets: readonly ScrapeTarget[];
  /** Evaluation interval of rule groups that set none. */
  readonly evaluateEveryMs: number;
  /** Path of the prometheus.yml. Null if the defaults are used. */
  readonly path: string | null;
}

/** Scrape and evaluation interval if there is no prometheus.yml. */
const DEFAULT_INTERVAL_MS = 15_000;
const DEFAULT_TIMEOUT_MS = 10_000;

/** Returns one target per node, with the node's name as `instance`. */
export function targetsForAllNodes(
  { redis, sentinels }: Deployment,
  everyMs: number,
  timeoutMs: number,
): ScrapeTarget[] {
  return [...redis, ...sentinels].map(({ kind, name }) => ({
    node: name,
    labels: { instance: name, job: kind },
    ...{ everyMs, timeoutMs, relabelings: [] },
  }));
}

export function defaultPrometheusSetup(deployment: Deployment): PrometheusSetup {
  const targets = targetsForAllNodes(deployment, DEFAULT_INTERVAL_MS, DEFAULT_TIMEOUT_MS);
  return { targets, evaluateEveryMs: DEFAULT_INTERVAL_MS, path: null };
}
