/** The library API for defining a study. The options mirror those of `sentinelsim explore`. */

import type { YearlyFault } from '../../experiment/faults/yearlyRates.ts';
import { type ClusterTarget, isPath, loadTarget, pathOf } from '../../load/clusterTarget.ts';
import {
  anObject,
  aScalar,
  aString,
  aWholeNumber,
  checkOptions,
  listOf,
  type OptionChecks,
  recordOf,
} from '../../util/parsing/options.ts';
import { type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { isFaultStudy, planFaultStudy } from './faults/faultStudy.ts';
import type { DeploymentSource } from './shared/configuration.ts';
import { parseDimension } from './shared/dimensions.ts';
import type { FaultStudy, Study } from './shared/studyDefinition.ts';
import { readStudyFile } from './shared/studyFile.ts';
import { planStudy } from './yearly/planStudy.ts';

export interface StudyOptions {
  /** Maps a setting name to the values to try, in config file syntax. */
  readonly vary?: Readonly<Record<string, readonly (string | number)[]>>;
  /** Requirements, e.g. `p99 downtime within 10s` or `needless failovers atMost 2 a year`. */
  readonly require?: readonly string[];
  /** An entry of `PRESETS`, or a custom list. Default: the `cloud-vm` preset, or `kubernetes` for pods. */
  readonly faults?: readonly YearlyFault[];
  /** The client library, e.g. `ioredis` or `ioredis { socketTimeout: 2000 }`. */
  readonly client?: string;
  /**
   * The approximate run limit per variant. The first batch of runs, which covers every fault, may exceed it.
   */
  readonly runs?: number;
  readonly seed?: number;
  /** The wall-clock budget. Runs that are already planned still finish. */
  readonly timeMs?: number;
}

/** With `fault` or a range, no year is simulated. `require` takes the thresholds of `test`, and `runs` counts seeds. */
export interface FaultStudyOptions extends Omit<StudyOptions, 'vary' | 'faults'> {
  /** Maps a setting to its values, or to a range such as `'1s..30s'`. */
  readonly vary?: Readonly<Record<string, string | readonly (string | number)[]>>;
  /** Such as `pause @master for 3s`. Without any, a range is judged by a scenario's timeline, or else the single faults of `test`. */
  readonly fault?: string | readonly string[];
}

type AnyOptions = FaultStudyOptions & Pick<StudyOptions, 'faults'>;
type Targets = ClusterTarget | readonly ClusterTarget[];

const OPTIONS: OptionChecks<AnyOptions> = {
  vary: recordOf((values, what) => listOf(aScalar, false)(listed(values), what)),
  fault: (texts, what) => listOf(aString, false)([texts].flat(), what),
  require: listOf(aString),
  faults: listOf(anObject, false),
  client: aString,
  runs: aWholeNumber(1),
  seed: aWholeNumber(),
  timeMs: aWholeNumber(),
};

const DEFAULT_RUNS = 1000;

/** Only a range needs no list around it. */
const listed = (values: unknown) =>
  (typeof values === 'string' && values.includes('..') ? [values] : values) as unknown[];

/**
 * Creates a study from one deployment, from several deployments to compare, or from a study file.
 * @throws InputError if a setting, fault or requirement is invalid.
 */
export function studyOf(target: Targets, options?: StudyOptions & { readonly fault?: never }): Study;
export function studyOf(target: Targets, options: FaultStudyOptions): FaultStudy;
export function studyOf(target: Targets, options: AnyOptions = {}): Study | FaultStudy {
  const sources = [target].flat().map(sourceOf);
  if (sources.length === 0) throw new TypeError('studyOf: the list of targets is empty.');
  checkOptions('studyOf', options, OPTIONS);
  return defineStudy(sources, options);
}

function sourceOf(target: ClusterTarget): DeploymentSource {
  if (isPath(target)) return { path: pathOf(target, 'studyOf'), reading: {} };
  const prepared = loadTarget(target, 'studyOf');
  return { path: prepared.path, reading: prepared.reading ?? {}, prepared };
}

function defineStudy(sources: readonly DeploymentSource[], options: AnyOptions): Study | FaultStudy {
  const {
    vary = {},
    require = [],
    faults = null,
    client,
    runs = DEFAULT_RUNS,
    seed = 1,
    timeMs = null,
  } = options;
  const problems: Problems = [];
  const dimensions = Object.entries(vary)
    .map(([name, values]) => parseDimension(`${name}=${listed(values).join(',')}`, problems))
    .filter((dimension) => dimension !== null);
  throwIfErrors(problems);
  const fromFile =
    sources.length === 1 && sources[0]!.prepared === undefined ? readStudyFile(sources[0]!.path) : null;
  const request = {
    question: fromFile?.question ?? null,
    sources: fromFile?.sources ?? sources,
    dimensions: [...(fromFile?.dimensions ?? []), ...dimensions],
    namedVariants: fromFile?.namedVariants ?? [],
    faults: faults ?? fromFile?.faults ?? null,
    require: [...(fromFile?.require ?? []), ...require],
    application: client === undefined ? (fromFile?.application ?? null) : { text: client, isStored: false },
  };
  const fault = [options.fault ?? []].flat();
  if (!isFaultStudy(request, fault))
    return planStudy(request, {
      seed,
      runs,
      hasOwnRuns: options.runs !== undefined,
      timeMs,
      build: '',
      command: '',
    });
  if (faults !== null)
    throw new TypeError(
      'studyOf: faults sets the rates of a year, which fault or a range replaces. Name a single fault with fault.',
    );
  return planFaultStudy(request, { fault, seed, runs: options.runs ?? null, timeMs, command: '' });
}
