/**
 * The Prometheus setup of a simulation: scrape targets, scrape intervals and the rule evaluation interval.
 */
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { DEFAULT_EXPORTER, type ExporterSettings } from './exporter/settings.ts';
import type { Relabeling } from './prometheus/relabel.ts';
import type { SeriesLabels } from './promql/labels.ts';

export interface ScrapeTarget {
  /**
   * The node whose exporter is scraped. Null for a target that is not simulated: its scrapes all succeed,
   * unless `isDown` makes them all fail.
   */
  readonly node: string | null;
  readonly isDown?: true;
  readonly exporter: ExporterSettings;
  /** Set if the node is given in the `target` parameter. The exporter then keeps nothing between scrapes. */
  readonly isStateless?: true;
  readonly labels: SeriesLabels;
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

type ExporterOfNode = (node: string) => ExporterSettings;

/** Returns one target per node, with the node's name as `instance`. */
export function targetsForAllNodes(
  { redis, sentinels }: Deployment,
  everyMs: number,
  timeoutMs: number,
  exporterOf: ExporterOfNode,
): ScrapeTarget[] {
  return [...redis, ...sentinels].map(({ kind, name }) => ({
    node: name,
    exporter: exporterOf(name),
    labels: { instance: name, job: kind },
    ...{ everyMs, timeoutMs, relabelings: [] },
  }));
}

export function defaultPrometheusSetup(
  deployment: Deployment,
  exporterOf: ExporterOfNode = () => DEFAULT_EXPORTER,
): PrometheusSetup {
  const targets = targetsForAllNodes(deployment, DEFAULT_INTERVAL_MS, DEFAULT_TIMEOUT_MS, exporterOf);
  return { targets, evaluateEveryMs: DEFAULT_INTERVAL_MS, path: null };
}
