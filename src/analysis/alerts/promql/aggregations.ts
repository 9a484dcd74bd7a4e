/** `sum by (…)` and its like: one value for each group of series, or the foremost series of each. */
import type { Aggregation } from './expression.ts';
import { keyOf, type Labels, NAME, only, without } from './labels.ts';
import { average, greatest, least, quantile, sum, variance } from './statistics.ts';
import type { Sample, Vector } from './vector.ts';

const FIGURES: Readonly<Record<string, (values: readonly number[], parameter: number) => number>> = {
  sum,
  avg: average,
  min: least,
  max: greatest,
  count: (values) => values.length,
  group: () => 1,
  stddev: (values) => Math.sqrt(variance(values)),
  stdvar: variance,
  quantile: (values, share) => quantile(share, values),
};

/** They keep some of the series, with all their labels. */
const CHOICES: Readonly<Record<string, (one: Sample, other: Sample) => number>> = {
  topk: (one, other) => other.value - one.value,
  bottomk: (one, other) => one.value - other.value,
};

export const WITH_PARAMETER: readonly string[] = ['quantile', ...Object.keys(CHOICES)];

export function isAggregation(operator: string): boolean {
  return operator in FIGURES || operator in CHOICES;
}

export function aggregate(
  { operator, labels: names, isWithout }: Aggregation,
  vector: Vector,
  parameter: number,
): Vector {
  const groups = new Map<string, { readonly labels: Labels; readonly samples: Sample[] }>();
  for (const sample of vector) {
    const labels = isWithout ? without(sample.labels, [...names, NAME]) : only(sample.labels, names);
    const key = keyOf(labels);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { labels, samples: [sample] });
    else group.samples.push(sample);
  }
  const order = CHOICES[operator];
  return [...groups.values()].flatMap(({ labels, samples }) => {
    if (order !== undefined) return samples.sort(order).slice(0, Math.max(0, Math.floor(parameter)));
    const values = samples.map(({ value }) => value);
    return [{ labels, value: FIGURES[operator]!(values, parameter) }];
  });
}
