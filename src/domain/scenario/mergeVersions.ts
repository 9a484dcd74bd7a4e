/** Gives one version of a deployment the nodes that only another has, so that one world can hold both. */

import { machineOf } from '../deployment/addressResolution.ts';
import { type Deployment, type NodeGroups, nodeNamesOf, type Wiring } from '../deployment/deployment.ts';
import type { ContainerSetup } from '../deployment/platforms/containerSetup.ts';
import { mergePods } from './nextVersion.ts';

/** Takes the name of a node or of its machine. */
type IsExtra = (name: string) => boolean;

/** The nodes of `deployment` that `other` lacks. */
export function nodesOnlyIn(deployment: Deployment, other: Deployment): string[] {
  return nodeNamesOf(deployment).filter((name) => !nodeNamesOf(other).includes(name));
}

function mergeMaps<Key, Value>(
  own: ReadonlyMap<Key, Value>,
  other: ReadonlyMap<Key, Value>,
  isWanted: (key: Key, value: Value) => boolean,
): Map<Key, Value> {
  return new Map([...own, ...[...other].filter(([key, value]) => !own.has(key) && isWanted(key, value))]);
}

function mergeGroups(own: NodeGroups, other: NodeGroups | undefined, isExtra: IsExtra): NodeGroups {
  const merged = new Map(own);
  for (const [name, nodes] of other ?? [])
    if (nodes.some(isExtra)) merged.set(name, [...(own.get(name) ?? []), ...nodes.filter(isExtra)]);
  return merged;
}

function mergeWiring(own: Wiring, other: Wiring, isExtra: IsExtra): Wiring {
  const dynamicAddresses = new Map(own.dynamicAddresses);
  for (const [network, order] of other.dynamicAddresses ?? []) {
    const nodes = order.flat().filter(isExtra);
    if (nodes.length > 0) dynamicAddresses.set(network, [...(dynamicAddresses.get(network) ?? []), nodes]);
  }
  return {
    ...own,
    shared: mergeGroups(own.shared, other.shared, isExtra),
    published: mergeMaps(own.published, other.published, (_, node) => isExtra(node)),
    networks: mergeMaps(own.networks, other.networks, isExtra),
    ...(dynamicAddresses.size > 0 && { dynamicAddresses }),
  };
}

function mergeContainers(
  own: ContainerSetup | undefined,
  other: ContainerSetup,
  isExtra: IsExtra,
): ContainerSetup {
  const { containers = [], volumes = [] } = own ?? {};
  const extra = other.containers.filter(({ machine, nodes }) => isExtra(machine) || nodes.some(isExtra));
  const mounted = new Set(extra.flatMap(({ mounts }) => mounts.map(({ volume }) => volume)));
  for (const { name } of volumes) mounted.delete(name);
  return {
    containers: [...containers, ...extra],
    volumes: [...volumes, ...other.volumes.filter(({ name }) => mounted.has(name))],
  };
}

/** The further nodes come last, so the others keep their assumed hosts. */
export function withNodesOf(own: Deployment, other: Deployment): Deployment {
  const nodes = nodesOnlyIn(other, own);
  if (nodes.length === 0) return own;
  const names = new Set(nodes.flatMap((node) => [node, machineOf(node, other.wiring)]));
  for (const { name } of [...own.redis, ...own.sentinels]) names.delete(machineOf(name, other.wiring));
  const isExtra: IsExtra = (name) => names.has(name);
  const taken = new Set(own.addresses.values());
  return {
    ...own,
    redis: [...own.redis, ...other.redis.filter(({ name }) => isExtra(name))],
    sentinels: [...own.sentinels, ...other.sentinels.filter(({ name }) => isExtra(name))],
    boxes: mergeGroups(own.boxes, other.boxes, isExtra),
    ...(own.sites && { sites: mergeGroups(own.sites, other.sites, isExtra) }),
    aliases: mergeMaps(own.aliases, other.aliases, (_, node) => isExtra(node)),
    addresses: mergeMaps(
      own.addresses,
      other.addresses,
      (node, address) => isExtra(node) && !taken.has(address),
    ),
    wiring: mergeWiring(own.wiring, other.wiring, isExtra),
    ...(other.containerSetup && {
      containerSetup: mergeContainers(own.containerSetup, other.containerSetup, isExtra),
    }),
    ...mergePods(own, other, isExtra),
  };
}
