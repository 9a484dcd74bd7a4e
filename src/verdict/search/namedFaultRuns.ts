/**
 * The runs for thresholds that name their fault. They have the indexes -1, -2, …, so that they do not renumber the
 * other runs of a search. The faults take turns, and each round has the next seed.
 */

import { uniqBy } from 'es-toolkit';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type PropertyVerdict, upperBoundOf } from '../../domain/verdict/propertyVerdict.ts';
import type { Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { underNamedFaults } from '../../experiment/requirements/namedFaults.ts';
import { allowsEarlyStop, type JudgedRun, judgeRun, type RunChecks } from './judgeRun.ts';
import { MAX_ADDED_RUNS, needsMoreSeeds, RUNS_PER_ROUND } from './moreSeeds.ts';

const DEFAULT_SEEDS = { everyRun: 40, percentile: 100 };

const faultListsOf = (requirements: readonly Requirement[]) =>
  uniqBy(
    requirements.flatMap(({ faults }) => (faults ? [faults] : [])),
    String,
  );

export const isNamedFaultRun = (index: number): boolean => index < 0;

export function namedFaultsAt(requirements: readonly Requirement[], index: number): readonly string[] {
  const lists = faultListsOf(requirements);
  return lists[(-1 - index) % lists.length]!;
}

export function defaultNamedFaultSeeds(requirements: readonly Requirement[]): number {
  const hasPercentile = requirements.some(({ faults, percentile }) => faults && percentile !== null);
  return DEFAULT_SEEDS[hasPercentile ? 'percentile' : 'everyRun'];
}

export function namedFaultIndexes(
  requirements: readonly Requirement[],
  seeds = defaultNamedFaultSeeds(requirements),
): number[] {
  return Array.from({ length: seeds * faultListsOf(requirements).length }, (_, count) => -1 - count);
}

/**
 * The default runs, and then further seeds for each fault that comes near a threshold. `verdictOf` gives a run's verdict
 * on a requirement, and is asked about a round only once the next is wanted.
 */
export function* namedFaultRounds(
  requirements: readonly Requirement[],
  verdictOf: (index: number, position: number) => PropertyVerdict,
): Generator<number[]> {
  const firstSeeds = defaultNamedFaultSeeds(requirements);
  const done: number[] = [];
  const isOf = ({ faults }: Requirement, index: number) =>
    String(namedFaultsAt(requirements, index)) === String(faults);
  const isUndecided = (requirement: Requirement, position: number): boolean => {
    const verdicts = done
      .filter((index) => isOf(requirement, index))
      .map((index) => verdictOf(index, position));
    return (
      verdicts.every(({ witnessed }) => witnessed) && needsMoreSeeds(requirement, verdicts.map(upperBoundOf))
    );
  };
  let round = namedFaultIndexes(requirements, firstSeeds);
  for (let seeds = firstSeeds; round.length > 0; seeds += RUNS_PER_ROUND) {
    yield round;
    done.push(...round);
    if (seeds >= firstSeeds + MAX_ADDED_RUNS) return;
    const open = requirements.filter(isUndecided);
    round = namedFaultIndexes(requirements, seeds + RUNS_PER_ROUND)
      .slice(namedFaultIndexes(requirements, seeds).length)
      .filter((index) => open.some((each) => isOf(each, index)));
  }
}

/** A named fault may be meant to stop writes, so only its own thresholds judge the run. */
export function judgeNamedFault(
  base: PreparedRun,
  { questions, properties, requirements }: RunChecks,
  index: number,
  firstSeed: number,
): JudgedRun {
  const faults = namedFaultsAt(requirements, index);
  const own = requirements.filter((each) => String(each.faults) === String(faults));
  const checks = {
    questions: [],
    properties: [],
    requirements: own.map(({ faults: _, ...each }) => ({ ...each, appliesToEveryRun: true })),
  };
  const seed = firstSeed + Math.floor((-1 - index) / faultListsOf(requirements).length);
  const judged = judgeRun(
    { prepared: underNamedFaults(base, faults), seed },
    checks,
    allowsEarlyStop(checks),
  );
  const unexercised = { violation: null, witnessed: false };
  const verdicts = [
    ...[...questions, ...properties].map(() => unexercised),
    ...requirements.map((each) => judged.verdicts[own.indexOf(each)] ?? unexercised),
  ];
  return { ...judged, verdicts };
}
