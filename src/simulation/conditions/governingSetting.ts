/** The value that a setting has at an instant, and the line that gives it. */

import { lookUp } from '../../../models/lookUp.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { WriteFacts } from './writeFacts.ts';

export interface GoverningSetting {
  readonly name: string;
  readonly value: number;
  /** Absent for a default, and for a value that a command or `--change` has set. */
  readonly at?: Position;
}

const SENTINEL_FIELDS = {
  quorum: 'quorum',
  'down-after-milliseconds': 'downAfterMs',
  'failover-timeout': 'failoverTimeoutMs',
} as const;

const SERVER_FIELDS = {
  maxmemory: 'maxmemoryBytes',
  'min-replicas-to-write': 'minReplicasToWrite',
  'min-replicas-max-lag': 'minReplicasMaxLagSec',
  'repl-diskless-sync-delay': 'replDisklessSyncDelaySec',
} as const;

function sentinelSetting(
  name: string,
  { cluster, sentinels, masterName, quorum }: WriteFacts,
): GoverningSetting | undefined {
  const field = lookUp(SENTINEL_FIELDS, name);
  if (field === undefined || sentinels.length === 0) return undefined;
  const ordered = sentinels.toSorted((a, b) => a.record[field] - b.record[field]);
  // Detection waits for the slowest Sentinel of the quorum. For the other settings, any one Sentinel is enough.
  const { record, name: sentinel } = ordered.slice(0, field === 'downAfterMs' ? quorum : 1).at(-1)!;
  // A leader needs a majority, however low the quorum is.
  if (field === 'quorum' && quorum <= majority(record.sentinelIds.length + 1)) return undefined;
  const { config, lines } = cluster.scenario.deployment.sentinels.find((each) => each.name === sentinel)!;
  const isFromFile = config.masters.some((each) => each.name === masterName && each[field] === record[field]);
  const at = lines?.get(field === 'quorum' ? masterName : `${name} ${masterName}`);
  return { name, value: record[field], ...(isFromFile && at && { at }) };
}

function serverSetting(
  name: string,
  { cluster, master, server, shortage }: WriteFacts,
): GoverningSetting | undefined {
  const field = lookUp(SERVER_FIELDS, name);
  if (field === undefined || server === null) return undefined;
  if (shortage?.setting === 'wait' && name.startsWith('min-replicas'))
    return { name: 'WAIT', value: shortage.needed };
  const { config, lines } = cluster.scenario.deployment.redis.find((each) => each.name === master)!;
  const at = lines?.get(name);
  return { name, value: server.config[field], ...(config[field] === server.config[field] && at && { at }) };
}

/** Undefined for a name that stands for no single value, such as `hosts`. */
export function governingSettingOf(
  name: string,
  facts: WriteFacts,
  { reading }: PreparedRun,
): GoverningSetting | undefined {
  const setting = sentinelSetting(name, facts) ?? serverSetting(name, facts);
  if (
    setting === undefined ||
    !reading?.change?.some((each) => name.startsWith(each.name.split(/[.:]/).at(-1)!))
  )
    return setting;
  return { name: setting.name, value: setting.value };
}
