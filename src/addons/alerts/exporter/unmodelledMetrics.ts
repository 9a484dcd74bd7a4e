/** Says why a selector needs something that the simulation cannot provide. */
import { lookUp } from '../../../../models/lookUp.ts';
import { editDistance } from '../../../util/text/editDistance.ts';
import type { Selector } from '../promql/expression.ts';
import { NAME_LABEL } from '../promql/labels.ts';

const REASONS: readonly (readonly [why: string, metrics: RegExp])[] = [
  ['the model has no CPU usage', /^cpu_/],
  ['the model has no allocator or buffer statistics', /^(allocator_|mem_|memory_used_.*_bytes)/],
  ['the model does not count network bytes', /^(net_|client_recent_max_)/],
  [
    'the model has no per-command statistics',
    /^(commands_(total|duration|failed|rejected|latencies)|latency_percentiles_)/,
  ],
  ['the model has no latency monitor', /^latency_spike_/],
  ['the model has no eviction statistics', /^evicted_keys_total$/],
  ['the model has no expiry statistics', /^(expired_(stale|time)|db_avg_ttl|slave_expires_tracked_keys)/],
  [
    'the model does not export fork, save and rewrite statistics',
    /^(latest_fork|(rdb|aof)_.*(duration_sec|cow_size_bytes)$)/,
  ],
  ['the model has no AOF buffer statistics', /^aof_(buffer_length|pending|delayed)/],
  ['the model does not count reads, writes and errors on Sentinels', /^total_(reads|writes|error)_/],
  ['the model has no Redis Cluster', /^cluster_/],
  ['the real exporter needs --include-config-metrics for it', /^(sentinel_)?config_(key_)?value$/],
  ['the real exporter needs --export-client-list for it', /^connected_client(_..|s_details)/],
  ['the real exporter needs --include-rdb-file-size-metric for it', /^rdb_current_size_bytes$/],
  [
    'the real exporter needs a flag that names the keys or scripts',
    /^(key_(size|value|memory|group)|keys_count|stream_|script_(result|values)|number_of_distinct_key_groups)/,
  ],
  ['it describes the exporter itself', /^(exporter_|target_scrape_|last_key_groups_)/],
];

/** Labels of modelled metrics whose real values the simulation does not know. */
const UNMODELLED_LABELS: Readonly<Record<string, readonly string[]>> = {
  redis_instance_info: ['os', 'redis_build_id', 'valkey_release_stage'],
  redis_exporter_last_scrape_error: ['err'],
};

/** A shorter name is too close to other words. */
const MIN_TYPO_LENGTH = 'redis_'.length + 6;

/**
 * Only a name one keystroke away from a modelled metric counts as a typo. No real metric of the exporter is
 * that close to a modelled one, but several are two or three keystrokes away.
 */
function intendedMetric(metric: string, known: readonly string[]): string | undefined {
  if (metric.length < MIN_TYPO_LENGTH) return undefined;
  return known.find((each) => each.startsWith('redis_') && editDistance(metric, each) === 1);
}

function explainMetric(metric: string, known: readonly string[]): string {
  const text = `${metric} is not modelled`;
  const intended = intendedMetric(metric, known);
  if (intended !== undefined) return `${text} (did you mean ${intended}?)`;
  const name = /^redis_(.*)/.exec(metric)?.[1] ?? '';
  const [why] = REASONS.find(([, metrics]) => metrics.test(name)) ?? [];
  return why === undefined ? text : `${text}: ${why}`;
}

/** The metrics that a selector names. Null if it may match others too, as a pattern with a wildcard does. */
export function metricsNamedBy({ metric, matchers }: Selector): readonly string[] | null {
  if (metric !== null) return [metric];
  const onName = matchers.find(({ label, operator }) => label === NAME_LABEL && operator[0] === '=');
  const [, prefix = '', names, suffix = ''] =
    /^(?:([\w:]*)\()?([\w:|]+)(?:\)([\w:]*))?$/.exec(onName?.value ?? '') ?? [];
  return names?.split('|').map((name) => prefix + name + suffix) ?? null;
}

/** Null if the selector needs only the `known` metrics, and only their modelled labels. */
export function whyNotModelled(selector: Selector, known: readonly string[]): string | null {
  const metrics = metricsNamedBy(selector);
  if (metrics === null)
    return 'a selector without a fixed metric name may match metrics that are not modelled';
  for (const metric of metrics) {
    if (!known.includes(metric)) return explainMetric(metric, known);
    const matcher = selector.matchers.find(({ label }) => lookUp(UNMODELLED_LABELS, metric)?.includes(label));
    if (matcher !== undefined) return `the label ${matcher.label} of ${metric} is not modelled`;
  }
  return null;
}
