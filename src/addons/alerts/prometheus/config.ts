/** The parts of a prometheus.yml that affect alerts. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { SeriesLabels } from '../promql/labels.ts';
import type { Relabeling } from './relabel.ts';

export interface StaticTarget {
  /** The address as written in the file. */
  readonly address: string;
  readonly labels: SeriesLabels;
  readonly at: Position;
}

export interface ScrapeJob {
  readonly name: string;
  readonly at: Position;
  readonly everyMs: number;
  readonly timeoutMs: number;
  /** Initial labels of the job's targets, such as `__metrics_path__` and `__param_target`. */
  readonly labels: SeriesLabels;
  readonly targets: readonly StaticTarget[];
  readonly relabelings: readonly Relabeling[];
  /** `metric_relabel_configs`, applied to scraped series. */
  readonly metricRelabelings: readonly Relabeling[];
}

export interface PrometheusConfig {
  readonly path: string;
  readonly evaluateEveryMs: number;
  readonly everyMs: number;
  readonly timeoutMs: number;
  /** The `rule_files` patterns. The last path segment may contain `*`. */
  readonly ruleFiles: readonly { readonly pattern: string; readonly at: Position }[];
  readonly jobs: readonly ScrapeJob[];
}
