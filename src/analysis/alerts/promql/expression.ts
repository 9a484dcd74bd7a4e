/** Expressions of PromQL as plain data, as far as they are evaluated. Times are milliseconds. */

export type ValueType = 'scalar' | 'vector' | 'range' | 'text';

export interface Matcher {
  readonly label: string;
  readonly operator: '=' | '!=' | '=~' | '!~';
  readonly value: string;
  /** Anchored on both sides; only of `=~` and `!~`. */
  readonly pattern: RegExp | null;
}

export interface Selector {
  readonly kind: 'selector';
  /** Null: any. */
  readonly metric: string | null;
  readonly matchers: readonly Matcher[];
  /** Null: the last sample of each series; otherwise all of this span. */
  readonly rangeMs: number | null;
  readonly offsetMs: number;
}

export interface Matching {
  readonly labels: readonly string[];
  /** The labels are those that count; otherwise all others do. */
  readonly isOn: boolean;
  /** The side that may have several partners for one of the other. */
  readonly many: 'left' | 'right' | null;
  /** Labels that the other side gives to the result. */
  readonly include: readonly string[];
}

export interface Binary {
  readonly kind: 'binary';
  readonly operator: string;
  readonly left: Expression;
  readonly right: Expression;
  readonly isBool: boolean;
  readonly matching: Matching;
}

export interface Aggregation {
  readonly kind: 'aggregation';
  readonly operator: string;
  readonly labels: readonly string[];
  readonly isWithout: boolean;
  readonly parameter: Expression | null;
  readonly of: Expression;
}

export interface Call {
  readonly kind: 'call';
  readonly name: string;
  readonly parameters: readonly Expression[];
}

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'negative'; readonly of: Expression }
  | Selector
  | Binary
  | Aggregation
  | Call;

/** All selectors of an expression, from left to right. */
export function selectorsOf(expression: Expression): readonly Selector[] {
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
