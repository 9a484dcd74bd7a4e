/** What a prometheus.yml says, as far as alerts depend on it. Times are milliseconds. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { Labels } from '../promql/labels.ts';
import type { Relabeling } from './relabel.ts';

export interface StaticTarget {
  /** As it is written. */
  readonly address: string;
  readonly labels: Labels;
  readonly at: Position;
}

export interface Job {
  readonly name: string;
  readonly at: Position;
  readonly everyMs: number;
  readonly timeoutMs: number;
  /** Those that targets begin with: `__metrics_path__`, `__param_target` and the like. */
  readonly labels: Labels;
  readonly targets: readonly StaticTarget[];
  readonly relabelings: readonly Relabeling[];
  /** Of the series. */
  readonly metricRelabelings: readonly Relabeling[];
}

export interface PrometheusConfig {
  readonly path: string;
  readonly evaluateEveryMs: number;
  readonly everyMs: number;
  readonly timeoutMs: number;
  /** With a `*` in the last part, perhaps. */
  readonly ruleFiles: readonly { readonly pattern: string; readonly at: Position }[];
  readonly jobs: readonly Job[];
}
