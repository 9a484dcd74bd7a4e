/**
 * Applies overrides (`--change`, `--vary`) to a deployment: any directive, the server version, or a number of nodes.
 */

import { readUser } from '../../../../models/acl/rules.ts';
import { withUser } from '../../../../models/acl/user.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { cloneRedisConfig } from '../../../../models/redis/config/config.ts';
import {
  canonicalDirective,
  describeDirective,
  directiveNames,
  setDirective,
} from '../../../../models/redis/config/directives.ts';
import { MODELLED, type ModelledName } from '../../../../models/redis/config/directiveTable.ts';
import { ruleContextOf } from '../../../../models/redis/syntax/ruleContext.ts';
import { intendedWord, typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { parseDuration } from '../../../util/text/durations.ts';
import { narrowedTo, nodesInScope, scopeOf, withoutScope } from '../changeScope.ts';
import { splitWords } from '../config/confFile.ts';
import type { MasterSettingName } from '../config/masterSettings.ts';
import {
  atoi,
  type DraftSentinel,
  INT_RANGE,
  MASTER_DIRECTIVES,
  setForMaster,
  wrapText,
} from '../config/sentinelMasters.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment.ts';
import type { Change } from '../loadOptions.ts';
import { isVersionAtLeast, traitsOf } from '../versions/versions.ts';
import { type ChangeResult, refuseChange } from './changeResult.ts';
import { TIMING_NAMES, type TimingName, withTiming } from './kubernetesTiming.ts';
import { COUNT_NAMES, type CountName, changeCount } from './nodeChanges.ts';
import { isNodeCount } from './nodeCounts.ts';
import { SITE_LATENCY, withSiteLatency } from './placementChanges.ts';
import { refuseUnknownDirective, SERVER, withServer } from './serverChange.ts';
import { SETTINGS } from './settingTable.ts';
import { placeOfChange } from './shownChange.ts';

/** The unit of a bare number. Undefined if the setting is no duration. */
function timeUnitOf(name: string): 'milliseconds' | 'seconds' | undefined {
  const directive = canonicalDirective(name);
  const isInSeconds = MODELLED.some((each) => each.name === directive && each.field?.endsWith('Sec'));
  return isInSeconds ? 'seconds' : lookUp(SETTINGS, name)?.unit;
}

/** Converts `2s` to `2000` milliseconds, where Sentinel would read 2. Null if the value is not a duration. */
function inUnit(value: string, unit: 'milliseconds' | 'seconds'): string | null {
  if (/^-?\d+$/.test(value)) return String(Number(value));
  const us = parseDuration(value);
  const ms = us === null ? null : Math.round(us / 1000);
  if (unit === 'seconds') return ms === null ? value : String(ms / 1000);
  return ms === null ? null : String(ms);
}

/** The lines with these keys no longer give the node's values, so no report may cite them. */
function withConfig<Node extends RedisNode | SentinelNode>(
  node: Node,
  config: Node['config'],
  keys: readonly string[],
): Node {
  if (node.lines === undefined || JSON.stringify(config) === JSON.stringify(node.config))
    return { ...node, config };
  return { ...node, config, lines: new Map([...node.lines].filter(([key]) => !keys.includes(key))) };
}

/** Sets a per-master directive for every master of every Sentinel. */
function withMasterDirective(deployment: Deployment, { name, value }: Change): ChangeResult {
  if (name in SETTINGS && wrapText(value) !== '') return refuseChange(wrapText(value), INT_RANGE);
  const sentinels: SentinelNode[] = [];
  for (const node of deployment.sentinels) {
    const masters = node.config.masters.map((master) => ({ ...master }));
    const draft: DraftSentinel = { ...node.config, masters };
    for (const master of masters) {
      const refusal = setForMaster(draft, [name, master.name, ...value.split(' ')]);
      if (refusal !== null)
        return refuseChange(`Sentinel refuses the value: '${refusal.error}'`, refusal.expected ?? '');
    }
    sentinels.push(
      withConfig(
        node,
        draft,
        masters.map((master) => `${name} ${master.name}`),
      ),
    );
  }
  return { deployment: { ...deployment, sentinels } };
}

function withQuorum(deployment: Deployment, value: string): ChangeResult {
  if (!/^[-+]?\d+$/.test(value)) return refuseChange('the quorum is not a whole number', '1 or more');
  if (wrapText(value) !== '') return refuseChange(wrapText(value), INT_RANGE);
  const quorum = atoi(value);
  if (quorum <= 0)
    return refuseChange("Sentinel refuses the value: 'Quorum must be 1 or greater.'", '1 or more');
  const at = placeOfChange({ name: 'quorum', value });
  const sentinels = deployment.sentinels.map((node): SentinelNode => {
    const config = { ...node.config, masters: node.config.masters.map((master) => ({ ...master, quorum })) };
    // The `monitor` line still gives the address, so the quorum gets a place of its own.
    const changed = node.config.masters.filter((master) => master.quorum !== quorum);
    const places = changed.map(({ name }) => [`quorum ${name}`, at] as const);
    return { ...node, config, ...(node.lines && { lines: new Map([...node.lines, ...places]) }) };
  });
  return { deployment: { ...deployment, sentinels } };
}

/** Sets a redis.conf directive on every Redis server. */
function withDirective(deployment: Deployment, { name, value }: Change): ChangeResult {
  const words = splitWords(value)?.map(({ text }) => text) ?? null;
  const redis: RedisNode[] = [];
  for (const node of deployment.redis) {
    const refusal = refuseUnknownDirective(node.server, name);
    if (refusal !== null) return refusal;
    const config = cloneRedisConfig(node.config);
    const error = words === null ? 'Unbalanced quotes' : setDirective(config, name, words);
    if (error !== null) return refuseChange(`Redis refuses the value: '${error}'`, describeDirective(name));
    redis.push(withConfig(node, config, [canonicalDirective(name) ?? name]));
  }
  return { deployment: { ...deployment, redis } };
}

const USER_LINE = 'a name and its rules, such as user=app on nopass ~* +@all';

/** Replaces the line of this user on every Redis server, in its config or ACL file, or adds the line. */
function withUserLine(deployment: Deployment, value: string): ChangeResult {
  const words = splitWords(value);
  if (!words) return refuseChange('the line has unbalanced quotes', USER_LINE);
  const [name, ...rules] = words.map(({ text }) => text);
  if (name === undefined || !/^[^\s<>]+$/.test(name))
    return refuseChange('the line names no user', USER_LINE);
  const redis: RedisNode[] = [];
  for (const node of deployment.redis) {
    if (!isVersionAtLeast(node.server, '6.0')) return refuseChange('users need Redis 6.0', 'requirepass');
    const hasAllChannels = node.config.unmodelled['acl-pubsub-default'] === 'allchannels';
    const user = readUser(name, rules, ruleContextOf(traitsOf(node.server), hasAllChannels));
    if ('error' in user)
      return refuseChange(`Redis refuses word ${user.word + 2} of the line: '${user.error}'`, USER_LINE);
    redis.push(
      withConfig(node, { ...node.config, users: withUser(node.config.users, user) }, [`user ${name}`]),
    );
  }
  return { deployment: { ...deployment, redis } };
}

/** The settings that {@link applyChange} applies to nodes and their placement. */
export type ChangeableName =
  | CountName
  | typeof SITE_LATENCY
  | typeof SERVER
  | 'quorum'
  | MasterSettingName<string>
  | TimingName
  | ModelledName;

/**
 * Names to suggest for a mistyped override. Directives of redis.conf can be changed too, but are not listed.
 */
export const CHANGEABLE_NAMES: readonly string[] = [
  ...COUNT_NAMES,
  SITE_LATENCY,
  SERVER,
  'quorum',
  ...MASTER_DIRECTIVES,
  ...TIMING_NAMES,
];

/**
 * The version and the client library come first, because they decide which settings exist, and so does
 * `value-size`, which discards an earlier `key-memory`. Nodes are counted
 * before they are spread over hosts, and hosts before they are spread over sites. A change of one node may name
 * an added node, and must not be copied to one. Otherwise the later change wins.
 */
export function inOrderOfApplication<Setting extends { readonly name: string }>(
  settings: readonly Setting[],
): Setting[] {
  const hasScope = settings.some(({ name }) => scopeOf(name) !== '');
  const rankOf = ({ name }: Setting): number => {
    if (hasScope && isNodeCount(name)) return -2;
    if (withoutScope(name) === SERVER || name === 'client' || name === 'value-size') return -1;
    return 1 + ['hosts', 'machines', 'sites', SITE_LATENCY].indexOf(name);
  };
  return settings.toSorted((a, b) => rankOf(a) - rankOf(b));
}

const allSettingNames = (): string[] => [...CHANGEABLE_NAMES, ...Object.keys(SETTINGS), ...directiveNames()];

/** Reports shorten some names, such as `down-after`, so a part of a name matches too. */
export function intendedSetting(name: string, known: readonly string[] = allSettingNames()): string | null {
  if (known.includes(name)) return name;
  const longer = known.find((each) => each.startsWith(`${name}-`) || each.endsWith(`-${name}`));
  return longer ?? intendedWord(name, known);
}

/** A hint for an unknown setting. */
export function settingSuggestion(name: string, known: readonly string[] = allSettingNames()): string {
  const intended = intendedSetting(name, known);
  return intended === null ? typoSuggestion(name, known) : `did you mean ${intended}?`;
}

export function isChangeable(name: string): boolean {
  return CHANGEABLE_NAMES.includes(name) || canonicalDirective(name) !== null;
}

/** The name may also begin with a node or a role of the deployment. */
export function isChangeableIn(deployment: Deployment, name: string): boolean {
  return isChangeable(nodesInScope(name, deployment) === null ? name : withoutScope(name));
}

function applyScopedChange(
  deployment: Deployment,
  nodes: readonly string[],
  { name, value }: Change,
): ChangeResult {
  const setting = withoutScope(name);
  const unscoped = `${setting} without "${scopeOf(name)}."`;
  if (nodes.length === 0) return refuseChange(`the deployment has no ${scopeOf(name)}`, unscoped);
  let changed = deployment;
  for (const node of nodes) {
    if (!isSettingOfNode(deployment, node, setting))
      return refuseChange(`${setting} is not a setting of ${node}`, unscoped);
    const result = applyNodeChange(changed, node, { name: setting, value });
    if ('refusal' in result) return result;
    changed = result.deployment;
  }
  return { deployment: changed };
}

/** Applies an override to the nodes that it names, or else to all. The name must satisfy {@link isChangeableIn}. */
export function applyChange(deployment: Deployment, requested: Change): ChangeResult {
  const nodes = nodesInScope(requested.name, deployment);
  if (nodes !== null) return applyScopedChange(deployment, nodes, requested);
  const unit = timeUnitOf(requested.name);
  const value = unit === undefined ? requested.value : inUnit(requested.value, unit);
  if (value === null)
    return refuseChange('the value is not a duration', 'milliseconds, or a duration such as 2s');
  const normalized = { ...requested, value };
  const countName = COUNT_NAMES.find((name) => name === normalized.name);
  if (countName !== undefined)
    return changeCount(
      deployment,
      countName,
      /^\d+$/.test(normalized.value) ? Number(normalized.value) : Number.NaN,
    );
  if (normalized.name === SITE_LATENCY) return withSiteLatency(deployment, normalized.value);
  if (normalized.name === SERVER) return withServer(deployment, normalized.value);
  if (TIMING_NAMES.includes(normalized.name))
    return withTiming(deployment, normalized.name, normalized.value);
  if (normalized.name === 'quorum') return withQuorum(deployment, normalized.value);
  if (canonicalDirective(normalized.name) === 'user') return withUserLine(deployment, normalized.value);
  // The change gives a value that the files may have left unknown, unless it sets one class of several.
  const isPartial = normalized.name === 'client-output-buffer-limit';
  const notes = deployment.notes.filter(
    ({ code, notChecked }) => isPartial || code !== 'unknown-value' || notChecked !== normalized.name,
  );
  return MASTER_DIRECTIVES.includes(normalized.name)
    ? withMasterDirective({ ...deployment, notes }, normalized)
    : withDirective({ ...deployment, notes }, normalized);
}

const SENTINEL_SETTINGS: readonly string[] = ['quorum', ...MASTER_DIRECTIVES];

export function isSettingOfNode({ redis }: Deployment, node: string, setting: string): boolean {
  if (setting === SERVER) return true;
  if (redis.some(({ name }) => name === node)) return canonicalDirective(setting) !== null;
  return SENTINEL_SETTINGS.includes(setting);
}

/** Applies a directive, or the version, to one node. */
export function applyNodeChange(deployment: Deployment, node: string, change: Change): ChangeResult {
  const isMeant = ({ name }: RedisNode | SentinelNode) => name === node;
  const isServer = deployment.redis.some(isMeant);
  if (!isSettingOfNode(deployment, node, change.name))
    return refuseChange(
      `not a setting of one ${isServer ? 'server' : 'Sentinel'}`,
      `${SERVER} or ${isServer ? 'a directive of redis.conf' : `one of ${SENTINEL_SETTINGS.join(', ')}`}`,
    );
  const result = applyChange(narrowedTo(deployment, [node]), change);
  if ('refusal' in result) return result;
  const changed = result.deployment;
  return {
    deployment: {
      ...changed,
      // What is unknown stays so for the other nodes.
      notes: [...new Set([...deployment.notes, ...changed.notes])],
      redis: deployment.redis.map((each) => (isMeant(each) ? changed.redis[0]! : each)),
      sentinels: deployment.sentinels.map((each) => (isMeant(each) ? changed.sentinels[0]! : each)),
    },
  };
}
