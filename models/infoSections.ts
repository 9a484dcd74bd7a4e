/** The sections of INFO that servers and Sentinels have in common, with every field of Redis 7.0.15. */

import { unixSec, unixUs } from './calendar.ts';
import { modeFieldName, type ServerTraits, versionFields } from './serverTraits.ts';

export interface ServerFacts {
  readonly traits: ServerTraits;
  readonly mode: 'standalone' | 'sentinel';
  readonly runId: string;
  readonly port: number;
  readonly wallUs: number;
  readonly uptimeSec: number;
  readonly hz: number;
  readonly configuredHz: number;
  readonly configFile: string;
}

export function serverSection(facts: ServerFacts): string {
  const { traits, wallUs, uptimeSec } = facts;
  const versions = versionFields(traits).map((field) => field.join(':'));
  return `${versions.join('\n')}
redis_git_sha1:00000000
redis_git_dirty:0
redis_build_id:0
${modeFieldName(traits)}:${facts.mode}
os:Linux x86_64
arch_bits:64
monotonic_clock:POSIX clock_gettime
multiplexing_api:epoll
atomicvar_api:c11-builtin
gcc_version:12.2.0
process_id:1
process_supervised:no
run_id:${facts.runId}
tcp_port:${facts.port}
server_time_usec:${unixUs(wallUs)}
uptime_in_seconds:${uptimeSec}
uptime_in_days:${Math.floor(uptimeSec / 86_400)}
hz:${facts.hz}
configured_hz:${facts.configuredHz}
lru_clock:${unixSec(Math.floor(wallUs / 1_000_000)) % 2 ** 24}
executable:/data/${traits.product}-${facts.mode === 'sentinel' ? 'sentinel' : 'server'}
config_file:${facts.configFile}
io_threads_active:0`;
}

export function clientsSection(connected: number, maxclients: number, blocked: number): string {
  return `connected_clients:${connected}
cluster_connections:0
maxclients:${maxclients}
client_recent_max_input_buffer:20480
client_recent_max_output_buffer:0
blocked_clients:${blocked}
tracking_clients:0
clients_in_timeout_table:0`;
}

/** What is counted since the start. */
export interface InfoCounts {
  readonly connections: number;
  readonly commands: number;
  readonly uptimeSec: number;
  readonly syncFull: number;
  readonly syncPartialOk: number;
  readonly syncPartialErr: number;
  readonly expired: number;
  readonly evicted: number;
  readonly errors: number;
  readonly hits: number;
  readonly misses: number;
  readonly channels: number;
  readonly patterns: number;
  readonly forks: number;
  readonly forkUs: number;
}

/** The counters of a server without data. */
export const NO_COUNTS: Omit<InfoCounts, 'connections' | 'commands' | 'uptimeSec'> = {
  syncFull: 0,
  syncPartialOk: 0,
  syncPartialErr: 0,
  expired: 0,
  evicted: 0,
  errors: 0,
  hits: 0,
  misses: 0,
  channels: 0,
  patterns: 0,
  forks: 0,
  forkUs: 0,
};

export function statsSection(counts: InfoCounts): string {
  const { commands, uptimeSec } = counts;
  return `total_connections_received:${counts.connections}
total_commands_processed:${commands}
instantaneous_ops_per_sec:${Math.round(commands / Math.max(1, uptimeSec))}
total_net_input_bytes:0
total_net_output_bytes:0
total_net_repl_input_bytes:0
total_net_repl_output_bytes:0
instantaneous_input_kbps:0.00
instantaneous_output_kbps:0.00
instantaneous_input_repl_kbps:0.00
instantaneous_output_repl_kbps:0.00
rejected_connections:0
sync_full:${counts.syncFull}
sync_partial_ok:${counts.syncPartialOk}
sync_partial_err:${counts.syncPartialErr}
expired_keys:${counts.expired}
expired_stale_perc:0.00
expired_time_cap_reached_count:0
expire_cycle_cpu_milliseconds:0
evicted_keys:${counts.evicted}
evicted_clients:0
total_eviction_exceeded_time:0
current_eviction_exceeded_time:0
keyspace_hits:${counts.hits}
keyspace_misses:${counts.misses}
pubsub_channels:${counts.channels}
pubsub_patterns:${counts.patterns}
pubsubshard_channels:0
latest_fork_usec:${counts.forks === 0 ? 0 : counts.forkUs}
total_forks:${counts.forks}
migrate_cached_sockets:0
slave_expires_tracked_keys:0
active_defrag_hits:0
active_defrag_misses:0
active_defrag_key_hits:0
active_defrag_key_misses:0
total_active_defrag_time:0
current_active_defrag_time:0
tracking_total_keys:0
tracking_total_items:0
tracking_total_prefixes:0
unexpected_error_replies:0
total_error_replies:${counts.errors}
dump_payload_sanitizations:0
total_reads_processed:${commands}
total_writes_processed:${commands}
io_threaded_reads_processed:0
io_threaded_writes_processed:0
reply_buffer_shrinks:0
reply_buffer_expands:0`;
}

/** Processor time is not simulated. */
export const CPU_SECTION = `used_cpu_sys:0.000000
used_cpu_user:0.000000
used_cpu_sys_children:0.000000
used_cpu_user_children:0.000000
used_cpu_sys_main_thread:0.000000
used_cpu_user_main_thread:0.000000`;

/** Sections with their titles, as they are sent. */
export function infoText(sections: readonly (readonly [title: string, text: string])[]): string {
  const lines = sections.map(([title, text]) => `# ${title}\n${text === '' ? '' : `${text}\n`}`).join('\n');
  // `replaceAll` would return hundreds of linked pieces, which slow down garbage collection.
  return lines.split('\n').join('\r\n');
}
