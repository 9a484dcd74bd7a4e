/**
 * A deployment that is parsed but not yet validated: its nodes, with the configuration lines that define
 * them.
 */

import type { HostPort } from '../../../models/network/address.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import type { LiveSnapshot } from '../liveState/snapshot.ts';
import { resolveNode } from './addressResolution.ts';
import type { AllowedRule } from './allowedRules.ts';
import type { ApplicationWiring } from './applicationWiring.ts';
import type { ChartRelease } from './chartRelease.ts';
import type { ConfLine } from './config/confFile.ts';
import type { DirectiveLines } from './config/redisConf.ts';
import type { SentinelDirectiveLines } from './config/sentinelConf.ts';
import type {
  Deployment,
  DirectivePositions,
  RedisNode,
  RunConditions,
  SentinelNode,
  Wiring,
} from './deployment.ts';
import type { ProxyFrontend } from './platforms/proxy.ts';

export interface RedisDraft {
  readonly node: RedisNode;
  /** The configuration line that set each directive. */
  readonly places: DirectiveLines;
}

export interface SentinelDraft {
  readonly node: SentinelNode;
  /** The configuration line that set each directive. */
  readonly places: SentinelDirectiveLines;
}

export type NodeDraft = RedisDraft | SentinelDraft;

/** A task of Ansible on the files, package or service of a node, with its arguments rendered for one host. */
export interface RenderedTask {
  readonly host: string;
  readonly at: Position;
  readonly subject: string;
  readonly digest: string;
  /** Covers only what no run shows. */
  readonly effectDigest: string;
}

export interface DeploymentDraft
  extends Pick<Deployment, 'containerSetup' | 'guesses' | 'kubernetes' | 'sites' | 'siteLatencyUs'> {
  readonly file: string;
  readonly redis: readonly RedisDraft[];
  readonly sentinels: readonly SentinelDraft[];
  readonly aliases: ReadonlyMap<string, string>;
  readonly addresses: ReadonlyMap<string, string>;
  readonly wiring: Wiring;
  /** Nodes whose configuration cannot be read, so that their ports are unknown. */
  readonly unread?: readonly string[];
  /** Hostnames that a pod's DNS does not know, by `NODE HOST`, each with the reason and a fix. */
  readonly unknownNames?: ReadonlyMap<string, { readonly why: string; readonly hint: string }>;
  /** Only set if the files were made from a running cluster. */
  readonly snapshot?: LiveSnapshot;
  readonly proxies?: readonly ProxyFrontend[];
  /** Set if the pods were made from the values of this Bitnami chart. */
  readonly chart?: 'redis' | 'valkey';
  /** The values of that chart, with their defaults. */
  readonly chartValues?: YamlNode;
  /** All objects of the manifests. */
  readonly objects?: readonly (Readonly<Record<'kind' | 'name' | 'namespace', string>> & {
    readonly root: YamlNode;
    readonly at: Position;
  })[];
  readonly hasChartTls?: true;
  /** Set if the positions are those of templates, which no fix edits. */
  readonly renderedBy?: 'Helm' | 'Ansible';
  readonly renderedTasks?: readonly RenderedTask[];
  /** Set for a chart that Helm has rendered. */
  readonly release?: ChartRelease;
  /** For each source of a password that has a stand-in, the first line that uses it. */
  readonly unknownPasswords?: ReadonlyMap<string, Position>;
  /** Where the user's files set a value of that chart, such as `sentinel.quorum`. */
  readonly findChartValue?: (key: string) => Position | undefined;
  /** Set if the nodes are defined in a scenario. */
  readonly isTopology?: true;
  /** Those of manifests. */
  readonly applications?: readonly ApplicationWiring[];
  /** Set if a file was rejected as a whole, so that there are no nodes. */
  readonly isRejected?: true;
  readonly allowed?: readonly AllowedRule[];
  readonly require?: Deployment['require'];
  readonly problems: Problems;
  readonly conditions?: RunConditions;
}

/** The name of the node that the node `from` reaches at a host and port. Null if there is none. */
export function findNodeName(
  draft: DeploymentDraft,
  endpoint: HostPort,
  from: string,
  needsPort = false,
): string | null {
  if (draft.unknownNames?.has(`${from} ${endpoint.host}`)) return null;
  const nodes = [...draft.redis, ...draft.sentinels].map(({ node }) => node);
  return resolveNode(endpoint, from, nodes, draft, needsPort);
}

/** The server behind a `known-replica` line. A saved address can be stale, so a server must listen on its port. */
export function findKnownReplica(draft: DeploymentDraft, known: HostPort, sentinel: string): string | null {
  return findNodeName(draft, known, sentinel, true);
}

/** The Redis server that the node `from` reaches at a host and port. */
export function findRedisDraft(
  draft: DeploymentDraft,
  endpoint: HostPort,
  from: string,
): RedisDraft | undefined {
  const name = findNodeName(draft, endpoint, from);
  return draft.redis.find(({ node }) => node.name === name);
}

/** Matches a short container id, which Docker resolves as a hostname but users do not write. */
const CONTAINER_ID = /^[0-9a-f]{12}$/;

/** Server names and aliases to suggest for a mistyped hostname. Omits the aliases that Docker generates. */
export function serverNames(draft: DeploymentDraft): readonly string[] {
  const names = draft.redis.map(({ node }) => node.name);
  const others = [...draft.aliases].filter(
    ([alias, node]) => names.includes(node) && !alias.includes(node) && !CONTAINER_ID.test(alias),
  );
  return [...names, ...others.map(([alias]) => alias)];
}

export function directivePositionsOf(places: ReadonlyMap<string, ConfLine>): DirectivePositions {
  return new Map([...places].map(([name, { at }]) => [name, at]));
}

/** The files that define the nodes or hold their directives. */
export const filesOfNodes = (nodes: readonly (RedisDraft | SentinelDraft)[]): string[] =>
  nodes.flatMap(({ node, places }) => [node, ...places.values()].map(({ at }) => at.file));
