/** What a topology says of the containers that its nodes are: `containers:`. */
import type { Told } from '../../../models/redis/spec.ts';
import { readNodes } from '../../domain/deployment/boxes.ts';
import {
  DEFAULT_STOP_GRACE_MS,
  type Deployment,
  type FileMount,
  type RedisNode,
  type SentinelNode,
} from '../../domain/deployment/deployment.ts';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText, parseDuration } from '../../util/text/durations.ts';

/** What is known of a node beside its configuration. */
export type Container = Pick<RedisNode | SentinelNode, 'configFile' | 'server' | 'stopGraceMs'> &
  Pick<RedisNode, 'told'>;

const USUAL: Container = { configFile: 'writable', stopGraceMs: DEFAULT_STOP_GRACE_MS };

/** `redis:7.2`, `valkey`: checked by the schema. */
function serverOf(image: string): ServerVersion {
  const [product, version] = image.split(':');
  return { product: product as ServerVersion['product'], version: version?.split('.').map(Number) ?? [] };
}

const imageOf = ({ product, version }: ServerVersion) =>
  version.length === 0 ? product : `${product}:${version.join('.')}`;

function readContainer(node: YamlNode): Container {
  const image = childText(node, 'image');
  const grace = childText(node, 'stopGrace');
  const told = childText(node, 'told') as Told | undefined;
  return {
    configFile: (childText(node, 'configFile') as FileMount | undefined) ?? USUAL.configFile,
    stopGraceMs: grace === undefined ? USUAL.stopGraceMs : parseDuration(grace)! / 1000,
    ...(image === undefined ? {} : { server: serverOf(image) }),
    ...(told === undefined ? {} : { told }),
  };
}

/** Tells what is known of a node by its name. */
export function readContainers(
  node: YamlNode | undefined,
  names: readonly string[],
  problems: Problems,
): (name: string) => Container {
  const known = new Map<string, Container>();
  for (const item of node === undefined ? [] : itemsOf(node)) {
    const container = readContainer(item);
    for (const name of readNodes(child(item, 'nodes')!, names, problems)) known.set(name, container);
  }
  return (name) => known.get(name) ?? USUAL;
}

/** Whether all there is to say of a node is what a topology without containers means. */
function isUsual({ configFile, stopGraceMs, server }: RedisNode | SentinelNode): boolean {
  return configFile === USUAL.configFile && stopGraceMs === USUAL.stopGraceMs && server === undefined;
}

/** Nodes with the same containers stand together; undefined: they are no containers. */
export function containersValue({
  redis,
  sentinels,
  containers,
}: Deployment): Record<string, unknown>[] | undefined {
  if (!containers && [...redis, ...sentinels].every(isUsual)) return undefined;
  const groups = new Map<string, { readonly nodes: string[] }>();
  for (const node of [...redis, ...sentinels]) {
    const { name, server, configFile, stopGraceMs } = node;
    const own = {
      ...(server === undefined ? {} : { image: imageOf(server) }),
      ...(configFile === USUAL.configFile ? {} : { configFile }),
      ...(stopGraceMs === USUAL.stopGraceMs ? {} : { stopGrace: durationText(stopGraceMs * 1000) }),
      ...(node.kind === 'redis' && node.told !== undefined ? { told: node.told } : {}),
    };
    const key = JSON.stringify(own);
    const group = groups.get(key) ?? { nodes: [], ...own };
    groups.set(key, group);
    group.nodes.push(name);
  }
  return [...groups.values()];
}
