/**
 * Generates the runs of a search from its seed and the run index, so that every process gets the same runs.
 */

import fc from 'fast-check';
import { type Corner, cornersOf, inCorner } from '../../domain/deployment/changes/timingCorners.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { defaultDurationUs, RANDOM_WINDOW_MS, randomFaultScale } from '../../domain/scenario/timeSpans.ts';
import { clusterOf } from '../../experiment/arbitraries/clusters.ts';
import { faultKindsFor } from '../../experiment/arbitraries/faultKinds.ts';
import { runPlans } from '../../experiment/arbitraries/faultTimelines.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { withRandomFaults } from '../../experiment/arbitraries/randomRun.ts';
import { caseAt, singleFaultRun } from '../../experiment/runner/singleFaults.ts';
import { monitorsOf } from '../../simulation/faults/elections.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import type { RandomFaultSpace, SearchPlan } from './searchPlan.ts';

/** A random SENTINEL SET could repair an unreachable quorum, so that checks pass which this cluster never exercises. */
function kindsToDraw({ kinds, base }: RandomFaultSpace): RandomFaultSpace['kinds'] {
  const { deployment } = base.scenario;
  const isUnreachable = masterGroupsOf(deployment).some((group) =>
    monitorsOf(deployment, group).every(({ quorum }) => quorum > group.sentinels.length),
  );
  return isUnreachable && kinds.length > 1 ? kinds.filter((kind) => kind !== 'set') : kinds;
}

/** The faults join a scenario's timeline, and replace that of a deployment, which is the built-in failover test. */
function randomFaultRuns(
  space: RandomFaultSpace,
  seed: number,
  mustHeal: boolean,
  corner: Corner | null,
): fc.Arbitrary<ArbitraryRun> {
  const { maxFaults, base } = space;
  const kinds = kindsToDraw(space);
  const toRun = (scenario: Scenario) => ({
    prepared: { scenario, isDeployment: false, path: base.path },
    seed,
  });
  const { deployment, durationUs, timeline } = base.scenario;
  if (kinds.length === 0)
    return fc.constant(toRun({ ...base.scenario, timeline: timeline.toSorted((a, b) => a.atUs - b.atUs) }));
  const hasOwnDuration = !base.isDeployment && durationUs !== defaultDurationUs(base.scenario);
  const untilMs = Math.max(
    1000,
    Math.min(RANDOM_WINDOW_MS * randomFaultScale(deployment), Math.floor(durationUs / 2000)),
  );
  const constraints = {
    maxFaults,
    ...(kinds.length < faultKindsFor(deployment).length && { kinds }),
    ...(mustHeal && { heals: true }),
    ...(hasOwnDuration && { untilMs }),
  };
  const scenario = {
    ...base.scenario,
    deployment: inCorner(deployment, corner),
    timeline: base.isDeployment ? [] : timeline,
  };
  return runPlans(constraints).map((plan) => {
    // Only a run that heals may outlast a stated duration, to show that the cluster recovers.
    const stated = hasOwnDuration && !plan.heals && { durationMs: durationUs / 1000 };
    return toRun(withRandomFaults(scenario, seed, plan, { ...constraints, ...stated }));
  });
}

/** Each corner gets one in this many runs with random faults. */
const CORNER_INTERVAL = 7;

/** Null if the seed draws the times of the cluster, as it does for a scenario with a timeline. */
function cornerOfRandomRun({ space }: SearchPlan, index: number): Corner | null {
  if (space.kind !== 'around' || space.kinds.length === 0) return null;
  const { isDeployment, scenario } = space.base;
  if (!isDeployment && scenario.timeline.length > 0) return null;
  return cornersOf(scenario.deployment)[(index % CORNER_INTERVAL) - 1] ?? null;
}

/** The arbitrary for run `index`. Its first value is the run itself, which fast-check can then shrink. */
export function runArbitraryOf(plan: SearchPlan, index: number): fc.Arbitrary<ArbitraryRun> {
  const { space, seed } = plan;
  if (space.kind === 'single') {
    const faultCase = caseAt(space, index, seed + index);
    return fc.constant(singleFaultRun(space.base, faultCase, faultCase.seed, false));
  }
  if (space.kind === 'clusters') return clusterOf();
  return randomFaultRuns(space, seed + index, plan.questions.length > 0, cornerOfRandomRun(plan, index));
}

/** Hashes a seed to the 32 bits that fast-check takes, so that consecutive seeds are uncorrelated. */
function hashSeed(seed: number): number {
  let bits = (seed ^ Math.floor(seed / 2 ** 32)) | 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

/** The fast-check parameters that generate run `index` as the first value. */
export function fastCheckParameters({ seed }: SearchPlan, index: number): { seed: number; numRuns: number } {
  return { seed: hashSeed(seed + index), numRuns: 1 };
}

/** Generates run `index`. */
export function generateRun(plan: SearchPlan, index: number): ArbitraryRun {
  let first: ArbitraryRun | null = null;
  const capture = fc.property(runArbitraryOf(plan, index), (run) => {
    first ??= run;
  });
  fc.check(capture, fastCheckParameters(plan, index));
  return first!;
}
