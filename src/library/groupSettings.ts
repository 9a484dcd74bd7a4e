/** The settings on which the protocol's guarantees depend, for each node of the first master name. */

import { masterFieldOf } from '../domain/deployment/config/masterSettings.ts';
import { sourcedSettingOf } from '../domain/deployment/config/settingOrigin.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { nodeIn } from '../domain/deployment/deployment.ts';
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

export interface NodeValue {
  readonly node: string;
  readonly value: number;
  readonly at: Position | undefined;
}

export function nodeValueOf(
  deployment: Deployment,
  node: string,
  setting: string,
  masterName = '',
): NodeValue {
  const { value, at } = sourcedSettingOf(deployment, nodeIn(deployment, node)!, setting, { masterName });
  return { node, value: Number(value), at };
}

/** That of the first master comes first. */
export function nodeValuesOf(deployment: Deployment, setting: GroupSettingName): NodeValue[] {
  const group = masterGroupOf(deployment);
  if (group === undefined) return [];
  const nodes = masterFieldOf(setting) ? group.sentinels : [...new Set([group.master, ...group.servers])];
  return nodes.map((node) => nodeValueOf(deployment, node, setting, group.name));
}

export function unequalSettingsOf(deployment: Deployment): GroupSettingName[] {
  return NAMES.filter((name) => new Set(nodeValuesOf(deployment, name).map(({ value }) => value)).size > 1);
}

/** Such as "quorum is 2 on s1 and s2 (s1.conf:3), but 1 on s3 (s3.conf:3)". */
export function differenceText(setting: string, values: readonly NodeValue[]): string {
  const groups = groupBy(values, ({ value }) => String(value));
  const [first, ...others] = [...groups.values()].map((nodes) => {
    const { value, at } = nodes[0]!;
    return `${value} on ${formatList(nodes.map(({ node }) => node))}${at ? ` (${lineText(at)})` : ''}`;
  });
  return `${setting} is ${first}, but ${others.join(', and ')}`;
}

export function unequalSettingText(deployment: Deployment, setting: GroupSettingName): string {
  return differenceText(setting, nodeValuesOf(deployment, setting));
}
