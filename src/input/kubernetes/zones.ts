/** Reads the fields that spread pods over availability zones, and puts the pods and their Kubernetes nodes in zones. */

import { kubernetesNodeName } from '../../domain/deployment/changes/podChanges.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import { numberedNames } from '../../domain/deployment/placement.ts';
import { ZONES_ITEM, type Zones } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList } from '../../util/text/format.ts';
import { textAt } from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import { isTakenName } from './pinning.ts';
import type { PlannedPod } from './pods.ts';
import {
  hasEffect,
  isAboutZones,
  type SpreadTerm,
  selects,
  spreadTermsOf,
  zoneNamesIn,
} from './spreadTerms.ts';
import { reportUncheckedZoneRules } from './uncheckedZoneRules.ts';
import {
  isPermitted,
  type PodCounts,
  worstPlacementOf,
  type ZonedWorkload,
  type ZoneRule,
  zoneOfEachPod,
} from './zonePlacement.ts';

const ASSUMED_ZONES = 3;

interface StatedWorkload extends Omit<ZonedWorkload, 'zones'> {
  readonly members: readonly PlannedPod[];
  readonly zoneNames: readonly string[] | undefined;
  readonly isPreferred: boolean;
}

/** `firsts` has one pod of each workload. A preference counts as an even spread, unless the pods require a spread. */
function rulesOf(
  own: PlannedPod,
  firsts: readonly PlannedPod[],
): Pick<StatedWorkload, 'rules' | 'isPreferred'> {
  const terms = spreadTermsOf(own).filter((term) => isAboutZones(term.node) && hasEffect(term, own, firsts));
  const ruleOf = (term: SpreadTerm): ZoneRule => {
    const countOf = (key: string): number => (term.isPreferred ? 1 : Number(textAt(term.node, key)) || 1);
    return {
      kind: term.isPreferred ? 'spread' : term.kind,
      selected: firsts.flatMap((other, index) => (selects(term, own, other) ? index : [])),
      maxSkew: countOf('maxSkew'),
      minDomains: countOf('minDomains'),
    };
  };
  const required = terms.filter(({ isPreferred }) => !isPreferred);
  if (required.length > 0) return { rules: required.map(ruleOf), isPreferred: false };
  const rules = terms.map(ruleOf);
  // Among the zones that a pod accepts, the scheduler prefers a spread by default.
  if (rules.length === 0 && (zoneNamesIn(own)?.length ?? 0) > 1)
    rules.push({ kind: 'spread', selected: [firsts.indexOf(own)], maxSkew: 1, minDomains: 1 });
  return { rules, isPreferred: rules.length > 0 };
}

function statedWorkloadsOf(pods: readonly StartedPod[]): StatedWorkload[] {
  const workloads = [...groupBy(pods, ({ pod }) => pod.workload).values()];
  const firsts = workloads.map(([first]) => first!.pod);
  const countOf = ({ nodes }: StartedPod, kind: string): number =>
    nodes.filter(({ draft }) => draft.node.kind === kind).length;
  return workloads.map((own, index) => ({
    members: own.map(({ pod }) => pod),
    pods: own.length,
    serversPerPod: countOf(own[0]!, 'redis'),
    sentinelsPerPod: countOf(own[0]!, 'sentinel'),
    zoneNames: zoneNamesIn(firsts[index]!),
    ...rulesOf(firsts[index]!, firsts),
  }));
}

/** The workloads that have a rule to spread them, or accept none of another's zones. */
function spreadWorkloadsOf(workloads: readonly StatedWorkload[]): StatedWorkload[] {
  const areApart = ({ zoneNames: one }: StatedWorkload, { zoneNames: other }: StatedWorkload): boolean =>
    one !== undefined && other !== undefined && !one.some((name) => other.includes(name));
  const spreads = (own: StatedWorkload, { kind, selected }: ZoneRule): boolean =>
    kind !== 'affinity' && (own.pods > 1 || selected.some((index) => workloads[index] !== own));
  return workloads.filter(
    (each) =>
      each.rules.some((rule) => spreads(each, rule)) || workloads.some((other) => areApart(each, other)),
  );
}

function zoneByPodOf(workloads: readonly StatedWorkload[], counts: PodCounts): Map<PlannedPod, number> {
  return new Map(
    workloads.flatMap(({ members }, index) =>
      zoneOfEachPod(counts[index]!).map((zone, ordinal) => [members[ordinal]!, zone] as const),
    ),
  );
}

/** A pod that is pinned to a Kubernetes node shares the zone of the other pods there. */
const keepsPinnedNodes = (zoneByPod: ReadonlyMap<PlannedPod, number>): boolean =>
  [...zoneByPod].every(
    ([{ pinning, host }, zone]) =>
      pinning === undefined ||
      [...zoneByPod].every(([other, otherZone]) => other.host !== host || otherZone === zone),
  );

/** A pod whose Kubernetes node lies in another zone gets another node. */
function hostsInZones(zoneByPod: ReadonlyMap<PlannedPod, number>): Map<PlannedPod, string> {
  const hosts = new Map<PlannedPod, string>();
  const planned = [...zoneByPod.keys()].map(({ host }) => host);
  const spare = Array.from({ length: 2 * planned.length }, (_, index) => kubernetesNodeName(index)).filter(
    (name) => !planned.includes(name),
  );
  for (const [pod, zone] of zoneByPod) {
    const fits = (host: string): boolean =>
      [...hosts].every(
        ([other, otherHost]) =>
          otherHost !== host || (zoneByPod.get(other) === zone && other.workload !== pod.workload),
      );
    hosts.set(pod, pod.pinning ? pod.host : [pod.host, ...hosts.values(), ...spare].find(fits)!);
  }
  return hosts;
}

function targetNamesOf(named: readonly string[], count: number, pods: readonly PlannedPod[]): string[] {
  const isTarget = (name: string): boolean =>
    /^[a-z]/i.test(name) && !isTakenName(name, pods) && pods.every(({ host }) => host !== name);
  const own = named.map((name) => (isTarget(name) ? name : `zone-${name}`));
  return [...own, ...numberedNames('zone', count - own.length, [...own, ...pods.map(({ name }) => name)])];
}

export interface ZonedPods {
  /** With their Kubernetes nodes in the zones. */
  readonly pods: readonly StartedPod[];
  readonly zones?: Zones;
}

/** Null, with a note in `problems`, if no placement is found. */
function worstZonedPodsOf(pods: readonly StartedPod[], problems: Problems): ZonedPods | null {
  const stated = statedWorkloadsOf(pods.filter(({ nodes }) => nodes.length > 0));
  const spread = spreadWorkloadsOf(stated);
  if (spread.length === 0) return { pods };
  const named = [...new Set(stated.flatMap(({ zoneNames = [] }) => zoneNames))];
  const workloads = stated.map((each) => ({
    ...each,
    zones: each.zoneNames?.map((name) => named.indexOf(name)),
  }));
  const isCountAssumed = spread.some(({ zoneNames }) => zoneNames === undefined);
  const placeIn = (zoneCount: number) =>
    worstPlacementOf(workloads, zoneCount, (each) => keepsPinnedNodes(zoneByPodOf(stated, each)));

  const minDomains = stated.flatMap(({ rules }) =>
    rules.map((rule) => Math.min(rule.minDomains, pods.length)),
  );
  let count = isCountAssumed ? Math.max(ASSUMED_ZONES, named.length, ...minDomains) : named.length;
  let counts = placeIn(count);
  while (counts === null && isCountAssumed && count < pods.length) counts = placeIn(++count);
  const { at } = spread[0]!.members[0]!.workload;
  if (counts === null || counts === 'too-many') {
    const names = formatList(spread.map(({ members }) => members[0]!.workload.name));
    const reason =
      counts === null
        ? `no placement in the zones meets the rules of ${names}, so pods may stay Pending`
        : `the pods of ${names} have too many possible placements, so no zone is taken down`;
    addNotChecked(problems, at, ZONES_ITEM, reason);
    return null;
  }

  const zoneByPod = zoneByPodOf(stated, counts);
  if (new Set(zoneByPod.values()).size < 2) return { pods };
  const names = targetNamesOf(named, count, [...zoneByPod.keys()]);
  const members = groupBy([...zoneByPod.keys()], (pod) => names[zoneByPod.get(pod)!]!);
  const withEmptyZone = counts.map((each) => [...each, 0]);
  const needsCount = isCountAssumed && !isPermitted(workloads, withEmptyZone);
  const hosts = hostsInZones(zoneByPod);
  return {
    pods: pods.map((each) => ({ ...each, pod: { ...each.pod, host: hosts.get(each.pod) ?? each.pod.host } })),
    zones: {
      count,
      isCountAssumed,
      ...(needsCount && { restsOn: 'count' }),
      ...(spread.some(({ isPreferred }) => isPreferred) && { restsOn: 'preference' }),
      formerHosts: Object.fromEntries(
        [...hosts].flatMap(([pod, host]) => (host === pod.host ? [] : [[pod.name, pod.host]])),
      ),
      pods: Object.fromEntries([...members].map(([zone, own]) => [zone, own.map(({ name }) => name)])),
      at,
    },
  };
}

export function placeInZones(pods: readonly StartedPod[], problems: Problems): ZonedPods {
  const placed = worstZonedPodsOf(pods, problems);
  const withNodes = pods.flatMap(({ pod, nodes }) => (nodes.length > 0 ? pod : []));
  reportUncheckedZoneRules(withNodes, placed !== null && placed.zones === undefined, problems);
  return placed ?? { pods };
}

/** Whether a required rule or the pod's only accepted zone keeps a replacement in the zone of its pod. */
export function keepsZone(pod: PlannedPod): boolean {
  const { rules, isPreferred } = rulesOf(pod, [pod]);
  return zoneNamesIn(pod)?.length === 1 || (rules.length > 0 && !isPreferred);
}
