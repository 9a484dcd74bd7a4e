/** `fc.assert` with evidence: a property passes only if the runs have exercised it. */
import fc from 'fast-check';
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
import { counterexampleText, slug } from '../../src/input/scenarioWriter/counterexampleFile.ts';
import { ownerComment, savedRunPath, writeSavedRun } from '../../src/input/scenarioWriter/savedRunFiles.ts';
import { warnOfKnownFailures } from '../../src/library/warnOfKnownFailures.ts';
import { makeFolder } from '../../src/util/files/folders.ts';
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

export interface AssertOptions {
  /** Default: that of fast-check, which is random unless it is configured. */
  readonly seed?: number;
  /** Default: that of fast-check, 100. */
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
const MAX_SHRINK_ATTEMPTS = 300;

/** Returns what to tell the user. A folder that cannot be written must not hide the violation. */
function saveCounterexample(
  run: ArbitraryRun,
  { property, verdict }: PropertyResult,
  folder: string,
): string {
  const origin = originOfDrawnRun(run);
  const owner = origin.kind === 'arbitrary' ? null : origin.path;
  const name = `counterexample-${slug(property.name)}`;
  try {
    makeFolder(folder);
    const file = savedRunPath(folder, name, owner);
    const command = shellCommand(['sentinelsim', 'lab', file]);
    const text = counterexampleText(run.prepared.scenario, origin, folder, {
      name,
      about: `fails ${property.name}: ${verdict.violation}`,
      seed: run.seed,
      property: property.name,
      violatedAtMs: verdict.violatedAtMs,
      expect: [],
      head: [command, ...(owner === null ? [] : [ownerComment(folder, owner)])],
    });
    writeSavedRun(file, text);
    return `Watch it: npx ${command}\n\n${text}`;
  } catch (error) {
    return `The counterexample could not be saved: ${(error as Error).message}\n${scenarioText(run, origin, '')}`;
  }
}

/**
 * Checks the properties on random runs, and returns what those covered.
 * @throws Error if a property is violated or never exercised, or if no run reaches a situation of `mustReach`.
 */
export function assertProperty(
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
  const { seed, numRuns, mustReach = [], out = 'found' } = options;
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
  const details = fc.check(fc.property(fc.limitShrink(runs, MAX_SHRINK_ATTEMPTS), holds), {
    ...(seed !== undefined && { seed }),
    ...(numRuns !== undefined && { numRuns }),
  });
  const sample = `${pluralize(details.numRuns, 'run')} from seed ${details.seed}`;
  if (details.failed) {
    const run = details.counterexample?.[0];
    const failure = run && failures.get(run);
    if (!run || !failure)
      throw new Error(`${details.errorInstance}\n${fc.defaultReportMessage(details)}`, {
        cause: details.errorInstance,
      });
    const headline = `${failure.property.name} is violated after ${sample}: ${failure.verdict.violation}`;
    throw new Error(`${escapeLine(headline)}\n${saveCounterexample(run, failure, out)}`);
  }
  const missing = [
    ...properties
      .filter((_, index) => exercised[index] === 0)
      .map(({ name, witness }) => `${name} was never exercised: it needs a run in which ${witness}.`),
    ...mustReach.filter((name) => reached[name] === 0).map((name) => `No run reached ${name}.`),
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
