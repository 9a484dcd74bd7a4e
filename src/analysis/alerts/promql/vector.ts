/** What expressions give: a number, or one value for each of several sets of labels. */
import { keyOf, type Labels } from './labels.ts';

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

export type Vector = readonly Sample[];

/** Prometheus gives up on such a rule, at this evaluation alone. */
export class EvaluationError extends Error {}

/** @throws EvaluationError when two samples have the same labels. */
export function distinctly(vector: Vector): Vector {
  if (vector.length < 2) return vector;
  const seen = new Set(vector.map(({ labels }) => keyOf(labels)));
  if (seen.size < vector.length) throw new EvaluationError('two series of the result have the same labels');
  return vector;
}
