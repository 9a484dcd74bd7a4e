/** Arbitraries for fault timelines on a given deployment. */

import type fc from 'fast-check';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { RANDOM_WINDOW_MS, randomFaultScale } from '../../domain/scenario/timeSpans.ts';
import { buildFault } from './buildFault.ts';
import { type FaultDraft, type FaultPlan, faultKindOf, faultPlanArbitrary } from './faultDrafts.ts';
import {
  FAULT_KINDS,
  type FaultGroup,
  type FaultKind,
  faultKindsFor,
  KINDS_BY_PRECONDITION,
  withoutGroups,
} from './faultKinds.ts';
import { healingEntries } from './healing.ts';

export { FAULT_KINDS, type FaultKind } from './faultKinds.ts';

export interface FaultConstraints {
  /** The fault kinds to generate. Default: all. */
  readonly kinds?: readonly (FaultKind | FaultGroup)[];
  /** Faults begin in `0 .. untilMs`. Default: 30,000, or a multiple for a down-after above 10 s. */
  readonly untilMs?: number;
  /** Default: 0, so some runs have no fault. */
  readonly minFaults?: number;
  /** Default: 5. */
  readonly maxFaults?: number;
  /**
   * If true, all faults end soon after `untilMs`, and a quiet period follows. By default, killed nodes may
   * stay down.
   */
  readonly heals?: boolean;
}

const DEFAULT_MAX_FAULTS = 5;
export const MIN_FAULT_MS = 50;
export const SENTINEL_KINDS: ReadonlySet<FaultKind> = new Set([
  'failover',
  'set',
  'reset',
  'remove',
  'crash-after',
]);

/** These only end other faults, so they cannot count towards `minFaults`. */
const REPAIR_KINDS: readonly FaultKind[] = ['start', 'resume', 'rejoin', 'heal'];

function kindsOf({ kinds = FAULT_KINDS }: FaultConstraints): readonly FaultKind[] {
  return withoutGroups(kinds);
}

export function canHappen(kind: FaultKind, deployment: Deployment): boolean {
  return (
    faultKindsFor(deployment).includes(kind) && (deployment.sentinels.length > 0 || !SENTINEL_KINDS.has(kind))
  );
}

/**
 * Generates the random choices for a run's faults. {@link buildFaultTimeline} turns them into a timeline for
 * any deployment.
 */
export function faultPlans(constraints: FaultConstraints): fc.Arbitrary<FaultPlan> {
  const {
    untilMs = RANDOM_WINDOW_MS,
    minFaults = 0,
    maxFaults = Math.max(minFaults, DEFAULT_MAX_FAULTS),
  } = constraints;
  if (minFaults > maxFaults)
    throw new RangeError(`minFaults (${minFaults}) is above maxFaults (${maxFaults}).`);
  return faultPlanArbitrary(kindsOf(constraints).length, untilMs, maxFaults, minFaults);
}

/** The kinds that a run may use. Sentinel commands are left out if the deployment has no Sentinels. */
export function usableKindsOf(
  deployment: Deployment,
  { precondition }: FaultPlan,
  constraints: FaultConstraints,
): FaultKind[] {
  return kindsOf(constraints).filter(
    (kind) =>
      canHappen(kind, deployment) &&
      KINDS_BY_PRECONDITION[precondition].includes(kind) &&
      !(constraints.minFaults && REPAIR_KINDS.includes(kind)),
  );
}

function windowMsOf(deployment: Deployment, { untilMs }: FaultConstraints): number {
  return untilMs ?? RANDOM_WINDOW_MS * randomFaultScale(deployment);
}

/** Drafts are drawn without the deployment, so their times are scaled to its timers afterwards. */
export function scaledDraftsOf(
  deployment: Deployment,
  { drafts }: FaultPlan,
  constraints: FaultConstraints,
): FaultDraft[] {
  const { untilMs, heals = false } = constraints;
  const scale = randomFaultScale(deployment);
  return drafts.map((draft) => {
    const atMs = untilMs === undefined ? draft.atMs * scale : draft.atMs;
    const maxMs = heals ? windowMsOf(deployment, constraints) - atMs : Infinity;
    const forMs = Math.max(MIN_FAULT_MS, Math.min(draft.forMs * scale, maxMs));
    return { ...draft, atMs, forMs, staysDown: draft.staysDown && !heals };
  });
}

/** Adds the repairs of `heals`, and sorts like a scenario file, so that a saved run replays the same. */
export function completeTimeline(
  deployment: Deployment,
  faults: readonly TimelineEntry[],
  constraints: FaultConstraints,
): TimelineEntry[] {
  const repairs = constraints.heals ? healingEntries(faults, windowMsOf(deployment, constraints)) : [];
  return [...faults, ...repairs].sort((a, b) => a.atUs - b.atUs);
}

/** Builds a timeline deterministically from the random choices in a `FaultPlan`. */
export function buildFaultTimeline(
  deployment: Deployment,
  plan: FaultPlan,
  constraints: FaultConstraints,
): TimelineEntry[] {
  const kinds = usableKindsOf(deployment, plan, constraints);
  if (kinds.length === 0) return [];
  const faults = scaledDraftsOf(deployment, plan, constraints).flatMap((draft) =>
    buildFault(faultKindOf(draft, plan.weights, kinds), draft, deployment),
  );
  return completeTimeline(deployment, faults, constraints);
}

/**
 * Timelines of overlapping faults and their repairs, targeting nodes, roles, host groups, links and single
 * link directions. They shrink to fewer faults of simpler kinds, on the first nodes, at whole seconds.
 */
export function faultsAround(
  deployment: Deployment,
  constraints: FaultConstraints = {},
): fc.Arbitrary<TimelineEntry[]> {
  const all = { ...constraints, kinds: constraints.kinds ?? faultKindsFor(deployment) };
  return faultPlans(all).map((plan) => buildFaultTimeline(deployment, plan, all));
}
