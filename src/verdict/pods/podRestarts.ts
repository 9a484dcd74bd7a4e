/**
 * Simulates the two faults that a master's pod meets most often: a container crash and a deletion. Both are usually
 * over before a failover, so the built-in failover test says nothing about them.
 */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import { type Corner, cornersOf } from '../../domain/deployment/changes/timingCorners.ts';
import { hasLostEarlierWrites } from '../../domain/metrics/earlierWrites.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../domain/metrics/splitBrain.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { type PreparedRun, prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Target } from '../../domain/scenario/scenario.ts';
import { type CheckOutcome, checkStatusOf } from '../../domain/verdict/verdict.ts';
import { POD_RESTART_RUNS } from '../../experiment/faults/podFaults.ts';
import { evaluateRequirement, limitOf } from '../../experiment/requirements/evaluateRequirement.ts';
import { runUntilSteady } from '../../experiment/runner/runUntilSteady.ts';
import { singleFaultRun } from '../../experiment/runner/singleFaults.ts';
import { containerCrash, type Fault, podDeletion } from '../../simulation/faults/catalogue.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { isWritable } from '../../simulation/run/clusterHealth.ts';
import { failoverTestPlansOf } from '../../simulation/run/failoverTestPlans.ts';
import { describeUnhealthyState } from '../../simulation/run/finalState.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';

export interface PodRestartRun {
  readonly seed: number;
  /** Null if the seed drew the times of the cluster. */
  readonly corner: Corner | null;
  /** Null if no replica was promoted. */
  readonly failoverMs: number | null;
  readonly downtimeMs: number;
  /** Null if the run does not end with one master. */
  readonly lostWrites: number | null;
  readonly splitBrainMs: number;
  /** True if writes from well before the fault are lost. */
  readonly hasLostData: boolean;
  readonly isWriting: boolean;
  /** What is still wrong at the end. Null if the cluster has recovered. */
  readonly problem: string | null;
  readonly durationMs: number;
  /** The first threshold of `--require` that the run misses, with its figure. */
  readonly missed?: string;
  /** Absent if every script could be simulated. */
  readonly scriptAssumptions?: readonly string[];
}

export interface PodRestart {
  /** The name of the timeline action. */
  readonly kind: 'crash-container' | 'delete-pod';
  readonly master: string;
  readonly runs: readonly PodRestartRun[];
  readonly isLossAllowed: boolean;
}

export function hasFailed({ isWriting, hasLostData }: PodRestartRun, { isLossAllowed }: PodRestart): boolean {
  return !isWriting || (hasLostData && !isLossAllowed);
}

export function podRestartChecksOf(faults: readonly PodRestart[]): CheckOutcome[] {
  return faults.flatMap((fault) =>
    fault.runs.map((run) => ({ status: checkStatusOf(!hasFailed(run, fault) && run.missed === undefined) })),
  );
}

const FAULTS: readonly (readonly [PodRestart['kind'], (target: Target) => Fault])[] = [
  ['crash-container', containerCrash],
  ['delete-pod', podDeletion],
];

function simulateFault(base: PreparedRun, fault: Fault, seed: number, corner: Corner | null): PodRestartRun {
  const { scenario } = base;
  const { prepared } = singleFaultRun(base, { fault, corner }, seed, true);
  const simulation = runUntilSteady(new Experiment(prepared, seed));
  const { cluster } = simulation;
  const run = simulation.document();
  const scriptAssumptions = scriptAssumptionsOf(cluster.world);
  const [promotion] = promotionsOf(run);
  // Lower limits are meant for the failover test, because these faults need not cause a failover.
  const [missed] = scenario.expect.flatMap((expectation) => {
    if (limitOf(expectation) === null) return [];
    const requirement = { text: expectation.text, yaml: '', expectation, percentile: null };
    const { violation } = evaluateRequirement(requirement, run, prepared.scenario);
    return violation === null ? [] : `"${expectation.text}" (${violation})`;
  });
  return {
    ...(missed && { missed }),
    seed,
    corner,
    failoverMs: promotion === undefined ? null : failoverTimeMs(promotion, run),
    downtimeMs: writeDowntimeOf(run)?.ms ?? 0,
    lostWrites: lostWritesOf(run.clients),
    splitBrainMs: splitBrainMs(run),
    hasLostData: hasLostEarlierWrites(run.clients, 0),
    isWriting: isWritable(cluster, scenario.clients.slice(0, 1)),
    problem: describeUnhealthyState(simulation.said, scenario.deployment),
    durationMs: run.durationMs,
    ...(scriptAssumptions.length > 0 && { scriptAssumptions }),
  };
}

/** Both faults for each master, with consecutive seeds and in the corners. Empty unless the input is a deployment of pods. */
export function simulatePodRestarts({ scenario, isDeployment }: PreparedRun, seed: number): PodRestart[] {
  const { deployment, clients } = scenario;
  if (!isDeployment || deployment.kubernetes === undefined) return [];
  return failoverTestPlansOf(deployment).flatMap(({ group: { master }, client }) =>
    FAULTS.map(([kind, faultOn]) => {
      const fault = faultOn([master]);
      const base = prepareScenario({ ...scenario, clients: clients.filter(({ name }) => name === client) });
      const runs = [
        ...Array.from({ length: POD_RESTART_RUNS }, (_, index) =>
          simulateFault(base, fault, seed + index, null),
        ),
        ...cornersOf(deployment).map((corner) => simulateFault(base, fault, seed, corner)),
      ];
      return { kind, master, runs, isLossAllowed: allowsDataLoss(deployment) };
    }),
  );
}
