/** How nodes reach each other, as a topology writes it: `wiring:`. */
import { readNodes } from '../../domain/deployment/boxes.ts';
import { type Deployment, FLAT, type Wiring } from '../../domain/deployment/deployment.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { child, childText, type YamlNode } from '../../util/parsing/yamlTree.ts';

/** What a deployment knows of its network. */
export type Wired = Pick<Deployment, 'wiring' | 'aliases' | 'addresses'>;

function mapOf<Value>(node: YamlNode | undefined, read: (value: YamlNode) => Value): Map<string, Value> {
  const entries = node?.kind === 'mapping' ? [...node.entries] : [];
  return new Map(entries.map(([key, { value }]) => [key, read(value)]));
}

/** Network → nodes, as written, and node → networks. */
function turned(groups: ReadonlyMap<string, readonly string[]>): Map<string, readonly string[]> {
  const result = new Map<string, readonly string[]>();
  for (const [group, members] of groups)
    for (const member of members) result.set(member, [...(result.get(member) ?? []), group]);
  return result;
}

export function readWiring(node: YamlNode | undefined, names: readonly string[], problems: Problems): Wired {
  const nodes = (value: YamlNode) => readNodes(value, names, problems);
  const one = (value: YamlNode) => nodes(value)[0] ?? '';
  const wiring: Wiring = {
    shared: mapOf(child(node, 'machines'), nodes),
    published: mapOf(child(node, 'published'), one),
    gateway: childText(node, 'gateway') ?? FLAT.gateway,
    networks: turned(mapOf(child(node, 'networks'), nodes)),
  };
  return {
    wiring,
    aliases: mapOf(child(node, 'aliases'), one),
    addresses: mapOf(child(node, 'addresses'), (value) => (value.kind === 'scalar' ? value.text : '')),
  };
}

/** Leaves out what is as usual; undefined: all of it is. */
export function wiringValue({ wiring, aliases, addresses }: Wired): Record<string, unknown> | undefined {
  const { shared, published, gateway, networks } = wiring;
  // Who is on no network is alone on one.
  const attached = new Map([...networks].map(([node, own]) => [node, own.length === 0 ? [node] : own]));
  const maps = { machines: shared, published, networks: turned(attached), aliases, addresses };
  const given = Object.entries(maps).filter(([, map]) => map.size > 0);
  if (gateway === FLAT.gateway && given.length === 0) return undefined;
  const value = Object.fromEntries(given.map(([key, map]) => [key, Object.fromEntries(map)]));
  return gateway === FLAT.gateway ? value : { ...value, gateway };
}
