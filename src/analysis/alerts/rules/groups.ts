/** Evaluates groups of rules as Prometheus does: each at its own pace, one rule after the other, and notes which alerts fire. */
import { evaluate } from '../promql/evaluate.ts';
import type { Moment } from '../promql/functions.ts';
import { keyOf, type Labels, NAME, without } from '../promql/labels.ts';
import type { Store } from '../promql/store.ts';
import { distinctly, EvaluationError, type Vector } from '../promql/vector.ts';
import type { Group, Rule } from './rule.ts';
import { filledIn } from './template.ts';

interface Active {
  readonly labels: Labels;
  readonly sinceMs: number;
  isFiring: boolean;
  /** The expression no longer holds; the alert is kept. */
  keptSinceMs: number | null;
}

/** An alert that fires at an evaluation. */
export interface Firing {
  readonly alert: string;
  readonly labels: Labels;
  readonly atMs: number;
}

/** The rules of a group, with what they remember from one evaluation to the next. */
export class RunningGroup {
  readonly group: Group;
  readonly everyMs: number;
  nextMs: number;
  readonly #active: ReadonlyMap<Rule, Map<string, Active>>;
  readonly #recorded = new Map<Rule, Map<string, Labels>>();

  constructor(group: Group, everyMs: number, firstMs: number) {
    this.group = group;
    this.everyMs = everyMs;
    this.nextMs = firstMs;
    this.#active = new Map(group.rules.map((rule) => [rule, new Map()]));
  }

  /** One evaluation; a rule that fails leaves everything as it was. */
  run(store: Store, zeroUnixMs: number, note: (firing: Firing) => void): void {
    const atMs = this.nextMs;
    this.nextMs += this.everyMs;
    for (const rule of this.group.rules) {
      const result = resultOf(rule, { store, atMs, zeroUnixMs });
      if (result === null) continue;
      if (rule.kind === 'record') this.#record(rule, result, store, atMs);
      else this.#alert(rule, result, atMs, note);
    }
  }

  #record(rule: Rule, result: Vector, store: Store, atMs: number): void {
    const now = new Map(result.map(({ labels }) => [keyOf(labels), labels]));
    for (const { labels, value } of result) store.append(labels, value, atMs);
    for (const [key, labels] of this.#recorded.get(rule) ?? []) {
      if (!now.has(key)) store.append(labels, null, atMs);
    }
    this.#recorded.set(rule, now);
  }

  #alert(rule: Rule, result: Vector, atMs: number, note: (firing: Firing) => void): void {
    const active = this.#active.get(rule)!;
    const now = new Set<string>();
    for (const { labels } of result) {
      const key = keyOf(labels);
      now.add(key);
      const known = active.get(key);
      if (known === undefined) active.set(key, { labels, sinceMs: atMs, isFiring: false, keptSinceMs: null });
      else known.keptSinceMs = null;
    }
    for (const [key, alert] of active) {
      if (!now.has(key) && !isKept(alert, rule, atMs)) {
        active.delete(key);
        continue;
      }
      alert.isFiring ||= atMs - alert.sinceMs >= rule.forMs;
      if (alert.isFiring) note({ alert: rule.name, labels: alert.labels, atMs });
    }
  }
}

function isKept(alert: Active, { keepFiringForMs }: Rule, atMs: number): boolean {
  if (!alert.isFiring || keepFiringForMs === 0) return false;
  alert.keptSinceMs ??= atMs;
  return atMs - alert.keptSinceMs < keepFiringForMs;
}

/** The labels that a rule gives to its alerts. */
function templatesIn(own: Labels): (labels: Labels, value: number) => Labels {
  const texts = Object.entries(own);
  if (!texts.some(([, text]) => text.includes('{{'))) return () => own;
  return (labels, value) =>
    Object.fromEntries(texts.map(([name, text]) => [name, filledIn(text, labels, value)]));
}

/** Null: Prometheus reports an error in place of a result. */
export function resultOf({ kind, name, expression, labels: own }: Rule, moment: Moment): Vector | null {
  try {
    const value = evaluate(expression, moment);
    const vector = typeof value === 'number' ? [{ labels: {}, value }] : (value as Vector);
    const labelsFor = kind === 'record' ? () => ({ ...own, [NAME]: name }) : templatesIn(own);
    return distinctly(
      vector.map(({ labels, value }) => ({
        labels: { ...without(labels, [NAME]), ...labelsFor(labels, value) },
        value,
      })),
    );
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
