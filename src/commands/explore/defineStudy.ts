/** The library API for defining a study. The options mirror those of `sentinelsim explore`. */

import type { YearlyFault } from '../../experiment/faults/yearlyRates.ts';
import { type ClusterTarget, isPath, loadTarget, pathOf } from '../../input/load/clusterTarget.ts';
import {
  anObject,
  aScalar,
  aString,
  aWholeNumber,
  listOf,
  type OptionChecks,
  recordOf,
  withLenientOptions,
} from '../../util/parsing/options.ts';
import { type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { parseDimension } from './dimensions.ts';
import { planStudy } from './planStudy.ts';
import type { Study } from './studyDefinition.ts';
import { type DeploymentSource, readStudyFile } from './studyFile.ts';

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

const OPTIONS: OptionChecks<StudyOptions> = {
  vary: recordOf(listOf(aScalar, false)),
  require: listOf(aString),
  faults: listOf(anObject, false),
  client: aString,
  runs: aWholeNumber(1),
  seed: aWholeNumber(),
  timeMs: aWholeNumber(),
};

const DEFAULT_RUNS = 1000;

/**
 * Creates a study from one deployment, from several deployments to compare, or from a study file.
 * @throws InputError if a setting, fault or requirement is invalid.
 */
export function studyOf(target: ClusterTarget | readonly ClusterTarget[], options: StudyOptions = {}): Study {
  const sources = [target].flat().map(sourceOf);
  if (sources.length === 0) throw new TypeError('studyOf: the list of targets is empty.');
  return withLenientOptions('studyOf', options, OPTIONS, () => defineStudy(sources, options));
}

function sourceOf(target: ClusterTarget): DeploymentSource {
  if (isPath(target)) return { path: pathOf(target, 'studyOf'), reading: {} };
  const prepared = loadTarget(target, 'studyOf');
  return { path: prepared.path, reading: prepared.reading ?? {}, prepared };
}

function defineStudy(sources: readonly DeploymentSource[], options: StudyOptions): Study {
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
    .map(([name, values]) => parseDimension(`${name}=${values.join(',')}`, problems))
    .filter((dimension) => dimension !== null);
  throwIfErrors(problems);
  const fromFile =
    sources.length === 1 && sources[0]!.prepared === undefined ? readStudyFile(sources[0]!.path) : null;
  return planStudy(
    {
      question: fromFile?.question ?? null,
      sources: fromFile?.sources ?? sources,
      dimensions: [...(fromFile?.dimensions ?? []), ...dimensions],
      namedVariants: fromFile?.namedVariants ?? [],
      faults: faults ?? fromFile?.faults ?? null,
      require: [...(fromFile?.require ?? []), ...require],
      application: client === undefined ? (fromFile?.application ?? null) : { text: client, isStored: false },
    },
    { seed, runs, timeMs, build: '', command: '' },
  );
}
