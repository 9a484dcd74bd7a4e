/**
 * The repairs that end a random run. They leave each group enough Sentinels and an eligible replica, which is the
 * precondition of the liveness properties. An outage that the group can do without stays.
 */

import { getDirectives } from '../../../models/redis/config/directives.ts';
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import { nodesOnSameMachine } from '../../domain/deployment/addressResolution.ts';
import { LIMITING_SETTINGS } from '../../domain/deployment/config/limitingSettings.ts';
import { masterFieldOf } from '../../domain/deployment/config/masterSettings.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { actionRowOf, isEndedByStart } from '../../domain/scenario/actionTable.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { entryEndUs, promptFailoverMs } from '../../domain/scenario/timeSpans.ts';
import { isChainedReplica, masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { entryAt, faultTargetsOf, US_PER_MS } from './faultTargets.ts';

/**
 * Delay before stopped nodes are started again. A server that refuses SIGTERM runs until it is killed after
 * the grace period, so an earlier start could have no effect.
 */
const GRACE_MS = 11_000;
/** Until a node that was started takes commands. */
const START_MS = 1000;
/** Maximum duration of the healing phase after the last fault. */
export const HEALING_MS = 40_000;

/** The targets that this entry may leave down. */
function targetsLeftDown({ verb }: TimelineEntry): Target {
  const isCommand = verb.do === 'command';
  const isFatalCommand = isCommand && (verb.words[0] === 'SHUTDOWN' || verb.words[1] === 'SIMULATE-FAILURE');
  // A replica exits if it cannot write to its disk.
  return 'target' in verb && (isFatalCommand || verb.do === 'disk' || isEndedByStart(verb.do))
    ? verb.target
    : [];
}

function mayStopLate({ do: actionName }: Action): boolean {
  return actionRowOf(actionName).ends === 'shutdown' || actionName === 'command' || actionName === 'disk';
}

const hasNoEnd = ({ verb }: TimelineEntry): boolean => 'forUs' in verb && verb.forUs === null;

/** The nodes that an action on this target can hit. A role can be any node's. */
function nodesOf(target: Target, deployment: Deployment): string[] {
  const { nodes, boxes } = faultTargetsOf(deployment);
  return target
    .flatMap((name) => (name.startsWith('@') ? nodes : (boxes.get(name) ?? name)))
    .flatMap((node) => podOfNode(deployment, node)?.nodes ?? nodesOnSameMachine(node, deployment.wiring));
}

/** True if each group can elect a leader, promote a replica and accept writes without these nodes. */
function canDoWithout(lost: readonly string[], deployment: Deployment): boolean {
  return masterGroupsOf(deployment).every((group) => {
    const monitors = deployment.sentinels.flatMap(({ config }) => config.masters);
    const quorum = Math.max(...monitors.filter(({ name }) => name === group.name).map((each) => each.quorum));
    const servers = deployment.redis.filter(
      ({ name }) =>
        group.servers.includes(name) && !lost.includes(name) && !isChainedReplica(deployment, name),
    );
    const replicasNeeded = Math.max(
      deployment.conditions?.waitReplicas ?? 0,
      ...servers.map(({ config }) => config.minReplicasToWrite),
    );
    return (
      group.sentinels.filter((name) => !lost.includes(name)).length >=
        votesNeeded(group.sentinels.length, quorum) &&
      servers.length > replicasNeeded &&
      servers.some(({ config }) => config.replicaPriority > 0)
    );
  });
}

/** The value that the node's file gives the setting which a command changes. Undefined for any other command. */
function configuredValueOf(
  words: readonly string[],
  node: string,
  deployment: Deployment,
): string | undefined {
  const name = words.at(-2) ?? '';
  if (words[1] !== 'SET' || !LIMITING_SETTINGS.has(name)) return undefined;
  const server = deployment.redis.find((each) => each.name === node);
  if (server !== undefined) return getDirectives(server.config, name)[0]?.[1];
  const { masters = [] } = deployment.sentinels.find((each) => each.name === node)?.config ?? {};
  return masters.find((master) => master.name === words[2])?.[masterFieldOf(name)!]?.toString();
}

/** The commands that give the limiting settings their configured values again. */
function settingRepairs(faults: readonly TimelineEntry[], deployment: Deployment): Action[] {
  const repairs = new Map<string, Action & { readonly target: Target }>();
  for (const { verb } of faults) {
    if (verb.do !== 'command') continue;
    for (const node of verb.target) {
      const value = configuredValueOf(verb.words, node, deployment);
      if (value === undefined || value === verb.words.at(-1)) continue;
      const words = verb.words.with(-1, value);
      const { target = [] } = repairs.get(words.join(' ')) ?? {};
      repairs.set(words.join(' '), { do: 'command', target: [...new Set([...target, node])], words });
    }
  }
  return [...repairs.values()];
}

/** The nodes that this entry leaves down, and that no later entry starts. */
function nodesLeftDown(
  entry: TimelineEntry,
  timeline: readonly TimelineEntry[],
  deployment: Deployment,
): string[] {
  const started = timeline.flatMap(({ atUs, verb }) =>
    verb.do === 'start' && atUs >= entry.atUs ? nodesOf(verb.target, deployment) : [],
  );
  return nodesOf(targetsLeftDown(entry), deployment).filter((node) => !started.includes(node));
}

/** The earliest crashes, pauses and partitions without an end that the cluster can do without, and their nodes. */
function outagesThatStay(
  endless: readonly TimelineEntry[],
  deployment: Deployment,
): { readonly staying: readonly TimelineEntry[]; readonly lost: readonly string[] } {
  const staying: TimelineEntry[] = [];
  const lost: string[] = [];
  for (const entry of endless) {
    const { verb } = entry;
    if (!('target' in verb) || !(isEndedByStart(verb.do) || verb.do === 'pause' || verb.do === 'isolate'))
      continue;
    const nodes = nodesOf(verb.target, deployment);
    if (!canDoWithout([...lost, ...nodes], deployment)) continue;
    staying.push(entry);
    lost.push(...nodes);
  }
  return { staying, lost };
}

/** Ends the faults once the last has begun, except for the outages that the cluster can do without. */
export function withRepairs(sorted: readonly TimelineEntry[], deployment: Deployment): TimelineEntry[] {
  const leavesNodesDown = (entry: TimelineEntry): boolean =>
    nodesLeftDown(entry, sorted, deployment).length > 0;
  const endless = sorted.filter(
    (entry) => hasNoEnd(entry) || (isEndedByStart(entry.verb.do) && leavesNodesDown(entry)),
  );
  const { staying, lost } = outagesThatStay(endless, deployment);
  const faults = sorted.filter((entry) => !staying.includes(entry));
  // A fault without an end lasts long enough for a failover.
  const endsUs = sorted.map((entry) =>
    endless.includes(entry) ? entry.atUs + US_PER_MS * promptFailoverMs(deployment) : entryEndUs(entry),
  );
  const healMs = Math.ceil(Math.max(0, ...endsUs) / US_PER_MS);
  const ended = sorted.map((entry) =>
    hasNoEnd(entry) && !staying.includes(entry)
      ? { ...entry, verb: { ...entry.verb, forUs: US_PER_MS * healMs - entry.atUs } as Action }
      : entry,
  );
  const lateStops = faults.filter(({ verb }) => mayStopLate(verb)).flatMap(targetsLeftDown);
  // A Kubernetes node is started by its own name, because its pods may have moved.
  const down = [...faults.filter(leavesNodesDown).flatMap(targetsLeftDown), ...lateStops]
    .flatMap((name) => (name.startsWith('@') ? faultTargetsOf(deployment).nodes : name))
    .filter((name) => !lost.includes(name));
  const startMs = healMs + (lateStops.length > 0 ? GRACE_MS : 0);
  return [
    ...ended,
    ...(down.length > 0 ? [entryAt(startMs, { do: 'start', target: [...new Set(down)] })] : []),
    ...settingRepairs(faults, deployment).map((verb) => entryAt(startMs + START_MS, verb)),
  ];
}

/** A network change restores what it found. One that outlasted an earlier change would bring that back permanently. */
export function withNestedNetworkChanges(sorted: readonly TimelineEntry[]): TimelineEntry[] {
  const endsUs: number[] = [];
  return sorted.map((entry) => {
    const { atUs, verb } = entry;
    if (verb.do !== 'network' || verb.forUs === null) return entry;
    const endUs = Math.min(atUs + verb.forUs, ...endsUs.filter((us) => us > atUs + 1).map((us) => us - 1));
    endsUs.push(endUs);
    return { ...entry, verb: { ...verb, forUs: endUs - atUs } };
  });
}
