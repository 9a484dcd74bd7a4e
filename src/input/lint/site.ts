/**
 * The input of lint rules: the nodes of a deployment, which Sentinels monitor which masters, and the
 * containers they run in.
 */
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import {
  type DeploymentDraft,
  nodeOfHost,
  type RedisDraft,
  redisAt,
  type SentinelDraft,
} from '../../domain/deployment/draft.ts';
import { circleFrom, type Follows, unwatchedGroups } from '../../domain/deployment/groups.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { unsetHint } from '../compose/failures.ts';
import { ownWords } from '../compose/ownWords.ts';
import type { ComposeProject, ComposeService } from '../compose/project.ts';
import type { Origin } from '../compose/readNodes.ts';

/** One Sentinel together with one master that it monitors. */
export interface Watcher {
  readonly sentinel: SentinelDraft;
  readonly master: MonitoredMaster;
  /** Position of the `sentinel monitor` line. */
  readonly at: Position;
}

/** All Sentinels that monitor a master under the same name. */
export interface Watch {
  readonly name: string;
  readonly monitors: readonly [Watcher, ...Watcher[]];
}

/** A master with its direct and chained replicas, and the Sentinels that monitor it. */
export interface Group {
  readonly master: RedisDraft;
  readonly replicas: readonly RedisDraft[];
  readonly monitors: readonly Watcher[];
}

/** The Docker Compose project that the nodes belong to. */
export interface Compose {
  readonly project: ComposeProject;
  readonly origins: ReadonlyMap<string, Origin>;
  /** Containers that should run a server or Sentinel but fail before starting it. */
  readonly failed: readonly string[];
  /** The files that Compose reads, including env files. */
  readonly files: readonly string[];
}

export interface LintContext {
  readonly draft: DeploymentDraft;
  readonly groups: readonly Group[];
  readonly monitorSets: readonly Watch[];
  /** Host groups (the `boxes` key): machine name → the nodes on it. */
  readonly boxes: Deployment['boxes'];
  /** Diagnostics from loading the files. */
  readonly problems: readonly Diagnostic[];
  readonly compose: Compose | null;
}

/**
 * Returns the services that should run a server or Sentinel but fail before starting it, so that their
 * configuration is unknown.
 */
export function failedOf({ compose }: LintContext, kind: 'redis' | 'sentinel'): readonly ComposeService[] {
  const isSentinel = (service: ComposeService) =>
    /sentinel/i.test([service.name, service.image, ...ownWords(service)].join(' '));
  return (compose?.project.services ?? []).filter(
    (service) => compose!.failed.includes(service.name) && isSentinel(service) === (kind === 'sentinel'),
  );
}

/** Whether all intended nodes of a kind are known. Rules may count nodes only then. */
export function isWhole(context: LintContext, kind: 'redis' | 'sentinel'): boolean {
  return failedOf(context, kind).length === 0;
}

/**
 * Whether an empty variable has truncated one of the node's config lines, so that the intended value is
 * unknown.
 */
export function isCutShort(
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
export function lineOf(
  { node, places }: RedisDraft | SentinelDraft,
  ...directives: readonly string[]
): Position {
  const name = directives.find((directive) => places.has(directive));
  return name === undefined ? node.at : places.get(name)!.at;
}

/** Returns the position of a per-master Sentinel option, or else of the `sentinel monitor` line. */
export function settingOf({ sentinel, master, at }: Watcher, directive: string): Position {
  return sentinel.places.get(`${directive} ${master.name}`)?.at ?? at;
}

export function serversOf({ master, replicas }: Group): readonly RedisDraft[] {
  return [master, ...replicas];
}

/** Returns the replication group that a Sentinel monitors. */
export function groupOf({ groups }: LintContext, monitor: Watcher): Group | undefined {
  return groups.find(({ monitors }) => monitors.includes(monitor));
}

/** Returns the replication group that a server belongs to. */
export function groupWith({ groups }: LintContext, server: RedisDraft): Group | undefined {
  return groups.find((group) => serversOf(group).includes(server));
}

/**
 * Returns the host as written in the `sentinel monitor` line, before `extra_hosts` replaces it with an IP
 * address.
 */
export function writtenHost({ sentinel, master }: Watcher): string {
  return sentinel.places.get(master.name)?.words[3]?.text ?? master.host;
}

function monitorSetsOf({ sentinels }: DeploymentDraft): readonly Watch[] {
  const monitorSets = new Map<string, [Watcher, ...Watcher[]]>();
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
function replicationLinksOf(draft: DeploymentDraft): Follows {
  const masterOf = new Map<string, string>();
  const add = (replica: string | null | undefined, master: string | undefined) => {
    if (replica != null && master !== undefined && replica !== master) masterOf.set(replica, master);
  };
  for (const { node } of draft.sentinels) {
    for (const master of node.config.masters) {
      const to = redisAt(draft, master, node.name)?.node.name;
      for (const known of master.knownReplicas) add(nodeOfHost(draft, known, node.name), to);
    }
  }
  for (const { node } of draft.redis) {
    if (node.config.replicaof !== null)
      add(node.name, redisAt(draft, node.config.replicaof, node.name)?.node.name);
  }
  return masterOf;
}

function rootOf(node: string, masterOf: Follows): string {
  const master = masterOf.get(node);
  return master === undefined || circleFrom(node, masterOf).length > 0 ? node : rootOf(master, masterOf);
}

function groupsOf(draft: DeploymentDraft, monitorSets: readonly Watch[]): readonly Group[] {
  const masterOf = replicationLinksOf(draft);
  const monitors = monitorSets.flatMap((monitorSet) => monitorSet.monitors);
  const monitorRoots = monitors.map((monitor) => {
    const name = redisAt(draft, monitor.master, monitor.sentinel.node.name)?.node.name;
    return { monitor, root: name === undefined ? null : rootOf(name, masterOf) };
  });
  const monitoredRoots = new Set(monitorRoots.flatMap(({ root }) => root ?? []));
  const unmonitored = unwatchedGroups(draft, masterOf, monitoredRoots).flat();
  const masters = draft.redis.filter((each) => !unmonitored.includes(each) && !masterOf.has(each.node.name));
  return masters.map((master) => ({
    master,
    replicas: draft.redis.filter(
      (each) => each !== master && rootOf(each.node.name, masterOf) === master.node.name,
    ),
    monitors: monitorRoots.filter(({ root }) => root === master.node.name).map(({ monitor }) => monitor),
  }));
}

export function siteOf(
  draft: DeploymentDraft,
  boxes: Deployment['boxes'],
  compose: Compose | null,
): LintContext {
  const monitorSets = monitorSetsOf(draft);
  return {
    draft,
    groups: groupsOf(draft, monitorSets),
    monitorSets,
    boxes,
    problems: draft.problems,
    compose,
  };
}
