/**
 * Checks that random streams are independent: later actions and additional nodes do not change other random
 * values.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ClientSpec } from '../../../models/client/state.ts';
import { pathOf } from '../../../models/network/conditions.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { faultsAround } from '../../../src/experiment/arbitraries/faultTimelines.ts';
import { createCluster } from '../../../src/simulation/run/cluster.ts';
import { startDataNodes, startSentinels } from '../../../src/simulation/run/clusterStartup.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { shortClusterOf } from '../../support/shortRuns.ts';

const DURATION_MS = 20_000;
const lossyNetwork = { latencyUs: 1000, jitterUs: 1000, lossPerMillion: 20_000, overrides: [] };

/**
 * Returns the run result just before `untilUs` as JSON. Also checks that its events are unchanged at the end
 * of the run.
 */
function documentAt(scenario: Scenario, seed: number, untilUs: number): string {
  const simulation = new Simulation({ scenario, isDeployment: false, path: '' }, seed);
  simulation.runTo(untilUs - 1);
  const document = simulation.document();
  simulation.runTo();
  const { startUp, events } = simulation.document();
  // A message names a Sentinel only by its latest ID, so earlier ones change if it restarts with another.
  const keepsIds = scenario.deployment.sentinels.every(({ configFile }) => configFile === 'writable');
  const comparable = (list) => list.map((event) => (keepsIds ? event : { ...event, message: '' }));
  expect(comparable(startUp)).toEqual(comparable(document.startUp));
  expect(comparable(events.slice(0, document.events.length))).toEqual(comparable(document.events));
  return JSON.stringify(document);
}

/** Generates random runs, each with one extra timeline entry. */
const runsWithExtraEntry = shortClusterOf({
  durationMs: DURATION_MS,
  untilMs: DURATION_MS,
  minFaults: 0,
  maxFaults: 4,
}).chain(({ prepared, seed }) => {
  const { scenario } = prepared;
  const another = faultsAround(scenario.deployment, { untilMs: DURATION_MS, maxFaults: 1 });
  return another.map((entries) => ({
    scenario: { ...scenario, network: lossyNetwork },
    seed,
    entry: entries[0],
  }));
});

test('any cluster with jitter and loss: an extra entry at time t does not change the run result before t', () => {
  let withEmptyTimeline = 0;
  fc.assert(
    fc.property(runsWithExtraEntry, ({ scenario, seed, entry }) => {
      fc.pre(entry !== undefined);
      const timeline = [...scenario.timeline, entry!].sort((a, b) => a.atUs - b.atUs);
      const expected = documentAt(scenario, seed, entry!.atUs);
      expect(documentAt({ ...scenario, timeline }, seed, entry!.atUs)).toBe(expected);
      if (scenario.timeline.length === 0) withEmptyTimeline++;
    }),
    { numRuns: 90 },
  );
  expect(withEmptyTimeline).toBeGreaterThan(5);
});

const BOOTED_US = 22_000;

/** Returns the random values of every process and network path, just after the Sentinels have booted. */
function randomValuesOf(scenario: Scenario, seed: number): Map<string, unknown> {
  const cluster = createCluster(scenario, seed, { literalTicks: false });
  const { world, processByName } = cluster;
  startDataNodes(cluster);
  const startUs = world.nowUs;
  startSentinels(cluster);
  world.runUntil(startUs + BOOTED_US);
  const { processes, machines, network } = world.state;
  const values = new Map<string, unknown>();
  for (const { name } of scenario.deployment.redis) {
    const { runId, startedUs, cron } = processes[processByName.get(name)!]!.state as RedisState;
    values.set(name, [runId, startedUs, cron.periodUs]);
  }
  for (const { name } of scenario.deployment.sentinels) {
    const { myId, bootedAtUs, ticks, desync, order } = processes[processByName.get(name)!]!
      .state as SentinelState;
    values.set(name, [myId, bootedAtUs - startUs, ticks.stream, desync, order]);
  }
  for (const { name } of scenario.clients) {
    const { firstWriteUs } = world.plan.programs[processByName.get(name)!]!.spec as ClientSpec;
    values.set(name, firstWriteUs);
  }
  for (const [from, { name, address }] of machines.entries()) {
    values.set(`address of ${name}`, address);
    for (const [to, other] of machines.entries())
      values.set(`${name} to ${other.name}`, pathOf(network, from, to).luck);
  }
  return values;
}

/** Functions that add one node or client of each kind, ahead of the existing ones. */
const addExtra = {
  replica({ deployment, ...scenario }: Scenario): Scenario {
    const { redis } = deployment;
    const master = redis.find(({ config }) => config.replicaof === null)!;
    const replicaof = { host: master.name, port: master.config.port };
    const another = { ...master, name: 'another', config: { ...master.config, replicaof } };
    return { ...scenario, deployment: { ...deployment, redis: [another, ...redis] } };
  },
  sentinel({ deployment, ...scenario }: Scenario): Scenario {
    const { sentinels } = deployment;
    return {
      ...scenario,
      deployment: { ...deployment, sentinels: [{ ...sentinels[0]!, name: 'another' }, ...sentinels] },
    };
  },
  client({ clients, ...scenario }: Scenario): Scenario {
    return { ...scenario, clients: [{ ...clients[0]!, name: 'another' }, ...clients] };
  },
};

test.each(Object.entries(addExtra))(
  'any cluster with an extra %s: the random values of the others are unchanged',
  (_, add) => {
    fc.assert(
      fc.property(shortClusterOf({ sentinels: { min: 1, max: 5 } }), ({ prepared: { scenario }, seed }) => {
        const values = randomValuesOf(add(scenario), seed);
        for (const [owner, expected] of randomValuesOf(scenario, seed))
          expect([owner, values.get(owner)]).toEqual([owner, expected]);
      }),
      { numRuns: 60 },
    );
  },
);

test('any cluster with an extra client: the run is unchanged until that client starts', () => {
  fc.assert(
    fc.property(shortClusterOf({ durationMs: DURATION_MS }), ({ prepared: { scenario }, seed }) => {
      const fromUs = 10_000_000;
      const late = { ...scenario.clients[0]!, name: 'another', fromUs };
      const lossy = { ...scenario, network: lossyNetwork };
      const expected = documentAt(lossy, seed, fromUs);
      const clients = [...scenario.clients, late];
      expect(documentAt({ ...lossy, clients }, seed, fromUs)).toBe(expected);
    }),
    { numRuns: 60 },
  );
});
