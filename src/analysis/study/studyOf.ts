/** A study in a few words, for programs: what the options of `sentinelsim explore` say. */

import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import { readApplication } from '../../experiment/runner/applications.ts';
import { type Problems, throwErrors } from '../../util/parsing/problems.ts';
import { readDimension } from './dimensions.ts';
import { planStudy } from './plan.ts';
import type { Study } from './study.ts';
import { readStudyFile } from './studyFile.ts';

export interface StudyOptions {
  /** Name → the values to try, as a file has them. */
  readonly vary?: Readonly<Record<string, readonly (string | number)[]>>;
  /** `p99 downtime within 10s`, `needless failovers atMost 2 a year`. */
  readonly require?: readonly string[];
  /** One of `PRESETS`, or a list of your own; the first of them when it is left out. */
  readonly faults?: readonly Fault[];
  /** `ioredis`, or `ioredis { socketTimeout: 2000 }`. */
  readonly client?: string;
  /** Of each variant, in whole rounds; the first is always played. */
  readonly runs?: number;
  readonly seed?: number;
  /** No new round of runs begins after so long. */
  readonly timeMs?: number;
}

const USUAL_RUNS = 1000;

/**
 * The study of a deployment, of several that are compared, or of a study file.
 * @throws InputError for what cannot be tried or required.
 */
export function studyOf(target: string | readonly string[], options: StudyOptions = {}): Study {
  const {
    vary = {},
    require = [],
    faults = null,
    client,
    runs = USUAL_RUNS,
    seed = 1,
    timeMs = null,
  } = options;
  const problems: Problems = [];
  const dimensions = Object.entries(vary)
    .map(([name, values]) => readDimension(`${name}=${values.join(',')}`, problems))
    .filter((dimension) => dimension !== null);
  throwErrors(problems);
  const paths = typeof target === 'string' ? [target] : target;
  const written = paths.length === 1 ? readStudyFile(paths[0]!) : null;
  return planStudy(
    {
      question: written?.question ?? null,
      places: written?.places ?? paths.map((path) => ({ path, reading: {} })),
      dimensions: [...(written?.dimensions ?? []), ...dimensions],
      named: written?.named ?? [],
      faults: faults ?? written?.faults ?? null,
      require: [...(written?.require ?? []), ...require],
      application: client === undefined ? (written?.application ?? null) : readApplication(client),
    },
    { seed, runs, timeMs, build: '', command: '' },
  );
}
