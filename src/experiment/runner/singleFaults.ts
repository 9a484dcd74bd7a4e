/** The default runs of `sentinelsim test`: the single faults, with each promotable server as the master. */

import { type Corner, cornersOf, inCorner } from '../../domain/deployment/changes/timingCorners.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import {
  type DetectionLengths,
  detectionLengthsMs,
  lagLengthsMs,
  replicationLengthsMs,
  retransmissionLengthsMs,
} from '../../domain/scenario/faultLengths.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import { resyncWaitMs } from '../../domain/scenario/snapshotCosts.ts';
import { longFaultMs, runLengthOf, toleratedOutageMs } from '../../domain/scenario/timeSpans.ts';
import { RESTART_MS } from '../../simulation/faults/catalogue.ts';
import { listSingleFaults, type SingleFault } from '../../simulation/faults/faultList.ts';
import { during } from '../../simulation/faults/schedule.ts';
import {
  configuredMastersOf,
  firstMaster,
  type MasterGroup,
  masterGroupsOf,
} from '../../simulation/run/masterGroups.ts';
import { groupBy } from '../../util/sorted.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { faultRunMs } from '../faults/podFaults.ts';
import {
  type FirstFailover,
  findFirstFailovers,
  mastersAfter,
  promotableReplicas,
} from './firstFailovers.ts';
import { hasHadTurn, type Symmetry, symmetryOf, type Turn } from './takingTurns.ts';

export interface SingleFaultCase extends SingleFault {
  /** The master when the fault begins. */
  readonly master: string;
  readonly isAfterFailover: boolean;
  /** The failover that precedes the fault. Unless `isAfterFailover`, a failed attempt that this case repeats. */
  readonly failover: FirstFailover | null;
  /** The duration of the fault. Null for one that is long enough for a failover. */
  readonly shortMs: number | null;
  /** Null if the seed draws the times of the cluster. */
  readonly corner: Corner | null;
  /** The number of earlier cases with this fault and master. */
  readonly round: number;
  /** Cases with the same seed, failover and corner share their start-up. */
  readonly seed: number;
  /** When the fault begins. */
  readonly atUs: number;
  readonly turn?: Turn;
  /** Its length is at a boundary of replication or TCP, so other lengths say nothing about it. */
  readonly isAtBoundary?: true;
  /** It ends as the Sentinels mark the first master as down, so the seed decides its outcome. */
  readonly isRace?: true;
  /** Needed only if that case, which is a little shorter or longer, is among the worst. */
  readonly refines?: SingleFaultCase;
  /** Needed only while no run has had this much write downtime. */
  readonly seeksDowntimeMs?: number;
}

export interface SingleFaultPlan {
  /** Every fault comes before any repetition, the most dangerous first. */
  readonly cases: readonly SingleFaultCase[];
  /** The promotable replicas that no failover made the master of a healthy cluster. */
  readonly untriedMasters: readonly string[];
}

export function isPlainCrash({ kind, nodes, master, isAfterFailover, shortMs }: SingleFaultCase): boolean {
  return kind === 'crash' && nodes.includes(master) && !isAfterFailover && shortMs === null;
}

export const failoversIn = ({ cases }: SingleFaultPlan): FirstFailover[] => [
  ...new Set(cases.flatMap(({ failover }) => failover ?? [])),
];

const LONG = null;
type FaultLengths = readonly (keyof DetectionLengths | typeof LONG)[];

/**
 * The durations of a fault in its successive rounds. Faults of the master race with the
 * failover, so they get the most. The start time of a new pod varies the duration anyway.
 */
function stepsOf(
  { kind }: SingleFault,
  hitsMaster: boolean,
  isAfterFailover: boolean,
  hasPods: boolean,
): FaultLengths {
  if (kind === 'restart' && !hasPods) return hitsMaster ? [LONG, LONG] : [LONG];
  if (hitsMaster && isAfterFailover)
    return hasPods ? [LONG, 'early'] : [LONG, 'early', 'detection', 'promotion'];
  if (hitsMaster && hasPods) return [LONG, 'early', LONG, 'detection', LONG, 'promotion'];
  if (hitsMaster) return [LONG, 'early', LONG, 'promotion', LONG, 'detection', LONG, 'election', LONG];
  if (isAfterFailover) return [LONG];
  return hasPods ? [LONG, 'early'] : [LONG, 'early', 'election'];
}

/** Timeouts and retransmissions matter where packets are dropped. Those of a master end with its replacement. */
function boundariesMsOf({ kind, nodes }: SingleFault, group: MasterGroup, scenario: Scenario): number[] {
  const { deployment } = scenario;
  const master = deployment.redis.find(({ name }) => name === group.master)!;
  const replicationMs = replicationLengthsMs(master, scenario);
  if (!nodes.includes(group.master)) return kind === 'partition' ? replicationMs : [];
  const { election } = detectionLengthsMs(deployment, group.downAfterMs);
  const { belowMs, aboveMs } = retransmissionLengthsMs(election);
  if (kind !== 'partition') return kind === 'host-down' ? [aboveMs] : [];
  return [belowMs, aboveMs, ...lagLengthsMs(master), ...replicationMs.filter((ms) => ms < election)];
}

/**
 * The steps that each corner repeats. A failover that precedes a fault has no corner, because the times decide which
 * replica its seed promotes.
 */
function cornerStepsOf({ kind }: SingleFault, hitsMaster: boolean, isAfterFailover: boolean): FaultLengths {
  if (isAfterFailover) return [];
  if (hitsMaster) return kind === 'rollout' ? [LONG] : [LONG, 'early'];
  return kind === 'delete-pod' ? [LONG] : [];
}

/** As many as a fault has rounds, so that each round meets other phases of the timers. */
export const START_UPS = 12;
const START_UPS_IN_CORNER = 2;

/** Runs after a failover share its seed, so a delay of varying length shifts the fault against periodic timers. */
const phaseUs = (turn: number): number => ((7 * turn) % 20) * 100_000;

function casesWith(
  scenario: Scenario,
  masters: readonly string[],
  failover: FirstFailover | null,
  seed: number,
): SingleFaultCase[] {
  const { deployment } = scenario;
  const isAfterFailover = failover !== null;
  const faultsByRound: SingleFault[][] = [];
  const faultsOf = (round: number) => (faultsByRound[round] ??= listSingleFaults(deployment, round));
  return faultsOf(0).flatMap((fault, index) => {
    const hit = masters.find((name) => fault.nodes.includes(name));
    const steps = stepsOf(fault, hit !== undefined, isAfterFailover, deployment.kubernetes !== undefined);
    const group = masterGroupsOf(deployment).find(({ servers }) =>
      (hit ? [hit] : fault.nodes).some((name) => servers.includes(name)),
    );
    const lengthsMs = detectionLengthsMs(deployment, group?.downAfterMs);
    const lengthOf = (step: FaultLengths[number]) =>
      fault.kind === 'restart' ? RESTART_MS : step && lengthsMs[step];
    const [first, ...repeats] = steps.map((step) => ({ shortMs: lengthOf(step), corner: null }));
    const inCorners = cornerStepsOf(fault, hit !== undefined, isAfterFailover).flatMap((step) =>
      cornersOf(deployment).map((corner) => ({ shortMs: lengthOf(step), corner })),
    );
    const atBoundaries = [
      ...new Set(group && !isAfterFailover ? boundariesMsOf(fault, group, scenario) : []),
    ].map((shortMs) => ({ shortMs, corner: null, isAtBoundary: true as const }));
    return [first!, ...inCorners, ...repeats, ...atBoundaries].map(({ corner, ...length }, round) => ({
      ...faultsOf(round)[index]!,
      master: hit ?? masters[0] ?? firstMaster(deployment),
      isAfterFailover,
      failover,
      ...length,
      ...(hit !== undefined &&
        !isAfterFailover &&
        length.shortMs === lengthsMs.detection &&
        fault.fault.end.length > 0 && { isRace: true as const }),
      corner,
      round,
      seed: failover?.seed ?? seed + ((index + round) % (corner === null ? START_UPS : START_UPS_IN_CORNER)),
      atUs: isAfterFailover ? phaseUs(seed + index + round) : 0,
    }));
  });
}

const MOST_DANGEROUS_KINDS: readonly SingleFault['kind'][] = ['crash', 'restart', 'host-down', 'delete-pod'];

function dangerRank({ kind, nodes, master, isAfterFailover, failover }: SingleFaultCase): number {
  const hitsMaster = nodes.includes(master);
  if (hitsMaster && MOST_DANGEROUS_KINDS.includes(kind)) return failover === null ? 0 : 1;
  if (!isAfterFailover && (hitsMaster || kind === 'host-down')) return 2;
  return hitsMaster ? 3 : 4;
}

/** A failover that went wrong becomes a case of its own, because another seed may promote another replica. */
function casesOfFailovers(
  scenario: Scenario,
  { master, servers, sentinels }: MasterGroup,
  failovers: readonly FirstFailover[],
): SingleFaultCase[] {
  if (failovers.length === 0) return [];
  const isInGroup = ({ nodes }: SingleFault) =>
    [...servers, ...sentinels].some((name) => nodes.includes(name));
  const crash = casesWith(scenario, [master], null, 0).find(
    ({ kind, nodes }) => kind === 'crash' && nodes.includes(master),
  )!;
  return failovers.flatMap((failover) =>
    failover.recoveredUs === null
      ? { ...crash, failover, seed: failover.seed }
      : casesWith(scenario, [failover.promoted!], failover, failover.seed).filter(isInGroup),
  );
}

/** Keeps two of the cases that are mirror images, one of them as a reserve. The next fault goes to the next image. */
function takeTurns(cases: SingleFaultCase[], symmetry: Symmetry | null): SingleFaultCase[] {
  if (symmetry === null) return cases;
  const { classes, keyOf } = symmetry;
  const reserveRound = 1 + cases.reduce((last, { round }) => Math.max(last, round), 0);
  const targetOf = ({ scope, kind, name, nodes, master, isAfterFailover, failover }: SingleFaultCase) =>
    failover !== null && !isAfterFailover
      ? `failed attempt ${master} ${failover.seed}`
      : `${scope} ${keyOf(kind === 'failover' ? [name, ...nodes] : nodes, isAfterFailover ? master : null)}`;
  const turns = new Map<string, number>();
  const groups = groupBy(cases, (each) => `${each.kind} ${each.round} ${each.shortMs} ${targetOf(each)}`);
  return [...groups.values()].flatMap((images) => {
    const target = targetOf(images[0]!);
    const turn = turns.get(target) ?? 0;
    turns.set(target, turn + 1);
    return images.slice(0, 2).map((_, rank) => ({
      ...images[(turn + rank) % images.length]!,
      ...(rank > 0 && { round: reserveRound }),
      turn: { target, classes, isReserve: rank > 0 },
    }));
  });
}

const inOrder = (cases: SingleFaultCase[]): SingleFaultCase[] =>
  cases.sort((a, b) => a.round - b.round || dangerRank(a) - dangerRank(b));

/** Few of these are simulated. */
export const isRefinement = ({ refines, seeksDowntimeMs }: SingleFaultCase): boolean =>
  refines !== undefined || seeksDowntimeMs !== undefined;

const REFINEMENT_MS = 500;
/** At the default down-after, about one such partition in four causes no failover and leaves all replicas waiting. */
const RETRANSMISSION_RUNS = 24;
const RETRANSMISSION_RUNS_PER_ROUND = 2;

/** Cases that look for more write downtime near the planned ones. `CaseSampler` selects a few of them. */
function refinementsOf(
  cases: readonly SingleFaultCase[],
  { deployment, workload }: Scenario,
  seed: number,
): SingleFaultCase[] {
  const round = 1 + (cases.at(-1)?.round ?? 0);
  const timed = cases.filter(
    ({ shortMs, kind, fault, nodes, master, corner, turn }) =>
      shortMs !== null &&
      kind !== 'restart' &&
      fault.end.length > 0 &&
      nodes.includes(master) &&
      corner === null &&
      !turn?.isReserve,
  );
  const neighbours = timed.flatMap((refines) =>
    [refines.shortMs! - REFINEMENT_MS, refines.shortMs! + REFINEMENT_MS]
      .filter((ms) => ms > 0 && ms <= toleratedOutageMs(deployment))
      .map((shortMs) => ({ ...refines, shortMs, round, refines })),
  );
  const repeats = masterGroupsOf(deployment).flatMap(({ master, downAfterMs }) => {
    const { election, promotion } = detectionLengthsMs(deployment, downAfterMs);
    const { aboveMs, nextMs } = retransmissionLengthsMs(election);
    const needsReplicas =
      workload?.waitReplicas ||
      deployment.redis.find(({ name }) => name === master)!.config.minReplicasToWrite;
    const partition = timed.find(
      (each) => each.kind === 'partition' && each.master === master && each.shortMs === aboveMs,
    );
    if (!partition || !needsReplicas || nextMs <= promotion) return [];
    return Array.from({ length: RETRANSMISSION_RUNS }, (_, index) => ({
      ...partition,
      round: round + Math.floor(index / RETRANSMISSION_RUNS_PER_ROUND),
      seed: seed + (index % START_UPS),
      atUs: phaseUs(index + 1),
      seeksDowntimeMs: nextMs,
    }));
  });
  return inOrder([...neighbours, ...repeats]);
}

export interface PlanningOptions {
  /** If set, nodes take turns that neither their settings nor these thresholds tell apart. */
  readonly turnsUnder?: readonly Expectation[] | undefined;
  /** Adds cases near the worst runs. By default, only if nodes take turns. */
  readonly isRefined?: boolean;
  /** Called before each simulation, with a rough number of cases. */
  readonly onPlanning?: ((expectedCases: number) => void) | undefined;
}

/** Simulates a failover to each replica, with seeds from `seed` on. */
export function singleFaultCases(
  base: PreparedRun,
  seed: number,
  { turnsUnder, isRefined = turnsUnder !== undefined, onPlanning }: PlanningOptions = {},
): SingleFaultPlan {
  const { failoverTest: _, ...scenario } = base.scenario;
  const { deployment } = scenario;
  const groups = masterGroupsOf(deployment);
  const symmetry = turnsUnder === undefined ? null : symmetryOf(scenario, turnsUnder);
  const first = casesWith(scenario, configuredMastersOf(deployment), null, seed);
  const expectedCases = 2 * takeTurns(first, symmetry).filter(({ turn }) => !turn?.isReserve).length;
  const masters: string[] = [];
  const later = groups.flatMap((group) => {
    const failovers = findFirstFailovers(scenario, group, seed, {
      isCovered: (replica, reached) => hasHadTurn(replica, [...masters, ...reached], symmetry),
      onAttempt: () => onPlanning?.(expectedCases),
    });
    masters.push(...mastersAfter(failovers));
    return casesOfFailovers(scenario, group, failovers);
  });
  const tried = [...new Set([...first.map(({ master }) => master), ...masters])];
  const replicas = groups.flatMap((group) => promotableReplicas(deployment, group)).map(({ name }) => name);
  const cases = inOrder(takeTurns(inOrder([...first, ...later]), symmetry));
  return {
    cases: isRefined ? [...cases, ...refinementsOf(cases, scenario, seed)] : cases,
    untriedMasters: replicas.filter((name) => !hasHadTurn(name, tried, symmetry)),
  };
}

/** So many passes over a plan keep the lengths of its faults. Each further such block is one variation. */
const PASSES_PER_VARIATION = 128;
const LENGTH_SHIFTS_MS = [-250, -1000, 500, -500, -1500, 0, 1000, -750, -2000, 1500];
/** Spreads the starts over the longest period of the protocol, the 10 s of Sentinel's INFO. */
const variedStartUs = (turn: number): number => ((37 * turn) % 100) * 100_000;

/** The index of the run that repeats run `index` with a new seed and start, and a nearby length. `variation` counts from 1. */
export const variedIndexOf = (
  { cases: { length } }: SingleFaultPlan,
  index: number,
  variation: number,
): number => (index % length) + length * PASSES_PER_VARIATION * variation;

export const variationOf = ({ cases }: SingleFaultPlan, index: number): number =>
  Math.floor(index / cases.length / PASSES_PER_VARIATION);

/** The case of a run. Those beyond the plan repeat its faults, with the timing that `seed` gives them. */
export function caseAt(plan: SingleFaultPlan, index: number, seed: number): SingleFaultCase {
  const { cases } = plan;
  const planned = cases[index % cases.length]!;
  if (index < cases.length) return planned;
  const { failover, isAfterFailover, shortMs, kind } = planned;
  const variation = variationOf(plan, index);
  if (variation === 0)
    return { ...planned, seed: failover?.seed ?? seed, atUs: isAfterFailover ? phaseUs(seed) : 0 };
  // All faults of a pass share one start-up.
  const passSeed = cases[0]!.seed + Math.floor(index / cases.length);
  const shiftMs = kind === 'restart' ? 0 : LENGTH_SHIFTS_MS[variation % LENGTH_SHIFTS_MS.length]!;
  return {
    ...planned,
    seed: failover?.seed ?? passSeed,
    atUs: variedStartUs(passSeed + variation),
    shortMs: shortMs && Math.max(Math.ceil(shortMs / 2), shortMs + shiftMs),
  };
}

/** Puts the failover into a longer settling time, so that a run measures only the fault that follows it. */
function afterFailover(scenario: Scenario, failover: FirstFailover): Scenario {
  const { deployment, settleUs, clients } = scenario;
  const leadUs = failover.recoveredUs! - Math.min(0, ...clients.map(({ fromUs }) => fromUs));
  const roots = replicationRootsOf(deployment);
  const isInGroup = (node: string | null) =>
    node !== null && roots.get(node) === roots.get(failover.promoted!);
  return {
    ...scenario,
    settleUs: { min: settleUs.min + leadUs, max: settleUs.max + leadUs },
    clients: clients.map((each) =>
      each.isAdded && isInGroup(each.at) ? { ...each, at: failover.promoted } : each,
    ),
    timeline: failover.timeline.map(({ atUs, verb }) => ({ atUs: atUs - leadUs, verb })),
  };
}

/** The run of a case. `isExtended` leaves time for a second failover attempt. */
export function singleFaultRun(
  base: PreparedRun,
  {
    fault,
    shortMs,
    failover,
    isAfterFailover,
    corner,
    atUs = 0,
  }: Pick<SingleFaultCase, 'fault' | 'corner'> & Partial<SingleFaultCase>,
  seed: number,
  isExtended: boolean,
): ArbitraryRun {
  const { failoverTest: _, ...scenario } = base.scenario;
  const { deployment } = scenario;
  const before = isAfterFailover
    ? afterFailover(scenario, failover!)
    : { ...scenario, timeline: failover?.timeline.filter(({ atUs }) => atUs < 0) ?? [] };
  // Under min-replicas-to-write, a new master takes no writes until a replica has resynced.
  const longMs = longFaultMs(deployment, isExtended) + (isExtended ? resyncWaitMs(scenario, 0) : 0);
  const plannedMs = shortMs ?? longMs;
  const forMs =
    isExtended && plannedMs > toleratedOutageMs(deployment) ? Math.max(plannedMs, longMs) : plannedMs;
  const faulty: Scenario = {
    ...before,
    deployment: inCorner(deployment, corner),
    timeline: [...before.timeline, ...during(fault, atUs, 1000 * forMs)],
    ...runLengthOf(scenario, (each) => atUs + 1000 * faultRunMs(fault, forMs, each, isExtended)),
  };
  return {
    prepared: { path: base.path, isDeployment: false, scenario: faulty },
    seed: failover?.seed ?? seed,
  };
}
