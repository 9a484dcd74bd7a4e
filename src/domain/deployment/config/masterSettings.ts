/**
 * The directives of sentinel.conf that give one value to a monitored master. Reading, writing, `--change` and the
 * values that `explore` shows are derived from this table.
 */
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';

/** The words of the `monitor` line, and the lists, which have a syntax of their own. */
type OtherField =
  | 'name'
  | 'host'
  | 'port'
  | 'quorum'
  | 'renamedCommands'
  | 'knownReplicas'
  | 'knownSentinels';

export type MasterField = Exclude<keyof MonitoredMaster, OtherField>;

interface MasterSetting<Value> {
  readonly name: string;
  /** Times are in milliseconds, and a `time` can be 0. */
  readonly type: Value extends string ? 'text' : 'positive time' | 'time' | 'number' | 'epoch';
}

/** In the order in which they are written. */
export const MASTER_SETTINGS = {
  downAfterMs: { name: 'down-after-milliseconds', type: 'positive time' },
  failoverTimeoutMs: { name: 'failover-timeout', type: 'positive time' },
  parallelSyncs: { name: 'parallel-syncs', type: 'number' },
  authUser: { name: 'auth-user', type: 'text' },
  authPass: { name: 'auth-pass', type: 'text' },
  masterRebootDownAfterMs: { name: 'master-reboot-down-after-period', type: 'time' },
  notificationScript: { name: 'notification-script', type: 'text' },
  clientReconfigScript: { name: 'client-reconfig-script', type: 'text' },
  configEpoch: { name: 'config-epoch', type: 'epoch' },
  leaderEpoch: { name: 'leader-epoch', type: 'epoch' },
} as const satisfies { readonly [Field in MasterField]: MasterSetting<Required<MonitoredMaster>[Field]> };

/** The names of the settings of these types. */
export type MasterSettingName<Type> = Extract<(typeof MASTER_SETTINGS)[MasterField], { type: Type }>['name'];

export const MASTER_FIELDS = Object.keys(MASTER_SETTINGS) as readonly MasterField[];

/** Undefined unless the name is `quorum` or one of {@link MASTER_SETTINGS}. */
export function masterFieldOf(name: string): MasterField | 'quorum' | undefined {
  return name === 'quorum' ? name : MASTER_FIELDS.find((field) => MASTER_SETTINGS[field].name === name);
}
