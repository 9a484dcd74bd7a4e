/** Serializes scenarios for jobs that are sent to other processes. */
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { parseWithMaps, stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';

/**
 * Serializes a scenario's cluster and clients. Omits the timeline, and data that does not affect a run:
 * source positions, notes and names.
 */
export function serializeCluster(scenario: Scenario): string {
  const noPosition = { file: '', line: 1, column: 1 };
  const withoutPosition = <Node extends object>(node: Node) => ({
    ...node,
    at: noPosition,
    lines: undefined,
  });
  const { deployment } = scenario;
  const { redis, sentinels } = deployment;
  return stringifyWithMaps({
    ...scenario,
    name: 'study',
    about: '',
    timeline: [],
    expect: [],
    deployment: {
      ...deployment,
      name: 'study',
      redis: redis.map(withoutPosition),
      sentinels: sentinels.map(withoutPosition),
      libraries: undefined,
      require: undefined,
      source: undefined,
      notes: [],
    },
  });
}

/**
 * Size of the cache of parsed texts. It can be small because the jobs for one configuration arrive
 * consecutively.
 */
const MAX_CACHE_ENTRIES = 64;
const cache = new Map<string, unknown>();

/** Parses the output of {@link stringifyWithMaps}, and caches the result. */
export function deserializeCached<Data>(text: string): Data {
  const cached = cache.get(text);
  if (cached !== undefined) return cached as Data;
  if (cache.size >= MAX_CACHE_ENTRIES) cache.delete(cache.keys().next().value!);
  const data = parseWithMaps<Data>(text);
  cache.set(text, data);
  return data;
}
