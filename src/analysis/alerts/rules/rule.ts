/** Rules as a file of Prometheus has them. Times are milliseconds. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { Expression } from '../promql/expression.ts';
import type { Labels } from '../promql/labels.ts';

export interface Rule {
  readonly kind: 'alert' | 'record';
  readonly name: string;
  readonly at: Position;
  readonly expression: Expression;
  readonly labels: Labels;
  readonly forMs: number;
  readonly keepFiringForMs: number;
}

export interface Group {
  readonly name: string;
  /** Null: as often as Prometheus evaluates where nothing is said. */
  readonly everyMs: number | null;
  readonly rules: readonly Rule[];
}

/** A rule that is not judged, and why. */
export interface Unjudged {
  readonly name: string;
  readonly why: string;
}

export interface RuleBook {
  readonly groups: readonly Group[];
  readonly unjudged: readonly Unjudged[];
}
