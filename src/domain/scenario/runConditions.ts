import { allocatedBytes, EMPTY_SERVER_BYTES } from '../../../models/redis/memory/keyMemory.ts';
import type { Deployment, RedisNode, RunConditions } from '../deployment/deployment.ts';
import { placementOf } from '../deployment/placement.ts';
import { DEFAULT_SETTLE_US, DEFAULT_VALUE_BYTES } from './defaults.ts';
import { keptKeysOf } from './eviction.ts';
import { keyMemoryOf } from './keyLayout.ts';
import { capacityOf } from './resourceForecast.ts';
import type { Scenario } from './scenario.ts';
import { overriddenWorkload } from './workloadSettings.ts';

/** Of `maxmemory`. The rest is for the writes of clients. */
const MAX_ASSUMED_SHARE = 0.95;

/** Returns the scenario with an initial data set of this size in bytes. */
export function withData(
  scenario: Scenario,
  bytes: number,
  valueBytes = scenario.workload?.valueBytes ?? DEFAULT_VALUE_BYTES,
): Scenario {
  return { ...scenario, dataset: { keys: Math.round(bytes / valueBytes), valueBytes } };
}

/** For a scenario without data: at most `maxBytes`, half of each `maxmemory`, and what fits beside the backlog. */
export function withAssumedData(scenario: Scenario, maxBytes: number): Scenario {
  const { dataset, deployment, workload } = scenario;
  if (dataset.keys > 0) return scenario;
  if (deployment.conditions?.dataBytes !== undefined)
    return withData(scenario, deployment.conditions.dataBytes);
  const valueBytes = workload?.valueBytes ?? DEFAULT_VALUE_BYTES;
  const sizes = deployment.redis.flatMap((node) => {
    const { maxmemoryBytes, replBacklogSizeBytes } = node.config;
    const roomBytes =
      MAX_ASSUMED_SHARE * maxmemoryBytes - allocatedBytes(replBacklogSizeBytes) - EMPTY_SERVER_BYTES;
    return maxmemoryBytes === 0
      ? []
      : [maxmemoryBytes / 2, (roomBytes * valueBytes) / keyMemoryOf(withData(scenario, 0), node)];
  });
  const sized = withData(scenario, Math.max(0, Math.min(maxBytes, ...sizes)));
  return { ...sized, dataset: { ...sized.dataset, assumed: true } };
}

/** The keys that a server starts with as master. A running cache has already evicted what exceeds `maxmemory`. */
export function initialKeysOf(scenario: Scenario, node: RedisNode): number {
  const { keys } = scenario.dataset;
  // The lab downloads the forecast only if it is called.
  if (keys === 0 || node.config.maxmemoryBytes === 0) return keys;
  return keptKeysOf(scenario, node, capacityOf(scenario, node));
}

/** The keys of the master at time zero; with several masters, the fewest. */
export function keysAtTimeZeroOf(scenario: Scenario): number {
  const masters = scenario.deployment.redis.filter(({ config }) => config.replicaof === null);
  return Math.min(scenario.dataset.keys, ...masters.map((node) => initialKeysOf(scenario, node)));
}

export function withConditions(scenario: Scenario, conditions: RunConditions | undefined): Scenario {
  if (conditions === undefined) return scenario;
  const { dataBytes, library, latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond, ...workload } =
    conditions;
  const link = Object.entries({ latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond });
  const network = Object.fromEntries(link.filter(([, value]) => value !== undefined));
  return {
    ...(dataBytes === undefined ? scenario : withData(scenario, dataBytes, workload.valueBytes)),
    ...(Object.keys(workload).length > 0 && { workload: overriddenWorkload(scenario.workload, workload) }),
    network: { ...scenario.network, ...network },
    // The modelled libraries find their master through Sentinels.
    clients: scenario.clients.map((client) =>
      library && client.discover !== null ? { ...client, library } : client,
    ),
  };
}

/** The links between sites, and then those that the scenario names. The last that covers a link wins. */
export function linkOverridesOf({ deployment, network }: Scenario): Scenario['network']['overrides'] {
  const { siteLatencyUs: latencyUs } = deployment;
  if (latencyUs === undefined) return network.overrides;
  const { sites } = placementOf(deployment);
  const all = sites.flatMap(({ nodes }) => nodes);
  const siteLinks = sites.map(({ nodes }) => ({
    between: [nodes, all.filter((node) => !nodes.includes(node))] as const,
    latencyUs,
  }));
  return [...siteLinks, ...network.overrides];
}

/** A deployment under its own conditions, without clients or faults. */
export function bareScenarioOf(deployment: Deployment): Scenario {
  const scenario: Scenario = {
    name: deployment.name,
    about: '',
    deployment,
    network: { overrides: [] },
    dataset: { keys: 0, valueBytes: 0 },
    settleUs: DEFAULT_SETTLE_US,
    durationUs: 0,
    clients: [],
    timeline: [],
    expect: [],
  };
  return withConditions(scenario, deployment.conditions);
}
