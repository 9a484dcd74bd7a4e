/** The one generator of random runs: it gives a scenario its faults, their repairs and the time to recover. */

import { markAsDrawn } from '../../domain/runResult/actions/ineffectiveActions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import {
  convergenceDurationUs,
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

/** The share of runs that end in a repaired phase, whose length grows with the timers. */
const QUIET_PERCENT = 60;
const MAX_QUIET_MS = 7_200_000;

export const hasRepairedPhase = ({ quietRank }: RunPlan): boolean => quietRank < QUIET_PERCENT;

/** A repaired phase tests most when the master is still missing, so in half of them the first fault has no end. */
function withLastingFirstFault(plan: RunPlan): RunPlan {
  const [first, ...others] = plan.drafts;
  if (first === undefined || first.extra % 2 === 1) return plan;
  return { ...plan, repairStep: null, drafts: [{ ...first, staysDown: true }, ...others] };
}

/** Without `durationMs`, the result lasts at least as long as `base`. */
export function withRandomFaults(
  base: Scenario,
  seed: number,
  plan: RunPlan,
  constraints: RunConstraints,
): Scenario {
  const { durationMs, atEvents = true, heals } = constraints;
  const isLong = durationMs === undefined && hasRepairedPhase(plan);
  const builder = new FaultBuilder(base.deployment, isLong ? withLastingFirstFault(plan) : plan, constraints);
  const aimed = atEvents && plan.hasFailover ? faultsAtFailover(base, seed, builder) : null;
  const faults = builder.complete(aimed ?? builder.randomFaults(), isLong && heals !== false);
  markAsDrawn(faults);
  const timeline = [...base.timeline, ...faults];
  // Sorted like a scenario file, so that a saved run replays the same.
  const scenario = { ...base, timeline: timeline.sort((a, b) => a.atUs - b.atUs) };
  if (durationMs !== undefined) return { ...scenario, durationUs: Math.round(1000 * durationMs) };
  const durationUsOf = (each: Scenario) => {
    if (isLong) return convergenceDurationUs(each, MAX_QUIET_MS);
    return heals ? convergenceDurationUs(each) : defaultDurationUs(each);
  };
  return { ...scenario, ...extendedRunLength(scenario, durationUsOf) };
}
