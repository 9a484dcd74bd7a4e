/**
 * The input of lint rules: the nodes of a deployment, which Sentinels monitor which masters, and the
 * containers they run in.
 */

import type { MonitoredMaster } from '../../models/sentinel/config.ts';
import { podsWithNodes } from '../domain/deployment/changes/podChanges.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  findKnownReplica,
  findRedisDraft,
  type RedisDraft,
  type SentinelDraft,
} from '../domain/deployment/deploymentDraft.ts';
import { siteFieldsOf } from '../domain/deployment/placement.ts';
import {
  findReplicaofCycle,
  type MasterByReplica,
  unmonitoredGroups,
} from '../domain/deployment/validation/replicationGroups.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { ComposeProject, ComposeService } from '../input/compose/composeProject.ts';
import type { NodeOrigin } from '../input/compose/readNodes.ts';
import { looksLikeSentinel } from '../input/compose/serverHeuristics.ts';
import { unsetHint } from '../input/compose/startupFailures.ts';
import type { Diagnostic, Position } from '../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../util/parsing/problems.ts';

/** One Sentinel together with one master that it monitors. */
export interface Monitor {
  readonly sentinel: SentinelDraft;
  readonly master: MonitoredMaster;
  /** Position of the `sentinel monitor` line. */
  readonly at: Position;
}

/** All Sentinels that monitor one master under the same name. */
export interface MonitorSet {
  readonly name: string;
  readonly monitors: readonly [Monitor, ...Monitor[]];
}

/** A master with its direct and chained replicas, and the Sentinels that monitor it. */
export interface ReplicationGroup {
  readonly master: RedisDraft;
  readonly replicas: readonly RedisDraft[];
  readonly monitors: readonly Monitor[];
}

/** The Docker Compose project that the nodes belong to. */
export interface ComposeContext {
  readonly project: ComposeProject;
  readonly origins: ReadonlyMap<string, NodeOrigin>;
  /** Containers that should run a server or Sentinel but fail before starting it. */
  readonly failed: readonly string[];
  /** The files that Compose reads, including env files. */
  readonly files: readonly string[];
  /** Also has the servers that are not judged, because they have nothing to do with the monitored groups. */
  readonly withUnrelated?: Pick<ComposeContext, 'project' | 'origins'>;
}

/** Includes the services that are unrelated or inactive. */
export function allServicesOf({ compose }: LintContext): ComposeService[] {
  const project = (compose?.withUnrelated ?? compose)?.project;
  return project === undefined ? [] : [...project.services, ...project.inactive];
}

export interface LintContext {
  /** Set if only one node is known, so that nothing can be said about the others. */
  readonly isOneFile?: true;
  readonly draft: DeploymentDraft;
  readonly groups: readonly ReplicationGroup[];
  readonly monitorSets: readonly MonitorSet[];
  /** Host groups (the `boxes` key): machine name → the nodes on it. */
  readonly boxes: Deployment['boxes'];
  /** Diagnostics from loading the files. */
  readonly problems: readonly Diagnostic[];
  readonly compose: ComposeContext | null;
  /** Where the files or `--change` state `wait`, `load` and the like. */
  readonly workloadPlaces?: ReadonlyMap<string, Position>;
  /** The bandwidths that a scenario gives to single links. */
  readonly overridesBytesPerSecond?: readonly number[];
  /** What `run` loads. Null if it refuses the input. */
  readonly prepareTarget?: () => PreparedRun | null;
  /** The failover test with a client behind each proxy. Null without proxies, or if the deployment cannot run. */
  readonly prepareProxyTest?: () => PreparedRun | null;
}

/**
 * Returns the services that should run a server or Sentinel but fail before starting it, so that their
 * configuration is unknown.
 */
export function failedServices(
  { compose }: LintContext,
  kind: 'redis' | 'sentinel',
): readonly ComposeService[] {
  const isKnown = ({ at }: ComposeService) =>
    [...compose!.origins.values()].some(
      ({ instance, isIntentKnown }) => instance.service.at === at && isIntentKnown,
    );
  return (compose?.project.services ?? []).filter(
    (service) =>
      compose!.failed.includes(service.name) &&
      !isKnown(service) &&
      looksLikeSentinel(service) === (kind === 'sentinel'),
  );
}

/** Whether all intended nodes of a kind are known. Rules may count nodes only then. */
export function areAllNodesKnown(context: LintContext, kind: 'redis' | 'sentinel'): boolean {
  const isPodFailure = ({ severity, rule = UNSUPPORTED_RULE }: Diagnostic) =>
    severity === 'error' && rule === UNSUPPORTED_RULE;
  if (context.draft.kubernetes !== undefined) return !context.problems.some(isPodFailure);
  if (kind === 'redis' && context.problems.some(({ code }) => code === 'unread-replica')) return false;
  return failedServices(context, kind).length === 0;
}

/**
 * Whether an empty variable has truncated one of the node's config lines, so that the intended value is
 * unknown.
 */
export function hasTruncatedLine(
  { compose, problems }: LintContext,
  { node }: RedisDraft | SentinelDraft,
): boolean {
  const service = compose?.origins.get(node.name)?.instance.service;
  const unset = service === undefined ? '' : unsetHint(service);
  return unset !== '' && problems.some(({ hint }) => hint === unset);
}

export function nameOf({ node }: RedisDraft | SentinelDraft): string {
  return node.name;
}

/** Returns the position of the first of the directives that is set, or else of the node. */
export function directivePosition(
  { node, places }: RedisDraft | SentinelDraft,
  ...directives: readonly string[]
): Position {
  const name = directives.find((directive) => places.has(directive));
  return name === undefined ? node.at : places.get(name)!.at;
}

/** Returns the position of a per-master Sentinel option, or else of the `sentinel monitor` line. */
export function sentinelOptionPosition({ sentinel, master, at }: Monitor, directive: string): Position {
  return sentinel.places.get(`${directive} ${master.name}`)?.at ?? at;
}

export function serversOf({ master, replicas }: ReplicationGroup): readonly RedisDraft[] {
  return [master, ...replicas];
}

/** Returns the replication group that a Sentinel monitors. */
export function groupOfMonitor({ groups }: LintContext, monitor: Monitor): ReplicationGroup | undefined {
  return groups.find(({ monitors }) => monitors.includes(monitor));
}

/** Returns the replication group that a server belongs to. */
export function groupOfServer({ groups }: LintContext, server: RedisDraft): ReplicationGroup | undefined {
  return groups.find((group) => serversOf(group).includes(server));
}

/**
 * Returns the host as written in the `sentinel monitor` line, before `extra_hosts` replaces it with an IP
 * address.
 */
export function hostAsWritten({ sentinel, master }: Monitor): string {
  return sentinel.places.get(master.name)?.words[3]?.text ?? master.host;
}

/** True if Sentinels use this name for different servers. */
export const namesSeveralMasters = ({ monitorSets }: LintContext, name: string): boolean =>
  monitorSets.filter((each) => each.name === name).length > 1;

function monitorSetsOf({ sentinels }: DeploymentDraft): readonly MonitorSet[] {
  const monitorSets = new Map<string, [Monitor, ...Monitor[]]>();
  for (const sentinel of sentinels) {
    for (const master of sentinel.node.config.masters) {
      const monitor = { sentinel, master, at: sentinel.places.get(master.name)?.at ?? sentinel.node.at };
      const others = monitorSets.get(master.name);
      if (others === undefined) monitorSets.set(master.name, [monitor]);
      else others.push(monitor);
    }
  }
  return [...monitorSets].map(([name, monitors]) => ({ name, monitors }));
}

/** Maps each replica to its master, from `replicaof` lines and the Sentinels' `known-replica` lines. */
function replicationLinksOf(draft: DeploymentDraft): MasterByReplica {
  const masterOf = new Map<string, string>();
  const add = (replica: string | null | undefined, master: string | undefined) => {
    if (replica != null && master !== undefined && replica !== master) masterOf.set(replica, master);
  };
  for (const { node } of draft.sentinels) {
    for (const master of node.config.masters) {
      const to = findRedisDraft(draft, master, node.name)?.node.name;
      for (const known of master.knownReplicas) add(findKnownReplica(draft, known, node.name), to);
    }
  }
  for (const { node } of draft.redis) {
    if (node.config.replicaof !== null)
      add(node.name, findRedisDraft(draft, node.config.replicaof, node.name)?.node.name);
  }
  return masterOf;
}

function rootOf(node: string, masterOf: MasterByReplica): string {
  const master = masterOf.get(node);
  return master === undefined || findReplicaofCycle(node, masterOf).length > 0
    ? node
    : rootOf(master, masterOf);
}

function groupsOf(draft: DeploymentDraft, monitorSets: readonly MonitorSet[]): readonly ReplicationGroup[] {
  const masterOf = replicationLinksOf(draft);
  const monitors = monitorSets.flatMap((monitorSet) => monitorSet.monitors);
  const monitorRoots = monitors.map((monitor) => {
    const name = findRedisDraft(draft, monitor.master, monitor.sentinel.node.name)?.node.name;
    return { monitor, root: name === undefined ? null : rootOf(name, masterOf) };
  });
  const monitoredRoots = new Set(monitorRoots.flatMap(({ root }) => root ?? []));
  const unmonitored = unmonitoredGroups(draft, masterOf, monitoredRoots).flat();
  const masters = draft.redis.filter((each) => !unmonitored.includes(each) && !masterOf.has(each.node.name));
  return masters.map((master) => ({
    master,
    replicas: draft.redis.filter(
      (each) => each !== master && rootOf(each.node.name, masterOf) === master.node.name,
    ),
    monitors: monitorRoots.filter(({ root }) => root === master.node.name).map(({ monitor }) => monitor),
  }));
}

/** Independent deployments in one project often use the same name, such as `mymaster`. */
function splitByGroup(monitorSet: MonitorSet, groups: readonly ReplicationGroup[]): readonly MonitorSet[] {
  const { name, monitors } = monitorSet;
  const parts = groups
    .map((group) => monitors.filter((monitor) => group.monitors.includes(monitor)))
    .filter((part) => part.length > 0);
  if (parts.length < 2) return [monitorSet];
  const lost = monitors.filter((monitor) => !parts.flat().includes(monitor));
  return [...parts, lost].flatMap(([first, ...others]) =>
    first === undefined ? [] : { name, monitors: [first, ...others] },
  );
}

/** The Sentinels that share a master with this one, itself included. Only they ever talk to it. */
export function peersOf({ monitorSets }: LintContext, sentinel: SentinelDraft): readonly SentinelDraft[] {
  const sets = monitorSets.map(({ monitors }) => monitors.map((monitor) => monitor.sentinel));
  return [...new Set([sentinel, ...sets.filter((set) => set.includes(sentinel)).flat()])];
}

/** The first group that one of the named Sentinels monitors, or else the first of all. */
export function groupOfSentinels(
  { groups }: LintContext,
  names: readonly string[],
): ReplicationGroup | undefined {
  return (
    groups.find(({ monitors }) => monitors.some(({ sentinel }) => names.includes(nameOf(sentinel)))) ??
    groups[0]
  );
}

export function createLintContext(
  draft: DeploymentDraft,
  boxes: Deployment['boxes'],
  compose: ComposeContext | null,
): LintContext {
  const monitorSets = monitorSetsOf(draft);
  const groups = groupsOf(draft, monitorSets);
  return {
    draft,
    groups,
    monitorSets: monitorSets.flatMap((monitorSet) => splitByGroup(monitorSet, groups)),
    boxes,
    problems: draft.problems,
    compose,
  };
}

/** Returns the deployment as its files describe it, including nodes that would not start. */
export function deploymentOf({ draft, boxes, compose }: LintContext): Deployment {
  return {
    name: 'check',
    redis: draft.redis.map(({ node }) => node),
    sentinels: draft.sentinels.map(({ node }) => node),
    boxes,
    ...siteFieldsOf(draft),
    ...(draft.conditions && { conditions: draft.conditions }),
    ...(draft.guesses && { guesses: draft.guesses }),
    aliases: draft.aliases,
    addresses: draft.addresses,
    containers: compose !== null || draft.kubernetes !== undefined,
    ...podsWithNodes(draft, [...draft.redis, ...draft.sentinels].map(nameOf)),
    wiring: draft.wiring,
    notes: [],
  };
}
