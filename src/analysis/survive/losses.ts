/** What a cluster can lose, alone and in twos: processes, machines, the way between two machines, whole data centres. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { onlyWith } from '../../domain/deployment/nodeChanges.ts';
import { type FaultInjection, injectionsOf } from '../../experiment/faults/injections.ts';
import { type Machine, machinesOf, placed } from '../../experiment/faults/machines.ts';
import { type Group, groupsOf } from '../../simulation/run/groups.ts';

export type PartKind = 'process' | 'machine' | 'link' | 'site';

/** `crash`: it is gone. `silence`: it hangs, or nothing reaches it; the only form in which a link is lost. */
export type Form = 'crash' | 'silence';

export interface Part {
  readonly kind: PartKind;
  /** As it is called where no other is like it. */
  readonly name: string;
  /** What is lost; of a link its two ends. */
  readonly ends: readonly Machine[];
}

export interface Loss {
  /** One, or two that are lost at the same instant. */
  readonly parts: readonly Part[];
  readonly form: Form;
}

export interface Ground {
  /** Each of its boxes is one machine. */
  readonly deployment: Deployment;
  /** What the deployment calls its boxes, by what is in them. */
  readonly names: ReadonlyMap<string, string>;
  /** Boxes that hold other boxes: racks, data centres. */
  readonly sites: readonly Machine[];
}

const contentOf = (nodes: readonly string[]) => [...nodes].sort().join(' ');

const holds = (outer: readonly string[], inner: readonly string[]) =>
  outer.length > inner.length && inner.every((name) => outer.includes(name));

/** One master with its replicas and its Sentinels, as if they watched nobody else. */
function onlyGroup(deployment: Deployment, { name: watched, servers, sentinels }: Group): Deployment {
  return onlyWith(deployment, {
    redis: deployment.redis.filter(({ name }) => servers.includes(name)),
    sentinels: deployment.sentinels
      .filter(({ name }) => sentinels.includes(name))
      .map((node) => {
        const masters = node.config.masters.filter(({ name }) => name === watched);
        return { ...node, config: { ...node.config, masters } };
      }),
  });
}

/** One for each master that Sentinels watch. */
export function groundsOf(deployment: Deployment): Ground[] {
  const groups = groupsOf(deployment);
  if (groups.length === 0) return [groundOf(deployment)];
  return groups.map((group) => groundOf(onlyGroup(deployment, group)));
}

/** Where nobody says what is on which machine, a server and a Sentinel share each. */
function groundOf(deployment: Deployment): Ground {
  const boxes = [...deployment.boxes].filter(([, nodes]) => nodes.length > 0);
  const isSite = (nodes: readonly string[]) => boxes.some(([, others]) => holds(nodes, others));
  const machines = new Map(boxes.filter(([, nodes]) => !isSite(nodes)));
  return {
    deployment: placed({ ...deployment, boxes: machines }),
    names: new Map(boxes.map(([name, nodes]) => [contentOf(nodes), name])),
    sites: boxes.flatMap(([, nodes]) => (isSite(nodes) ? [nodes] : [])),
  };
}

function pairsOf<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.flatMap((one, place) =>
    items.slice(place + 1).map((other): readonly [Item, Item] => [one, other]),
  );
}

export function machineName({ names }: Ground, nodes: Machine): string {
  return names.get(contentOf(nodes)) ?? `the machine of ${nodes[0]}`;
}

function partsOf(ground: Ground): Part[] {
  const { deployment, sites } = ground;
  const { redis, sentinels } = deployment;
  const machines = machinesOf(deployment);
  const nameOf = (nodes: Machine) => machineName(ground, nodes);
  const whole = (kind: PartKind) => (nodes: Machine) => ({ kind, name: nameOf(nodes), ends: [nodes] });
  return [
    ...[...redis, ...sentinels].map(({ name }): Part => ({ kind: 'process', name, ends: [[name]] })),
    ...machines.map(whole('machine')),
    ...pairsOf(machines).map(
      (ends): Part => ({ kind: 'link', name: `the link between ${ends.map(nameOf).join(' and ')}`, ends }),
    ),
    ...sites.map(whole('site')),
  ];
}

/** Whoever loses a machine loses what is on it, and its links. */
function isWithin(one: Part, other: Part): boolean {
  const [lost = []] = other.ends;
  return other.kind !== 'link' && one.ends.some((nodes) => nodes.every((name) => lost.includes(name)));
}

const FORMS: readonly Form[] = ['crash', 'silence'];

/** Every loss of one, then every loss of two. */
export function lossesOf(ground: Ground): Loss[] {
  const parts = partsOf(ground);
  const pairs = pairsOf(parts).filter(([one, other]) => !isWithin(one, other) && !isWithin(other, one));
  return [...parts.map((part) => [part]), ...pairs].flatMap((lost) =>
    FORMS.filter((form) => form === 'silence' || lost.some(({ kind }) => kind !== 'link')).map((form) => ({
      parts: lost,
      form,
    })),
  );
}

const MISHAPS = {
  process: { crash: 'crash', silence: 'pause' },
  machine: { crash: 'power-off', silence: 'isolate' },
  site: { crash: 'power-off', silence: 'isolate' },
  link: { crash: 'cut', silence: 'cut' },
} as const;

/** So long that whatever lasts as long as the loss is told from what a failover ends. */
export const LOST_FOR_MS = 86_400_000;

/** All that is lost is lost at once, and comes back at once. Nodes are named in the order of the deployment, whatever their machine. */
export function blowOf({ parts, form }: Loss, deployment: Deployment): FaultInjection {
  const { redis, sentinels } = deployment;
  const names = [...redis, ...sentinels].map(({ name }) => name);
  const inOrder = (nodes: Machine) => names.filter((name) => nodes.includes(name));
  const place = ([first = '']: Machine) => names.indexOf(first);
  const blows = parts.flatMap(({ kind, ends }) => {
    const victim = ends.map(inOrder).sort((one, other) => place(one) - place(other));
    return injectionsOf({ mishap: MISHAPS[kind][form] }, victim, LOST_FOR_MS, deployment);
  });
  return {
    begin: blows.flatMap(({ begin }) => begin),
    end: blows.flatMap(({ end }) => end),
    forMs: LOST_FOR_MS,
  };
}
