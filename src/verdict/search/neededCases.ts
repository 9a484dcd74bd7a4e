/** Decides which single faults run next, for `test` and `propertiesOf`. */

import { uniqBy } from 'es-toolkit';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { limitOf, type Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { type CaseOutcome, CaseSampler } from '../../experiment/runner/caseSampler.ts';
import { type SingleFaultPlan, variedIndexOf } from '../../experiment/runner/singleFaults.ts';
import { groupBy } from '../../util/sorted.ts';
import { allowsSampling } from './judgeRun.ts';
import { MAX_ADDED_RUNS, needsMoreSeeds, RUNS_PER_ROUND } from './moreSeeds.ts';

/** With another seed, a figure above this share of its limit may exceed it. */
const VARIED_SHARE = 1 / 2;
const RACE_VARIATIONS = 12;
const WORST_KINDS = 4;
const WORST_VARIATIONS = 5;

/**
 * The indexes of the runs, round by round: the planned cases that are needed, and then variations of those that come
 * near a limit. `outcomeOf` is asked about a round only once the next is wanted, so a round can go to any number of workers.
 */
export function* neededCases(
  plan: SingleFaultPlan,
  deployment: Deployment,
  requirements: readonly Requirement[],
  outcomeOf: (index: number) => CaseOutcome,
): Generator<number[]> {
  const caseOf = (index: number) => plan.cases[index]!;
  const sampler = allowsSampling(requirements) ? new CaseSampler(deployment) : null;
  const done: number[] = [];
  for (const round of groupBy([...plan.cases.keys()], (index) => sampler && caseOf(index).round).values()) {
    const needed = round.filter((index) => sampler?.isNeeded(caseOf(index)) ?? true);
    yield needed;
    for (const index of needed) sampler?.add(caseOf(index), outcomeOf(index));
    done.push(...needed);
  }
  yield* variationsNearLimits(plan, requirements, done, outcomeOf);
}

/** `earlier` are the runs so far. A test that is too short to try each fault once gets no variation. */
export function* variationsNearLimits(
  plan: SingleFaultPlan,
  requirements: readonly Requirement[],
  earlier: readonly number[],
  outcomeOf: (index: number) => CaseOutcome,
): Generator<number[]> {
  if (earlier.length === 0 || plan.cases[earlier.length]?.round === 0) return;
  const caseOf = (index: number) => plan.cases[index % plan.cases.length]!;
  const done = [...earlier];
  /** For each limit that is near but not exceeded: all runs, the highest figure first. */
  const rankings = (): number[][] =>
    requirements.flatMap(({ expectation, percentile }, position) => {
      const figureOf = (index: number) => outcomeOf(index).figures[position]!;
      const [worst, limit] = [
        done.reduce((most, index) => Math.max(most, figureOf(index)), 0),
        limitOf(expectation) ?? 0,
      ];
      const isNear = (percentile ?? 100) === 100 && worst > VARIED_SHARE * limit && worst <= limit;
      return isNear ? [done.toSorted((a, b) => figureOf(b) - figureOf(a))] : [];
    });
  const kindOf = (index: number): string => {
    const { kind, nodes, master, isAfterFailover } = caseOf(index);
    return `${kind} ${nodes.includes(master)} ${isAfterFailover}`;
  };
  const varied = (indexes: readonly number[], first: number, length: number): number[] => [
    ...new Set(
      Array.from({ length }, (_, count) =>
        indexes.map((index) => variedIndexOf(plan, index, first + count)),
      ).flat(),
    ),
  ];
  // Most runs of a race end like any other, so its rank says little. A case after a failover cannot change its seed.
  const candidates = rankings().flatMap((ranking) => [...ranking, ...plan.cases.keys()]);
  const races = uniqBy(
    candidates.filter((index) => caseOf(index).isRace),
    kindOf,
  );
  const raceRuns = varied(races, 1, RACE_VARIATIONS);
  yield raceRuns;
  done.push(...raceRuns);
  const worstKinds = rankings().flatMap((ranking) => uniqBy(ranking, kindOf).slice(0, WORST_KINDS));
  const worstRuns = varied(worstKinds, 1 + RACE_VARIATIONS, WORST_VARIATIONS);
  yield worstRuns;
  done.push(...worstRuns);

  /** Of each kind of fault that may still exceed a limit: the worst run, and the worst with another length. */
  const undecided = (): number[] =>
    requirements.flatMap((requirement, position) => {
      const figureOf = (index: number) => outcomeOf(index).figures[position]!;
      const ranking = done.toSorted((a, b) => figureOf(b) - figureOf(a));
      if (figureOf(ranking[0]!) > (limitOf(requirement.expectation) ?? 0)) return [];
      return [...groupBy(ranking, kindOf).values()]
        .filter((runs) => needsMoreSeeds(requirement, runs.map(figureOf)))
        .slice(0, WORST_KINDS)
        .flatMap((runs) => uniqBy(runs, (index) => caseOf(index).shortMs).slice(0, 2));
    });
  const maxRuns = done.length + MAX_ADDED_RUNS;
  let variation = 1 + RACE_VARIATIONS + WORST_VARIATIONS;
  for (let open = undecided(); open.length > 0 && done.length < maxRuns; open = undecided()) {
    const count = Math.ceil(RUNS_PER_ROUND / open.length);
    const runs = varied(open, variation, count);
    yield runs;
    done.push(...runs);
    variation += count;
  }
}
