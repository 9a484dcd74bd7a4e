/**
 * Finds the placement in zones that the scheduler permits and that leaves the least after the loss of one zone. The rules
 * are those of its plugins `podtopologyspread` and `interpodaffinity` (`Filter` in filtering.go), on the final placement.
 */
import { sum } from 'es-toolkit';
import { majority } from '../../../models/sentinel/quorum.ts';

export interface ZoneRule {
  readonly kind: 'spread' | 'anti-affinity' | 'affinity';
  /** The workloads that its selector matches, by index. */
  readonly selected: readonly number[];
  readonly maxSkew: number;
  readonly minDomains: number;
}

export interface ZonedWorkload {
  readonly pods: number;
  readonly serversPerPod: number;
  readonly sentinelsPerPod: number;
  /** The zones that it accepts, by index. Undefined for all. */
  readonly zones: readonly number[] | undefined;
  readonly rules: readonly ZoneRule[];
}

/** For each workload, the number of its pods in each zone. */
export type PodCounts = readonly (readonly number[])[];

const MAX_PLACEMENTS = 200_000;

function isRuleMet(
  rule: ZoneRule,
  owner: number,
  workloads: readonly ZonedWorkload[],
  counts: PodCounts,
): boolean {
  const zones = [...counts[owner]!.keys()];
  const used = zones.filter((zone) => counts[owner]![zone]! > 0);
  const podsIn = (zone: number, selected: readonly number[]): number =>
    sum(selected.map((index) => counts[index]![zone]!));
  if (rule.kind === 'anti-affinity')
    return used.every((zone) => podsIn(zone, rule.selected) === Number(rule.selected.includes(owner)));
  if (rule.kind === 'affinity') {
    const others = rule.selected.filter((index) => index !== owner);
    // The first pod of those that select themselves may go anywhere.
    return (
      (rule.selected.includes(owner) && used.length === 1) || used.every((zone) => podsIn(zone, others) > 0)
    );
  }
  const eligible = workloads[owner]!.zones ?? zones;
  // Selected pods that have no rule of their own may be scheduled before these or after them.
  const withRules = rule.selected.filter((index) => workloads[index]!.rules.length > 0);
  return [rule.selected, withRules].some((selected) => {
    const fewest = Math.min(...eligible.map((zone) => podsIn(zone, selected)));
    const limit = rule.maxSkew + (eligible.length < rule.minDomains ? 0 : fewest);
    return used.every((zone) => podsIn(zone, selected) <= limit);
  });
}

/** Judges the rules whose workloads all have their counts. */
export function isPermitted(workloads: readonly ZonedWorkload[], counts: PodCounts): boolean {
  return counts.every((_, owner) =>
    workloads[owner]!.rules.every(
      (rule) =>
        rule.selected.some((index) => index >= counts.length) || isRuleMet(rule, owner, workloads, counts),
    ),
  );
}

/** Each way to divide the pods among zones of these capacities, with the first zones fullest first. */
function* divisionsOf(pods: number, [capacity, ...others]: readonly number[]): Generator<number[]> {
  if (capacity === undefined) return yield [];
  for (let count = Math.min(pods, capacity); count >= Math.max(0, pods - sum(others)); count--)
    for (const rest of divisionsOf(pods - count, others)) yield [count, ...rest];
}

function capacitiesOf({ pods, zones, rules }: ZonedWorkload, owner: number, zoneCount: number): number[] {
  const isAlone = rules.some(({ kind, selected }) => kind === 'anti-affinity' && selected.includes(owner));
  const capacity = isAlone ? 1 : pods;
  return Array.from({ length: zoneCount }, (_, zone) => (zones?.includes(zone) === false ? 0 : capacity));
}

/** Higher is worse. To have all pods in one zone is no placement over zones, so it ranks last. */
function harmOf(workloads: readonly ZonedWorkload[], counts: PodCounts): number {
  const perZone = (key: 'serversPerPod' | 'sentinelsPerPod'): number[] =>
    counts[0]!.map((_, zone) => sum(workloads.map((each, index) => each[key] * counts[index]![zone]!)));
  const [servers, sentinels] = [perZone('serversPerPod'), perZone('sentinelsPerPod')];
  const [allServers, allSentinels] = [sum(servers), sum(sentinels)];
  const harms = servers.map((lostServers, zone) => {
    const lost = lostServers + sentinels[zone]!;
    if (lost === allServers + allSentinels) return Number.NEGATIVE_INFINITY;
    if (lostServers === 0) return 0;
    const isFatal = lostServers === allServers || allSentinels - sentinels[zone]! < majority(allSentinels);
    return lost + (isFatal ? allServers + allSentinels : 0);
  });
  return Math.min(...harms) < 0 ? -1 : Math.max(...harms);
}

/** Null if no placement is permitted. `fits` is a further condition on a whole placement. */
export function worstPlacementOf(
  workloads: readonly ZonedWorkload[],
  zoneCount: number,
  fits: (counts: PodCounts) => boolean,
): PodCounts | null | 'too-many' {
  let tried = 0;
  function* completionsOf(counts: PodCounts): Generator<PodCounts> {
    const next = workloads[counts.length];
    if (next === undefined) return yield counts;
    for (const division of divisionsOf(next.pods, capacitiesOf(next, counts.length, zoneCount))) {
      if (++tried > MAX_PLACEMENTS) return;
      if (isPermitted(workloads, [...counts, division])) yield* completionsOf([...counts, division]);
    }
  }
  let worst: PodCounts | null = null;
  for (const counts of completionsOf([]))
    if (fits(counts) && (worst === null || harmOf(workloads, counts) > harmOf(workloads, worst)))
      worst = counts;
  return tried > MAX_PLACEMENTS ? 'too-many' : worst;
}

/** The zone of each pod of a workload. The zones take turns, as with `--change sites=`. */
export function zoneOfEachPod(counts: readonly number[]): number[] {
  const rounds = Array.from({ length: Math.max(...counts) }, (_, round) => round);
  return rounds.flatMap((round) => counts.flatMap((count, zone) => (count > round ? zone : [])));
}
