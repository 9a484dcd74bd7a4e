/** Advice that calls itself recorded was tried with the real library, and the prediction holds. */
import { describe, expect, test } from 'vitest';
import { findLibrary } from '../../models/client/libraries/index.ts';
import { libraryLabel, mergeOptions, planOfUsed } from '../../src/domain/clients/libraryChoice.ts';
import { adviceFor, recommendedFirst } from '../../src/domain/clients/optionFixes.ts';
import { PROFILES } from '../../src/domain/clients/profiles.ts';
import { median } from '../../src/domain/metrics/quantile.ts';
import { shareOf } from '../support/share.ts';
import { compareOutages } from './compareOutages.ts';
import { recordingsOf } from './libraryRecordings.ts';
import { readRuns } from './recordings.ts';

const SEEDS = { first: 1, all: 21 };
const TOLERANCE = { share: 0.25, ms: 1000 };

const advised = Object.entries(PROFILES)
  .flatMap(([library, { frameworks = {} }]) =>
    findLibrary(library).versions.flatMap((version) =>
      [undefined, ...Object.keys(frameworks)].map((framework) => planOfUsed({ library, version, framework })),
    ),
  )
  .filter((plan) => adviceFor(plan).evidence === 'recorded')
  .map((plan) => [
    libraryLabel(plan),
    { ...plan, options: mergeOptions(plan.options, recommendedFirst(adviceFor(plan))[0] ?? {}) },
  ]);

/** Null if the prediction holds. */
function differenceOf({ fixture, scenario, client }, seeds: number): string | null {
  const runs = readRuns(fixture).map(({ clients }) => ({ clients }));
  const [compared] = compareOutages({ ...scenario, clients: [client] }, runs, seeds);
  const [real, simulated] = [compared.recorded, compared.simulated].map((all) =>
    all.map(({ waitMs }) => waitMs),
  );
  const toleranceMs = Math.max(TOLERANCE.ms, TOLERANCE.share * median(simulated));
  expect(real.length, fixture).toBeGreaterThanOrEqual(3);
  // Where the real outages spread more widely than the tolerance, the ranges must overlap.
  const isSpread = Math.max(...real) - Math.min(...real) > toleranceMs;
  const holds = isSpread
    ? Math.min(...real) <= Math.max(...simulated) && Math.min(...simulated) <= Math.max(...real)
    : Math.abs(median(real) - median(simulated)) <= toleranceMs;
  return holds ? null : `${fixture} ${client.name}: real ${real.join(', ')}; predicted ${median(simulated)}`;
}

const fullyCompared = shareOf(advised, 12).map(([label]) => label);

describe.each(advised)('%s with the advised options', (label, library) => {
  test.each(['crash', 'freeze', 'host-down'])(
    '%s: the real outage is within 25 % or 1 s of the prediction',
    (fault) => {
      const recordings = recordingsOf(fault, library);
      expect(recordings).not.toEqual([]);
      // One run can differ by chance, so only the comparison with all seeds may fail.
      const doubtful = recordings.filter(
        (each) => fullyCompared.includes(label) || differenceOf(each, SEEDS.first),
      );
      expect(doubtful.flatMap((each) => differenceOf(each, SEEDS.all) ?? [])).toEqual([]);
    },
  );
});
