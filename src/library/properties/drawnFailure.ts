/** The failure of a predicate that takes exactly one value of `runOf` or `clusterOf`. */

import fc from 'fast-check';
import {
  type ArbitraryRun,
  isDrawnRun,
  originOfDrawnRun,
} from '../../experiment/arbitraries/printableRun.ts';
import type { Failure, Judge } from '../../experiment/shrinking/failingRun.ts';
import { failureSiteOf } from '../../experiment/shrinking/failureSite.ts';
import { LENGTH_SAMPLE } from '../../experiment/shrinking/faultLengths.ts';
import { otherSeedsText, tryOtherSeeds } from '../../experiment/shrinking/otherSeeds.ts';
import { lazy } from '../../util/memoize.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { failedRunLines } from '../failedRunLines.ts';
import { isCheckError, isSkip } from './checkErrors.ts';
import { shrinkAndSave } from './saveCounterexample.ts';

/** What one call of a predicate gives. Null if it holds. */
export type PredicateOutcome = ReturnType<fc.IProperty<unknown>['run']>;

export const errorOf = (outcome: PredicateOutcome): unknown => Object(outcome).error;

export interface DrawnFailure {
  /** The arguments of the predicate, with this run in place of the drawn one. */
  valuesWith(run: ArbitraryRun): unknown[];
  /** Null unless the predicate has failed at the same place. */
  failureOf(outcome: PredicateOutcome): Failure | null;
  /** Shrinks, saves and describes the run. */
  report(judge: Judge): string[];
}

function repeatedRunLines(drawn: ArbitraryRun, judge: Judge): string[] {
  const repeated = judge({ ...drawn });
  if (repeated === null) return [];
  return [`It ${otherSeedsText(tryOtherSeeds(drawn, judge))}.`, ...failedRunLines(drawn, repeated.violation)];
}

export function drawnFailureOf(
  property: fc.IRawProperty<unknown>,
  { counterexample, errorInstance, seed }: fc.RunDetails<unknown>,
  folder: string | undefined,
): DrawnFailure | undefined {
  const values: unknown[] = Array.isArray(counterexample) ? counterexample : [];
  const [drawn, ...others] = values.filter(isDrawnRun);
  if (drawn === undefined || others.length > 0) return undefined;
  const sample = lazy(() =>
    fc
      .sample(property, { ...LENGTH_SAMPLE, seed })
      .flat()
      .filter(isDrawnRun),
  );
  return {
    valuesWith: (run) => values.map((value) => (value === drawn ? run : value)),
    failureOf(outcome) {
      if (outcome === null || isSkip(outcome)) return null;
      const error = errorOf(outcome);
      if (isCheckError(error)) throw error;
      if (failureSiteOf(error) !== failureSiteOf(errorInstance)) return null;
      return { violation: error instanceof Error ? error.message.split('\n')[0]! : String(error) };
    },
    report(judge) {
      // The runs of `propertiesOf` carry their expectations, and are not drawn at random.
      if (originOfDrawnRun(drawn).expect !== undefined) return repeatedRunLines(drawn, judge);
      const { failure, text } = shrinkAndSave(drawn, judge, { sample: sample(), folder });
      return [escapeLine(`The smallest run that was found fails with: ${failure.violation}`), text];
    },
  };
}
