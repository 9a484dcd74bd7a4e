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
  originOfDrawnRun,
  scenarioText,
} from '../../src/experiment/arbitraries/printableRun.ts';
import {
  type CounterexampleMetadata,
  counterexampleText,
  slug,
} from '../../src/input/scenarioWriter/counterexampleFile.ts';
import { DEFAULT_RUN_FOLDER, makeRunFolder } from '../../src/input/scenarioWriter/runFolder.ts';
import { ownerComment, savedRunPath, writeSavedRun } from '../../src/input/scenarioWriter/savedRunFiles.ts';
import { collectRuns, type StartedRun } from '../../src/library/clusterRun.ts';
import type { FastCheckArbitrary, FastCheckProperty } from '../../src/library/fastCheckTypes.ts';
import { warnOfKnownFailures } from '../../src/library/warnOfKnownFailures.ts';
import {
  aString,
  aWholeNumber,
  checkOptions,
  expecting,
  listOf,
  type OptionChecks,
  oneOf,
} from '../../src/util/parsing/options.ts';
import { escapeLine } from '../../src/util/text/escapes.ts';
import { pluralize } from '../../src/util/text/format.ts';
import { shellCommand } from '../../src/util/text/shellCommand.ts';
import type { Property } from '../definition/property.ts';
import { aProperty, checkRun, type PropertyResult } from './checkRun.ts';
import { isFastCheckProperty, syncPropertyOf } from './syncPropertyOf.ts';

export interface AssertOptions {
  /** Default: random. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly seed?: number;
  /** Default: 100. `fc.configureGlobal` sets the default only with fast-check 4. */
  readonly numRuns?: number;
  /** At least one run must reach each of these. */
  readonly mustReach?: readonly Situation[];
  /** The folder for a counterexample. Default: `found`. */
  readonly out?: string;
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
};

/** Each attempt is a simulation. */
export const MAX_SHRINK_ATTEMPTS = 300;

/** Returns what to tell the user. A folder that cannot be written must not hide the violation. */
function saveCounterexample(
  run: ArbitraryRun,
  title: string,
  details: Pick<CounterexampleMetadata, 'about' | 'property' | 'violatedAtMs'>,
  folder = DEFAULT_RUN_FOLDER,
): string {
  const origin = originOfDrawnRun(run);
  const owner = origin.kind === 'arbitrary' ? null : origin.path;
  const name = `counterexample-${slug(title)}`;
  try {
    makeRunFolder(folder);
    const file = savedRunPath(folder, name, owner);
    const command = shellCommand(['sentinelsim', 'lab', file]);
    const text = counterexampleText(run.prepared.scenario, origin, folder, {
      name,
      ...details,
      seed: run.seed,
      expect: [],
      head: [command, ...(owner === null ? [] : [ownerComment(folder, owner)])],
    });
    writeSavedRun(file, text);
    return `Watch it: npx ${command}\n\n${text}`;
  } catch (error) {
    return `The counterexample could not be saved: ${(error as Error).message}\n${scenarioText(run, origin, '')}`;
  }
}

const parametersOf = ({ seed, numRuns }: AssertOptions): { seed?: number; numRuns?: number } => ({
  ...(seed !== undefined && { seed }),
  ...(numRuns !== undefined && { numRuns }),
});

const sampleText = ({ numRuns, seed }: { numRuns: number; seed: number }): string =>
  `${pluralize(numRuns, 'run')} from seed ${seed}`;

const unreachedTexts = ({ mustReach = [] }: AssertOptions, reached: Evidence['reached']): string[] =>
  mustReach.filter((name) => reached[name] === 0).map((name) => `No run reached ${name}.`);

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
  property: Property | readonly Property[],
  runs: FastCheckArbitrary<ArbitraryRun>,
  options?: AssertOptions,
): Evidence;
export function assertProperty(
  property: Property | readonly Property[] | FastCheckProperty<unknown>,
  second?: FastCheckArbitrary<ArbitraryRun> | AssertOptions,
  options?: AssertOptions,
): Evidence {
  return isFastCheckProperty(property)
    ? assertOnOwnRuns(syncPropertyOf(property), second as AssertOptions | undefined)
    : assertOnDrawnRuns(property, second as fc.Arbitrary<ArbitraryRun>, options);
}

function assertOnOwnRuns(property: fc.IProperty<unknown>, options: AssertOptions = {}): Evidence {
  checkOptions('assertProperty', options, OPTIONS);
  const reached = zeroSituationCounts();
  let failedRuns: StartedRun[] = [];
  const observed: fc.IProperty<unknown> = Object.create(property);
  observed.run = (values) => {
    const [failure, started] = collectRuns(() => property.run(values));
    if (failure === null)
      for (const name of new Set(started.flatMap(({ run }) => situationsOf(run.result())))) reached[name]++;
    else if (!fc.PreconditionFailure.isFailure(failure)) failedRuns = started;
    return failure;
  };
  const details = fc.check(observed, parametersOf(options));
  if (details.failed) {
    const about = `fails for ${fc.stringify(details.counterexample)}`;
    // Such a property has no name, and the tests of a suite must not overwrite each other's files.
    const saved = failedRuns.map(({ run, replay }) =>
      saveCounterexample(replay(), sha256(run.toScenario()).slice(0, 8), { about }, options.out),
    );
    throw new Error(
      [details.errorInstance ?? [], fc.defaultReportMessage(details), saved].flat().join('\n'),
      { cause: details.errorInstance },
    );
  }
  const missing = unreachedTexts(options, reached);
  if (missing.length > 0)
    throw new Error(
      `INCONCLUSIVE after ${sampleText(details)}. ${missing.join(' ')}\nFix: raise numRuns, inject other faults, or advance further.`,
    );
  return { runs: details.numRuns, exercised: {}, reached };
}

function assertOnDrawnRuns(
  property: Property | readonly Property[],
  runs: fc.Arbitrary<ArbitraryRun>,
  options: AssertOptions = {},
): Evidence {
  const properties = [property].flat();
  listOf(aProperty, false)(properties, 'assertProperty: the properties');
  expecting('an arbitrary, such as runOf(cluster)', (value) => 'generate' in Object(value))(
    runs,
    'assertProperty: the runs',
  );
  checkOptions('assertProperty', options, OPTIONS);
  const exercised = properties.map(() => 0);
  const reached = zeroSituationCounts();
  const failures = new Map<ArbitraryRun, PropertyResult>();
  const holds = (run: ArbitraryRun): boolean => {
    const checked = checkRun(run.prepared, run.seed, properties);
    const failure = checked.judgements.find(({ verdict }) => verdict.violation !== null);
    if (failure !== undefined) failures.set(run, failure);
    if (failures.size > 0) return failure === undefined;
    warnOfKnownFailures(checked.knownFailures ?? []);
    for (const [index, { verdict }] of checked.judgements.entries())
      exercised[index]! += Number(verdict.witnessed);
    for (const name of situationsOf(checked.document)) reached[name]++;
    return true;
  };
  const details = fc.check(
    fc.property(fc.limitShrink(runs, MAX_SHRINK_ATTEMPTS), holds),
    parametersOf(options),
  );
  const sample = sampleText(details);
  if (details.failed) {
    const run = details.counterexample?.[0];
    const failure = run && failures.get(run);
    if (!run || !failure)
      throw new Error(`${details.errorInstance}\n${fc.defaultReportMessage(details)}`, {
        cause: details.errorInstance,
      });
    const { name } = failure.property;
    const { violation, violatedAtMs } = failure.verdict;
    const saved = saveCounterexample(
      run,
      name,
      { about: `fails ${name}: ${violation}`, property: name, violatedAtMs },
      options.out,
    );
    throw new Error(`${escapeLine(`${name} is violated after ${sample}: ${violation}`)}\n${saved}`);
  }
  const missing = [
    ...properties
      .filter((_, index) => exercised[index] === 0)
      .map(({ name, witness }) => `${name} was never exercised: it needs a run in which ${witness}.`),
    ...unreachedTexts(options, reached),
  ];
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
