/** Luck stays where it is: with what happens later, and with who else is there. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ClientSpec } from '../../../models/client/state.ts';
import { pathOf } from '../../../models/network/conditions.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { clusterOf } from '../../../src/experiment/arbitraries/clusters.ts';
import { faultsAround } from '../../../src/experiment/arbitraries/faults.ts';
import { createCluster } from '../../../src/simulation/run/cluster.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { startDataNodes, startSentinels } from '../../../src/simulation/run/start.ts';

const DURATION_MS = 20_000;
const weather = { latencyUs: 1000, jitterUs: 1000, lossPerMillion: 20_000, overrides: [] };

/** The whole run document when `untilUs` comes. What it tells of the past is still told at the end of the run. */
function documentAt(scenario: Scenario, seed: number, untilUs: number): string {
  const play = new Simulation({ scenario, isDeployment: false, path: '' }, seed);
  play.runTo(untilUs - 1);
  const document = play.document();
  play.runTo();
  const { startUp, events } = play.document();
  expect(startUp).toEqual(document.startUp);
  expect(events.slice(0, document.events.length)).toEqual(document.events);
  return JSON.stringify(document);
}

/** Runs, and an entry more for each. */
const runsAndAnEntry = clusterOf({ durationMs: DURATION_MS, untilMs: DURATION_MS }).chain(
  ({ prepared, seed }) => {
    const { scenario } = prepared;
    const another = faultsAround(scenario.deployment, { untilMs: DURATION_MS, maxFaults: 1 });
    return another.map((entries) => ({
      scenario: { ...scenario, network: weather },
      seed,
      entry: entries[0],
    }));
  },
);

test('any cluster with jitter and loss, an entry more at t: when t comes, the whole document is as without it', () => {
  let first = 0;
  fc.assert(
    fc.property(runsAndAnEntry, ({ scenario, seed, entry }) => {
      fc.pre(entry !== undefined);
      const timeline = [...scenario.timeline, entry!].sort((a, b) => a.atUs - b.atUs);
      const expected = documentAt(scenario, seed, entry!.atUs);
      expect(documentAt({ ...scenario, timeline }, seed, entry!.atUs)).toBe(expected);
      if (scenario.timeline.length === 0) first++;
    }),
    { numRuns: 90 },
  );
  expect(first).toBeGreaterThan(5);
});

const BOOTED_US = 22_000;

/** What luck has given to every process, and to every way between two machines, when the sentinels have just booted. */
function luckOf(scenario: Scenario, seed: number): Map<string, unknown> {
  const cluster = createCluster(scenario, seed, { literalTicks: false });
  const { world, processByName } = cluster;
  startDataNodes(cluster);
  const startUs = world.nowUs;
  startSentinels(cluster);
  world.runUntil(startUs + BOOTED_US);
  const { processes, machines, network } = world.state;
  const luck = new Map<string, unknown>();
  for (const { name } of scenario.deployment.redis) {
    const { runId, startedUs, cron } = processes[processByName.get(name)!]!.state as RedisState;
    luck.set(name, [runId, startedUs, cron.periodUs]);
  }
  for (const { name } of scenario.deployment.sentinels) {
    const { myId, bootedAtUs, ticks, desync, order } = processes[processByName.get(name)!]!
      .state as SentinelState;
    luck.set(name, [myId, bootedAtUs - startUs, ticks.stream, desync, order]);
  }
  for (const { name } of scenario.clients) {
    const { firstWriteUs } = world.plan.programs[processByName.get(name)!]!.spec as ClientSpec;
    luck.set(name, firstWriteUs);
  }
  for (const [from, { name, address }] of machines.entries()) {
    luck.set(`address of ${name}`, address);
    for (const [to, other] of machines.entries())
      luck.set(`${name} to ${other.name}`, pathOf(network, from, to).luck);
  }
  return luck;
}

/** One more of each kind, before all others of it. */
const more = {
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

test.each(Object.entries(more))(
  'any cluster with a %s more: the luck of the others stays as it is',
  (_, add) => {
    fc.assert(
      fc.property(clusterOf({ sentinels: { min: 1, max: 5 } }), ({ prepared: { scenario }, seed }) => {
        const luck = luckOf(add(scenario), seed);
        for (const [whose, expected] of luckOf(scenario, seed))
          expect([whose, luck.get(whose)]).toEqual([whose, expected]);
      }),
      { numRuns: 60 },
    );
  },
);

test('any cluster with a client more: until it starts, all is as without it', () => {
  fc.assert(
    fc.property(clusterOf({ durationMs: DURATION_MS }), ({ prepared: { scenario }, seed }) => {
      const fromUs = 10_000_000;
      const late = { ...scenario.clients[0]!, name: 'another', fromUs };
      const windy = { ...scenario, network: weather };
      const expected = documentAt(windy, seed, fromUs);
      const clients = [...scenario.clients, late];
      expect(documentAt({ ...windy, clients }, seed, fromUs)).toBe(expected);
    }),
    { numRuns: 60 },
  );
});
