/**
 * The settings that `--change`, `--vary`, scenarios, studies and `defineCluster` take, besides other directives. After a
 * row is added, the type checker names the tables that must apply it and read its value.
 */
import type { MasterSettingName } from '../config/masterSettings.ts';

interface SettingRow {
  /** The line of `--help` that lists it. */
  readonly group: string;
  readonly example: string;
  /** Its option of `defineCluster`. */
  readonly option?: string;
  /** The unit of a bare number, for a directive whose value may also be a duration such as `2s`. */
  readonly unit?: 'milliseconds' | 'seconds';
}

type RequiredRows = Record<MasterSettingName<'number'>, SettingRow> &
  Record<MasterSettingName<'time' | 'positive time'>, { readonly unit: 'milliseconds' }>;

const ROWS = {
  replicas: { group: 'layout', example: '3', option: 'replicas' },
  sentinels: { group: 'layout', example: '5', option: 'sentinels' },
  hosts: { group: 'layout', example: '2', option: 'hosts' },
  sites: { group: 'layout', example: '2 (data centres)', option: 'sites' },
  quorum: { group: 'Sentinel', example: '3', option: 'quorum' },
  'down-after-milliseconds': { group: 'Sentinel', example: '2s', option: 'downAfter', unit: 'milliseconds' },
  'failover-timeout': { group: 'Sentinel', example: '30s', option: 'failoverTimeout', unit: 'milliseconds' },
  'parallel-syncs': { group: 'Sentinel', example: '2' },
  'master-reboot-down-after-period': { group: 'restarts', example: '10s', unit: 'milliseconds' },
  appendonly: { group: 'restarts', example: 'no' },
  save: { group: 'restarts', example: `'""'` },
  'min-replicas-to-write': { group: 'servers', example: '0', option: 'minReplicasToWrite' },
  'min-replicas-max-lag': { group: 'servers', example: '5s', option: 'minReplicasMaxLag', unit: 'seconds' },
  server: { group: 'servers', example: 'redis:8.2 (or valkey:9.0)', option: 'server' },
  latency: { group: 'network', example: '1ms (one way)' },
  'site-latency': { group: 'network', example: '20ms' },
  jitter: { group: 'network', example: '5ms' },
  loss: { group: 'network', example: '2%' },
  bandwidth: { group: 'network', example: '10mb/s' },
  compression: { group: 'snapshots', example: '2' },
  'saving-speed': { group: 'snapshots', example: '100mb/s' },
  'loading-speed': { group: 'snapshots', example: '200mb/s' },
  data: { group: 'workload', example: '100mb', option: 'data' },
  load: { group: 'workload', example: '1mb/s', option: 'load' },
  'value-size': { group: 'workload', example: '1kb' },
  'key-memory': { group: 'workload', example: '180b' },
  'keys-expire': { group: 'workload', example: 'yes' },
  wait: { group: 'client', example: '1', option: 'wait' },
  client: { group: 'client', example: 'ioredis (then also its options, such as socketTimeout=2000)' },
  'pod-start': { group: 'Kubernetes', example: '20s' },
  'dns-cache': { group: 'Kubernetes', example: '30s' },
  'old-address': { group: 'Kubernetes', example: 'silent' },
} as const satisfies Record<string, SettingRow>;

export type SettingName = keyof typeof ROWS;

export const SETTINGS: Readonly<Record<string, SettingRow>> = ROWS satisfies RequiredRows;

export const expectedSettings = (): string =>
  `a directive of redis.conf or sentinel.conf, an option of the library that client names, or one of ${Object.keys(SETTINGS).join(', ')}`;
