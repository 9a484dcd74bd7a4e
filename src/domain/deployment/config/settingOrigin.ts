/** The value of a setting on a node, and where that value comes from. */

import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import { defaultRedisConfig } from '../../../../models/redis/config/config.ts';
import { canonicalDirective, getDirectives } from '../../../../models/redis/config/directives.ts';
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { defaultMonitoredMaster } from '../../../../models/sentinel/config.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { lineText } from '../../../util/parsing/diagnostic.ts';
import { settingOnNode } from '../changeScope.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment.ts';
import { masterFieldOf } from './masterSettings.ts';

export interface SourcedSetting<Value = string> {
  readonly name: string;
  readonly value: Value;
  /** Absent if it is not known, as for a topology that is built in code. */
  readonly origin?: 'line' | 'default' | 'change' | 'run-time';
  /** Only for the origin `line`. */
  readonly at?: Position;
}

type SettingHolder = RedisConfig | Pick<MonitoredMaster, NonNullable<ReturnType<typeof masterFieldOf>>>;

interface SettingContext {
  /** The monitored master, for a setting of Sentinel. */
  readonly masterName?: string;
  /** What the running process has. Default: what the node starts with. */
  readonly present?: SettingHolder | undefined;
}

const DEFAULTS = { redis: defaultRedisConfig(), sentinel: defaultMonitoredMaster('', '', 0, 0) };

function valueIn(settings: SettingHolder, name: string): string {
  if ('quorum' in settings) return String(settings[masterFieldOf(name)!]);
  return getDirectives(settings, name)[0]![1];
}

export function lineOf(
  { kind, lines }: RedisNode | SentinelNode,
  name: string,
  masterName: string,
): Position | undefined {
  if (kind === 'redis') return lines?.get(name);
  return lines?.get(`${name} ${masterName}`) ?? (name === 'quorum' ? lines?.get(masterName) : undefined);
}

export function sourcedSettingOf(
  deployment: Deployment,
  node: RedisNode | SentinelNode,
  name: string,
  { masterName = '', present }: SettingContext = {},
): SourcedSetting {
  const initial =
    node.kind === 'redis' ? node.config : node.config.masters.find((each) => each.name === masterName);
  const value = valueIn(present ?? initial!, name);
  if (initial === undefined || value !== valueIn(initial, name)) return { name, value, origin: 'run-time' };
  const changed = (deployment.changedSettings ?? []).flatMap(
    (each) => settingOnNode(each, node.name, deployment) ?? [],
  );
  if (changed.some((each) => (canonicalDirective(each) ?? each) === name))
    return { name, value, origin: 'change' };
  const at = lineOf(node, name, masterName);
  if (at !== undefined) return { name, value, origin: 'line', at };
  if (value === valueIn(DEFAULTS[node.kind], name)) return { name, value, origin: 'default' };
  return { name, value };
}

const ORIGIN_TEXTS = { default: 'the default', change: '--change', 'run-time': 'set at run time' };

export function originText({ origin, at }: SourcedSetting<unknown>): string | undefined {
  return origin === 'line' ? lineText(at!) : origin && ORIGIN_TEXTS[origin];
}

/** Such as "quorum 3 (s1.conf:2)". */
export function sourcedSettingText(setting: SourcedSetting<string | number>): string {
  const origin = originText(setting);
  return `${setting.name} ${setting.value}${origin === undefined ? '' : ` (${origin})`}`;
}
