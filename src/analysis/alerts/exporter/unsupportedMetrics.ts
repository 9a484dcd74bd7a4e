/**
 * Redis exporter metrics that the simulation cannot provide, with the reason shown for rules that use them.
 */
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';

const REASONS: readonly (readonly [why: string, metrics: RegExp])[] = [
  ['processor time is not simulated', /^cpu_/],
  [
    'how memory is laid out and shared among buffers is not simulated',
    /^(allocator_|mem_|memory_used_.*_bytes)/,
  ],
  ['bytes on the network are not counted', /^(net_|client_recent_max_)/],
  [
    'calls are not told apart by command',
    /^(commands_(total|duration|failed|rejected)|latency_percentiles_)/,
  ],
  [
    'latency-monitor-threshold is not simulated, and without it Redis tells of no latencies',
    /^latency_spike_/,
  ],
  ['eviction is not simulated', /^evicted_keys_total$/],
  ['the expiry of keys is not simulated', /^(expired_(stale|time)|db_avg_ttl|slave_expires_tracked_keys)/],
  [
    'how long forks, saves and rewrites take is not told',
    /^(latest_fork|(rdb|aof)_.*(duration_sec|cow_size_bytes)$)/,
  ],
  ['the queue before the disk is not simulated', /^aof_(buffer_length|pending|delayed)/],
  ['a Sentinel does not count reads, writes and errors here', /^total_(reads|writes|error)_/],
  ['only a Redis Cluster has it', /^cluster_/],
  [
    'the exporter has it only when it is started with an option for it',
    /^(config_(key_)?value|connected_clients_details|keys?_|stream_|script_|number_of_distinct_key_groups)/,
  ],
  ['the exporter itself is not simulated', /^(exporter_|target_scrape_|last_key_groups_)/],
];

/**
 * Returns a message that explains why the simulation has no such metric. `known` lists all available metrics,
 * for a spelling suggestion.
 */
export function explainUnsupportedMetric(metric: string, known: readonly string[]): string {
  const name = /^redis_(.*)/.exec(metric)?.[1];
  if (name === undefined) return `${metric} is not simulated`;
  const [why] = REASONS.find(([, metrics]) => metrics.test(name)) ?? [];
  if (why !== undefined) return `${metric} is not simulated: ${why}`;
  const hint = typoSuggestion(metric, known);
  return `the Redis exporter has no ${metric}${hint === '' ? '' : `: ${hint}`}`;
}
