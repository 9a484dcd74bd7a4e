/** A node's configuration as named settings, which can be compared and changed one by one. */

import { defaultRedisConfig } from '../../../../models/redis/config/config.ts';
import { memoize } from '../../../util/memoize.ts';
import { splitRedisArgs } from '../../../util/text/redisCliQuoting.ts';
import { shownSetting } from '../../shown/shownSetting.ts';
import type { DeploymentNode } from '../deployment.ts';
import { withCompatibleDirectiveNames } from '../versions/versions.ts';
import { parseLines, splitWords } from './confFile.ts';
import type { AnyConfig } from './configChanges.ts';
import { applyConfigChanges } from './configChanges.ts';
import { formatRedisConf, formatSentinelConf } from './formatConf.ts';
import { applyRedisLines } from './redisConf.ts';
import { readSentinelLines } from './sentinelConf.ts';

export interface NodeSetting {
  readonly node: string;
  /** The start of the line, such as `appendonly`, `user default` or `sentinel auth-pass mymaster`. */
  readonly name: string;
  /** The rest of the line. Null removes the line. */
  readonly value: string | null;
}

const linesOf = memoize((node: DeploymentNode): readonly string[] =>
  node.kind === 'redis' ? formatRedisConf(node) : formatSentinelConf(node),
);

function settingNameOf(line: string): string {
  const words = line.split(' ');
  const isPerMaster = words[0] === 'sentinel' && splitWords(line)!.length > 3;
  const length = words[0] !== 'sentinel' ? 1 : isPerMaster ? 3 : 2;
  return words
    .slice(
      0,
      length + Number(/^(?:user|client-output-buffer-limit|(?:sentinel )?rename-command) /.test(line)),
    )
    .join(' ');
}

/** The values that differ from their defaults. */
export const settingsOfNode = memoize(
  (node: DeploymentNode): ReadonlyMap<string, string> =>
    new Map(linesOf(node).map((line) => [settingNameOf(line), line.slice(settingNameOf(line).length + 1)])),
);

/** The lines that a Sentinel writes with only names and numbers, and that SENTINEL SET does not take. */
const SENTINEL_STATE = /^sentinel (?:monitor|known-\w+|\w+-epoch|myid|deny-scripts-reconfig)\b/;

/** Whether an output may show the value of a setting: it has a type, and is no password or free text. */
export function isShownSetting(name: string, value: string | null): boolean {
  if (value === null || SENTINEL_STATE.test(name)) return true;
  const [directive = '', ...rest] = name.replace(/^sentinel /, '').split(' ');
  const own = name.startsWith('sentinel ') ? [] : rest;
  const text = [...own, ...(splitRedisArgs(value) ?? [value])].join(' ');
  return !/^(?:user|rename-command)$/.test(directive) && shownSetting(directive, text) === text;
}

/** The key of a setting among the lines of a node. */
export const placeKeyOf = (name: string): string =>
  name.startsWith('rename-command ')
    ? name.replace(/ .*/, (command) => command.toUpperCase())
    : name
        .replace(/^sentinel (?:monitor )?|(?<=^client-output-buffer-limit) .*/, '')
        .split(' ')
        .slice(0, 2)
        .join(' ');

function configOf({ kind, server }: DeploymentNode, texts: readonly string[]): AnyConfig {
  const lines = parseLines(withCompatibleDirectiveNames([server], texts.join('\n')), '', []);
  if (kind === 'sentinel') return readSentinelLines(lines, [], server).config;
  const config = { ...defaultRedisConfig(), protectedMode: false };
  applyRedisLines(config, lines, [], server);
  return config;
}

/** Ignores the settings of other nodes. */
export function withNodeSettings<Changed extends DeploymentNode>(
  node: Changed,
  settings: readonly NodeSetting[],
): Changed {
  const own = settings.filter((each) => each.node === node.name);
  if (own.length === 0) return node;
  // There may be thousands of users, which other settings leave as they are.
  const affectsUsers = own.some(({ name }) => /^(?:user|acl)/.test(name));
  const before = linesOf(node).filter((line) => affectsUsers || !line.startsWith('user '));
  const after = own.reduce((lines, { name, value }) => {
    const others = lines.filter((line) => settingNameOf(line) !== name);
    const index = lines.findIndex((line) => settingNameOf(line) === name);
    return value === null
      ? others
      : others.toSpliced(index < 0 ? lines.length : index, 0, `${name} ${value}`);
  }, before);
  return { ...node, config: applyConfigChanges(node.config, configOf(node, before), configOf(node, after)) };
}

export function hasNodeSetting(node: DeploymentNode, setting: NodeSetting): boolean {
  return (
    settingsOfNode(withNodeSettings(node, [setting])).get(setting.name) ===
    settingsOfNode(node).get(setting.name)
  );
}

/** The line of the setting, or else of the node. */
export const lineOfSetting = (node: DeploymentNode, name: string): DeploymentNode['at'] =>
  node.lines?.get(placeKeyOf(name)) ?? node.at;

interface SettingChange {
  readonly name: string;
  /** Null for the default. */
  readonly before: string | null;
  readonly after: string | null;
  readonly at: DeploymentNode['at'];
}

export function settingChangesOf(before: DeploymentNode, after: DeploymentNode): SettingChange[] {
  const [old, now] = [settingsOfNode(before), settingsOfNode(after)];
  return [...new Set([...now.keys(), ...old.keys()])]
    .filter((name) => old.get(name) !== now.get(name))
    .map((name) => ({
      name,
      before: old.get(name) ?? null,
      after: now.get(name) ?? null,
      at: lineOfSetting(after, name),
    }));
}
