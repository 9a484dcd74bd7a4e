/** Tries the next crash after an operation, against the cluster as it was before. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { CrashTrial } from '../../domain/runResult/nextCrash.ts';
import { hasResumed } from '../../domain/runResult/nextCrash.ts';
import { failsToRecover } from '../../domain/runResult/trialHarm.ts';
import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { entryEndUs, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { injectFaults, type TrialPlan, tryFaults } from '../../simulation/run/faultTrial.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { nextMasterNameOf } from '../../simulation/run/nextClients.ts';
import { TRIAL_STEP_US } from '../../simulation/run/settling.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { simulatorFor } from '../../simulation/run/simulation.ts';
import { hostLossIn, MASTER_CRASH } from '../../simulation/run/trialFaults.ts';

export type MasterLoss = 'host' | 'process';

/** The run up to the instant before the operation. */
export interface OperationStart {
  readonly prepared: PreparedRun;
  readonly atUs: number;
}

function planOf(
  { cluster }: Simulation,
  version: Deployment,
  group: MasterGroup,
  loss: MasterLoss,
): TrialPlan {
  const { scenario } = cluster;
  const waitsMs = [scenario, { ...scenario, deployment: version }].map((each) =>
    recoveryMs(each, 'thirdAttempt'),
  );
  const fault = loss === 'host' ? hostLossIn(version) : MASTER_CRASH;
  return { group, faults: [fault], clients: scenario.clients, waitMs: Math.max(...waitsMs) };
}

function trialBefore(
  { seed, cluster }: Simulation,
  { prepared, atUs }: OperationStart,
  group: MasterGroup,
  loss: MasterLoss,
): CrashTrial | null {
  const before = simulatorFor(seed)(prepared, absentAtStart(cluster.scenario));
  before.runTo(atUs);
  return tryFaults(before, planOf(before, cluster.scenario.deployment, group, loss));
}

interface CrashQuestion {
  readonly start: OperationStart;
  /** With the master's name before the operation. */
  readonly group: MasterGroup;
  /** The version that a rollout has deployed. */
  readonly next: Deployment | undefined;
  /** Set if a missing promotion is a failure, whatever the cluster did before. */
  readonly mustPromote: boolean;
}

/**
 * The loss of the master that the cluster no longer survives. A rollout must also survive that of its host.
 * If there is one, the simulation goes through it to the master's return. Otherwise it is left as it was.
 */
export function spoiltLossOf(
  simulation: Simulation,
  { start, group, next, mustPromote }: CrashQuestion,
): { readonly loss: MasterLoss; readonly trial: CrashTrial } | undefined {
  const { deployment } = simulation.cluster.scenario;
  const name = (next && nextMasterNameOf(deployment, next, group.name)) ?? group.name;
  const losses: readonly MasterLoss[] = next ? ['host', 'process'] : ['process'];
  for (const loss of losses) {
    const plan = planOf(simulation, next ?? deployment, { ...group, name }, loss);
    const trial = tryFaults(simulation, plan);
    if (trial === null || (trial.promoted !== null && trial.clients.every(hasResumed))) continue;
    if (!mustPromote || trial.promoted !== null) {
      const reference = trialBefore(simulation, start, group, loss);
      if (reference === null || !failsToRecover(trial, reference)) continue;
    }
    const { entry } = injectFaults(simulation, plan)![0]!;
    simulation.endAt(entryEndUs(entry) + TRIAL_STEP_US);
    simulation.runTo();
    return { loss, trial };
  }
  return undefined;
}
