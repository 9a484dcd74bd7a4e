/**
 * Recognises faults that are mirror images: one becomes the other if nodes, or whole groups of a master and its
 * replicas, swap their names, addresses and ports.
 */
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { groupsOf, placementOf } from '../../domain/deployment/placement.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { createRefiner, type Relation } from './colourRefinement.ts';

/** What a fault does to some nodes. A double fault has two parts. */
export interface FaultPart {
  readonly effect: string;
  readonly nodes: readonly string[];
}

/** What else can tell nodes apart, such as clients. */
export interface MirrorContext {
  /** Plain data, in any order. */
  readonly facts: readonly unknown[];
  /** Further names in the facts that can be swapped. */
  readonly names: readonly string[];
}

/** An IPv4 address, a hostname label or a port. An escape of JSON is matched apart, so that it joins none. */
const WORD = /\\.|\d+(?:\.\d+){3}|[\w-]+/g;
const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;
/** These mean something, so they cannot be swapped. */
const RESERVED = /^(?:\d{1,3}|127\..*|0\.0\.0\.0|localhost)$/;

/** Without source positions, and without what matters only to operations, which take no turns. */
const jsonOf = (fact: unknown, ignored: readonly string[] = []): string =>
  JSON.stringify(fact, (key, value) => {
    if (
      key === 'lines' ||
      key === 'lifecycle' ||
      (key === 'at' && typeof value === 'object') ||
      ignored.includes(key)
    )
      return undefined;
    return value instanceof Map || value instanceof Set ? [...value] : value;
  });

const members = (kind: string, groups: Iterable<readonly [unknown, readonly unknown[]]>): unknown[] =>
  [...groups].flatMap(([group, items]) => items.map((item) => [kind, group, item]));

function sentinelFacts({ config: { masters, ...config }, ...node }: SentinelNode): unknown[] {
  return [
    [node, config],
    ...masters.flatMap(({ knownReplicas, knownSentinels, ...master }) => [
      [node.name, master],
      ...[...knownReplicas, ...knownSentinels].map((known) => [node.name, master.name, known]),
    ]),
  ];
}

/** Scripts are compared as text, so this misses one that acts on a part of its hostname. */
function containerFacts(deployment: Deployment, nodes: readonly (RedisNode | SentinelNode)[]): unknown[] {
  const { containerSetup, kubernetes } = deployment;
  if (containerSetup === undefined) return [];
  const texts = nodes.map(({ name }) => {
    const container = containerSetup.containers.find((each) => each.nodes.includes(name));
    const volumeKinds = container?.mounts.map(
      ({ volume }) => containerSetup.volumes.find((each) => each.name === volume)?.kind,
    );
    const placed = podOfNode(deployment, name);
    const services = kubernetes?.services.map(({ pods }) => pods.includes(placed?.pod.name ?? ''));
    const text = jsonOf([container, volumeKinds, placed?.workload.name, services], ['firstStart', 'volume']);
    return { name, owner: placed?.pod ?? container, text };
  });
  // A text that others have too, such as a script with a list of all nodes, describes none of those nodes.
  return texts.map(({ name, owner, text }) => [
    name,
    JSON.parse(
      text.replace(JSON_STRING, (string) =>
        texts.some((other) => other.owner !== owner && other.text.includes(string))
          ? string.replace(WORD, (word) => (word.startsWith('\\') ? '_' : `_${word.replaceAll('.', '_')}`))
          : string,
      ),
    ),
  ]);
}

/** A list whose order has no effect gives one fact for each item. Any other field counts with its order. */
function factsOf(deployment: Deployment): unknown[] {
  const { redis, sentinels, boxes, sites = [], aliases, addresses, wiring, ...others } = deployment;
  const { shared, published, networks, dynamicAddresses = [], ...otherWiring } = wiring;
  return [
    ...redis,
    ...sentinels.flatMap(sentinelFacts),
    ...containerFacts(deployment, [...redis, ...sentinels]),
    ...Object.entries({ boxes, sites, shared }).flatMap(([kind, groups]) => members(kind, groups)),
    ...Object.entries({ aliases, addresses, published, networks }).flatMap(([kind, entries]) =>
      [...entries].map((entry) => [kind, entry]),
    ),
    ...[...dynamicAddresses].flatMap(([network, starts]) => members(`start ${network}`, starts.entries())),
    { ...otherWiring, localhostPorts: null, invented: null },
    {
      ...others,
      name: null,
      notes: null,
      changedSettings: null,
      source: null,
      containerSetup: null,
      kubernetes: null,
    },
  ];
}

/** The facts leave out the order in which pods start, and their probes, hooks and init containers. */
export const hasUncomparedParts = ({ kubernetes }: Deployment): boolean => kubernetes !== undefined;

function namesOf(deployment: Deployment): string[] {
  const { redis, sentinels, aliases, addresses, wiring } = deployment;
  return [
    ...[...redis, ...sentinels].flatMap(({ name, config }) => [name, String(config.port)]),
    ...sentinels.flatMap(({ config }) => [config.myId, ...config.masters.map(({ name }) => name)]),
    ...[aliases, wiring.shared, wiring.published, groupsOf(deployment)].flatMap((each) => [...each.keys()]),
    ...addresses.values(),
    ...(deployment.containerSetup?.containers ?? []).map(({ hostname }) => hostname),
  ];
}

/** The hosts, including the assumed ones. Those change no run, but decide which nodes fail together. */
export function hostContextOf(deployment: Deployment): MirrorContext {
  const { hosts } = placementOf(deployment);
  const facts = hosts.flatMap(({ name, nodes }) => nodes.map((node) => ['host', name, node]));
  return { facts, names: hosts.map(({ name }) => name) };
}

/**
 * Returns a function that gives mirror images the same key.
 * @param distinct nodes that are like no other, such as those with network conditions of their own
 */
export function createMirrorKey(
  deployment: Deployment,
  distinct: readonly string[] = [],
  contexts: readonly MirrorContext[] = [hostContextOf(deployment)],
): (parts: readonly FaultPart[]) => number {
  const swappable = new Set(
    [...namesOf(deployment), ...contexts.flatMap(({ names }) => names)]
      .flatMap((name) => name.toLowerCase().match(WORD) ?? [])
      .filter((word) => !RESERVED.test(word)),
  );
  const relationOf = (fact: unknown, subjects: readonly string[] = []): Relation => {
    const names = [...subjects];
    const text = jsonOf(fact).replace(WORD, (word) => {
      const name = word.toLowerCase();
      if (!swappable.has(name)) return word;
      names.push(`word ${name}`);
      // Sentinel treats addresses and hostnames differently, and only some names are case-sensitive.
      return /^[\d.]+$/.test(word) ? '<number>' : `<${word.replace(/[^A-Z]/g, '')}>`;
    });
    return { text, names };
  };
  const refine = createRefiner([
    ...[...deployment.redis, ...deployment.sentinels].map(({ name }) => relationOf(name, [name])),
    ...[...factsOf(deployment), ...contexts.flatMap(({ facts }) => facts)].map((fact) => relationOf(fact)),
  ]);
  const keyOf = (parts: readonly FaultPart[]): number =>
    refine((name) =>
      name.startsWith('word ')
        ? ''
        : `${distinct.indexOf(name)} ${parts.map(({ effect, nodes }) => (nodes.includes(name) ? effect : ''))}`,
    );
  // Parts with different effects have an order of their own.
  return (parts) =>
    new Set(parts.map(({ effect }) => effect)).size === parts.length
      ? keyOf(parts.toSorted((a, b) => (a.effect < b.effect ? -1 : 1)))
      : Math.min(keyOf(parts), keyOf(parts.toReversed()));
}
