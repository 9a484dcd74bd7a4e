/** `fc.assert` with evidence: a property passes only if the runs have exercised it. */

import fc from 'fast-check';
import { sha256 } from '../../models/acl/sha256.ts';
import {
  SITUATION_NAMES,
  type Situation,
  situationsOf,
  zeroSituationCounts,
} from '../../src/domain/metrics/situations.ts';
import {
  type ArbitraryRun,
  isDrawnRun,
  originOfDrawnRun,
} from '../../src/experiment/arbitraries/printableRun.ts';
import { cachedJudge, type Judge } from '../../src/experiment/shrinking/failingRun.ts';
import { failureSiteOf } from '../../src/experiment/shrinking/failureSite.ts';
import { LENGTH_SAMPLE } from '../../src/experiment/shrinking/faultLengths.ts';
import { otherSeedsText, tryOtherSeeds } from '../../src/experiment/shrinking/otherSeeds.ts';
import { MAX_SHRINK_ATTEMPTS } from '../../src/experiment/shrinking/shrinkCounterexample.ts';
import { collectRuns, type StartedRun } from '../../src/library/clusterRun.ts';
import { failedRunLines } from '../../src/library/failedRunLines.ts';
import { withMomentOf } from '../../src/library/failureMoment.ts';
import type { FastCheckArbitrary, FastCheckProperty } from '../../src/library/fastCheckTypes.ts';
import { nextRunOf, sampleText, unreachedTexts, withNextRun } from '../../src/library/furtherRuns.ts';
import { warnOfKnownFailures } from '../../src/library/warnOfKnownFailures.ts';
import {
  aBoolean,
  aString,
  aWholeNumber,
  checkOptions,
  expecting,
  listOf,
  type OptionChecks,
  oneOf,
} from '../../src/util/parsing/options.ts';
import { escapeLine } from '../../src/util/text/escapes.ts';
import type { Property } from '../definition/property.ts';
import { catalogue } from '../subjects/catalogue.ts';
import { isCheckError, isSkip, orViolation } from './checkErrors.ts';
import { aProperty, checkRun, evaluateRun } from './checkRun.ts';
import { saveCounterexample, shrinkAndSave } from './saveCounterexample.ts';
import { isFastCheckProperty, syncPropertyOf } from './syncPropertyOf.ts';

export interface AssertOptions {
  /** Default: random. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly seed?: number;
  /** Default: 100. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly numRuns?: number;
  /** Situations that some run must reach. Further runs are drawn until each is reached. */
  readonly mustReach?: readonly Situation[];
  /** The folder for a counterexample. Default: `found`. */
  readonly out?: string;
  /** The most runs to draw while evidence is missing. Default: `numRuns` + 200. */
  readonly maxRuns?: number;
  /** With `seed`, replays the failure whose message printed both. */
  readonly path?: string;
  /** Reports the first failure without shrinking it. */
  readonly endOnFailure?: boolean;
  /** As in fast-check: the failure of a predicate lists all failing values, and with 2 all values. */
  readonly verbose?: boolean | 0 | 1 | 2;
  /** How often `fc.pre` may skip, on average, for each run. Default: 100. */
  readonly maxSkipsPerRun?: number;
}

export interface Evidence {
  readonly runs: number;
  /** The number of runs that exercised each property, by its name. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The number of runs that reached each situation. */
  readonly reached: Readonly<Record<Situation, number>>;
}

const OPTIONS: OptionChecks<AssertOptions> = {
  seed: expecting('an integer', Number.isInteger),
  numRuns: aWholeNumber(1),
  mustReach: listOf(oneOf('situation', SITUATION_NAMES)),
  out: aString,
  maxRuns: aWholeNumber(1),
  path: expecting(
    'a path such as "3:1:0"',
    (value) => typeof value === 'string' && /^\d+(?::\d+)*$/.test(value),
  ),
  endOnFailure: aBoolean,
  verbose: expecting('true, false, 0, 1 or 2', (value) =>
    [true, false, 0, 1, 2].some((each) => each === value),
  ),
  maxSkipsPerRun: aWholeNumber(),
};

/** Checks `numRuns` runs, and further ones while evidence is missing. */
function check<Values>(
  property: fc.IProperty<Values>,
  { mustReach: _, out: __, maxRuns, ...options }: AssertOptions,
  missingEvidence: () => readonly string[],
): fc.RunDetails<Values> {
  // An undefined member would hide the value of `fc.configureGlobal`.
  const parameters = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  let details = fc.check(property, parameters);
  while (missingEvidence().length > 0) {
    const next = nextRunOf(details, maxRuns);
    if (next === null) break;
    details = withNextRun(details, fc.check(property, { ...parameters, ...next }));
  }
  return details;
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

const NOT_REPEATED =
  'The predicate starts its own runs, so only its arguments were shrunk, and no other seed was tried.';

const errorOf = (outcome: ReturnType<fc.IProperty<unknown>['run']>): unknown => Object(outcome).error;

/**
 * Shrinks, saves and describes the failing run of a predicate that takes exactly one value of `runOf` or
 * `clusterOf`.
 */
function reportOnDrawnValue(
  property: fc.IProperty<unknown>,
  { counterexample: values, errorInstance, seed }: fc.RunDetails<unknown>,
  folder?: string,
): string[] {
  const [drawn, ...others] = Array.isArray(values) ? values.filter(isDrawnRun) : [];
  if (drawn === undefined || others.length > 0) return [];
  const judge: Judge = (run) => {
    property.runBeforeEach();
    const outcome = property.run((values as unknown[]).map((value) => (value === drawn ? run : value)));
    property.runAfterEach();
    if (outcome === null || fc.PreconditionFailure.isFailure(outcome)) return null;
    const error = errorOf(outcome);
    if (isCheckError(error)) throw error;
    if (failureSiteOf(error) !== failureSiteOf(errorInstance)) return null;
    return { violation: error instanceof Error ? error.message.split('\n')[0]! : String(error) };
  };
  // The runs of `propertiesOf` carry their expectations, and are not drawn at random.
  if (originOfDrawnRun(drawn).expect !== undefined) {
    const repeated = judge({ ...drawn });
    if (repeated === null) return [];
    return [
      `It ${otherSeedsText(tryOtherSeeds(drawn, judge))}.`,
      ...failedRunLines(drawn, repeated.violation),
    ];
  }
  const sample = fc
    .sample(property, { ...LENGTH_SAMPLE, seed })
    .flat()
    .filter(isDrawnRun);
  const { failure, text } = shrinkAndSave(drawn, judge, { sample, folder });
  return [escapeLine(`The smallest run that was found fails with: ${failure.violation}`), text];
}

/** An error whose message has what the predicate threw, if anything, and then these lines. */
function failureError(thrown: unknown, lines: readonly unknown[]): Error {
  const parts = thrown === undefined || thrown === null ? lines : [thrown, ...lines];
  return new Error(parts.join('\n'), { cause: thrown });
}

function assertOnOwnRuns(property: fc.IProperty<unknown>, options: AssertOptions = {}): Evidence {
  checkOptions('assertProperty', options, OPTIONS);
  const reached = zeroSituationCounts();
  const sides = new Map<string, Set<boolean>>();
  const missingEvidence = (): string[] => [
    ...unreachedTexts(options, reached),
    ...[...sides]
      .filter(([, seen]) => seen.size === 1)
      .map(([label, seen]) => escapeLine(`"${label}" was ${seen.has(true)} in every run.`)),
  ];
  let failedRuns: StartedRun[] = [];
  let failedAtMs: number | undefined;
  let site: string | undefined;
  const observed: fc.IProperty<unknown> = Object.create(property);
  observed.run = (values) => {
    const [[failure, started], momentMs] = withMomentOf(() => collectRuns(() => property.run(values)));
    const error = errorOf(failure);
    if (isCheckError(error)) throw error;
    if (failure === null) {
      for (const name of new Set(started.flatMap((each) => each.reached()))) reached[name]++;
      for (const [label, isTrue] of started.flatMap(({ covered }) => covered))
        sides.set(label, (sides.get(label) ?? new Set<boolean>()).add(isTrue));
    } else if (!fc.PreconditionFailure.isFailure(failure)) {
      site ??= failureSiteOf(error);
      // While shrinking, ignore a failure at another place in the code: it would hide the one that was found.
      if (failureSiteOf(error) !== site) return null;
      failedRuns = started;
      failedAtMs = momentMs;
    }
    return failure;
  };
  const details = check(observed, options, missingEvidence);
  if (details.failed) {
    const about = `fails for ${fc.stringify(details.counterexample)}`;
    // The files are named by hash: the property has no name, and the tests of a suite must not overwrite each
    // other's files.
    const causes = failedRuns.flatMap(({ run, replay, setUp }) =>
      failedRunLines(replay(), String(details.errorInstance), {
        setUp: setUp(),
        isOfMoment: run.nowMs === failedAtMs,
      }),
    );
    const saved = failedRuns.map(({ run, replay }) =>
      saveCounterexample(replay(), sha256(run.toScenario()).slice(0, 8), { about }, options.out),
    );
    const shrinkingReport = (): string[] =>
      saved.length > 0 ? [NOT_REPEATED] : reportOnDrawnValue(property, details, options.out);
    const reports = [...(options.endOnFailure ? [] : shrinkingReport()), ...saved];
    throw failureError(details.errorInstance, [...causes, fc.defaultReportMessage(details), ...reports]);
  }
  const missing = missingEvidence();
  if (missing.length > 0)
    throw new Error(
      `INCONCLUSIVE after ${sampleText(details)}. ${missing.join(' ')}\nFix: raise numRuns, draw other values, inject other faults, or advance further.`,
    );
  return { runs: details.numRuns, exercised: {}, reached };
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
  checkOptions('assertProperty', options, OPTIONS);
  const exercised = properties.map(() => 0);
  const reached = zeroSituationCounts();
  let violated: { readonly property: Property; readonly judge: Judge } | undefined;
  let thrown: { readonly error: unknown } | undefined;
  const fails = (property: Property): false => {
    violated = { property, judge: judgeOfProperty(property) };
    return false;
  };
  const holds = (run: ArbitraryRun): boolean => {
    if (violated !== undefined) return violated.judge(run) === null;
    const checked = orViolation(() => checkRun(run.prepared, run.seed, properties));
    if ('property' in checked) return fails(checked.property);
    const failed = checked.judgements.find(({ verdict }) => verdict.violation !== null);
    if (failed !== undefined) return fails(failed.property);
    warnOfKnownFailures(checked.knownFailures);
    for (const [index, { verdict }] of checked.judgements.entries())
      exercised[index]! += Number(verdict.witnessed);
    for (const name of situationsOf(checked.document)) reached[name]++;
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
  const missingEvidence = (): string[] => [
    ...properties
      .filter((_, index) => exercised[index] === 0)
      .map(({ name, witness }) => `${name} was never exercised: it needs a run in which ${witness}.`),
    ...unreachedTexts(options, reached),
  ];
  const details = check(
    fc.property(fc.limitShrink(runs, MAX_SHRINK_ATTEMPTS), predicate),
    options,
    missingEvidence,
  );
  if (thrown !== undefined) throw thrown.error;
  const sample = sampleText(details);
  if (details.failed) {
    const run = details.counterexample?.[0];
    if (!run || !violated) throw failureError(details.errorInstance, [fc.defaultReportMessage(details)]);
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
    throw new Error(
      `${escapeLine(`${name} is violated after ${sample}: ${failure.violation}`)}\n${text}`,
      failure.cause === undefined ? {} : { cause: failure.cause },
    );
  }
  const missing = missingEvidence();
  if (missing.length > 0)
    throw new Error(
      `INCONCLUSIVE after ${sample}. ${missing.join(' ')}\nFix: raise numRuns or minFaults, or allow other kinds of fault.`,
    );
  return {
    runs: details.numRuns,
    exercised: Object.fromEntries(properties.map(({ name }, index) => [name, exercised[index]!])),
    reached,
  };
}
