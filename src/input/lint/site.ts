/** What rules look at: the nodes of a deployment, who watches whom, and the containers that they run in. */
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

/** A Sentinel, and one master that it watches. */
export interface Watcher {
  readonly sentinel: SentinelDraft;
  readonly master: MonitoredMaster;
  /** Its `monitor` line. */
  readonly at: Position;
}

/** All Sentinels that watch a master of this name. */
export interface Watch {
  readonly name: string;
  readonly watchers: readonly [Watcher, ...Watcher[]];
}

/** A master with all that follow it, directly or not. */
export interface Group {
  readonly master: RedisDraft;
  readonly replicas: readonly RedisDraft[];
  readonly watchers: readonly Watcher[];
}

/** The project of Docker Compose that the nodes belong to. */
export interface Compose {
  readonly project: ComposeProject;
  readonly origins: ReadonlyMap<string, Origin>;
  /** Containers that are meant to have a server or a Sentinel, and do not get that far. */
  readonly failed: readonly string[];
  /** The files that Compose reads, those of variables too. */
  readonly files: readonly string[];
}

export interface LintContext {
  readonly draft: DeploymentDraft;
  readonly groups: readonly Group[];
  readonly watches: readonly Watch[];
  /** Machines, as their owner names them. */
  readonly boxes: Deployment['boxes'];
  /** What the readers of the files say. */
  readonly problems: readonly Diagnostic[];
  readonly compose: Compose | null;
}

/** Services that are meant to run servers, or Sentinels, of which nothing is known but that. */
export function failedOf({ compose }: LintContext, kind: 'redis' | 'sentinel'): readonly ComposeService[] {
  const isSentinel = (service: ComposeService) =>
    /sentinel/i.test([service.name, service.image, ...ownWords(service)].join(' '));
  return (compose?.project.services ?? []).filter(
    (service) => compose!.failed.includes(service.name) && isSentinel(service) === (kind === 'sentinel'),
  );
}

/** Whether all are known that are meant to be there: only then they can be counted. */
export function isWhole(site: LintContext, kind: 'redis' | 'sentinel'): boolean {
  return failedOf(site, kind).length === 0;
}

/** Whether an empty variable has cut a line of its configuration short: nobody knows what would stand there. */
export function isCutShort(
  { compose, problems }: LintContext,
  { node }: RedisDraft | SentinelDraft,
): boolean {
  const service = compose?.origins.get(node.name)?.place.service;
  const unset = service === undefined ? '' : unsetHint(service);
  return unset !== '' && problems.some(({ hint }) => hint === unset);
}

export function nameOf({ node }: RedisDraft | SentinelDraft): string {
  return node.name;
}

/** Where a directive is set, else where the node is. */
export function lineOf(
  { node, places }: RedisDraft | SentinelDraft,
  ...directives: readonly string[]
): Position {
  const name = directives.find((directive) => places.has(directive));
  return name === undefined ? node.at : places.get(name)!.at;
}

/** Where a value of a master is set, else the line that names the master. */
export function settingOf({ sentinel, master, at }: Watcher, directive: string): Position {
  return sentinel.places.get(`${directive} ${master.name}`)?.at ?? at;
}

export function serversOf({ master, replicas }: Group): readonly RedisDraft[] {
  return [master, ...replicas];
}

/** Whom it watches. */
export function groupOf({ groups }: LintContext, watcher: Watcher): Group | undefined {
  return groups.find(({ watchers }) => watchers.includes(watcher));
}

/** The group that a server belongs to. */
export function groupWith({ groups }: LintContext, server: RedisDraft): Group | undefined {
  return groups.find((group) => serversOf(group).includes(server));
}

/** The host as its line has it: `extra_hosts` may make an address of it. */
export function writtenHost({ sentinel, master }: Watcher): string {
  return sentinel.places.get(master.name)?.words[3]?.text ?? master.host;
}

function watchesOf({ sentinels }: DeploymentDraft): readonly Watch[] {
  const watches = new Map<string, [Watcher, ...Watcher[]]>();
  for (const sentinel of sentinels) {
    for (const master of sentinel.node.config.masters) {
      const watcher = { sentinel, master, at: sentinel.places.get(master.name)?.at ?? sentinel.node.at };
      const others = watches.get(master.name);
      if (others === undefined) watches.set(master.name, [watcher]);
      else others.push(watcher);
    }
  }
  return [...watches].map(([name, watchers]) => ({ name, watchers }));
}

/** By their own files, and by what Sentinels are told of replicas. */
function followsOf(draft: DeploymentDraft): Follows {
  const follows = new Map<string, string>();
  const add = (replica: string | null | undefined, master: string | undefined) => {
    if (replica != null && master !== undefined && replica !== master) follows.set(replica, master);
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
  return follows;
}

function rootOf(node: string, follows: Follows): string {
  const master = follows.get(node);
  return master === undefined || circleFrom(node, follows).length > 0 ? node : rootOf(master, follows);
}

function groupsOf(draft: DeploymentDraft, watches: readonly Watch[]): readonly Group[] {
  const follows = followsOf(draft);
  const watchers = watches.flatMap((watch) => watch.watchers);
  const seen = watchers.map((watcher) => {
    const name = redisAt(draft, watcher.master, watcher.sentinel.node.name)?.node.name;
    return { watcher, root: name === undefined ? null : rootOf(name, follows) };
  });
  const watched = new Set(seen.flatMap(({ root }) => root ?? []));
  const aside = unwatchedGroups(draft, follows, watched).flat();
  const masters = draft.redis.filter((each) => !aside.includes(each) && !follows.has(each.node.name));
  return masters.map((master) => ({
    master,
    replicas: draft.redis.filter(
      (each) => each !== master && rootOf(each.node.name, follows) === master.node.name,
    ),
    watchers: seen.filter(({ root }) => root === master.node.name).map(({ watcher }) => watcher),
  }));
}

export function siteOf(
  draft: DeploymentDraft,
  boxes: Deployment['boxes'],
  compose: Compose | null,
): LintContext {
  const watches = watchesOf(draft);
  return { draft, groups: groupsOf(draft, watches), watches, boxes, problems: draft.problems, compose };
}
