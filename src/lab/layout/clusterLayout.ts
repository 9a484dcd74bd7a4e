/** The cluster that a user builds in the lab's editor, and what makes one impossible. */
import * as z from 'zod/mini';
import { formatList, formatNumber, pluralize } from '../../util/text/format.ts';

/** A node's name is the prefix of its kind and a number. */
export const NODE_KINDS = {
  server: { prefix: 'r', noun: 'server', max: 7 },
  sentinel: { prefix: 's', noun: 'Sentinel', max: 9 },
  client: { prefix: 'c', noun: 'client', max: 5 },
} as const;
export type NodeKind = keyof typeof NODE_KINDS;
export const NODE_KIND_NAMES = Object.keys(NODE_KINDS) as NodeKind[];

/** The limits are the editor's own, and keep its runs short. */
export const SETTINGS = {
  quorum: { name: 'quorum', min: 1, max: Number.POSITIVE_INFINITY, unit: '' },
  downAfterMs: { name: 'down-after-milliseconds', min: 100, max: 120_000, unit: 'ms' },
  failoverTimeoutMs: { name: 'failover-timeout', min: 100, max: 600_000, unit: 'ms' },
  minReplicasToWrite: { name: 'min-replicas-to-write', min: 0, max: Number.POSITIVE_INFINITY, unit: '' },
} as const;
export type SettingKey = keyof typeof SETTINGS;
export const SETTING_KEYS = Object.keys(SETTINGS) as SettingKey[];

export interface LayoutHost {
  readonly name: string;
  readonly site: string;
  readonly nodes: readonly string[];
}

export interface ClusterLayout {
  /** Sites can fail only if at least two have nodes. */
  readonly sites: readonly string[];
  readonly hosts: readonly LayoutHost[];
  readonly settings: Readonly<Record<SettingKey, number>>;
}

const layoutSchema = z.object({
  sites: z.array(z.string()).check(z.minLength(1)),
  hosts: z.array(
    z.object({ name: z.string(), site: z.string(), nodes: z.array(z.string().check(z.regex(/^[rsc]\d+$/))) }),
  ),
  settings: z.record(z.enum(SETTING_KEYS), z.number()),
});

/** Checks a value that came from a link. */
export function isClusterLayout(value: unknown): value is ClusterLayout {
  const { data } = layoutSchema.safeParse(value);
  return data?.hosts.every(({ site }) => data.sites.includes(site)) ?? false;
}

export const kindOf = (node: string): NodeKind =>
  NODE_KIND_NAMES.find((kind) => node.startsWith(NODE_KINDS[kind].prefix))!;
export const numberOf = (node: string): number => Number(node.slice(1));

/** The nodes of one kind, by number. The first server starts as the master. */
export function nodesOf({ hosts }: Pick<ClusterLayout, 'hosts'>, kind: NodeKind): string[] {
  return hosts
    .flatMap(({ nodes }) => nodes.filter((node) => kindOf(node) === kind))
    .sort((a, b) => numberOf(a) - numberOf(b));
}

/** The servers and Sentinels of a host. */
export const membersOf = ({ nodes }: LayoutHost): string[] =>
  nodes.filter((node) => kindOf(node) !== 'client');
export const usedHostsOf = ({ hosts }: ClusterLayout): LayoutHost[] =>
  hosts.filter((host) => membersOf(host).length > 0);
export const usedSitesOf = (layout: ClusterLayout): string[] =>
  layout.sites.filter((name) => usedHostsOf(layout).some(({ site }) => site === name));

export function settingProblem(layout: ClusterLayout, key: SettingKey): string | null {
  const { name, min, max, unit } = SETTINGS[key];
  const value = layout.settings[key];
  if (!Number.isInteger(value) || value < min || value > max) {
    const range = Number.isFinite(max) ? `from ${min} to ${formatNumber(max)} ${unit}` : `of at least ${min}`;
    return `${name} is ${Number.isNaN(value) ? 'not a number' : value}. The editor takes a whole number ${range}.`;
  }
  const sentinels = nodesOf(layout, 'sentinel').length;
  if (key === 'quorum' && sentinels > 0 && value > sentinels)
    return `quorum ${value} can never be reached with ${pluralize(sentinels, 'Sentinel')}. Lower it, or add Sentinels.`;
  const replicas = nodesOf(layout, 'server').length - 1;
  if (key === 'minReplicasToWrite' && replicas >= 0 && value > replicas)
    return `${name} ${value} refuses every write with ${pluralize(replicas, 'replica')}. Lower it, or add servers.`;
  return null;
}

/** Why the layout cannot be tested, each with a way out. Empty if it can. */
export function layoutProblems(layout: ClusterLayout): string[] {
  const counts = NODE_KIND_NAMES.flatMap((kind) => {
    const { noun, max } = NODE_KINDS[kind];
    const { length } = nodesOf(layout, kind);
    if (length > max)
      return `There are ${pluralize(length, noun)}, and the editor takes at most ${max}. Use sentinelsim test for larger clusters.`;
    return length === 0 && kind !== 'client' ? `There is no ${noun}. Add one to a host.` : [];
  });
  const clientHosts = layout.hosts
    .filter((host) => host.nodes.length > 0 && membersOf(host).length === 0)
    .map(
      ({ name, nodes }) =>
        `${name} runs only ${formatList(nodes)}. The editor needs a server or Sentinel beside a client: add one there.`,
    );
  return [...counts, ...clientHosts, ...SETTING_KEYS.flatMap((key) => settingProblem(layout, key) ?? [])];
}
