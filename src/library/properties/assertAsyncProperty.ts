/** `assertProperty` for a predicate that returns a promise. */

import fc from 'fast-check';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { withAsyncJudge } from '../../experiment/shrinking/asyncJudge.ts';
import type { Failure } from '../../experiment/shrinking/failingRun.ts';
import { checkOptions, expecting } from '../../util/parsing/options.ts';
import { mustBeAwaited } from '../awaitedCalls.ts';
import type { FastCheckProperty } from '../fastCheckTypes.ts';
import { collectRuns } from '../startedRuns.ts';
import { ASSERT_OPTIONS, type AssertOptions, type Evidence } from './assertOptions.ts';
import type { DrawnFailure, PredicateOutcome } from './drawnFailure.ts';
import { PredicateCheck } from './predicateCheck.ts';
import type { TestEvidence } from './testEvidence.ts';
import { asyncPropertyOf, isFastCheckProperty } from './userProperty.ts';

async function check(
  property: fc.IAsyncProperty<unknown>,
  evidence: TestEvidence,
): Promise<fc.RunDetails<unknown>> {
  const checks = evidence.checks(property);
  let step = checks.next();
  while (!step.done) step = checks.next(await fc.check(...step.value));
  return step.value;
}

function reportOn(drawn: DrawnFailure, property: fc.IAsyncProperty<unknown>): Promise<string[]> {
  const judge = async (run: ArbitraryRun): Promise<Failure | null> => {
    await property.runBeforeEach();
    const outcome = await property.run(drawn.valuesWith(run));
    await property.runAfterEach();
    return drawn.failureOf(outcome);
  };
  return withAsyncJudge(judge, drawn.report);
}

async function assertAsync<Values>(
  property: FastCheckProperty<Values>,
  options: AssertOptions,
): Promise<Evidence> {
  expecting('a result of fc.asyncProperty', isFastCheckProperty)(
    property,
    'assertAsyncProperty: the property',
  );
  checkOptions('assertAsyncProperty', options, ASSERT_OPTIONS);
  const own = asyncPropertyOf(property);
  const predicateCheck = new PredicateCheck(options);
  const run = async (values: unknown): Promise<PredicateOutcome> => {
    const [promise, started] = collectRuns(() => own.run(values));
    const outcome = await promise;
    const isRunning = started.openSearches > 0 || started.ofApplications.some(({ isOver }) => !isOver());
    if (outcome === null && isRunning)
      throw new TypeError(
        'assertAsyncProperty: the predicate has ended before its simulation.\nFix: await or return withCluster(…) or forAllFaults(…).',
      );
    return predicateCheck.record(outcome, started);
  };
  const details = await check({ ...own, run }, predicateCheck.evidence);
  if (!details.failed) return predicateCheck.evidence.conclude(details);
  const drawn = predicateCheck.drawnFailureOf(own, details);
  throw predicateCheck.errorOf(details, drawn && (await reportOn(drawn, own)));
}

/**
 * Checks an asynchronous property of fast-check 4 or 5, and saves the runs of `cluster.start` and `withCluster` of its
 * shrunk failure.
 * @throws Error if it fails, or if no run reaches a situation of `mustReach`.
 */
export function assertAsyncProperty<Values>(
  property: FastCheckProperty<Values>,
  options: AssertOptions = {},
): Promise<Evidence> {
  return mustBeAwaited('assertAsyncProperty', assertAsync(property, options));
}
