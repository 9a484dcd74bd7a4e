/** Reads and writes the `wiring:` section of a topology, which describes how nodes reach each other. */

import { type Deployment, FLAT_NETWORK, type Wiring } from '../../domain/deployment/deployment.ts';
import { readNodeNames } from '../../domain/deployment/hostGroups.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, itemsOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';

/** The network-related fields of a deployment. */
export type NetworkSettings = Pick<Deployment, 'wiring' | 'aliases' | 'addresses'>;

function mapOf<Value>(node: YamlNode | undefined, read: (value: YamlNode) => Value): Map<string, Value> {
  const entries = node?.kind === 'mapping' ? [...node.entries] : [];
  return new Map(entries.map(([key, { value }]) => [key, read(value)]));
}

/** Inverts a multimap, converting between nodes by network and networks by node. */
function invert(groups: ReadonlyMap<string, readonly string[]>): Map<string, readonly string[]> {
  const result = new Map<string, readonly string[]>();
  for (const [group, members] of groups)
    for (const member of members) result.set(member, [...(result.get(member) ?? []), group]);
  return result;
}

export function readWiring(
  node: YamlNode | undefined,
  names: readonly string[],
  problems: Problems,
): NetworkSettings {
  const nodes = (value: YamlNode) => readNodeNames(value, names, problems);
  const one = (value: YamlNode) => nodes(value)[0] ?? '';
  const publishedTls = child(node, 'publishedTls');
  const dynamicAddresses = mapOf(child(node, 'dynamicAddresses'), (value) => itemsOf(value).map(nodes));
  const wiring: Wiring = {
    shared: mapOf(child(node, 'machines'), nodes),
    published: mapOf(child(node, 'published'), one),
    ...(publishedTls && { publishedTls: toPlain(publishedTls) as string[] }),
    gateway: childText(node, 'gateway') ?? FLAT_NETWORK.gateway,
    networks: invert(mapOf(child(node, 'networks'), nodes)),
    ...(dynamicAddresses.size > 0 && { dynamicAddresses }),
  };
  return {
    wiring,
    aliases: mapOf(child(node, 'aliases'), one),
    addresses: mapOf(child(node, 'addresses'), (value) => (value.kind === 'scalar' ? value.text : '')),
  };
}

/** The section as plain data, without default values. Undefined if everything has its default. */
export function wiringValue({
  wiring,
  aliases,
  addresses,
  redis,
  sentinels,
}: Deployment): Record<string, unknown> | undefined {
  const { shared, published, publishedTls, gateway, networks } = wiring;
  // The section lists nodes by network, so a node without any network is written as the only member of a
  // network named after it.
  const attached = new Map([...networks].map(([node, names]) => [node, names.length === 0 ? [node] : names]));
  const exists = (node: string) => [...redis, ...sentinels].some(({ name }) => name === node);
  const dynamicAddresses = new Map(
    [...(wiring.dynamicAddresses ?? [])].map(([network, order]) => [
      network,
      order.map((nodes) => nodes.filter(exists)).filter((nodes) => nodes.length > 0),
    ]),
  );
  const maps = {
    machines: shared,
    published,
    networks: invert(attached),
    aliases,
    addresses,
    dynamicAddresses,
  };
  const given = Object.entries(maps).filter(([, map]) => map.size > 0);
  if (gateway === FLAT_NETWORK.gateway && given.length === 0) return undefined;
  const value = Object.fromEntries(given.map(([key, map]) => [key, Object.fromEntries(map)]));
  return {
    ...value,
    ...(publishedTls && { publishedTls }),
    ...(gateway !== FLAT_NETWORK.gateway && { gateway }),
  };
}
