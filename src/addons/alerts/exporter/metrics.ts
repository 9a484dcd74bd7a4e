/**
 * Converts the replies of a Redis server or Sentinel into samples with the Redis exporter's metric names and
 * labels.
 */
import type { Reply } from '../../../../models/commands.ts';
import { wordBehind } from '../../../../models/replyMap.ts';
import { memoize } from '../../../util/memoize.ts';
import type { SeriesLabels } from '../promql/labels.ts';
import type { MasterReplies, Scrape } from './exporter.ts';
import { INFO_FIELDS } from './infoFields.ts';
import { CONFIG_METRICS, MASTER_METRICS } from './queries.ts';
import { type ExporterSettings, releaseHas } from './settings.ts';

/** Receives one sample. `name` is the metric name without the `redis_` prefix. */
export type EmitSample = (name: string, value: number, labels?: SeriesLabels) => void;

/** The number of databases that the exporter assumes if CONFIG GET fails. */
const DEFAULT_DATABASES = 16;

const STATUS_VALUES: Readonly<Record<string, number>> = { ok: 1, true: 1, err: 0, fail: 0, false: 0 };
const MASTER_LINK_FIELDS = new Set([
  'master_last_io_seconds_ago',
  'master_sync_in_progress',
  'slave_repl_offset',
]);
const SENTINEL_FIELDS = new Set([
  ...['sentinel_masters', 'sentinel_tilt', 'sentinel_running_scripts', 'sentinel_scripts_queue_length'],
  'sentinel_simulate_failure_flags',
]);
/** Each is the INFO field of the same name, so `redis_mode` is empty on a Valkey that reports `server_mode`. */
const INSTANCE_LABELS = [
  ...['role', 'redis_version', 'redis_build_id', 'redis_mode', 'os', 'maxmemory_policy', 'tcp_port'],
  ...['run_id', 'process_id', 'master_replid', 'valkey_version'],
];
const NUMBERED_FIELD = '(?:slave|master|db)\\d+';
const NUMBERED_NAME = new RegExp(`^${NUMBERED_FIELD}$`);
const PEER_LABELS = ['name', 'ip', 'port', 'runid', 'flags'];

/** Parses an INFO value such as `ip=10.0.0.2,port=6379,…`. */
function parsePairs(text: string): ReadonlyMap<string, string> {
  return new Map(text.split(',').map((part) => part.split('=', 2) as [string, string]));
}

/** Matches the lines of INFO that the wanted metrics may need, which are few of its hundred and more. */
const infoLinePatternOf = memoize((wanted: ReadonlySet<string>): RegExp => {
  const names = [
    ...[...INFO_FIELDS].filter(([, { metric }]) => wanted.has(metric)).map(([name]) => name),
    ...[...MASTER_LINK_FIELDS, ...SENTINEL_FIELDS].filter((name) => wanted.has(name)),
    ...(wanted.has('instance_info') ? INSTANCE_LABELS : []),
    ...['uptime_in_seconds', 'role', 'master_host', 'master_port', 'master_link_status', 'slave_read_only'],
    NUMBERED_FIELD,
    'errorstat_[^:\r]*',
  ];
  return new RegExp(`\n(${names.join('|')}):([^\r]*)`, 'g');
});

function parseInfoFields(info: string, wanted: ReadonlySet<string>): Map<string, string> {
  const fields = new Map<string, string>();
  const pattern = infoLinePatternOf(wanted);
  for (let line = pattern.exec(info); line !== null; line = pattern.exec(info))
    fields.set(line[1]!, line[2]!);
  return fields;
}

/** Emits the metrics of a numbered INFO field: `slave0`, `master0` or `db0`. */
function emitNumbered(name: string, text: string, emit: EmitSample): void {
  const parts = parsePairs(text);
  const of = (part: string) => parts.get(part) ?? '';
  if (name.startsWith('db')) {
    emit('db_keys', Number(of('keys')), { db: name });
    emit('db_keys_expiring', Number(of('expires')), { db: name });
  } else if (name.startsWith('slave')) {
    const labels = { slave_ip: of('ip'), slave_port: of('port'), slave_state: of('state') };
    emit('connected_slave_offset_bytes', Number(of('offset')), labels);
    emit('connected_slave_lag_seconds', Number(of('lag')), labels);
  } else {
    const labels = { master_name: of('name'), master_address: of('address') };
    emit('sentinel_master_status', of('status') === 'ok' ? 1 : 0, { ...labels, master_status: of('status') });
    emit('sentinel_master_slaves', Number(of('slaves')), labels);
    emit('sentinel_master_sentinels', Number(of('sentinels')), labels);
  }
}

function emitInfo(
  fields: ReadonlyMap<string, string>,
  instanceLabels: readonly string[] | null,
  emit: EmitSample,
): void {
  const of = (name: string) => fields.get(name) ?? '';
  const master = { master_host: of('master_host'), master_port: of('master_port') };
  for (const [name, text] of fields) {
    const field = INFO_FIELDS.get(name);
    if (field !== undefined) emit(field.metric, STATUS_VALUES[text] ?? Number(text));
    else if (MASTER_LINK_FIELDS.has(name)) emit(name, Number(text), master);
    else if (SENTINEL_FIELDS.has(name)) emit(name, Number(text));
    else if (NUMBERED_NAME.test(name)) emitNumbered(name, text, emit);
    else if (name.startsWith('errorstat_')) {
      emit('errors_total', Number(parsePairs(text).get('count')), { err: name.slice('errorstat_'.length) });
    }
  }
  if (instanceLabels !== null)
    emit('instance_info', 1, Object.fromEntries(instanceLabels.map((name) => [name, of(name)])));
  if (of('role') !== 'slave') return;
  emit('master_link_up', of('master_link_status') === 'up' ? 1 : 0, master);
  emit('slave_info', 1, { ...master, read_only: of('slave_read_only') });
}

function emitEmptyDatabases(
  fields: ReadonlyMap<string, string>,
  [config]: readonly Reply[],
  emit: EmitSample,
): void {
  const count = (config !== undefined && Number(wordBehind(config, 'databases'))) || DEFAULT_DATABASES;
  for (let index = 0; index < count; index++) {
    if (!fields.has(`db${index}`)) emitNumbered(`db${index}`, 'keys=0,expires=0', emit);
  }
}

function emitConfig(reply: Reply, emit: EmitSample): void {
  for (const [name, metric] of Object.entries(CONFIG_METRICS)) emit(metric, Number(wordBehind(reply, name)));
  const limits = wordBehind(reply, 'client-output-buffer-limit').matchAll(/(\w+) (\d+) (\d+) (\d+)/g);
  for (const [, name = '', hard, soft, seconds] of limits) {
    emit('config_client_output_buffer_limit_bytes', Number(hard), { class: name, limit: 'hard' });
    emit('config_client_output_buffer_limit_bytes', Number(soft), { class: name, limit: 'soft' });
    emit('config_client_output_buffer_limit_overcome_seconds', Number(seconds), {
      class: name,
      limit: 'soft',
    });
  }
}

const integerOf = (reply: Reply | undefined): number => (reply?.kind === 'integer' ? reply.value : 0);

/**
 * Emits the metrics from a server's CONFIG GET and SLOWLOG replies. Error replies, e.g. to a renamed command,
 * are ignored.
 */
function emitConfigAndSlowlog(others: readonly Reply[], emit: EmitSample): void {
  for (const reply of others) {
    if (reply.kind === 'integer') emit('slowlog_length', reply.value);
    if (reply.kind !== 'array') continue;
    const [latest] = reply.items ?? [];
    if (latest?.kind === 'bulk') {
      emitConfig(reply, emit);
      continue;
    }
    const [id, , tookUs] = (latest?.kind === 'array' ? latest.items : null) ?? [];
    emit('slowlog_last_id', integerOf(id));
    emit('last_slow_execution_duration_seconds', integerOf(tookUs) / 1_000_000);
  }
}

const itemsOf = (reply: Reply | undefined) => (reply?.kind === 'array' ? (reply.items ?? []) : []);

/** Counts the instances in a `SENTINEL sentinels` or `SENTINEL slaves` reply that are not marked as down. */
function countHealthy(reply: Reply): number {
  return itemsOf(reply).filter((each) => !/[so]_down/.test(wordBehind(each, 'flags'))).length;
}

function emitMaster({ master, answers }: MasterReplies, wanted: ReadonlySet<string>, emit: EmitSample): void {
  const name = wordBehind(master, 'name');
  const address = `${wordBehind(master, 'ip')}:${wordBehind(master, 'port')}`;
  const labels = { master_name: name, master_address: address };
  for (const [metric, [field, divisor]] of Object.entries(MASTER_METRICS)) {
    if (wanted.has(metric)) emit(metric, Number(wordBehind(master, field)) / divisor, labels);
  }
  const { ckquorum, sentinels, slaves } = answers;
  for (const peer of wanted.has('sentinel_peer_info') ? itemsOf(sentinels) : []) {
    const peerLabels = PEER_LABELS.map((label) => [label, wordBehind(peer, label)]);
    emit('sentinel_peer_info', 1, { ...labels, ...Object.fromEntries(peerLabels) });
  }
  if (ckquorum !== undefined) {
    const message = 'text' in ckquorum ? (ckquorum.text ?? '') : '';
    const quorumStatus = ckquorum.kind === 'error' ? 0 : 1;
    emit('sentinel_master_ckquorum_status', quorumStatus, { master_name: name, message });
  }
  if (sentinels !== undefined) emit('sentinel_master_ok_sentinels', 1 + countHealthy(sentinels), labels);
  if (slaves !== undefined) emit('sentinel_master_ok_slaves', countHealthy(slaves), labels);
}

/**
 * Emits all metrics of one scrape.
 * @param wanted metric names without `redis_`; other metrics may be omitted
 * @param ageSec returns the seconds to add to an uptime, so that a server that has not restarted in the short
 * simulation appears to have run for weeks
 */
export function emitMetrics(
  { info, masters, others, outcome }: Scrape,
  settings: ExporterSettings,
  wanted: ReadonlySet<string>,
  nowUnixSec: number,
  ageSec: (uptimeSec: number) => number,
  emit: EmitSample,
): void {
  const isUp = outcome === 'answered';
  emit('up', isUp ? 1 : 0);
  emit('exporter_last_scrape_error', isUp ? 0 : 1);
  if (!isUp) return;
  const fields = parseInfoFields(info, wanted);
  const uptimeSec = Number(fields.get('uptime_in_seconds') ?? 0);
  const agedSec = uptimeSec + ageSec(uptimeSec);
  fields.set('uptime_in_seconds', String(agedSec));
  const instanceLabels = wanted.has('instance_info')
    ? INSTANCE_LABELS.filter((name) => releaseHas(settings, name))
    : null;
  emitInfo(fields, instanceLabels, emit);
  const needsDatabases = wanted.has('db_keys') || wanted.has('db_keys_expiring');
  if (needsDatabases && settings.switches.includes('include-metrics-for-empty-databases')) {
    emitEmptyDatabases(fields, others, emit);
  }
  emit('start_time_seconds', Math.floor(nowUnixSec) - agedSec);
  emitConfigAndSlowlog(others, emit);
  for (const master of masters) emitMaster(master, wanted, emit);
}
