/** The lengths of a fault at which its outcome changes. `test` tries them just below and above. */

import { MAX_ENTRY_AGE_US } from '../../../models/network/neighbour.ts';
import { firstTimeoutUs } from '../../../models/network/retransmission.ts';
import { type Deployment, maxMasterSetting, type RedisNode } from '../deployment/deployment.ts';
import type { Scenario } from './scenario.ts';
import { MAX_FAULT_MS, PROMOTION_MS, toleratedOutageMs } from './timeSpans.ts';

/** Named by what goes on when the fault ends. */
export type DetectionLengths = Record<'early' | 'detection' | 'election' | 'promotion', number>;

export function detectionLengthsMs(
  deployment: Deployment,
  downAfterMs = maxMasterSetting(deployment, 'downAfterMs'),
): DetectionLengths {
  const detection = Math.max(100, Math.min(downAfterMs, toleratedOutageMs(deployment) - PROMOTION_MS));
  return {
    early: 1000 * Math.max(1, Math.round(detection / 3000)),
    detection,
    election: detection + PROMOTION_MS / 2,
    promotion: detection + PROMOTION_MS,
  };
}

/** Redis rounds these times to seconds, and checks them once a second. */
function around(boundariesMs: readonly number[]): number[] {
  const lengthsMs = boundariesMs.flatMap((ms) => (ms > 0 ? [ms - 1000, ms + 3000] : []));
  return [...new Set(lengthsMs)].filter((ms) => ms > 0 && ms <= MAX_FAULT_MS);
}

/** Around the time after which this master refuses writes without its replicas. */
export function lagLengthsMs({ config }: RedisNode): number[] {
  return config.minReplicasToWrite === 0 ? [] : around([1000 * config.minReplicasMaxLagSec]);
}

/** Around the times after which a replica of this master loses its link, and needs a full resync. */
export function replicationLengthsMs({ config }: RedisNode, { workload }: Scenario): number[] {
  const backlogSec = Math.ceil(config.replBacklogSizeBytes / (workload?.loadBytesPerSecond ?? 0));
  return around([1000 * config.replTimeoutSec, 1000 * backlogSec]);
}

/** The kernel rounds long timers up by several percent. */
const TIMER_SLACK = 1.08;

/**
 * Around TCP's last retransmission before `limitMs`. A connection that misses it is silent until `nextMs`. Once the ARP
 * entry has expired, the back-off no longer delays anything.
 */
export function retransmissionLengthsMs(limitMs: number): Record<'belowMs' | 'aboveMs' | 'nextMs', number> {
  const firstMs = firstTimeoutUs(1, 0) / 1000;
  const next = (ms: number) => 2 * ms + firstMs;
  let atMs = next(firstMs);
  while (TIMER_SLACK * next(atMs) <= Math.min(limitMs, MAX_ENTRY_AGE_US / 1000)) atMs = next(atMs);
  return {
    belowMs: 500 * Math.floor(atMs / 500),
    aboveMs: 500 * Math.ceil((TIMER_SLACK * atMs) / 500),
    nextMs: next(atMs),
  };
}
