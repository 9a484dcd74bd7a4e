/** The one generator of random runs: it gives a scenario its faults, their repairs and a quiet phase. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import {
  convergenceDurationUs,
  convergenceMs,
  defaultDurationUs,
  extendedRunLength,
} from '../../domain/scenario/timeSpans.ts';
import { faultsAtFailover } from './eventFaults.ts';
import { FaultBuilder, type FaultConstraints, type RunPlan } from './faultTimelines.ts';

export interface RunConstraints extends FaultConstraints {
  /** Simulated time after time zero. Default: until the cluster has had time to recover, and at least 60,000. */
  readonly durationMs?: number;
  /** If false, all faults begin at random times, and none at a step of a failover. Default: true. */
  readonly atEvents?: boolean;
}

/** The longer a quiet phase takes, the fewer runs have one, so that the mean run stays short. */
const QUIET_PERCENT = { min: 15, max: 80 };
const MEAN_QUIET_MS = 200_000;
const MAX_QUIET_MS = 7_200_000;

function hasQuietPhase({ deployment }: Scenario, { quietRank }: RunPlan): boolean {
  const percent = (100 * MEAN_QUIET_MS) / convergenceMs(deployment);
  return quietRank < Math.max(QUIET_PERCENT.min, Math.min(QUIET_PERCENT.max, percent));
}

/** Without `durationMs`, the result lasts at least as long as `base`. */
export function withRandomFaults(
  base: Scenario,
  seed: number,
  plan: RunPlan,
  constraints: RunConstraints,
): Scenario {
  const { durationMs, atEvents = true, heals } = constraints;
  const builder = new FaultBuilder(base.deployment, plan, constraints);
  const aimed = atEvents && plan.hasFailover ? faultsAtFailover(base, seed, builder) : null;
  const timeline = [...base.timeline, ...builder.complete(aimed ?? builder.randomFaults())];
  // Sorted like a scenario file, so that a saved run replays the same.
  const scenario = { ...base, timeline: timeline.sort((a, b) => a.atUs - b.atUs) };
  if (durationMs !== undefined) return { ...scenario, durationUs: Math.round(1000 * durationMs) };
  const durationUsOf = (each: Scenario) => {
    if (hasQuietPhase(base, plan)) return convergenceDurationUs(each, MAX_QUIET_MS);
    return heals ? convergenceDurationUs(each) : defaultDurationUs(each);
  };
  return { ...scenario, ...extendedRunLength(scenario, durationUsOf) };
}
