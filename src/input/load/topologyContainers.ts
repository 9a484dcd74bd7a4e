/** Reads and writes the `containers:` section of a scenario's topology. */
import type { Told } from '../../../models/redis/spec.ts';
import {
  DEFAULT_STOP_GRACE_MS,
  type Deployment,
  type FileMount,
  type RedisNode,
  type SentinelNode,
} from '../../domain/deployment/deployment.ts';
import { readNodeNames } from '../../domain/deployment/hostGroups.ts';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText, parseDuration } from '../../util/text/durations.ts';

/** The properties of a node that are not part of its Redis configuration. */
export type ContainerSettings = Pick<RedisNode | SentinelNode, 'configFile' | 'server' | 'stopGraceMs'> &
  Pick<RedisNode, 'told'>;

const DEFAULT_SETTINGS: ContainerSettings = { configFile: 'writable', stopGraceMs: DEFAULT_STOP_GRACE_MS };

/** Parses an image such as `redis:7.2` or `valkey`. The schema has already validated it. */
function serverOf(image: string): ServerVersion {
  const [product, version] = image.split(':');
  return { product: product as ServerVersion['product'], version: version?.split('.').map(Number) ?? [] };
}

const imageOf = ({ product, version }: ServerVersion) =>
  version.length === 0 ? product : `${product}:${version.join('.')}`;

function readContainer(node: YamlNode): ContainerSettings {
  const image = childText(node, 'image');
  const grace = childText(node, 'stopGrace');
  const told = childText(node, 'told') as Told | undefined;
  return {
    configFile: (childText(node, 'configFile') as FileMount | undefined) ?? DEFAULT_SETTINGS.configFile,
    stopGraceMs: grace === undefined ? DEFAULT_SETTINGS.stopGraceMs : parseDuration(grace)! / 1000,
    ...(image === undefined ? {} : { server: serverOf(image) }),
    ...(told === undefined ? {} : { told }),
  };
}

/** Reads the section and returns a lookup from node name to its settings. */
export function readContainers(
  node: YamlNode | undefined,
  names: readonly string[],
  problems: Problems,
): (name: string) => ContainerSettings {
  const known = new Map<string, ContainerSettings>();
  for (const item of node === undefined ? [] : itemsOf(node)) {
    const container = readContainer(item);
    for (const name of readNodeNames(child(item, 'nodes')!, names, problems)) known.set(name, container);
  }
  return (name) => known.get(name) ?? DEFAULT_SETTINGS;
}

/** Whether a node has the settings that apply when a topology has no `containers:` section. */
function hasDefaultSettings({ configFile, stopGraceMs, server }: RedisNode | SentinelNode): boolean {
  return (
    configFile === DEFAULT_SETTINGS.configFile &&
    stopGraceMs === DEFAULT_SETTINGS.stopGraceMs &&
    server === undefined
  );
}

/**
 * The section as plain data, grouping nodes with equal settings. Undefined if the nodes are not containers
 * and all have the defaults.
 */
export function containersValue({
  redis,
  sentinels,
  containers,
}: Deployment): Record<string, unknown>[] | undefined {
  if (!containers && [...redis, ...sentinels].every(hasDefaultSettings)) return undefined;
  const groups = new Map<string, { readonly nodes: string[] }>();
  for (const node of [...redis, ...sentinels]) {
    const { name, server, configFile, stopGraceMs } = node;
    const settings = {
      ...(server === undefined ? {} : { image: imageOf(server) }),
      ...(configFile === DEFAULT_SETTINGS.configFile ? {} : { configFile }),
      ...(stopGraceMs === DEFAULT_SETTINGS.stopGraceMs
        ? {}
        : { stopGrace: durationText(stopGraceMs * 1000) }),
      ...(node.kind === 'redis' && node.told !== undefined ? { told: node.told } : {}),
    };
    const key = JSON.stringify(settings);
    const group = groups.get(key) ?? { nodes: [], ...settings };
    groups.set(key, group);
    group.nodes.push(name);
  }
  return [...groups.values()];
}
