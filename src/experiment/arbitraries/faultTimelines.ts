/** Arbitraries for fault timelines on a given deployment. */
import type fc from 'fast-check';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { buildFault } from './buildFault.ts';
import {
  type FaultDraft,
  type FaultPlan,
  faultKindOf,
  faultPlanArbitrary,
  MAX_FAULT_MS,
} from './faultDrafts.ts';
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
  /** Faults begin in `0 .. untilMs`. Default: 30,000. */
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

export const DEFAULT_UNTIL_MS = 30_000;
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
    untilMs = DEFAULT_UNTIL_MS,
    minFaults = 0,
    maxFaults = Math.max(minFaults, DEFAULT_MAX_FAULTS),
  } = constraints;
  if (minFaults > maxFaults)
    throw new RangeError(`minFaults (${minFaults}) is above maxFaults (${maxFaults}).`);
  return faultPlanArbitrary(kindsOf(constraints).length, untilMs, maxFaults, minFaults);
}

/**
 * Builds a timeline deterministically from the random choices in a `FaultPlan`. Sentinel commands are not
 * used if the deployment has no Sentinels.
 */
export function buildFaultTimeline(
  deployment: Deployment,
  { drafts, weights, precondition }: FaultPlan,
  constraints: FaultConstraints,
): TimelineEntry[] {
  const { untilMs = DEFAULT_UNTIL_MS, heals = false } = constraints;
  const kinds = kindsOf(constraints).filter(
    (kind) =>
      canHappen(kind, deployment) &&
      KINDS_BY_PRECONDITION[precondition].includes(kind) &&
      !(constraints.minFaults && REPAIR_KINDS.includes(kind)),
  );
  if (kinds.length === 0) return [];
  const clampDuration = (draft: FaultDraft): FaultDraft => {
    const maxMs = heals ? untilMs - draft.atMs : MAX_FAULT_MS;
    const forMs = Math.max(MIN_FAULT_MS, Math.min(draft.forMs, maxMs));
    return { ...draft, forMs, staysDown: draft.staysDown && !heals };
  };
  const timeline = drafts.flatMap((draft) =>
    buildFault(faultKindOf(draft, weights, kinds), clampDuration(draft), deployment),
  );
  const entries = heals ? [...timeline, ...healingEntries(timeline, untilMs)] : timeline;
  return entries.sort((a, b) => a.atUs - b.atUs);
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
