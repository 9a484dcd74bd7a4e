/** Arbitraries for fault timelines on a given deployment. */

import fc from 'fast-check';
import { type Deployment, maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { addressPoolsOf } from '../../domain/deployment/placement.ts';
import { ACTION_DESCRIPTIONS } from '../../domain/runResult/actions/actionDescriptions.ts';
import { isActionName } from '../../domain/scenario/actionTable.ts';
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { RANDOM_WINDOW_MS, randomFaultScale } from '../../domain/scenario/timeSpans.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { buildFault } from './buildFault.ts';
import { type FaultDraft, faultDraftArbitrary, faultKindOf } from './faultDrafts.ts';
import {
  ALL_KINDS,
  ATTENDED_KINDS,
  type FaultGroup,
  type FaultKind,
  faultKindsFor,
  withoutGroups,
} from './faultKinds.ts';
import { type FaultAim, US_PER_MS } from './faultTargets.ts';
import { withNestedNetworkChanges, withRepairs } from './healing.ts';

export { FAULT_KINDS, type FaultKind } from './faultKinds.ts';

export interface FaultConstraints {
  /** The fault kinds to generate. Default: all. */
  readonly kinds?: readonly (FaultKind | FaultGroup)[];
  /** Faults begin in `0 .. untilMs`. Default: 30,000, or a multiple for a down-after above 10 s. */
  readonly untilMs?: number;
  /** Default: 1. */
  readonly minFaults?: number;
  /** Default: 7. */
  readonly maxFaults?: number;
  /**
   * If true, all faults end soon after `untilMs`, and a quiet period follows. By default, killed nodes may
   * stay down, and without `kinds` any fault may stay.
   */
  readonly heals?: boolean;
}

const DEFAULT_MAX_FAULTS = 7;
export const MIN_FAULT_MS = 50;
export const SENTINEL_KINDS: ReadonlySet<FaultKind> = new Set([
  'failover',
  'set',
  'reset',
  'remove',
  'crash-after',
  'sentinel-config',
]);

/** These only end other faults, so they cannot count towards `minFaults`. */
export const REPAIR_KINDS: readonly FaultKind[] = ALL_KINDS.filter(
  (kind) =>
    isActionName(kind) && ACTION_DESCRIPTIONS[kind].meanings.every(({ effect }) => effect === 'repair'),
);

export function canHappen(kind: FaultKind, deployment: Deployment): boolean {
  return (
    faultKindsFor(deployment).includes(kind) && (deployment.sentinels.length > 0 || !SENTINEL_KINDS.has(kind))
  );
}

/** Long enough for a process to be gone, and too short for most Sentinels to mark it as down. */
export const briefMs = ({ forMs }: FaultDraft): number => forMs % 700;

const LENGTHS = [
  'plain',
  'plain',
  'plain',
  'plain',
  'plain',
  'brief',
  'brief',
  'detection',
  'detection',
  'long',
] as const;

export interface RunFault extends FaultDraft {
  /** `detection` is close to down-after-milliseconds, and `long` can outlast the default repl-timeout. */
  readonly length: (typeof LENGTHS)[number];
  /** Selects the step of a failover at which the fault begins. Null: a random time. */
  readonly step: number | null;
}

/** The random choices of a run. They do not depend on the deployment, so they stay the same while that shrinks. */
export interface RunPlan {
  readonly drafts: readonly RunFault[];
  /** Swarm testing: each run has its own weight for each kind, and 0 turns the kind off. */
  readonly weights: readonly number[];
  /** Turns all of {@link ATTENDED_KINDS} off. */
  readonly isUnattended: boolean;
  /** The first fault makes a master fail. */
  readonly hasFailover: boolean;
  /** Selects the step of that failover at which the master returns early. */
  readonly repairStep: number | null;
  /** All faults end. */
  readonly heals: boolean;
  /** From 0 to 99. The runs with the lowest end in a repaired phase. */
  readonly quietRank: number;
}

/** High, because few clusters have dynamic addresses. */
const NEW_ADDRESS_WEIGHT = 8;

export function runPlans(constraints: FaultConstraints): fc.Arbitrary<RunPlan> {
  const {
    kinds,
    heals,
    untilMs = RANDOM_WINDOW_MS,
    minFaults = Math.min(1, constraints.maxFaults ?? 1),
    maxFaults = Math.max(minFaults, DEFAULT_MAX_FAULTS),
  } = constraints;
  if (minFaults > maxFaults)
    throw new RangeError(`minFaults (${minFaults}) is above maxFaults (${maxFaults}).`);
  const pick = fc.noShrink(fc.nat());
  const fault = fc
    .tuple(fc.option(pick, { freq: 4 }), fc.constantFrom(...LENGTHS), faultDraftArbitrary(untilMs))
    .map(([step, length, draft]) => ({ ...draft, step, length }));
  return fc.noBias(
    fc.record({
      isUnattended: fc.noShrink(fc.constantFrom(false, false, kinds === undefined)),
      weights: fc.noShrink(fc.tuple(...ALL_KINDS.map(() => fc.constantFrom(0, 0, 1, 1, 3)))),
      // Shrinks towards no repaired phase before the faults shrink, so that their many attempts are short.
      quietRank: fc.integer({ min: -99, max: 0 }).map((rank) => rank + 99),
      heals: heals === undefined ? fc.constantFrom(false, false, true) : fc.constant(heals),
      hasFailover: fc.constantFrom(false, true, true, true),
      repairStep: fc.oneof({ withCrossShrink: true }, { weight: 5, arbitrary: fc.constant(null) }, pick),
      drafts: fc.array(fault, { minLength: minFaults, maxLength: maxFaults, size: 'max' }),
    }),
  );
}

/** Turns the choices of a plan into timeline entries for one deployment. */
export class FaultBuilder {
  readonly plan: RunPlan;
  readonly constraints: FaultConstraints;
  /** With times that follow the deployment's timers. */
  readonly drafts: readonly RunFault[];
  readonly #deployment: Deployment;
  readonly #kinds: readonly FaultKind[];

  constructor(deployment: Deployment, plan: RunPlan, constraints: FaultConstraints) {
    this.plan = plan;
    this.constraints = constraints;
    this.#deployment = deployment;
    this.#kinds = withoutGroups(constraints.kinds ?? faultKindsFor(deployment)).filter(
      (kind) =>
        canHappen(kind, deployment) &&
        !(plan.isUnattended && ATTENDED_KINDS.includes(kind)) &&
        !(constraints.minFaults && REPAIR_KINDS.includes(kind)),
    );
    this.drafts = this.#kinds.length === 0 ? [] : plan.drafts.map((draft) => this.#scaled(draft));
  }

  allowed(kinds: readonly FaultKind[]): FaultKind[] {
    return kinds.filter((kind) => this.#kinds.includes(kind));
  }

  /** One of `candidates` must be allowed. */
  kindOf(draft: FaultDraft, candidates: readonly FaultKind[]): FaultKind {
    const kinds = this.allowed(candidates);
    return faultKindOf(
      draft,
      kinds.map((kind) => this.#weightOf(kind)),
      kinds,
    );
  }

  fault(kind: FaultKind, draft: FaultDraft, atUs: number, aim?: FaultAim): TimelineEntry[] {
    const { heals, kinds, untilMs = Infinity } = this.constraints;
    const maxMs = heals ? Math.floor(untilMs - atUs / US_PER_MS) : Infinity;
    const forMs = Math.max(MIN_FAULT_MS, Math.min(draft.forMs, maxMs));
    const stays = draft.staysDown && kinds === undefined;
    // Without an AOF, a server notices a full disk only when it saves.
    const parts: FaultKind[] = kind === 'disk' && aim && kinds === undefined ? [kind, 'save'] : [kind];
    return parts
      .flatMap((part) => buildFault(part, { ...draft, atMs: 0, forMs }, this.#deployment, aim))
      .map(({ atUs: afterUs, verb }) => ({
        atUs: atUs + afterUs,
        verb: stays && 'forUs' in verb ? ({ ...verb, forUs: null } as Action) : verb,
      }));
  }

  randomFault(draft: FaultDraft): TimelineEntry[] {
    const faults = this.#kinds.filter((kind) => !REPAIR_KINDS.includes(kind));
    const kinds = draft === this.drafts[0] && faults.length > 0 ? faults : this.#kinds;
    const aim = draft.other % 7 > 4 ? { node: firstMaster(this.#deployment) } : undefined;
    return this.fault(this.kindOf(draft, kinds), draft, draft.atMs * US_PER_MS, aim);
  }

  randomFaults(): TimelineEntry[] {
    return this.drafts.flatMap((draft) => this.randomFault(draft));
  }

  /** Sorts the faults, and adds the repairs of a run that heals or ends in a repaired phase. */
  complete(faults: readonly TimelineEntry[], isRepaired = false): TimelineEntry[] {
    const sorted = faults.toSorted((a, b) => a.atUs - b.atUs);
    return withNestedNetworkChanges(
      this.plan.heals || isRepaired ? withRepairs(sorted, this.#deployment) : sorted,
    );
  }

  #weightOf(kind: FaultKind): number {
    if (kind !== 'new-address') return this.plan.weights[ALL_KINDS.indexOf(kind)]!;
    return addressPoolsOf(this.#deployment).length > 0 ? NEW_ADDRESS_WEIGHT : 0;
  }

  #scaled(draft: RunFault): RunFault {
    const scale = randomFaultScale(this.#deployment);
    const lengthsMs = {
      plain: draft.forMs * scale,
      brief: briefMs(draft),
      detection: Math.max(0, maxMasterSetting(this.#deployment, 'downAfterMs') - 1000) + (draft.forMs % 2500),
      long: draft.forMs * Math.max(4, scale),
    };
    return {
      ...draft,
      atMs: this.constraints.untilMs === undefined ? draft.atMs * scale : draft.atMs,
      forMs: lengthsMs[draft.length],
      staysDown: draft.staysDown && !this.plan.heals,
    };
  }
}

/**
 * Timelines of overlapping faults and their repairs, targeting nodes, roles, host groups, links and single
 * link directions. They shrink to fewer faults of simpler kinds, on the first nodes, at whole seconds.
 */
export function faultsAround(
  deployment: Deployment,
  constraints: FaultConstraints = {},
): fc.Arbitrary<TimelineEntry[]> {
  const {
    heals = false,
    kinds = faultKindsFor(deployment),
    untilMs = RANDOM_WINDOW_MS * randomFaultScale(deployment),
  } = constraints;
  const stated = { ...constraints, heals, kinds, untilMs };
  return runPlans(stated).map((plan) => {
    const builder = new FaultBuilder(deployment, plan, stated);
    return builder.complete(builder.randomFaults());
  });
}
