/** The settings that a test can read from a defined cluster. They are listed by name, so that no password is among them. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import { oneOf } from '../util/parsing/options.ts';
import { differenceText, type NodeValue, nodeValueOf } from './groupSettings.ts';

/** What a Sentinel starts with, for one master. */
export interface SentinelSettings {
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
}

/** What a master or replica starts with. */
export interface ServerSettings {
  readonly minReplicasToWrite: number;
  readonly minReplicasMaxLagSec: number;
  readonly replicaPriority: number;
  readonly replBacklogSizeBytes: number;
  readonly replTimeoutSec: number;
  readonly replPingReplicaPeriodSec: number;
}

/** Reading a setting throws an error if the nodes, or the masters of a Sentinel, differ in it. */
export interface SharedSettings extends SentinelSettings, ServerSettings {}

const SENTINEL_DIRECTIVES: Readonly<Record<keyof SentinelSettings, string>> = {
  quorum: 'quorum',
  downAfterMs: 'down-after-milliseconds',
  failoverTimeoutMs: 'failover-timeout',
  parallelSyncs: 'parallel-syncs',
};

const SERVER_DIRECTIVES: Readonly<Record<keyof ServerSettings, string>> = {
  minReplicasToWrite: 'min-replicas-to-write',
  minReplicasMaxLagSec: 'min-replicas-max-lag',
  replicaPriority: 'replica-priority',
  replBacklogSizeBytes: 'repl-backlog-size',
  replTimeoutSec: 'repl-timeout',
  replPingReplicaPeriodSec: 'repl-ping-replica-period',
};

function named<Item extends { readonly name: string }>(
  items: readonly Item[],
  name: string,
  noun: string,
  caller: string,
): Item {
  const names = items.map((each) => each.name);
  oneOf(noun, names)(name, caller);
  return items[names.indexOf(name)]!;
}

function pick<Source, Key extends keyof Source>(
  source: Source,
  directives: Readonly<Record<Key, string>>,
): Pick<Source, Key> {
  const keys = Object.keys(directives) as Key[];
  return Object.fromEntries(keys.map((key) => [key, source[key]])) as Pick<Source, Key>;
}

export function serverSettingsOf({ redis }: Deployment, node: string): ServerSettings {
  return pick(named(redis, node, 'server', 'cluster.serverSettings').config, SERVER_DIRECTIVES);
}

export function sentinelSettingsOf(
  { sentinels }: Deployment,
  node: string,
  masterName?: string,
): SentinelSettings {
  const caller = 'cluster.sentinelSettings';
  const { masters } = named(sentinels, node, 'Sentinel', caller).config;
  if (masters.length === 0) throw new Error(`${caller}: ${node} monitors no master.`);
  return pick(named(masters, masterName ?? masters[0]!.name, 'master', caller), SENTINEL_DIRECTIVES);
}

function sentinelValuesOf(deployment: Deployment, directive: string): NodeValue[] {
  const records = deployment.sentinels.flatMap(({ name, config }) =>
    config.masters.map((master) => ({ name, masterName: master.name })),
  );
  const hasSeveralMasters = new Set(records.map(({ masterName }) => masterName)).size > 1;
  return records.map(({ name, masterName }) => ({
    ...nodeValueOf(deployment, name, directive, masterName),
    node: hasSeveralMasters ? `${name} for ${masterName}` : name,
  }));
}

/** A value that all share, or else a getter that says why there is none. `call` reads the value of one node. */
function descriptorOf(
  key: string,
  directive: string,
  values: readonly NodeValue[],
  call: string,
): PropertyDescriptor {
  const distinct = new Set(values.map(({ value }) => value));
  if (distinct.size === 1) return { value: values[0]!.value, enumerable: true };
  const reason =
    distinct.size === 0
      ? 'no Sentinel monitors a master.'
      : `${differenceText(directive, values)}.\nFix: read cluster.${call}.${key}.`;
  return {
    get(): never {
      throw new Error(`cluster.settings.${key} has no single value: ${reason}`);
    },
    enumerable: true,
  };
}

export function sharedSettingsOf(deployment: Deployment): SharedSettings {
  const descriptors: PropertyDescriptorMap = {};
  for (const [key, directive] of Object.entries(SENTINEL_DIRECTIVES)) {
    const values = sentinelValuesOf(deployment, directive);
    descriptors[key] = descriptorOf(key, directive, values, 'sentinelSettings(node, masterName)');
  }
  for (const [key, directive] of Object.entries(SERVER_DIRECTIVES)) {
    const values = deployment.redis.map(({ name }) => nodeValueOf(deployment, name, directive));
    descriptors[key] = descriptorOf(key, directive, values, 'serverSettings(node)');
  }
  return Object.defineProperties({}, descriptors) as SharedSettings;
}
