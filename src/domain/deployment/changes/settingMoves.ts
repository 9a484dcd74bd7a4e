/** Derives from a node's old and new configuration which trade-off an edit makes. */

import { lookUp } from '../../../../models/lookUp.ts';
import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import {
  MASTER_FIELDS,
  MASTER_SETTINGS,
  type MasterSettingName,
  masterFieldOf,
} from '../config/masterSettings.ts';
import type { RedisNode, SentinelNode } from '../deployment.ts';
import { hasTradeOff, type SettingMove } from './tradeOffs.ts';

type MovedSetting = SettingMove['setting'];

/** Returns a number that grows when the setting is raised or turned on. */
const SERVER_LEVELS: Readonly<
  Record<
    Exclude<MovedSetting, 'quorum' | 'protected-mode' | MasterSettingName<string>>,
    (config: RedisConfig) => number
  >
> = {
  // A lag of 0 turns it off.
  'min-replicas-to-write': (config) => (config.minReplicasMaxLagSec === 0 ? 0 : config.minReplicasToWrite),
  'min-replicas-max-lag': (config) => config.minReplicasMaxLagSec,
  'repl-diskless-sync-delay': (config) => config.replDisklessSyncDelaySec,
  appendonly: (config) => Number(config.appendonly),
  appendfsync: (config) => ['no', 'everysec', 'always'].indexOf(config.appendfsync),
  save: (config) => Number(config.save.length > 0),
  'stop-writes-on-bgsave-error': (config) => Number(config.stopWritesOnBgsaveError),
  'repl-backlog-size': (config) => config.replBacklogSizeBytes,
  // A limit of 0 is no limit.
  'client-output-buffer-limit': ({ outputBufferLimits: { replica } }) =>
    Math.min(replica.hardBytes || Infinity, replica.softBytes || Infinity),
  'maxmemory-policy': (config) => Number(config.maxmemoryPolicy !== 'noeviction'),
};

function levelOf(node: RedisNode | SentinelNode, setting: MovedSetting): number | undefined {
  if (setting === 'protected-mode') return Number(node.config.protectedMode);
  if (node.kind === 'redis') return lookUp(SERVER_LEVELS, setting)?.(node.config);
  const field = masterFieldOf(setting);
  return field && node.config.masters.reduce((total, master) => total + Number(master[field]), 0);
}

/** An edit that changes several settings is described by the first of them in this order. */
const PRECEDENCE = [
  'quorum',
  ...MASTER_FIELDS.map((field) => MASTER_SETTINGS[field].name),
  ...Object.keys(SERVER_LEVELS),
  'protected-mode',
].filter(hasTradeOff);

export function moveBetween(
  before: RedisNode | SentinelNode,
  after: RedisNode | SentinelNode,
): SettingMove | undefined {
  const setting = PRECEDENCE.find((name) => levelOf(before, name) !== levelOf(after, name));
  return (
    setting && {
      setting,
      direction: levelOf(after, setting)! > levelOf(before, setting)! ? 'raise' : 'lower',
    }
  );
}
