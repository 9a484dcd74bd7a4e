/** Arithmetic, comparisons and set operators, between numbers and vectors. */
import type { Binary, Matching } from './expression.ts';
import { keyOf, type Labels, NAME, nameless, only, without } from './labels.ts';
import { EvaluationError, type Sample, type Vector } from './vector.ts';

type Operation = (left: number, right: number) => number;

const ARITHMETIC: Readonly<Record<string, Operation>> = {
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

/** The value of the result; null when a comparison leaves it out. `kept` is what a comparison lets through. */
function applied({ operator, isBool }: Binary, left: number, right: number, kept: number): number | null {
  const compare = COMPARISONS[operator];
  if (compare === undefined) return ARITHMETIC[operator]!(left, right);
  const holds = compare(left, right);
  if (isBool) return holds ? 1 : 0;
  return holds ? kept : null;
}

/** Who compares without `bool` filters, and leaves the metric's name as it is. */
function keepsName({ operator, isBool }: Binary): boolean {
  return isComparison(operator) && !isBool;
}

export function operate(binary: Binary, left: number | Vector, right: number | Vector): number | Vector {
  if (typeof left === 'number' && typeof right === 'number') return applied(binary, left, right, left)!;
  if (typeof left !== 'number' && typeof right !== 'number') {
    return SET_OPERATORS.includes(binary.operator)
      ? combined(binary, left, right)
      : matched(binary, left, right);
  }
  const vector = (typeof left === 'number' ? right : left) as Vector;
  return vector.flatMap(({ labels, value }) => {
    const result = applied(
      binary,
      typeof left === 'number' ? left : value,
      typeof right === 'number' ? right : value,
      value,
    );
    return result === null ? [] : { labels: keepsName(binary) ? labels : nameless(labels), value: result };
  });
}

/** Equal for those that belong together. */
function partnerKey(labels: Labels, { labels: names, isOn }: Matching): string {
  return keyOf(isOn ? only(labels, names) : without(labels, [...names, NAME]));
}

function combined({ operator, matching }: Binary, left: Vector, right: Vector): Vector {
  const keysOf = (vector: Vector) => new Set(vector.map(({ labels }) => partnerKey(labels, matching)));
  if (operator === 'or') {
    const there = keysOf(left);
    return [...left, ...right.filter(({ labels }) => !there.has(partnerKey(labels, matching)))];
  }
  const there = keysOf(right);
  return left.filter(({ labels }) => there.has(partnerKey(labels, matching)) === (operator === 'and'));
}

function matched(binary: Binary, left: Vector, right: Vector): Vector {
  const { matching } = binary;
  const [many, one] = matching.many === 'right' ? [right, left] : [left, right];
  const partners = new Map<string, Sample>();
  for (const sample of one) {
    const key = partnerKey(sample.labels, matching);
    if (partners.has(key)) throw new EvaluationError('several series of one side match the same one');
    partners.set(key, sample);
  }
  const taken = new Set<string>();
  const result: Sample[] = [];
  for (const sample of many) {
    const key = partnerKey(sample.labels, matching);
    const partner = partners.get(key);
    if (partner === undefined) continue;
    const [from, to] = matching.many === 'right' ? [partner, sample] : [sample, partner];
    const value = applied(binary, from.value, to.value, from.value);
    if (value === null) continue;
    const labels = joined(binary, sample.labels, partner.labels);
    const place = matching.many === null ? key : keyOf(labels);
    if (taken.has(place)) throw new EvaluationError('several series match one of the other side');
    taken.add(place);
    result.push({ labels, value });
  }
  return result;
}

function joined(binary: Binary, many: Labels, one: Labels): Labels {
  const { matching } = binary;
  const own = keepsName(binary) ? many : nameless(many);
  if (matching.many === null) {
    return matching.isOn ? only(own, matching.labels) : without(own, matching.labels);
  }
  return { ...without(own, matching.include), ...only(one, matching.include) };
}
