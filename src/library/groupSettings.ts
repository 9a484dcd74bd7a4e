/** The settings on which the protocol's guarantees depend, for each node of the first master name. */

import { getDirectives } from '../../models/redis/config/directives.ts';
import { masterFieldOf } from '../domain/deployment/config/masterSettings.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { masterGroupOf } from '../simulation/run/masterGroups.ts';
import { lineText, type Position } from '../util/parsing/diagnostic.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList } from '../util/text/format.ts';

const NAMES = [
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'min-replicas-to-write',
  'min-replicas-max-lag',
  'repl-backlog-size',
  'replica-priority',
] as const;

export type GroupSettingName = (typeof NAMES)[number];

interface NodeValue {
  readonly node: string;
  readonly value: number;
  readonly at: Position | undefined;
}

/** That of the first master comes first. */
export function nodeValuesOf(deployment: Deployment, setting: GroupSettingName): NodeValue[] {
  const group = masterGroupOf(deployment);
  if (group === undefined) return [];
  const field = masterFieldOf(setting);
  if (field === undefined)
    return [...new Set([group.master, ...group.servers])].map((node) => {
      const { config, lines } = deployment.redis.find(({ name }) => name === node)!;
      return { node, value: Number(getDirectives(config, setting)[0]![1]), at: lines?.get(setting) };
    });
  return group.sentinels.map((node) => {
    const { config, lines } = deployment.sentinels.find(({ name }) => name === node)!;
    const value = Number(config.masters.find(({ name }) => name === group.name)![field]);
    return { node, value, at: lines?.get(field === 'quorum' ? group.name : `${setting} ${group.name}`) };
  });
}

export function unequalSettingsOf(deployment: Deployment): GroupSettingName[] {
  return NAMES.filter((name) => new Set(nodeValuesOf(deployment, name).map(({ value }) => value)).size > 1);
}

/** Such as "quorum is 2 on s1 and s2 (s1.conf:3), but 1 on s3 (s3.conf:3)". */
export function unequalSettingText(deployment: Deployment, setting: GroupSettingName): string {
  const groups = groupBy(nodeValuesOf(deployment, setting), ({ value }) => String(value));
  const [first, ...others] = [...groups.values()].map((nodes) => {
    const { value, at } = nodes[0]!;
    return `${value} on ${formatList(nodes.map(({ node }) => node))}${at ? ` (${lineText(at)})` : ''}`;
  });
  return `${setting} is ${first}, but ${others.join(', and ')}`;
}
