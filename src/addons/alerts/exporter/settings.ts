/** The version and flags of a Redis exporter, and which metrics they leave out. */
import { isAtLeast } from '../../../domain/deployment/versions/versions.ts';

/** The releases whose source the simulated exporter follows. */
const OLDEST_VERSION = '1.45';
const NEWEST_VERSION = '1.88';

/** The boolean flags that change the simulated metrics: their environment variable, without its prefix. */
export const SWITCH_VARIABLES = {
  'include-system-metrics': 'INCL_SYSTEM_METRICS',
  'include-sentinel-peer-info': 'INCL_SENTINEL_PEER_INFO',
  'include-metrics-for-empty-databases': 'INCL_METRICS_FOR_EMPTY_DATABASES',
  'append-instance-role-label': 'APPEND_INSTANCE_ROLE_LABEL',
} as const;

export type ExporterSwitch = keyof typeof SWITCH_VARIABLES;

export interface ExporterSettings {
  /** The Compose service that the settings were read from. Null if they are assumed. */
  readonly service: string | null;
  /** Empty if the image names no version. */
  readonly version: readonly number[];
  /** The boolean flags that are on. */
  readonly switches: readonly ExporterSwitch[];
  readonly namespace: string;
  /** False with `--config-command=-`. */
  readonly readsConfig: boolean;
  /** The timeout for connecting and for each reply. */
  readonly connectionTimeoutMs: number;
}

export const DEFAULT_EXPORTER: ExporterSettings = {
  service: null,
  version: [],
  switches: ['include-metrics-for-empty-databases'],
  namespace: 'redis',
  readsConfig: true,
  connectionTimeoutMs: 15_000,
};

/** The first release with a metric or a label, if that is later than {@link OLDEST_VERSION}. */
const FIRST_RELEASES: Readonly<Record<string, string>> = {
  sentinel_master_setting_ckquorum: '1.56',
  sentinel_master_setting_down_after_milliseconds: '1.56',
  sentinel_master_setting_failover_timeout: '1.56',
  sentinel_master_setting_parallel_syncs: '1.56',
  rdb_saves_total: '1.58',
  config_client_output_buffer_limit_bytes: '1.63',
  config_client_output_buffer_limit_overcome_seconds: '1.63',
  master_replid: '1.63',
  configured_hz: '1.64',
  hz: '1.64',
  max_clients: '1.68',
  valkey_version: '1.74',
  sentinel_master_config_epoch: '1.80.2',
  sentinel_master_last_ok_ping_reply_seconds: '1.80.2',
  sentinel_peer_info: '1.83',
  config_repl_backlog_size: '1.84',
};

const SWITCH_OF_METRIC: Readonly<Record<string, ExporterSwitch>> = {
  total_system_memory_bytes: 'include-system-metrics',
  sentinel_peer_info: 'include-sentinel-peer-info',
};

/** Whether the exporter's release has a metric (without `redis_`) or a label. */
export function releaseHas({ version }: ExporterSettings, name: string): boolean {
  const first = FIRST_RELEASES[name];
  return first === undefined || version.length === 0 || isAtLeast(version, first);
}

/** What an exporter needs in order to export a modelled metric (without `redis_`). Null if it has that. */
export function missingForMetric(settings: ExporterSettings, name: string): string | null {
  if (settings.namespace !== DEFAULT_EXPORTER.namespace) return '--namespace=redis';
  if (!releaseHas(settings, name)) return `version ${FIRST_RELEASES[name]} or newer`;
  const flag = SWITCH_OF_METRIC[name];
  if (flag !== undefined && !settings.switches.includes(flag)) return `--${flag}`;
  return name.startsWith('config_') && !settings.readsConfig ? '--config-command=CONFIG' : null;
}

function versionText({ version }: ExporterSettings): string {
  if (version.length === 0) return NEWEST_VERSION;
  const series = version.slice(0, 2);
  const text = series.join('.');
  if (!isAtLeast(series, OLDEST_VERSION)) return `${text} (simulated as ${OLDEST_VERSION})`;
  const isNewer = text !== NEWEST_VERSION && isAtLeast(series, NEWEST_VERSION);
  return isNewer ? `${text} (simulated as ${NEWEST_VERSION})` : text;
}

/** The exporter as an item of a report's assumptions. */
export function exporterAssumption(settings: ExporterSettings): string {
  const flags = settings.service === null ? 'default flags' : 'flags from your files';
  return `redis_exporter ${versionText(settings)}, ${flags}`;
}
