/** Variants of an incident, which show whether a change of the deployment fits more than one run. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import { placementOf } from '../domain/deployment/placement.ts';
import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import {
  actionDurationUs,
  type Scenario,
  type Target,
  type TimelineEntry,
} from '../domain/scenario/scenario.ts';
import { asDerived, defaultDurationUs, runLengthOf } from '../domain/scenario/timeSpans.ts';
import { masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { SECOND_US } from '../util/time.ts';

function withTimeline(prepared: PreparedRun, timeline: readonly TimelineEntry[]): PreparedRun {
  const { failoverTest: _, ...scenario } = { ...prepared.scenario, timeline };
  const length = runLengthOf(scenario, defaultDurationUs);
  return { ...prepared, isDeployment: false, scenario: asDerived({ ...scenario, ...length }) };
}

const isRepair = ({ verb }: TimelineEntry): boolean =>
  ['start', 'resume', 'rejoin', 'heal'].includes(verb.do);

/** Each fault lasts a second at most, and each repair follows within one. Null if no fault has an end. */
export function withShortFaults(prepared: PreparedRun): PreparedRun | null {
  const { timeline } = prepared.scenario;
  const hasEnd = timeline.some((entry) => isRepair(entry) || actionDurationUs(entry.verb) !== null);
  if (!hasEnd || prepared.isDeployment) return null;
  let shiftUs = 0;
  const shortened = timeline.map((entry, index) => {
    const { atUs, verb } = entry;
    if (isRepair(entry)) shiftUs += Math.max(0, atUs - (timeline[index - 1] ?? entry).atUs - SECOND_US);
    const forUs = actionDurationUs(verb);
    return {
      ...entry,
      atUs: atUs - shiftUs,
      verb: { ...verb, ...(forUs && { forUs: Math.min(forUs, SECOND_US) }) },
    };
  });
  return withTimeline(prepared, shortened);
}

const replicasOf = ({ redis }: Deployment) => redis.filter(({ config }) => config.replicaof !== null);

/**
 * A key that is equal for the entries of one fault. That of a command has no time, since an operator sends it
 * to one node after the other.
 */
const faultKeyOf = ({ atUs, verb }: TimelineEntry): string =>
  verb.do === 'command' ? verb.words.join(' ') : `${verb.do} ${atUs}`;

/**
 * Extends the timeline's faults to the nodes that were added since `old`. A fault that hits all old replicas,
 * servers or Sentinels also hits the new ones. In a partition, they join the side of the last old node. Null
 * if no fault is extended.
 */
export function withSharedFaults(prepared: PreparedRun, old: Deployment): PreparedRun | null {
  const { scenario } = prepared;
  let isShared = false;
  const extend = (target: Target, hit: Target): Target => {
    const added = [replicasOf, (each: Deployment) => each.redis, (each: Deployment) => each.sentinels]
      .map((nodesOf) => [old, scenario.deployment].map((each) => nodesOf(each).map(({ name }) => name)))
      .filter(([peers]) => peers!.length > 1 && peers!.every((name) => hit.includes(name)))
      .flatMap(([peers, all]) => (target.includes(peers!.at(-1)!) ? all! : []))
      .filter((name) => !hit.includes(name));
    isShared ||= added.length > 0;
    return [...target, ...new Set(added)];
  };
  const timeline = scenario.timeline.map((entry): TimelineEntry => {
    const { verb } = entry;
    if ('groups' in verb && verb.groups !== null) {
      const both = verb.groups.flat();
      const [left, right] = verb.groups.map((side) => extend(side, both));
      return { ...entry, verb: { ...verb, groups: [left!, right!] } };
    }
    const hit = scenario.timeline.flatMap((each) =>
      'target' in each.verb && faultKeyOf(each) === faultKeyOf(entry) ? each.verb.target : [],
    );
    return 'target' in verb ? { ...entry, verb: { ...verb, target: extend(verb.target, hit) } } : entry;
  });
  return isShared ? { ...prepared, scenario: { ...scenario, timeline } } : null;
}

/** Time for a planned failover to end, and for the old master to rejoin. */
const HANDOVER_US = 40 * SECOND_US;

/** Whether a fault of the incident takes a server's whole site or host away. */
function failedDomainOf({ deployment }: Scenario, { actions }: RunDocument): 'sites' | 'hosts' | undefined {
  const placement = placementOf(deployment);
  const hits = actions.filter(isFault).map(({ args }) => args.flat());
  const isHit = ({ nodes }: { readonly nodes: readonly string[] }): boolean =>
    nodes.length > 1 &&
    deployment.redis.some(({ name }) => nodes.includes(name)) &&
    hits.some((hit) => nodes.every((name) => hit.includes(name)));
  return (['sites', 'hosts'] as const).find((kind) => placement[kind].some(isHit));
}

/**
 * If the incident is the loss of a host or site, and `fixed` has another layout: one run for each host or site of `fixed` with a promotable
 * replica. Each fails over to that replica, and then loses its host or site.
 */
export function nextMasterRunsOf(
  fixed: PreparedRun,
  incident: Scenario,
  document: RunDocument,
): PreparedRun[] {
  const { deployment } = fixed.scenario;
  const kind = failedDomainOf(incident, document);
  const [group] = masterGroupsOf(deployment);
  const layoutOf = (each: Deployment): string =>
    JSON.stringify(placementOf(each)[kind!].map(({ nodes }) => nodes));
  if (kind === undefined || group === undefined || layoutOf(deployment) === layoutOf(incident.deployment))
    return [];
  const commandAt = (atUs: number, node: string, text: string): TimelineEntry => ({
    atUs,
    verb: { do: 'command', target: [node], words: text.split(' ') },
  });
  return placementOf(deployment)[kind].flatMap(({ nodes }) => {
    const next = replicasOf(deployment).find(
      ({ name, config }) => nodes.includes(name) && config.replicaPriority > 0,
    );
    if (next === undefined) return [];
    return withTimeline(fixed, [
      commandAt(0, next.name, 'CONFIG SET replica-priority 1'),
      // The Sentinels read the priority from INFO, every 10 s. Without the pause, all replicas would resync in full.
      commandAt(11 * SECOND_US, group.master, 'CLIENT PAUSE 15000 WRITE'),
      commandAt(11 * SECOND_US, group.sentinels[0]!, `SENTINEL FAILOVER ${group.name}`),
      { atUs: HANDOVER_US, verb: { do: 'kill', target: nodes, forUs: null } },
    ]);
  });
}
