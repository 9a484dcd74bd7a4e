/** How long the single faults of `sentinelsim test` last, and how long the cluster then has to recover. */

import { type Deployment, maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { toleratedOutageMs } from '../../simulation/run/builtInChecks.ts';
import type { Fault } from './catalogue.ts';
import { isRepairedByKubernetes, podRepairMs } from './podFaults.ts';

/** Time for an election, and for all replicas to switch to the new master. */
const FAILOVER_MARGIN_MS = 20_000;
/** A returning node is reconfigured after ten seconds, and may need a full resync. */
const RECOVERY_MS = 60_000;
const EXTENDED_RECOVERY_MS = 300_000;
const MAX_FAULT_MS = 600_000;
const SHORT_STEPS = 6;

/** Sentinel's delay before a second failover attempt. */
function retryMs(deployment: Deployment): number {
  return Math.min(MAX_FAULT_MS, 2 * maxMasterSetting(deployment, 'failoverTimeoutMs'));
}

/** Long enough for a failover; if `isExtended`, for a second attempt too. */
export function longFaultMs(deployment: Deployment, isExtended: boolean): number {
  const extraMs = isExtended ? retryMs(deployment) : 0;
  return Math.min(MAX_FAULT_MS, toleratedOutageMs(deployment) + FAILOVER_MARGIN_MS + extraMs);
}

/** What Kubernetes repairs by itself has no duration, but may need this time for a failover. */
function selfRepairingFaultMs(deployment: Deployment, isExtended: boolean): number {
  const extraMs = isExtended ? retryMs(deployment) : 0;
  return Math.min(MAX_FAULT_MS, maxMasterSetting(deployment, 'downAfterMs') + extraMs);
}

/** Step 1 to 6 of evenly spaced durations, up to twice down-after-milliseconds. */
export function shortFaultMs(deployment: Deployment, step: number): number {
  return 1000 * Math.max(1, Math.round((toleratedOutageMs(deployment) * step) / SHORT_STEPS / 1000));
}

export function recoveryMs(fault: Fault, deployment: Deployment, isExtended: boolean): number {
  const afterRepairMs = isExtended
    ? Math.max(EXTENDED_RECOVERY_MS, retryMs(deployment) + RECOVERY_MS)
    : RECOVERY_MS;
  return 1000 * Math.ceil(podRepairMs(fault, deployment) / 1000) + afterRepairMs;
}

/** The time from the start of a fault, which lasts `forMs` unless Kubernetes repairs it, to the end of its run. */
export function faultRunMs(fault: Fault, forMs: number, deployment: Deployment, isExtended: boolean): number {
  const faultMs = isRepairedByKubernetes(fault) ? selfRepairingFaultMs(deployment, isExtended) : forMs;
  return faultMs + recoveryMs(fault, deployment, isExtended);
}
