/**
 * Evaluates rule groups as Prometheus does: each group at its own interval, its rules in order. Reports the
 * alerts that fire.
 */
import { evaluate } from '../promql/evaluate.ts';
import type { EvaluationContext } from '../promql/functions.ts';
import { labelsKey, NAME_LABEL, omitLabels, type SeriesLabels } from '../promql/labels.ts';
import type { SeriesStore } from '../promql/seriesStore.ts';
import { assertDistinctLabels, EvaluationError, type Vector } from '../promql/vector.ts';
import { expandLabelTemplate } from './goTemplate.ts';
import type { PrometheusRule, RuleGroup } from './rule.ts';

interface ActiveAlert {
  readonly labels: SeriesLabels;
  readonly sinceMs: number;
  isFiring: boolean;
  /** Since when the alert fires only because of `keep_firing_for`. Null while its expression holds. */
  keptSinceMs: number | null;
}

/** An alert that is firing at one evaluation. */
export interface Firing {
  readonly alert: string;
  readonly labels: SeriesLabels;
  readonly atMs: number;
}

/** Evaluates one rule group and keeps the state of its alerts and recorded series between evaluations. */
export class GroupEvaluator {
  readonly group: RuleGroup;
  readonly everyMs: number;
  nextMs: number;
  readonly #active: ReadonlyMap<PrometheusRule, Map<string, ActiveAlert>>;
  readonly #recorded = new Map<PrometheusRule, Map<string, SeriesLabels>>();

  constructor(group: RuleGroup, everyMs: number, firstMs: number) {
    this.group = group;
    this.everyMs = everyMs;
    this.nextMs = firstMs;
    this.#active = new Map(group.rules.map((rule) => [rule, new Map()]));
  }

  /** Runs the next evaluation. A rule whose evaluation fails keeps its previous state. */
  run(store: SeriesStore, zeroUnixMs: number, onFiring: (firing: Firing) => void): void {
    const atMs = this.nextMs;
    this.nextMs += this.everyMs;
    for (const rule of this.group.rules) {
      const result = evaluateRule(rule, { store, atMs, zeroUnixMs });
      if (result === null) continue;
      if (rule.kind === 'record') this.#record(rule, result, store, atMs);
      else this.#alert(rule, result, atMs, onFiring);
    }
  }

  #record(rule: PrometheusRule, result: Vector, store: SeriesStore, atMs: number): void {
    const current = new Map(result.map(({ labels }) => [labelsKey(labels), labels]));
    for (const { labels, value } of result) store.append(labels, value, atMs);
    for (const [key, labels] of this.#recorded.get(rule) ?? []) {
      if (!current.has(key)) store.append(labels, null, atMs);
    }
    this.#recorded.set(rule, current);
  }

  #alert(rule: PrometheusRule, result: Vector, atMs: number, onFiring: (firing: Firing) => void): void {
    const active = this.#active.get(rule)!;
    const current = new Set<string>();
    for (const { labels } of result) {
      const key = labelsKey(labels);
      current.add(key);
      const existing = active.get(key);
      if (existing === undefined)
        active.set(key, { labels, sinceMs: atMs, isFiring: false, keptSinceMs: null });
      else existing.keptSinceMs = null;
    }
    for (const [key, alert] of active) {
      if (!current.has(key) && !keepsFiring(alert, rule, atMs)) {
        active.delete(key);
        continue;
      }
      alert.isFiring ||= atMs - alert.sinceMs >= rule.forMs;
      if (alert.isFiring) onFiring({ alert: rule.name, labels: alert.labels, atMs });
    }
  }
}

function keepsFiring(alert: ActiveAlert, { keepFiringForMs }: PrometheusRule, atMs: number): boolean {
  if (!alert.isFiring || keepFiringForMs === 0) return false;
  alert.keptSinceMs ??= atMs;
  return atMs - alert.keptSinceMs < keepFiringForMs;
}

/** Returns a function that expands the templates in a rule's labels for one alert. */
function compileLabelTemplates(
  ruleLabels: SeriesLabels,
): (labels: SeriesLabels, value: number) => SeriesLabels {
  const texts = Object.entries(ruleLabels);
  if (!texts.some(([, text]) => text.includes('{{'))) return () => ruleLabels;
  return (labels, value) =>
    Object.fromEntries(texts.map(([name, text]) => [name, expandLabelTemplate(text, labels, value)]));
}

/**
 * Evaluates a rule's expression and applies its labels. Null if Prometheus would report an evaluation error.
 */
export function evaluateRule(
  { kind, name, expression, labels: ruleLabels }: PrometheusRule,
  context: EvaluationContext,
): Vector | null {
  try {
    const value = evaluate(expression, context);
    const vector = typeof value === 'number' ? [{ labels: {}, value }] : (value as Vector);
    const labelsFor =
      kind === 'record' ? () => ({ ...ruleLabels, [NAME_LABEL]: name }) : compileLabelTemplates(ruleLabels);
    return assertDistinctLabels(
      vector.map(({ labels, value }) => ({
        labels: { ...omitLabels(labels, [NAME_LABEL]), ...labelsFor(labels, value) },
        value,
      })),
    );
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
