/** Keeps a run that ends in a bad state from passing plainly, although it meets its checks and thresholds. */

import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { capitalize } from '../util/text/format.ts';
import type { BadEnd } from './search/badEnds.ts';

const SUBJECTS: Partial<Record<BadOutcome, string>> = {
  'writes-stop': 'the outage',
  'data-lost': 'the loss of data',
};

/** For `run`, whose report describes the state itself. */
export function uncoveredFailures(ends: readonly BadEnd[]): KnownFailure[] {
  return ends.slice(0, 1).map(({ outcome, seed }) => {
    const text = `No threshold covers ${SUBJECTS[outcome] ?? 'the state at the end'} with seed ${seed}.`;
    return { source: 'run', code: outcome, outcome, text };
  });
}

export function badEndFailures(ends: readonly BadEnd[]): KnownFailure[] {
  return ends.map(({ outcome, text, seed }) => ({
    source: 'run',
    code: outcome,
    outcome,
    text: `${capitalize(text)} (seed ${seed}).`,
  }));
}
