/**
 * The full text of INFO, with every section and field of Redis 7.0.15. Fields for what is not simulated
 * (threads, modules, tracking, defragmentation, network bytes) have the values of a server that does not use
 * it.
 */
import { unixSec } from '../../calendar.ts';
import { entriesOf } from '../../connectionTable.ts';
import { CPU_SECTION, clientsSection, infoText, serverSection, statsSection } from '../../infoSections.ts';
import type { Host } from '../../process.ts';
import { copiedBytes } from '../copyOnWrite.ts';
import { databaseOf } from '../data/keyNames.ts';
import { memoryAccountOf, RSS_OVERHEAD_BYTES, usedMemory } from '../memory/memoryAccount.ts';
import type { RedisState } from '../state.ts';
import { buildInfo } from './info.ts';
import { replicationLines } from './infoText.ts';

function server(state: RedisState, host: Host): string {
  const { config, runId, configFile } = state;
  return serverSection({
    traits: state.traits,
    mode: 'standalone',
    runId,
    port: config.port,
    wallUs: host.wallUs,
    uptimeSec: uptimeSec(state, host),
    hz: config.hz,
    configuredHz: config.hz,
    configFile: configFile === 'none' ? '' : '/usr/local/etc/redis/redis.conf',
  });
}

function uptimeSec({ startedUs }: RedisState, { nowUs }: Host): number {
  return Math.floor((nowUs - startedUs) / 1_000_000);
}

function clients({ clients: table, config, waiting }: RedisState): string {
  const connected = entriesOf(table).filter(({ replica }) => replica === null).length;
  return clientsSection(connected, config.maxclients, waiting.length);
}

/** The memory of an empty Redis 7.0.15. */
const STARTUP_BYTES = 876_096;
const SYSTEM_BYTES = 8_589_934_592;

/** `939.31K`, as Redis writes it. */
function human(bytes: number): string {
  if (bytes < 1024) return `${bytes}B`;
  const step = Math.min(4, Math.floor(Math.log2(bytes) / 10));
  return `${(bytes / 1024 ** step).toFixed(2)}${'BKMGT'[step]}`;
}

function memory(state: RedisState): string {
  const { config } = state;
  const account = memoryAccountOf(state);
  const { backlog, buffers } = account;
  const used = usedMemory(account);
  const resident = used + RSS_OVERHEAD_BYTES;
  const overhead = STARTUP_BYTES + backlog + buffers;
  const dataset = used - overhead;
  return `used_memory:${used}
used_memory_human:${human(used)}
used_memory_rss:${resident}
used_memory_rss_human:${human(resident)}
used_memory_peak:${used}
used_memory_peak_human:${human(used)}
used_memory_peak_perc:100.00%
used_memory_overhead:${overhead}
used_memory_startup:${STARTUP_BYTES}
used_memory_dataset:${dataset}
used_memory_dataset_perc:100.00%
allocator_allocated:${used}
allocator_active:${used}
allocator_resident:${resident}
total_system_memory:${SYSTEM_BYTES}
total_system_memory_human:${human(SYSTEM_BYTES)}
used_memory_lua:32768
used_memory_vm_eval:32768
used_memory_lua_human:32.00K
used_memory_scripts_eval:0
number_of_cached_scripts:0
number_of_functions:0
number_of_libraries:0
used_memory_vm_functions:33792
used_memory_vm_total:66560
used_memory_vm_total_human:65.00K
used_memory_functions:200
used_memory_scripts:200
used_memory_scripts_human:200B
maxmemory:${config.maxmemoryBytes}
maxmemory_human:${human(config.maxmemoryBytes)}
maxmemory_policy:${config.maxmemoryPolicy}
allocator_frag_ratio:1.00
allocator_frag_bytes:0
allocator_rss_ratio:${(resident / used).toFixed(2)}
allocator_rss_bytes:${RSS_OVERHEAD_BYTES}
rss_overhead_ratio:1.00
rss_overhead_bytes:0
mem_fragmentation_ratio:${(resident / used).toFixed(2)}
mem_fragmentation_bytes:${RSS_OVERHEAD_BYTES}
mem_not_counted_for_evict:${buffers}
mem_replication_backlog:${backlog}
mem_total_replication_buffers:${backlog + buffers}
mem_clients_slaves:${buffers}
mem_clients_normal:0
mem_cluster_links:0
mem_aof_buffer:0
mem_allocator:jemalloc-5.2.1
active_defrag_running:0
lazyfree_pending_objects:0
lazyfreed_objects:0`;
}

const flag = (value: boolean) => (value ? 1 : 0);
const outcome = (ok: boolean) => (ok ? 'ok' : 'err');

function persistence(state: RedisState): string {
  const { persistence: kept, counts, child, disk, load } = state;
  const isSaving = child !== null && child.kind !== 'aof';
  const isRewriting = child?.kind === 'aof';
  const copied = child === null ? 0 : copiedBytes(state, child);
  return `loading:${flag(load !== null && load.oldData !== 'served')}
async_loading:${flag(load?.oldData === 'served')}
current_cow_peak:${copied}
current_cow_size:${copied}
current_cow_size_age:0
current_fork_perc:0.00
current_save_keys_processed:0
current_save_keys_total:0
rdb_changes_since_last_save:${kept.dirty}
rdb_bgsave_in_progress:${flag(isSaving)}
rdb_last_save_time:${unixSec(kept.lastSaveSec)}
rdb_last_bgsave_status:${outcome(kept.lastSaveOk)}
rdb_last_bgsave_time_sec:${disk.rdb === null ? -1 : 0}
rdb_current_bgsave_time_sec:${isSaving ? 0 : -1}
rdb_saves:${counts.saves}
rdb_last_cow_size:${kept.rdbCopiedBytes}
rdb_last_load_keys_expired:0
rdb_last_load_keys_loaded:0
aof_enabled:${flag(kept.aof !== 'off')}
aof_rewrite_in_progress:${flag(isRewriting)}
aof_rewrite_scheduled:${flag(kept.rewriteScheduled)}
aof_last_rewrite_time_sec:-1
aof_current_rewrite_time_sec:${isRewriting ? 0 : -1}
aof_last_bgrewrite_status:${outcome(kept.rewriteFailures === 0)}
aof_rewrites:${counts.rewrites}
aof_rewrites_consecutive_failures:${kept.rewriteFailures}
aof_last_write_status:${outcome(kept.aofWriteOk)}
aof_last_cow_size:${kept.aofCopiedBytes}
module_fork_in_progress:0
module_fork_last_cow_size:0${aofLines(state)}`;
}

function aofLines({ persistence: kept, disk }: RedisState): string {
  if (kept.aof === 'off') return '';
  const baseBytes = disk.aof?.base.rdbBytes ?? 0;
  return `
aof_current_size:${baseBytes + (disk.aof?.commandBytes ?? 0)}
aof_base_size:${baseBytes}
aof_pending_rewrite:0
aof_buffer_length:0
aof_pending_bio_fsync:0
aof_delayed_fsync:0`;
}

function stats(state: RedisState, host: Host): string {
  const { counts, forks, syncFull, syncPartialOk, syncPartialErr } = state;
  return statsSection({
    ...counts,
    errors: [...counts.errors.values()].reduce((sum, count) => sum + count, 0),
    connections: Math.max(...entriesOf(state.clients).map(({ connection }) => connection)),
    uptimeSec: uptimeSec(state, host),
    syncFull,
    syncPartialOk,
    syncPartialErr,
    channels: state.channels.size,
    patterns: state.patterns.size,
    forks,
    forkUs: state.machine.forkMinUs,
  });
}

function replication(state: RedisState, host: Host): string {
  return replicationLines(buildInfo(state, host))
    .map(([name, value]) => `${name}:${value}`)
    .join('\n');
}

function keyspace({ keyspace: { map, populatedKeys, expires } }: RedisState): string {
  const keys = new Map<number, number>(populatedKeys > 0 ? [[0, populatedKeys]] : []);
  for (const name of map.keys()) keys.set(databaseOf(name), (keys.get(databaseOf(name)) ?? 0) + 1);
  return [...keys]
    .sort(([one], [other]) => one - other)
    .map(([database, count]) => {
      const expiring = [...expires.keys()].filter((name) => databaseOf(name) === database).length;
      return `db${database}:keys=${count},expires=${expiring},avg_ttl=0`;
    })
    .join('\n');
}

function errors({ counts }: RedisState): string {
  return [...counts.errors].map(([word, count]) => `errorstat_${word}:count=${count}`).join('\n');
}

const nothing = () => '';

/** The sections, in Redis's order. `isRare` marks those that are not shown by default. */
const SECTIONS: readonly (readonly [
  title: string,
  lines: (state: RedisState, host: Host) => string,
  isRare?: true,
])[] = [
  ['Server', server],
  ['Clients', clients],
  ['Memory', memory],
  ['Persistence', persistence],
  ['Stats', stats],
  ['Replication', replication],
  ['CPU', () => CPU_SECTION],
  ['Modules', nothing],
  ['Commandstats', nothing, true],
  ['Errorstats', errors],
  ['Latencystats', nothing, true],
  ['Cluster', () => 'cluster_enabled:0'],
  ['Keyspace', keyspace],
];

export function infoInFull(state: RedisState, host: Host, sections: readonly string[]): string {
  const wanted = sections.map((section) => section.toLowerCase());
  const isAll = wanted.includes('all') || wanted.includes('everything');
  const isUsual = wanted.length === 0 || wanted.includes('default');
  const shown = SECTIONS.filter(
    ([title, , isRare]) => isAll || (isUsual && isRare === undefined) || wanted.includes(title.toLowerCase()),
  );
  return infoText(shown.map(([title, lines]) => [title, lines(state, host)]));
}
