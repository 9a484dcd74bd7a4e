/** A run of the user's faults that loses earlier data, or ends in a bad state, gets no plain PASS. */

import { DATA_LOSS_RULE } from '../domain/deployment/allowedRules.ts';
import { narrowId } from '../domain/deployment/ids.ts';
import { RUN_RULES } from '../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { capitalize } from '../util/text/format.ts';
import type { BadEnd } from './search/badEnds.ts';

export function badEndFailures(ends: readonly BadEnd[]): KnownFailure[] {
  return ends.map(({ outcome, text, seed }) => {
    const failure = {
      source: 'run',
      code: outcome,
      outcome,
      text: `${capitalize(text)} (seed ${seed}).`,
    } as const;
    if (outcome === 'data-lost') return { ...failure, allow: DATA_LOSS_RULE, required: 'failed' };
    return { ...failure, allow: narrowId(RUN_RULES.badEnd, outcome) };
  });
}
