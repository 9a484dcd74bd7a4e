/**
 * Parses PromQL with Prometheus' own grammar. Unsupported features are rejected with their name and position.
 */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { AGGREGATIONS_WITH_PARAMETER, isAggregation } from './aggregations.ts';
import { anchoredPattern } from './anchoredPattern.ts';
import { parsePrometheusDuration } from './duration.ts';
import type { LabelMatcher, PromqlExpression, PromqlType, Selector, VectorMatching } from './expression.ts';
import { FUNCTION_NAMES, signatureOf } from './functions.ts';
import { NAME_LABEL } from './labels.ts';
import { isComparison, SET_OPERATORS } from './operators.ts';

/** An invalid or unsupported expression, with the offset of the problem in its text. */
export class ExpressionError extends Error {
  readonly offset: number;
  readonly found: string;
  readonly hint: string;
  /** True if the expression is valid in Prometheus and only sentinelsim does not support it. */
  readonly isUnsupported: boolean;

  constructor(message: string, offset: number, found: string, hint = '', isUnsupported = false) {
    super(message);
    this.isUnsupported = isUnsupported;
    this.offset = offset;
    this.found = found;
    this.hint = hint;
  }
}

/** Applies a trailing range or offset to a selector. */
type Suffix = (selector: Selector) => Selector;

class ExpressionReader {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /**
   * Converts a syntax node. The grammar wraps a range or offset around the whole preceding expression,
   * although it applies only to the last selector; `suffix` carries it down to that selector.
   */
  read(node: SyntaxNode, suffix: Suffix | null = null): PromqlExpression {
    if (suffix !== null && !TAKES_SUFFIX.includes(node.name)) {
      this.#reject(node, 'only a selector can have a range or an offset');
    }
    switch (node.name) {
      case 'PromQL':
      case 'ParenExpr':
        return this.read(node.firstChild ?? this.#reject(node, 'the expression is empty'));
      case 'NumberDurationLiteral':
        return { kind: 'number', value: this.#number(node) };
      case 'StringLiteral':
        return { kind: 'text', text: this.#string(node) };
      case 'VectorSelector':
        return (suffix ?? unchanged)(this.#selector(node));
      case 'MatrixSelector': {
        const rangeMs = this.#duration(node.lastChild!);
        return this.read(node.firstChild!, (selector) => (suffix ?? unchanged)({ ...selector, rangeMs }));
      }
      case 'OffsetExpr': {
        const offsetMs = this.#duration(node.lastChild!);
        return this.read(node.firstChild!, (selector) => (suffix ?? unchanged)({ ...selector, offsetMs }));
      }
      case 'UnaryExpr': {
        const of = this.#readTyped(node.lastChild!, ['scalar', 'vector'], suffix);
        return this.#textOf(node.firstChild!) === '-' ? { kind: 'negative', of } : of;
      }
      case 'BinaryExpr':
        return this.#binary(node, suffix);
      case 'AggregateExpr':
        return this.#aggregation(node);
      case 'FunctionCall':
        return this.#call(node);
      default:
        return this.#unsupported(
          node,
          `sentinelsim does not evaluate ${UNSUPPORTED_FEATURES[node.name] ?? node.name}`,
        );
    }
  }

  #reject(node: SyntaxNode, message: string, hint = ''): never {
    throw new ExpressionError(message, node.from, this.#textOf(node), hint);
  }

  #unsupported(node: SyntaxNode, message: string, hint = ''): never {
    throw new ExpressionError(message, node.from, this.#textOf(node), hint, true);
  }

  #textOf({ from, to }: SyntaxNode): string {
    return this.#text.slice(from, to);
  }

  #readTyped(
    node: SyntaxNode,
    allowedTypes: readonly PromqlType[],
    suffix: Suffix | null = null,
  ): PromqlExpression {
    const expression = this.read(node, suffix);
    const type = typeOf(expression);
    if (!allowedTypes.includes(type)) {
      this.#reject(
        node,
        `expected ${allowedTypes.map((each) => TYPE_DESCRIPTIONS[each]).join(' or ')}, but found ${TYPE_DESCRIPTIONS[type]}`,
      );
    }
    return expression;
  }

  #number(node: SyntaxNode): number {
    const text = this.#textOf(node).toLowerCase().replaceAll('_', '');
    const [, sign = '', digits = ''] = /^([+-]?)(.*)$/.exec(text)!;
    const ms = digits === '0' ? null : parsePrometheusDuration(digits);
    const plainValue =
      digits === 'inf' ? Number.POSITIVE_INFINITY : digits === 'nan' ? Number.NaN : Number(digits);
    const value = ms === null ? plainValue : ms / 1000;
    return sign === '-' ? -value : value;
  }

  #duration(node: SyntaxNode): number {
    const text = this.#textOf(node).replace(/\s/g, '');
    const ms = parsePrometheusDuration(text.replace(/^[+-]/, ''));
    if (ms === null) this.#reject(node, 'expected a literal duration', 'write it as 5m, 90s or 1h30m');
    return text.startsWith('-') ? -ms : ms;
  }

  #string(node: SyntaxNode): string {
    const text = this.#textOf(node);
    const inner = text.slice(1, -1);
    if (text.startsWith('`')) return inner;
    return inner.replace(/\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|.)/g, (_all, code: string) => {
      if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
      return ({ n: '\n', t: '\t', r: '\r' } as Record<string, string>)[code] ?? code;
    });
  }

  #selector(node: SyntaxNode): Selector {
    const name = node.getChild('Identifier');
    const matchers = childrenOf(node.getChild('LabelMatchers')).map((each) => this.#matcher(each));
    const exact = matchers.find(({ label, operator }) => label === NAME_LABEL && operator === '=');
    const metric = name === null ? (exact?.value ?? null) : this.#textOf(name);
    return { kind: 'selector', metric, matchers, rangeMs: null, offsetMs: 0 };
  }

  #matcher(node: SyntaxNode): LabelMatcher {
    const [label, operator, value] = childrenOf(node) as [SyntaxNode, SyntaxNode, SyntaxNode];
    if (value === undefined) {
      // A quoted name without an operator is the metric name.
      return {
        label: NAME_LABEL,
        operator: '=',
        value: this.#string(label.firstChild ?? label),
        pattern: null,
      };
    }
    const matchValue = this.#string(value);
    const sign = this.#textOf(operator) as LabelMatcher['operator'];
    const labelName =
      label.name === 'QuotedLabelName' ? this.#string(label.firstChild ?? label) : this.#textOf(label);
    return {
      label: labelName,
      operator: sign,
      value: matchValue,
      pattern: sign.includes('~') ? this.#pattern(value, matchValue) : null,
    };
  }

  #pattern(node: SyntaxNode, text: string): RegExp {
    return (
      anchoredPattern(text) ?? this.#unsupported(node, 'sentinelsim cannot read this regular expression')
    );
  }

  #binary(node: SyntaxNode, suffix: Suffix | null): PromqlExpression {
    const children = childrenOf(node);
    const [first, sign] = children as [SyntaxNode, SyntaxNode];
    const operator = this.#textOf(sign).toLowerCase();
    const fill = node.getChild('FillModifier');
    if (fill !== null) this.#unsupported(fill, 'sentinelsim does not evaluate fill');
    const isSet = SET_OPERATORS.includes(operator);
    const types: PromqlType[] = isSet ? ['vector'] : ['scalar', 'vector'];
    const left = this.#readTyped(first, types);
    const right = this.#readTyped(node.lastChild!, types, suffix);
    const isBool = node.getChild('BoolModifier') !== null;
    const areNumbers = typeOf(left) === 'scalar' && typeOf(right) === 'scalar';
    if (areNumbers && isComparison(operator) && !isBool) {
      this.#reject(sign, 'a comparison of two scalars needs the bool modifier', `write ${operator} bool`);
    }
    const matching = this.#matching(node.getChild('MatchingModifierClause'));
    const binary = { kind: 'binary', operator, right, isBool, matching } as const;
    // -1 ^ 2 means -(1 ^ 2), although the grammar treats the sign as part of the number.
    if (operator === '^' && first.name === 'NumberDurationLiteral' && this.#textOf(first).startsWith('-')) {
      return { kind: 'negative', of: { ...binary, left: { kind: 'number', value: -this.#number(first) } } };
    }
    return { ...binary, left };
  }

  #matching(node: SyntaxNode | null): VectorMatching {
    if (node === null) return { labels: [], isOn: false, many: null, include: [] };
    const many = node.getChild('GroupLeft') ? 'left' : node.getChild('GroupRight') ? 'right' : null;
    const children = childrenOf(node);
    const labels = children[1]?.name === 'GroupingLabels' ? this.#labels(children[1]) : [];
    const last = children.at(-1)!;
    const include =
      many !== null && last.name === 'GroupingLabels' && last.from !== children[1]?.from ? last : null;
    return { labels, isOn: node.getChild('On') !== null, many, include: this.#labels(include) };
  }

  #labels(node: SyntaxNode | null): string[] {
    return childrenOf(node).map((each) =>
      each.name === 'QuotedLabelName' ? this.#string(each.firstChild ?? each) : this.#textOf(each),
    );
  }

  #aggregation(node: SyntaxNode): PromqlExpression {
    const sign = node.getChild('AggregateOp')!;
    const operator = this.#textOf(sign).toLowerCase();
    if (!isAggregation(operator)) this.#unsupported(sign, `sentinelsim does not evaluate ${operator}`);
    const parameters = childrenOf(node.getChild('FunctionCallBody'));
    const arity = AGGREGATIONS_WITH_PARAMETER.includes(operator) ? 2 : 1;
    if (parameters.length !== arity)
      this.#reject(node, `${operator} takes ${arity === 1 ? 'one argument' : 'two arguments'}`);
    const modifier = node.getChild('AggregateModifier');
    return {
      kind: 'aggregation',
      operator,
      isWithout: modifier !== null && modifier.getChild('Without') !== null,
      labels: this.#labels(modifier?.getChild('GroupingLabels') ?? null),
      parameter: arity === 2 ? this.#readTyped(parameters[0]!, ['scalar']) : null,
      of: this.#readTyped(parameters.at(-1)!, ['vector']),
    };
  }

  #call(node: SyntaxNode): PromqlExpression {
    const identifier = node.getChild('FunctionIdentifier')!;
    const name = this.#textOf(identifier);
    const signature = signatureOf(name);
    if (signature === undefined) {
      this.#unsupported(
        identifier,
        `sentinelsim does not evaluate ${name}()`,
        typoSuggestion(name, FUNCTION_NAMES),
      );
    }
    const { takes, optional = 0 } = signature;
    const args = childrenOf(node.getChild('FunctionCallBody'));
    if (args.length > takes.length || args.length < takes.length - optional) {
      this.#reject(
        node,
        `wrong number of arguments for ${name}(): expected ${optional === 0 ? '' : `${takes.length - optional} to `}${takes.length}, found ${args.length}`,
      );
    }
    const parameters = args.map((each, index) => this.#readTyped(each, [takes[index]!]));
    return { kind: 'call', name, parameters };
  }
}

const TAKES_SUFFIX = ['VectorSelector', 'MatrixSelector', 'OffsetExpr', 'UnaryExpr', 'BinaryExpr'];
const unchanged: Suffix = (selector) => selector;

const UNSUPPORTED_FEATURES: Readonly<Record<string, string>> = {
  SubqueryExpr: 'subqueries, such as [5m:1m]',
  StepInvariantExpr: 'the @ modifier',
  AnchoredExpr: 'anchored',
  SmoothedExpr: 'smoothed',
};

const TYPE_DESCRIPTIONS: Readonly<Record<PromqlType, string>> = {
  scalar: 'a scalar',
  vector: 'an instant vector',
  range: 'a range vector',
  text: 'a string',
};

function childrenOf(node: SyntaxNode | null): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild ?? null; child !== null; child = child.nextSibling) {
    if (child.name !== 'LineComment') children.push(child);
  }
  return children;
}

export function typeOf(expression: PromqlExpression): PromqlType {
  switch (expression.kind) {
    case 'number':
      return 'scalar';
    case 'text':
      return 'text';
    case 'selector':
      return expression.rangeMs === null ? 'vector' : 'range';
    case 'negative':
      return typeOf(expression.of);
    case 'binary':
      return typeOf(expression.left) === 'scalar' && typeOf(expression.right) === 'scalar'
        ? 'scalar'
        : 'vector';
    case 'aggregation':
      return 'vector';
    case 'call':
      return signatureOf(expression.name)!.gives;
  }
}

/** @throws ExpressionError if the expression is invalid or not supported. */
export function parseExpression(text: string): PromqlExpression {
  const tree = parser.parse(text);
  let errorNode: SyntaxNode | null = null;
  tree.iterate({
    enter: (each) => {
      if (each.type.isError) errorNode ??= each.node;
    },
  });
  if (errorNode !== null) {
    const { from } = errorNode as SyntaxNode;
    throw new ExpressionError('PromQL syntax error', from, text.slice(from, from + 20));
  }
  return new ExpressionReader(text).read(tree.topNode);
}
