/**
 * PromQL aggregation operators such as `sum by (…)`: they return one value per group of series, or the top or
 * bottom k series of each group.
 */

import { sum } from 'es-toolkit';
import type { Aggregation } from './expression.ts';
import { labelsKey, NAME_LABEL, omitLabels, pickLabels, type SeriesLabels } from './labels.ts';
import { average, maximum, minimum, quantile, variance } from './statistics.ts';
import type { MetricSample, Vector } from './vector.ts';

const REDUCERS: Readonly<Record<string, (values: readonly number[], parameter: number) => number>> = {
  sum,
  avg: average,
  min: minimum,
  max: maximum,
  count: (values) => values.length,
  group: () => 1,
  stddev: (values) => Math.sqrt(variance(values)),
  stdvar: variance,
  quantile: (values, fraction) => quantile(fraction, values),
};

/** Sort orders of `topk` and `bottomk`, which select series and keep all their labels. */
const SORT_ORDERS: Readonly<Record<string, (one: MetricSample, other: MetricSample) => number>> = {
  topk: (one, other) => other.value - one.value,
  bottomk: (one, other) => one.value - other.value,
};

export const AGGREGATIONS_WITH_PARAMETER: readonly string[] = ['quantile', ...Object.keys(SORT_ORDERS)];

export function isAggregation(operator: string): boolean {
  return operator in REDUCERS || operator in SORT_ORDERS;
}

export function aggregate(
  { operator, labels: names, isWithout }: Aggregation,
  vector: Vector,
  parameter: number,
): Vector {
  const groups = new Map<string, { readonly labels: SeriesLabels; readonly samples: MetricSample[] }>();
  for (const sample of vector) {
    const labels = isWithout
      ? omitLabels(sample.labels, [...names, NAME_LABEL])
      : pickLabels(sample.labels, names);
    const key = labelsKey(labels);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { labels, samples: [sample] });
    else group.samples.push(sample);
  }
  const order = SORT_ORDERS[operator];
  return [...groups.values()].flatMap(({ labels, samples }) => {
    if (order !== undefined) return samples.sort(order).slice(0, Math.max(0, Math.floor(parameter)));
    const values = samples.map(({ value }) => value);
    return [{ labels, value: REDUCERS[operator]!(values, parameter) }];
  });
}
