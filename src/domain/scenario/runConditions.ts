import type { Deployment, RunConditions } from '../deployment/deployment.ts';
import { DEFAULT_SETTLE_US } from './defaults.ts';
import type { Scenario } from './scenario.ts';

const DEFAULT_VALUE_BYTES = 100;

/** Returns the scenario with an initial data set of this size in bytes. */
export function withData(
  scenario: Scenario,
  bytes: number,
  valueBytes = scenario.workload?.valueBytes ?? DEFAULT_VALUE_BYTES,
): Scenario {
  return { ...scenario, dataset: { keys: Math.round(bytes / valueBytes), valueBytes } };
}

export function withConditions(scenario: Scenario, conditions: RunConditions | undefined): Scenario {
  if (conditions === undefined) return scenario;
  const { dataBytes, library, latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond, ...workload } =
    conditions;
  const link = Object.entries({ latencyUs, jitterUs, lossPerMillion, bandwidthBytesPerSecond });
  const network = Object.fromEntries(link.filter(([, value]) => value !== undefined));
  return {
    ...(dataBytes === undefined ? scenario : withData(scenario, dataBytes, workload.valueBytes)),
    ...(Object.keys(workload).length > 0 && { workload: { ...scenario.workload, ...workload } }),
    network: { ...scenario.network, ...network },
    // The modelled libraries find their master through Sentinels.
    clients: scenario.clients.map((client) =>
      library && client.discover !== null ? { ...client, library } : client,
    ),
  };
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
