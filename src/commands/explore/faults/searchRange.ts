/** Searches a range for one configuration, confirms its limits, and repeats the search at half the assumed speeds. */

import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import { type Configuration, prepareConfiguration } from '../shared/configuration.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import { valuesOf } from '../shared/settingValues.ts';
import { type ValueRange, valueTextOf } from '../shared/valueRange.ts';
import { type HalfSpeedSearch, halvedSpeedsOf } from './confidence.ts';
import { withValue } from './faultStudy.ts';
import { gridOf, intervalsOf, type LimitProbe, nextProbe } from './findLimits.ts';
import { type ProbedVariant, spansText } from './sentences.ts';
import type { Purpose, Trial } from './trial.ts';

const BEHAVIOURS = ['failover', 'full-resync', 'two-masters'] as const;

export interface Judged {
  readonly trial: Trial;
  readonly variant: FaultVariant;
}

/** Null once the study has been stopped. */
export type ConfigurationJudge = (configuration: Configuration, purpose: Purpose) => Promise<Judged | null>;

/** Empty if the nodes differ, or their value is outside the range. */
function currentValuesOf(configuration: Configuration, { name, parse, min, max }: ValueRange): number[] {
  const texts = unlessInputError(() => valuesOf(prepareConfiguration(configuration, []).scenario, name));
  const value = texts?.length === 1 ? parse(texts[0]!) : null;
  return value !== null && value >= min && value <= max ? [value] : [];
}

type Points = readonly (ProbedVariant & Judged)[];

function purposeOf({ value, isConfirming }: LimitProbe, points: Points): Purpose {
  if (!isConfirming) return 'search';
  const isFarEnd = intervalsOf(points).some(
    ({ first, last, below, above }) =>
      first !== last && (below ? !above && last.value === value : above && first.value === value),
  );
  return isFarEnd ? 'judge' : 'confirm';
}

/** Adds to `known` until `next` has no further probe. */
async function probeAll(
  configuration: Configuration,
  range: ValueRange,
  judge: ConfigurationJudge,
  next: (points: Points) => LimitProbe | null,
  known: Points = [],
): Promise<Points> {
  const current = currentValuesOf(configuration, range);
  let points = known;
  for (;;) {
    const probe = next(points);
    const judged =
      probe && (await judge(withValue(configuration, range, probe.value), purposeOf(probe, points)));
    if (probe === null || judged === null) return points;
    const { value } = probe;
    const point = {
      ...probe,
      trial: judged.trial,
      faultSeeds: judged.trial.faultSeeds,
      behaviour: String(BEHAVIOURS.filter((name) => judged.trial.results[0]!.summary.reached[name] > 0)),
      unmet: judged.trial.unmetFindings.map(({ check, verdict }) => `${check.name} ${verdict}`),
      variant: {
        ...judged.variant,
        value,
        name: valueTextOf(range, value),
        isCurrent: current.includes(value),
      },
    };
    points = [...points.filter((each) => each.value !== value), point].sort((a, b) => a.value - b.value);
  }
}

function bisect(
  configuration: Configuration,
  range: ValueRange,
  judge: ConfigurationJudge,
  values: readonly number[],
): Promise<Points> {
  const grid = [...new Set(values)].map((value): LimitProbe => ({ value, isConfirming: false }));
  return probeAll(configuration, range, judge, (points) => {
    const probe = grid.shift() ?? nextProbe(range, points);
    return probe?.isConfirming ? null : probe;
  });
}

export interface RangeSearch {
  readonly points: Points;
  readonly atHalfSpeed?: HalfSpeedSearch;
}

export async function searchRange(
  configuration: Configuration,
  range: ValueRange,
  judge: ConfigurationJudge,
): Promise<RangeSearch> {
  const found = await bisect(configuration, range, judge, [
    ...gridOf(range),
    ...currentValuesOf(configuration, range),
  ]);
  const points = await probeAll(configuration, range, judge, (each) => nextProbe(range, each), found);
  const halved =
    intervalsOf(points).length === 0 ? [] : halvedSpeedsOf(points.at(-1)!.trial.prepared.scenario);
  if (halved.length === 0) return { points };
  const borders = intervalsOf(found)
    .flatMap(({ below, first, last, above }) => [below, first, last, above])
    .flatMap((each) => each?.value ?? []);
  const slower = { ...configuration, settings: [...configuration.settings, ...halved] };
  const moved = await bisect(slower, range, judge, [range.min, ...borders, range.max]);
  // Only searches with the same seeds compare.
  const hasMoved = spansText(intervalsOf(moved)) !== spansText(intervalsOf(found));
  return {
    points,
    atHalfSpeed: { speeds: halved.map(({ name }) => name), points: hasMoved ? moved : points, hasMoved },
  };
}
