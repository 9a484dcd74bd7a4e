/** Reads and writes the `containers:` and `server:` sections of a scenario's topology. */

import type { Told } from '../../../models/redis/spec.ts';
import type { ComposeLifecycle, RestartPolicy, ServerResources } from '../../domain/deployment/deployment.ts';
import {
  DEFAULT_STOP_GRACE_MS,
  type Deployment,
  type FileMount,
  type RedisNode,
  type SentinelNode,
} from '../../domain/deployment/deployment.ts';
import { readNodeNames } from '../../domain/deployment/hostGroups.ts';
import {
  parseServerName,
  type ServerVersion,
  serverName,
} from '../../domain/deployment/versions/serverVersion.ts';
import { parseSize } from '../../domain/scenario/byteRates.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, childText, entriesOf, itemsOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText, parseDuration } from '../../util/text/durations.ts';

/** The properties of a node that are not part of its Redis configuration. */
export type ContainerSettings = Pick<
  RedisNode | SentinelNode,
  'configFile' | 'server' | 'stopGraceMs' | 'neverStarts' | 'lifecycle'
> &
  Pick<RedisNode, 'told' | 'addedModules'> &
  ServerResources;

const LIMIT_KEYS = ['memoryLimit', 'diskLimit', 'ephemeralLimit'] as const;

const DEFAULT_SETTINGS: ContainerSettings = { configFile: 'writable', stopGraceMs: DEFAULT_STOP_GRACE_MS };

function readResources(node: YamlNode): ServerResources {
  const dataFolder = childText(node, 'dataFolder') as ServerResources['dataFolder'];
  const limits = LIMIT_KEYS.flatMap((key) => {
    const value = child(node, key);
    return value?.kind === 'scalar' ? [[key, { bytes: parseSize(String(value.value))!, at: value.at }]] : [];
  });
  const [name = 'no', retries = 0] = childText(node, 'restart')?.split(':') ?? [];
  const restart = { name, retriesMax: Number(retries) } as RestartPolicy;
  return {
    ...Object.fromEntries(limits),
    ...(dataFolder && { dataFolder }),
    ...(name !== 'no' && { restart }),
  };
}

function resourcesValue({ dataFolder, restart, ...node }: ServerResources): Record<string, unknown> {
  const limits = LIMIT_KEYS.flatMap((key) => (node[key] ? [[key, node[key].bytes]] : []));
  return {
    ...Object.fromEntries(limits),
    ...(dataFolder && { dataFolder }),
    ...(restart && {
      restart:
        restart.name === 'on-failure' && restart.retriesMax > 0
          ? `on-failure:${restart.retriesMax}`
          : restart.name,
    }),
  };
}

function readContainer(node: YamlNode): ContainerSettings {
  const image = childText(node, 'image');
  const grace = childText(node, 'stopGrace');
  const told = childText(node, 'told') as Told | undefined;
  const modules = child(node, 'addedModules');
  const lifecycle = child(node, 'lifecycle');
  return {
    configFile: (childText(node, 'configFile') as FileMount | undefined) ?? DEFAULT_SETTINGS.configFile,
    stopGraceMs: grace === undefined ? DEFAULT_SETTINGS.stopGraceMs : parseDuration(grace)! / 1000,
    ...(image === undefined ? {} : { server: parseServerName(image)! }),
    ...(told === undefined ? {} : { told }),
    ...readResources(node),
    ...(lifecycle && { lifecycle: toPlain(lifecycle) as ComposeLifecycle }),
    ...(modules && { addedModules: toPlain(modules) as string[] }),
    ...(child(node, 'neverStarts') && { neverStarts: true }),
  };
}

/** Reads `server:`, which is one version for all nodes or a mapping from nodes to versions. */
function readServers(
  node: YamlNode | undefined,
  names: readonly string[],
  problems: Problems,
): ReadonlyMap<string, ServerVersion> {
  if (node?.kind === 'scalar') return new Map(names.map((name) => [name, parseServerName(node.text)!]));
  for (const [name, { keyAt }] of entriesOf(node))
    if (!names.includes(name))
      addError(problems, keyAt, `unknown node ${name}`, {
        shown: name,
        expected: `one of ${names.join(', ')}`,
        hint: typoSuggestion(name, names),
      });
  return new Map(
    entriesOf(node).map(([name, { value }]) => [name, parseServerName(String(toPlain(value)))!]),
  );
}

/** Reads both sections of a topology and returns a lookup from node name to its settings. */
export function readContainers(
  topology: YamlNode,
  names: readonly string[],
  problems: Problems,
): (name: string) => ContainerSettings {
  const servers = readServers(child(topology, 'server'), names, problems);
  const known = new Map<string, ContainerSettings>();
  for (const item of itemsOf(child(topology, 'containers'))) {
    const container = readContainer(item);
    for (const name of readNodeNames(child(item, 'nodes')!, names, problems)) known.set(name, container);
  }
  return (name) => {
    const server = servers.get(name);
    return { ...(server === undefined ? {} : { server }), ...(known.get(name) ?? DEFAULT_SETTINGS) };
  };
}

/** Whether the nodes are containers, or have settings that only the `containers:` section can give. */
function needsContainers({ redis, sentinels, containers }: Deployment): boolean {
  const isSpecial = ({ configFile, stopGraceMs, neverStarts }: RedisNode | SentinelNode) =>
    neverStarts || configFile !== DEFAULT_SETTINGS.configFile || stopGraceMs !== DEFAULT_SETTINGS.stopGraceMs;
  return containers || [...redis, ...sentinels].some(isSpecial);
}

/** The value of `server:`. Undefined if no node has a version, or `containers:` gives them. */
export function serverValue(deployment: Deployment): string | Record<string, string> | undefined {
  const nodes = [...deployment.redis, ...deployment.sentinels];
  const named = nodes.flatMap(({ name, server }) =>
    server === undefined ? [] : [[name, serverName(server)] as const],
  );
  if (named.length === 0 || needsContainers(deployment)) return undefined;
  const first = named[0]![1];
  const isUniform = named.length === nodes.length && named.every(([, each]) => each === first);
  return isUniform ? first : Object.fromEntries(named);
}

/**
 * The section as plain data, grouping nodes with equal settings. Undefined if the nodes are not containers
 * and all have the defaults.
 */
export function containersValue(deployment: Deployment): Record<string, unknown>[] | undefined {
  if (!needsContainers(deployment)) return undefined;
  const { redis, sentinels } = deployment;
  const groups = new Map<string, { readonly nodes: string[] }>();
  for (const node of [...redis, ...sentinels]) {
    const { name, server, configFile, stopGraceMs, neverStarts } = node;
    const settings = {
      ...(server === undefined ? {} : { image: serverName(server) }),
      ...(configFile === DEFAULT_SETTINGS.configFile ? {} : { configFile }),
      ...(stopGraceMs === DEFAULT_SETTINGS.stopGraceMs
        ? {}
        : { stopGrace: durationText(stopGraceMs * 1000) }),
      ...(node.kind === 'redis' && node.told !== undefined ? { told: node.told } : {}),
      ...(node.kind === 'redis' && node.addedModules && { addedModules: node.addedModules }),
      ...(node.kind === 'redis' && resourcesValue(node)),
      ...(neverStarts && { neverStarts }),
      ...(node.lifecycle && { lifecycle: node.lifecycle }),
    };
    const key = JSON.stringify(settings);
    const group = groups.get(key) ?? { nodes: [], ...settings };
    groups.set(key, group);
    group.nodes.push(name);
  }
  return [...groups.values()];
}
