/**
 * Generates the runs of a search from its seed and the run index, so that every process gets the same runs.
 */

import fc from 'fast-check';
import { maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { type Corner, cornersOf, inCorner } from '../../domain/deployment/timingCorners.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { resyncWaitMs } from '../../domain/scenario/snapshotCosts.ts';
import { clusterOf } from '../../experiment/arbitraries/clusters.ts';
import { faultsAround } from '../../experiment/arbitraries/faultTimelines.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import { podRepairMs } from '../../experiment/faults/podFaults.ts';
import { caseAt, singleFaultRun } from '../../experiment/runner/singleFaults.ts';
import type { RandomFaultSpace, SearchPlan } from './searchPlan.ts';

const CONVERGENCE_RUN_INTERVAL = 8;
const FAULT_WINDOW_MS = 30_000;
/** Maximum duration of a run that is extended to wait for convergence. */
const MAX_DURATION_MS = 600_000;

/**
 * True for every eighth run. Such a run repairs all its faults and lasts long enough to check that the
 * cluster converges afterwards.
 */
function isConvergenceRun(index: number): boolean {
  return index % CONVERGENCE_RUN_INTERVAL === CONVERGENCE_RUN_INTERVAL - 1;
}

/** The time limit of the `convergence` property, plus one second. */
function convergenceMs({ deployment }: PreparedRun['scenario']): number {
  return (
    91_000 +
    2 * maxMasterSetting(deployment, 'downAfterMs') +
    10 * maxMasterSetting(deployment, 'failoverTimeoutMs')
  );
}

function endOf({ atUs, verb }: TimelineEntry): number {
  return atUs + ('forUs' in verb ? (verb.forUs ?? 0) : 0);
}

/** Extends a run so that the cluster has time to converge after the last action. */
function withConvergenceTime(run: ArbitraryRun): ArbitraryRun {
  const { scenario } = run.prepared;
  const lastMs = Math.max(0, ...scenario.timeline.map(endOf)) / 1000;
  const repairMs = podRepairMs({ begin: scenario.timeline.map(({ verb }) => verb) }, scenario.deployment);
  const durationMs =
    repairMs + resyncWaitMs(scenario, lastMs) + Math.min(MAX_DURATION_MS, lastMs + convergenceMs(scenario));
  const durationUs = Math.max(scenario.durationUs, durationMs * 1000);
  return { ...run, prepared: { ...run.prepared, scenario: { ...scenario, durationUs } } };
}

/**
 * Adds faults to the scenario's timeline. If the user gave a deployment instead of a scenario, the faults
 * replace its default timeline, the built-in failover test.
 */
function withFaults(
  { base, kinds }: RandomFaultSpace,
  seed: number,
  faults: readonly TimelineEntry[],
): ArbitraryRun {
  const { scenario, isDeployment, path } = base;
  const baseTimeline = isDeployment && kinds.length > 0 ? [] : scenario.timeline;
  const timeline = [...baseTimeline, ...faults];
  return { prepared: { scenario: { ...scenario, timeline }, isDeployment: false, path }, seed };
}

function randomFaultRuns(space: RandomFaultSpace, seed: number, heals: boolean): fc.Arbitrary<ArbitraryRun> {
  const { kinds, maxFaults, base } = space;
  if (kinds.length === 0) return fc.constant(withFaults(space, seed, []));
  const untilMs = Math.max(1000, Math.min(FAULT_WINDOW_MS, Math.floor(base.scenario.durationUs / 2000)));
  return faultsAround(base.scenario.deployment, { kinds, maxFaults, untilMs, heals }).map((faults) => {
    const run = withFaults(space, seed, faults);
    return heals ? withConvergenceTime(run) : run;
  });
}

function randomClusterRuns(index: number): fc.Arbitrary<ArbitraryRun> {
  if (!isConvergenceRun(index)) return clusterOf();
  return clusterOf({ heals: true, untilMs: FAULT_WINDOW_MS }).map(withConvergenceTime);
}

/** Each corner gets one in this many runs with random faults. Coprime to the interval of convergence runs. */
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
  const runs =
    space.kind === 'clusters'
      ? randomClusterRuns(index)
      : randomFaultRuns(space, seed + index, plan.questions.length > 0 || isConvergenceRun(index));
  return runs.map(({ prepared, ...rest }) => {
    // Sort like a scenario file, so that a saved counterexample replays the same run.
    const timeline = [...prepared.scenario.timeline].sort((a, b) => a.atUs - b.atUs);
    const deployment = inCorner(prepared.scenario.deployment, cornerOfRandomRun(plan, index));
    return { ...rest, prepared: { ...prepared, scenario: { ...prepared.scenario, deployment, timeline } } };
  });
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
