/** How long Kubernetes takes to react to a fault, and to repair it. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Kubernetes } from '../../domain/deployment/platforms/kubernetes.ts';
import { probeFailureMs, terminationMs } from '../../domain/deployment/platforms/podTimes.ts';
import { actionRowOf, isPodAction } from '../../domain/scenario/actionTable.ts';
import { cutsOffHosts, podActionMs, podRepairMs } from '../../domain/scenario/podActionTime.ts';
import type { Action, Scenario } from '../../domain/scenario/scenario.ts';
import { recoveryMs, selfRepairingFaultMs } from '../../domain/scenario/timeSpans.ts';
import { hostLossReactionUs } from '../../platforms/kubernetes/hostDisruptions.ts';
import type { Fault } from '../../simulation/faults/catalogue.ts';

function reactionMs(action: Action, deployment: Deployment, kubernetes: Kubernetes): number {
  const { dnsCacheMs } = kubernetes.timing;
  const { ends } = actionRowOf(action.do);
  if (ends === 'crash') return dnsCacheMs.max;
  if (ends === 'power-loss' || cutsOffHosts(action, deployment))
    return hostLossReactionUs(kubernetes.workloads) / 1000;
  if (isPodAction(action.do) || ends === 'shutdown') return podActionMs(action, kubernetes);
  // A paused process ignores SIGTERM, so a failed liveness probe ends it only after the grace period.
  const probesMs = probeFailureMs(kubernetes);
  return probesMs === 0 ? 0 : probesMs + (action.do === 'pause' ? terminationMs(kubernetes) : dnsCacheMs.max);
}

/** How long after the start of a lasting fault Kubernetes may still react to it. 0 without pods. */
export function podReactionMs({ begin }: Pick<Fault, 'begin'>, deployment: Deployment): number {
  const { kubernetes } = deployment;
  if (kubernetes === undefined) return 0;
  return Math.max(0, ...begin.map((action) => reactionMs(action, deployment, kubernetes)));
}

/** True for a fault that has no duration, because Kubernetes repairs it. */
export function isRepairedByKubernetes({ begin, end }: Fault): boolean {
  return end.length === 0 && begin.length > 0 && begin.every((action) => isPodAction(action.do));
}

/** The seeds of a container crash or pod deletion. The new pod races with down-after, so one would hide the other outcome. */
export const POD_RESTART_RUNS = 5;

/** The time from the start of a fault, which lasts `forMs` unless Kubernetes repairs it, to the end of its run. */
export function faultRunMs(fault: Fault, forMs: number, scenario: Scenario, isExtended: boolean): number {
  const { deployment } = scenario;
  const faultMs = isRepairedByKubernetes(fault) ? selfRepairingFaultMs(deployment, isExtended) : forMs;
  const repairMs = 1000 * Math.ceil(podRepairMs(fault, deployment) / 1000);
  return faultMs + repairMs + recoveryMs(scenario, isExtended ? 'extended' : 'repair', forMs);
}
