/** `fc.assert` with evidence: a property passes only if the runs have exercised it. */

import fc from 'fast-check';
import type { Property } from '../../../properties/definition/property.ts';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { situationsOf } from '../../domain/metrics/situations.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { cachedJudge, type Judge } from '../../experiment/shrinking/failingRun.ts';
import { LENGTH_SAMPLE } from '../../experiment/shrinking/faultLengths.ts';
import { MAX_SHRINK_ATTEMPTS } from '../../experiment/shrinking/shrinkCounterexample.ts';
import { explainRun } from '../../explain/explain.ts';
import { checkOptions, expecting, listOf, oneOf } from '../../util/parsing/options.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import type { FastCheckArbitrary, FastCheckProperty } from '../fastCheckTypes.ts';
import { sampleText } from '../furtherRuns.ts';
import { collectRuns } from '../startedRuns.ts';
import { warnOfKnownFailures } from '../warnOfKnownFailures.ts';
import { ASSERT_OPTIONS, type AssertOptions, type Evidence } from './assertOptions.ts';
import { isSkip, orViolation } from './checkErrors.ts';
import { aProperty, checkRun, evaluateRun } from './checkRun.ts';
import type { DrawnFailure, PredicateOutcome } from './drawnFailure.ts';
import { PredicateCheck, thrownText } from './predicateCheck.ts';
import { shrinkAndSave } from './saveCounterexample.ts';
import { TestEvidence } from './testEvidence.ts';
import { asynchronousError, isFastCheckProperty, syncPropertyOf } from './userProperty.ts';

function check(property: fc.IProperty<unknown>, evidence: TestEvidence): fc.RunDetails<unknown> {
  const checks = evidence.checks(property);
  let step = checks.next();
  while (!step.done) step = checks.next(fc.check(...step.value));
  return step.value;
}

/** A name stands for that property of the catalogue. */
type Properties = Property | string | readonly (Property | string)[];

function resolveName(property: Property | string): Property {
  if (typeof property !== 'string') return property;
  const names = catalogue.map(({ name }) => name);
  oneOf('property', names)(property, 'assertProperty');
  return catalogue[names.indexOf(property)]!;
}

/**
 * Checks a property of fast-check 4 or 5 synchronously, and saves the runs of `defineCluster` of its shrunk failure.
 * An asynchronous one needs `assertAsyncProperty`.
 * @throws Error if it fails, or if no run reaches a situation of `mustReach`.
 */
export function assertProperty<Values>(
  property: FastCheckProperty<Values>,
  options?: AssertOptions,
): Evidence;
/**
 * Checks the properties on random runs, and returns what those covered.
 * @throws Error if a property is violated or never exercised, or if no run reaches a situation of `mustReach`.
 */
export function assertProperty(
  property: Properties,
  runs: FastCheckArbitrary<ArbitraryRun>,
  options?: AssertOptions,
): Evidence;
export function assertProperty(
  property: Properties | FastCheckProperty<unknown>,
  second?: FastCheckArbitrary<ArbitraryRun> | AssertOptions,
  options?: AssertOptions,
): Evidence {
  return isFastCheckProperty(property)
    ? assertOnOwnRuns(syncPropertyOf(property), second as AssertOptions | undefined)
    : assertOnDrawnRuns(property, second as fc.Arbitrary<ArbitraryRun>, options);
}

function reportOn(drawn: DrawnFailure, property: fc.IProperty<unknown>): string[] {
  return drawn.report((run) => {
    property.runBeforeEach();
    const outcome = property.run(drawn.valuesWith(run));
    property.runAfterEach();
    return drawn.failureOf(outcome);
  });
}

function assertOnOwnRuns(property: fc.IProperty<unknown>, options: AssertOptions = {}): Evidence {
  checkOptions('assertProperty', options, ASSERT_OPTIONS);
  const predicateCheck = new PredicateCheck(options);
  const run = (values: unknown): PredicateOutcome => {
    const [outcome, started] = collectRuns(() => property.run(values));
    // The predicate cannot have waited for `withCluster`.
    if (started.ofApplications.length + started.openSearches > 0) throw asynchronousError();
    return predicateCheck.record(outcome, started);
  };
  const details = check({ ...property, run }, predicateCheck.evidence);
  if (!details.failed) return predicateCheck.evidence.conclude(details);
  const drawn = predicateCheck.drawnFailureOf(property, details);
  throw predicateCheck.errorOf(details, drawn && reportOn(drawn, property));
}

const judgeOfProperty = (property: Property): Judge =>
  cachedJudge(({ prepared, seed }) => {
    try {
      const evaluated = orViolation(() => evaluateRun(prepared, seed, [property]));
      if ('property' in evaluated) return evaluated;
      const { violation, violatedAtMs } = evaluated.judgements[0]!.verdict;
      return violation === null ? null : { violation, violatedAtMs };
    } catch (error) {
      if (isSkip(error)) return null;
      throw error;
    }
  });

function assertOnDrawnRuns(
  property: Properties,
  runs: fc.Arbitrary<ArbitraryRun>,
  options: AssertOptions = {},
): Evidence {
  const properties = [property].flat().map(resolveName);
  listOf(aProperty, false)(properties, 'assertProperty: the properties');
  expecting('an arbitrary, such as runOf(cluster)', (value) => 'generate' in Object(value))(
    runs,
    'assertProperty: the runs',
  );
  checkOptions('assertProperty', options, ASSERT_OPTIONS);
  const exercised = properties.map(() => 0);
  const evidence = new TestEvidence(options, () =>
    properties
      .filter((_, index) => exercised[index] === 0)
      .map(({ name, witness }) => `${name} was never exercised: it needs a run in which ${witness}.`),
  );
  let violated: { readonly property: Property; readonly judge: Judge } | undefined;
  let thrown: { readonly error: unknown } | undefined;
  const onViolation = (property: Property): boolean => {
    const share = evidence.countedShare;
    if (share === null) violated = { property, judge: judgeOfProperty(property) };
    else share.count('fails');
    return share !== null;
  };
  const holds = (run: ArbitraryRun): boolean => {
    if (violated !== undefined) return violated.judge(run) === null;
    const checked = orViolation(() => checkRun(run.prepared, run.seed, properties));
    if ('property' in checked) return onViolation(checked.property);
    const { judgements, document, knownFailures } = checked;
    for (const [index, { verdict }] of judgements.entries()) exercised[index]! += Number(verdict.witnessed);
    const explain = () => explainRun(run.prepared, run.seed);
    evidence.coverage.addCase([{ document, fromMs: 0, reached: situationsOf(document), explain }]);
    const failed = judgements.find(({ verdict }) => verdict.violation !== null);
    if (failed !== undefined) return onViolation(failed.property);
    warnOfKnownFailures(knownFailures);
    const isExercised = judgements.some(({ verdict }) => verdict.witnessed);
    evidence.countedShare?.count(isExercised ? 'holds' : 'not-exercised');
    return true;
  };
  // Keeps an exception away from fast-check, which would treat it as a failure and shrink it.
  const predicate = (run: ArbitraryRun): boolean => {
    try {
      return holds(run);
    } catch (error) {
      if (violated !== undefined) return true;
      if (isSkip(error)) throw error;
      thrown = { error };
      throw new fc.PreconditionFailure(true);
    }
  };
  const details = check(
    syncPropertyOf(fc.property(fc.limitShrink(runs, MAX_SHRINK_ATTEMPTS), predicate)),
    evidence,
  );
  if (thrown !== undefined) throw thrown.error;
  if (!details.failed)
    return evidence.conclude(
      details,
      Object.fromEntries(properties.map(({ name }, index) => [name, exercised[index]!])),
    );
  const [run] = (details.counterexample ?? []) as ArbitraryRun[];
  if (!run || !violated) {
    const own = thrownText(details.errorInstance, run ? [run.prepared.scenario] : []);
    throw evidence.errorOf([own, fc.defaultReportMessage(details) ?? ''], details.errorInstance ?? undefined);
  }
  const { name } = violated.property;
  const draws =
    options.endOnFailure || catalogue.includes(violated.property)
      ? undefined
      : fc.sample(runs, { ...LENGTH_SAMPLE, seed: details.seed });
  const { failure, text } = shrinkAndSave(run, violated.judge, {
    name,
    sample: draws,
    folder: options.out,
    endOnFailure: options.endOnFailure,
  });
  const when = options.holdsIn === undefined ? ` after ${sampleText(details)}` : '';
  throw evidence.errorOf(
    [escapeLine(`${name} is violated${when}: ${failure.violation}`), text],
    failure.cause,
  );
}
