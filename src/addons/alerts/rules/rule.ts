/** Types for parsed Prometheus alerting and recording rules. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { PromqlExpression } from '../promql/expression.ts';
import type { SeriesLabels } from '../promql/labels.ts';

export interface PrometheusRule {
  readonly kind: 'alert' | 'record';
  readonly name: string;
  readonly at: Position;
  readonly expression: PromqlExpression;
  readonly labels: SeriesLabels;
  readonly forMs: number;
  readonly keepFiringForMs: number;
}

export interface RuleGroup {
  readonly name: string;
  /** Evaluation interval. Null if the group uses the global one. */
  readonly everyMs: number | null;
  readonly rules: readonly PrometheusRule[];
}

/** A rule that sentinelsim cannot evaluate, with the reason. Listed under `unjudged` in the JSON output. */
export interface SkippedRule {
  readonly name: string;
  readonly why: string;
}

export interface RuleSet {
  readonly groups: readonly RuleGroup[];
  readonly unjudged: readonly SkippedRule[];
}
