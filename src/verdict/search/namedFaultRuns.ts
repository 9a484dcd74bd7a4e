/**
 * The runs for thresholds that name their fault. They have the indexes -1, -2, …, so that they do not renumber the
 * other runs of a search. The faults take turns, and each round has the next seed.
 */

import { uniqBy } from 'es-toolkit';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { underNamedFaults } from '../../experiment/requirements/namedFaults.ts';
import { allowsEarlyStop, type JudgedRun, judgeRun, type RunChecks } from './judgeRun.ts';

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
