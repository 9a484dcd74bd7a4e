/** How `run` and `check` simulate a container crash or a deletion of the master's pod. */
import { type Deployment, maxMasterSetting } from '../../domain/deployment/deployment.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { writeRecordsOf } from '../../simulation/run/clientLostWrites.ts';
import { isHealthy } from '../../simulation/run/clusterHealth.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Fault } from '../faults/catalogue.ts';
import { podRepairMs } from '../faults/podFaults.ts';
import { hasRecentAck } from './clientProbes.ts';
import type { Experiment } from './experiment.ts';

/** The new pod races with down-after, so one run would hide the other outcome. */
export const POD_RESTART_RUNS = 5;
/** Time for a start script to retry, and for the returning server to be demoted and to resync. */
const RECOVERY_MS = 180_000;

/** The longest duration of a run. */
export function podRestartMs(fault: Fault, deployment: Deployment): number {
  const retryMs =
    maxMasterSetting(deployment, 'downAfterMs') + 2 * maxMasterSetting(deployment, 'failoverTimeoutMs');
  return podRepairMs(fault, deployment) + retryMs + RECOVERY_MS;
}

/** Runs until the cluster has recovered, or to the end. Returns whether the client can write. */
export function runUntilHealthy(experiment: Experiment, client: ClientPlan): boolean {
  const { cluster } = experiment.simulation;
  const isWriting = () =>
    writeRecordsOf(cluster, client).some((record) => hasRecentAck(cluster, record, SECOND_US));
  experiment.runUntil({
    fromUs: SECOND_US,
    stepUs: SECOND_US,
    stopWhen: () => isWriting() && isHealthy(cluster),
  });
  return isWriting();
}
