/**
 * Converts the replies of a Redis server or Sentinel into samples with the Redis exporter's metric names and
 * labels.
 */
import type { Reply } from '../../../../models/commands.ts';
import { wordBehind } from '../../../../models/replyMap.ts';
import type { Labels } from '../promql/labels.ts';
import type { MasterReplies, Scrape } from './exporter.ts';
import { INFO_FIELDS } from './infoFields.ts';
import { CONFIG_METRICS } from './queries.ts';

/** Receives one sample. `name` is the metric name without the `redis_` prefix. */
export type EmitSample = (name: string, value: number, labels?: Labels) => void;

/** Number of Redis databases. The exporter also reports the empty ones. */
const DATABASES = 16;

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
const INSTANCE_LABELS = [
  ...['role', 'redis_version', 'redis_build_id', 'redis_mode', 'os', 'maxmemory_policy', 'tcp_port'],
  ...['run_id', 'process_id'],
];

/** Parses an INFO value such as `ip=10.0.0.2,port=6379,…`. */
function parsePairs(text: string): ReadonlyMap<string, string> {
  return new Map(text.split(',').map((part) => part.split('=', 2) as [string, string]));
}

function parseInfoFields(info: string): Map<string, string> {
  const fields = new Map<string, string>();
  for (const line of info.split('\r\n')) {
    const colon = line.indexOf(':');
    if (colon > 0) fields.set(line.slice(0, colon), line.slice(colon + 1));
  }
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

function emitInfo(fields: ReadonlyMap<string, string>, emit: EmitSample): void {
  const of = (name: string) => fields.get(name) ?? '';
  const master = { master_host: of('master_host'), master_port: of('master_port') };
  for (const [name, text] of fields) {
    const field = INFO_FIELDS.get(name);
    if (field !== undefined) emit(field.metric, STATUS_VALUES[text] ?? Number(text));
    else if (MASTER_LINK_FIELDS.has(name)) emit(name, Number(text), master);
    else if (SENTINEL_FIELDS.has(name)) emit(name, Number(text));
    else if (/^(slave|master|db)\d+$/.test(name)) emitNumbered(name, text, emit);
    else if (name.startsWith('errorstat_')) {
      emit('errors_total', Number(parsePairs(text).get('count')), { err: name.slice('errorstat_'.length) });
    }
  }
  emit('instance_info', 1, Object.fromEntries(INSTANCE_LABELS.map((name) => [name, of(name)])));
  if (of('role') !== 'slave') return;
  emit('master_link_up', of('master_link_status') === 'up' ? 1 : 0, master);
  emit('slave_info', 1, { ...master, read_only: of('slave_read_only') });
}

function emitEmptyDatabases(fields: ReadonlyMap<string, string>, emit: EmitSample): void {
  for (let index = 0; index < DATABASES; index++) {
    if (!fields.has(`db${index}`)) emitNumbered(`db${index}`, 'keys=0,expires=0', emit);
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
    const items = reply.items ?? [];
    if (items[0]?.kind === 'bulk') {
      for (const [name, metric] of Object.entries(CONFIG_METRICS)) {
        emit(metric, Number(wordBehind(reply, name)));
      }
      continue;
    }
    const [latest] = items;
    const [id, , tookUs] = (latest?.kind === 'array' ? latest.items : null) ?? [];
    emit('slowlog_last_id', integerOf(id));
    emit('last_slow_execution_duration_seconds', integerOf(tookUs) / 1_000_000);
  }
}

/** Counts the instances in a `SENTINEL sentinels` or `SENTINEL slaves` reply that are not marked as down. */
function countHealthy(reply: Reply): number {
  const all = reply.kind === 'array' ? (reply.items ?? []) : [];
  return all.filter((each) => !/[so]_down/.test(wordBehind(each, 'flags'))).length;
}

function emitMaster({ master, answers }: MasterReplies, emit: EmitSample): void {
  const name = wordBehind(master, 'name');
  const address = `${wordBehind(master, 'ip')}:${wordBehind(master, 'port')}`;
  const labels = { master_name: name, master_address: address };
  const { ckquorum, sentinels, slaves } = answers;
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
  wanted: ReadonlySet<string>,
  nowUnixSec: number,
  ageSec: (uptimeSec: number) => number,
  emit: EmitSample,
): void {
  const isUp = outcome === 'answered';
  emit('up', isUp ? 1 : 0);
  if (!isUp) return;
  const fields = parseInfoFields(info);
  const uptimeSec = Number(fields.get('uptime_in_seconds') ?? 0);
  const agedSec = uptimeSec + ageSec(uptimeSec);
  fields.set('uptime_in_seconds', String(agedSec));
  emitInfo(fields, emit);
  if (wanted.has('db_keys') || wanted.has('db_keys_expiring')) emitEmptyDatabases(fields, emit);
  emit('start_time_seconds', Math.floor(nowUnixSec) - agedSec);
  emitConfigAndSlowlog(others, emit);
  for (const master of masters) emitMaster(master, emit);
}
