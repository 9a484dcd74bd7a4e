/** Syntax tree of the supported subset of PromQL. */

export type PromqlType = 'scalar' | 'vector' | 'range' | 'text';

export interface LabelMatcher {
  readonly label: string;
  readonly operator: '=' | '!=' | '=~' | '!~';
  readonly value: string;
  /** The regular expression of `=~` and `!~`, anchored at both ends. Null for other operators. */
  readonly pattern: RegExp | null;
}

export interface Selector {
  readonly kind: 'selector';
  /** Metric name. Null matches any metric. */
  readonly metric: string | null;
  readonly matchers: readonly LabelMatcher[];
  /**
   * Length of a range selector. Null for an instant selector, which takes the latest sample of each series.
   */
  readonly rangeMs: number | null;
  readonly offsetMs: number;
}

export interface VectorMatching {
  readonly labels: readonly string[];
  /** True for `on (labels)`, false for `ignoring (labels)`. */
  readonly isOn: boolean;
  /** The "many" side of `group_left` or `group_right`. Null for one-to-one matching. */
  readonly many: 'left' | 'right' | null;
  /** Labels copied from the "one" side into the result. */
  readonly include: readonly string[];
}

export interface Binary {
  readonly kind: 'binary';
  readonly operator: string;
  readonly left: PromqlExpression;
  readonly right: PromqlExpression;
  readonly isBool: boolean;
  readonly matching: VectorMatching;
}

export interface Aggregation {
  readonly kind: 'aggregation';
  readonly operator: string;
  readonly labels: readonly string[];
  readonly isWithout: boolean;
  readonly parameter: PromqlExpression | null;
  readonly of: PromqlExpression;
}

export interface PromqlCall {
  readonly kind: 'call';
  readonly name: string;
  readonly parameters: readonly PromqlExpression[];
}

export type PromqlExpression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'negative'; readonly of: PromqlExpression }
  | Selector
  | Binary
  | Aggregation
  | PromqlCall;

/** All selectors of an expression, from left to right. */
export function selectorsOf(expression: PromqlExpression): readonly Selector[] {
  switch (expression.kind) {
    case 'selector':
      return [expression];
    case 'negative':
      return selectorsOf(expression.of);
    case 'binary':
      return [...selectorsOf(expression.left), ...selectorsOf(expression.right)];
    case 'aggregation':
      return [
        ...(expression.parameter === null ? [] : selectorsOf(expression.parameter)),
        ...selectorsOf(expression.of),
      ];
    case 'call':
      return expression.parameters.flatMap(selectorsOf);
    default:
      return [];
  }
}
