/** Tries the next crash after an operation, against the cluster as it was before. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { CrashTrial } from '../../domain/runResult/nextCrash.ts';
import { hasResumed, isWorseTrial } from '../../domain/runResult/nextCrash.ts';
import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { entryEndUs, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import type { CrashPlan } from '../../simulation/run/crashTrial.ts';
import { crashEntryOf, TRIAL_STEP_US, tryCrash } from '../../simulation/run/crashTrial.ts';
import { nextMasterNameOf } from '../../simulation/run/nextClients.ts';
import { currentMaster } from '../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { simulatorFor } from '../../simulation/run/simulation.ts';

export type MasterLoss = 'host' | 'process';

/** The run up to the instant before the operation. */
export interface OperationStart {
  readonly prepared: PreparedRun;
  readonly atUs: number;
}

function planOf(
  { cluster }: Simulation,
  version: Deployment,
  masterName: string,
  loss: MasterLoss,
): CrashPlan {
  const { scenario } = cluster;
  const waitsMs = [scenario, { ...scenario, deployment: version }].map((each) =>
    recoveryMs(each, 'thirdAttempt'),
  );
  return {
    masterName,
    master: currentMaster(cluster, masterName)!,
    clients: scenario.clients,
    waitMs: Math.max(...waitsMs),
    hostsOf: loss === 'host' ? version : undefined,
  };
}

function trialBefore(
  { seed, cluster }: Simulation,
  { prepared, atUs }: OperationStart,
  masterName: string,
  loss: MasterLoss,
): CrashTrial | null {
  const before = simulatorFor(seed)(prepared, absentAtStart(cluster.scenario));
  before.runTo(atUs);
  return tryCrash(before, planOf(before, cluster.scenario.deployment, masterName, loss));
}

interface CrashQuestion {
  readonly start: OperationStart;
  /** The master's name before the operation. */
  readonly masterName: string;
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
  { start, masterName, next, mustPromote }: CrashQuestion,
): { readonly loss: MasterLoss; readonly trial: CrashTrial } | undefined {
  const { deployment } = simulation.cluster.scenario;
  const name = (next && nextMasterNameOf(deployment, next, masterName)) ?? masterName;
  const losses: readonly MasterLoss[] = next ? ['host', 'process'] : ['process'];
  for (const loss of losses) {
    const plan = planOf(simulation, next ?? deployment, name, loss);
    const trial = tryCrash(simulation, plan);
    if (trial === null || (trial.promoted !== null && trial.clients.every(hasResumed))) continue;
    if (!mustPromote || trial.promoted !== null) {
      const reference = trialBefore(simulation, start, masterName, loss);
      if (reference === null || !isWorseTrial(trial, reference)) continue;
    }
    const entry = crashEntryOf(simulation, plan);
    simulation.endAt(entryEndUs(entry) + TRIAL_STEP_US);
    simulation.add(entry);
    simulation.runTo();
    return { loss, trial };
  }
  return undefined;
}
