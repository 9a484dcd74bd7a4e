/** PromQL binary operators on scalars and vectors: arithmetic, comparison and set operators. */
import type { Binary, VectorMatching } from './expression.ts';
import {
  dropMetricName,
  labelsKey,
  NAME_LABEL,
  omitLabels,
  pickLabels,
  type SeriesLabels,
} from './labels.ts';
import { EvaluationError, type MetricSample, type Vector } from './vector.ts';

type BinaryOperation = (left: number, right: number) => number;

const ARITHMETIC: Readonly<Record<string, BinaryOperation>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '%': (left, right) => left % right,
  '^': (left, right) => left ** right,
  atan2: Math.atan2,
};

const COMPARISONS: Readonly<Record<string, (left: number, right: number) => boolean>> = {
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '>': (left, right) => left > right,
  '<': (left, right) => left < right,
  '>=': (left, right) => left >= right,
  '<=': (left, right) => left <= right,
};

export const SET_OPERATORS: readonly string[] = ['and', 'or', 'unless'];

export function isComparison(operator: string): boolean {
  return operator in COMPARISONS;
}

/**
 * Applies an operator to two numbers. A comparison without `bool` returns `kept` if it holds, and null
 * otherwise.
 */
function applyToNumbers(
  { operator, isBool }: Binary,
  left: number,
  right: number,
  kept: number,
): number | null {
  const compare = COMPARISONS[operator];
  if (compare === undefined) return ARITHMETIC[operator]!(left, right);
  const holds = compare(left, right);
  if (isBool) return holds ? 1 : 0;
  return holds ? kept : null;
}

/** A comparison without `bool` only filters samples, so it keeps the metric name. */
function keepsName({ operator, isBool }: Binary): boolean {
  return isComparison(operator) && !isBool;
}

export function applyBinaryOperator(
  binary: Binary,
  left: number | Vector,
  right: number | Vector,
): number | Vector {
  if (typeof left === 'number' && typeof right === 'number')
    return applyToNumbers(binary, left, right, left)!;
  if (typeof left !== 'number' && typeof right !== 'number') {
    return SET_OPERATORS.includes(binary.operator)
      ? applySetOperator(binary, left, right)
      : applyVectorMatching(binary, left, right);
  }
  const vector = (typeof left === 'number' ? right : left) as Vector;
  return vector.flatMap(({ labels, value }) => {
    const result = applyToNumbers(
      binary,
      typeof left === 'number' ? left : value,
      typeof right === 'number' ? right : value,
      value,
    );
    return result === null
      ? []
      : { labels: keepsName(binary) ? labels : dropMetricName(labels), value: result };
  });
}

/** Returns a key that is equal for samples that match under `on` or `ignoring`. */
function matchKey(labels: SeriesLabels, { labels: names, isOn }: VectorMatching): string {
  return labelsKey(isOn ? pickLabels(labels, names) : omitLabels(labels, [...names, NAME_LABEL]));
}

function applySetOperator({ operator, matching }: Binary, left: Vector, right: Vector): Vector {
  const keysOf = (vector: Vector) => new Set(vector.map(({ labels }) => matchKey(labels, matching)));
  if (operator === 'or') {
    const keys = keysOf(left);
    return [...left, ...right.filter(({ labels }) => !keys.has(matchKey(labels, matching)))];
  }
  const keys = keysOf(right);
  return left.filter(({ labels }) => keys.has(matchKey(labels, matching)) === (operator === 'and'));
}

function applyVectorMatching(binary: Binary, left: Vector, right: Vector): Vector {
  const { matching } = binary;
  const [many, one] = matching.many === 'right' ? [right, left] : [left, right];
  const partners = new Map<string, MetricSample>();
  for (const sample of one) {
    const key = matchKey(sample.labels, matching);
    if (partners.has(key)) throw new EvaluationError('duplicate series on the "one" side of the match');
    partners.set(key, sample);
  }
  const usedKeys = new Set<string>();
  const result: MetricSample[] = [];
  for (const sample of many) {
    const key = matchKey(sample.labels, matching);
    const partner = partners.get(key);
    if (partner === undefined) continue;
    const [from, to] = matching.many === 'right' ? [partner, sample] : [sample, partner];
    const value = applyToNumbers(binary, from.value, to.value, from.value);
    if (value === null) continue;
    const labels = resultLabels(binary, sample.labels, partner.labels);
    const resultKey = matching.many === null ? key : labelsKey(labels);
    if (usedKeys.has(resultKey))
      throw new EvaluationError('several series match the same series on the other side');
    usedKeys.add(resultKey);
    result.push({ labels, value });
  }
  return result;
}

function resultLabels(binary: Binary, many: SeriesLabels, one: SeriesLabels): SeriesLabels {
  const { matching } = binary;
  const baseLabels = keepsName(binary) ? many : dropMetricName(many);
  if (matching.many === null) {
    return matching.isOn ? pickLabels(baseLabels, matching.labels) : omitLabels(baseLabels, matching.labels);
  }
  return { ...omitLabels(baseLabels, matching.include), ...pickLabels(one, matching.include) };
}
