/** PromQL instant vectors: one value per label set. */
import { labelsKey, type SeriesLabels } from './labels.ts';

export interface MetricSample {
  readonly labels: SeriesLabels;
  readonly value: number;
}

export type Vector = readonly MetricSample[];

/** An evaluation error. Prometheus skips the rule for that one evaluation. */
export class EvaluationError extends Error {}

/**
 * Returns the vector unchanged.
 * @throws EvaluationError if two samples have the same labels.
 */
export function assertDistinctLabels(vector: Vector): Vector {
  if (vector.length < 2) return vector;
  const seen = new Set(vector.map(({ labels }) => labelsKey(labels)));
  if (seen.size < vector.length) throw new EvaluationError('two series of the result have the same labels');
  return vector;
}
