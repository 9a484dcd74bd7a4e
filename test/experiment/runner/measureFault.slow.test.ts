import { describe, expect, test } from 'vitest';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { injectionsOf, possibleTargetsOf } from '../../../src/experiment/faults/studyInjections.ts';
import { parseApplication } from '../../../src/experiment/runner/applications.ts';
import { measureFault, replayTimelineOf } from '../../../src/experiment/runner/measureFault.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { exampleStudy } from '../../commands/explore/exampleStudy.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const { scenario } = exampleStudy(['down-after-milliseconds=5000']).variants[0]!;
const { deployment } = scenario;

function masterInjections(mishap: 'isolate' | 'power-off' | 'pause' | 'crash', forMs: number) {
  const per = mishap === 'pause' || mishap === 'crash' ? 'master' : 'machine';
  return injectionsOf({ mishap }, possibleTargetsOf({ per }, 'master', deployment)[0]!, forMs, deployment);
}

describe('measuring a fault on 1 master, 2 replicas, 3 Sentinels', () => {
  test.each(['isolate', 'power-off', 'pause'] as const)(
    '%s of 10 min has the same cost whether it is simulated in full or extrapolated',
    (mishap) => {
      const extrapolated = measureFault(scenario, masterInjections(mishap, 600_000), 7);
      const full = measureFault(scenario, masterInjections(mishap, 600_000), 7, { simulatesInFull: true });
      expect(extrapolated.withoutWrites).toBeCloseTo(full.withoutWrites, -3);
      expect(extrapolated.needless).toBe(full.needless);
      expect(Math.abs(extrapolated.lost - full.lost)).toBeLessThanOrEqual(2);
      expect(extrapolated.isStuck).toBe(false);
    },
  );

  test.each([
    ['node-redis', 7],
    ['go-redis', 1],
    ['go-redis', 2],
    ['redisson', 1],
  ])(
    'host down costs %s the same whether it is simulated in full or extrapolated (seed %i)',
    (name, seed) => {
      const { library } = parseApplication(name, 'file');
      const withLibrary = {
        ...scenario,
        clients: scenario.clients.map((client) => ({ ...client, library })),
      };
      const injections = masterInjections('power-off', 600_000);
      const extrapolated = measureFault(withLibrary, injections, seed);
      const full = measureFault(withLibrary, injections, seed, { simulatesInFull: true });
      // The client recovers before the fault ends. go-redis takes minutes if it listened to the lost Sentinel.
      expect(full.downtime).toBeLessThan(600_000);
      expect(extrapolated.downtime).toBeCloseTo(full.downtime, -3);
      expect(extrapolated.withoutWrites).toBeCloseTo(full.withoutWrites, -3);
    },
  );

  test.each([
    { like: 'lettuce', options: {}, leastMin: 15, mostMin: 17 },
    { like: 'ioredis', options: { socketTimeout: 120_000 }, leastMin: 2, mostMin: 2.5 },
  ])(
    '$like with a running timer does not wait for a dead host to return',
    ({ leastMin, mostMin, ...library }) => {
      const clients = scenario.clients.map((client) => ({ ...client, library }));
      const { downtime } = measureFault(
        { ...scenario, clients },
        masterInjections('power-off', 86_400_000),
        7,
      );
      expect(downtime / 60_000).toBeGreaterThan(leastMin);
      expect(downtime / 60_000).toBeLessThan(mostMin);
    },
  );

  // With seed 13 the first write after the pause goes to the old master.
  test.each([1, 13])('the failed writes of StackExchange.Redis are not extrapolated (seed %i)', (seed) => {
    const library = { like: 'stackexchange-redis', options: {} };
    const clients = scenario.clients.map((client) => ({ ...client, library }));
    const outcome = measureFault({ ...scenario, clients }, masterInjections('pause', 86_400_000), seed);
    expect(outcome.withoutWrites).toBeLessThan(40_000);
    expect(outcome.downtime).toBeLessThan(25_000);
  });

  test('without Sentinels, the downtime lasts for the whole fault', () => {
    const [withoutSentinels] = exampleStudy(['sentinels=0']).variants;
    const { withoutWrites } = measureFault(
      withoutSentinels!.scenario,
      masterInjections('power-off', 3_600_000),
      7,
    );
    expect(withoutWrites).toBeGreaterThan(3_599_000);
    expect(withoutWrites).toBeLessThan(3_620_000);
  });

  test('a drill has the same cost as the equivalent built-in fault', () => {
    const [cluster] = possibleTargetsOf({ per: 'cluster' }, 'master', deployment);
    const crash = [
      { atUs: 0, verb: { do: 'kill', target: ['@master'] } },
      { atUs: 20_000_000, verb: { do: 'start', target: ['redis-master'] } },
    ] as const;
    const drill = (timeline: readonly TimelineEntry[]) =>
      measureFault(scenario, injectionsOf({ mishap: 'drill', timeline }, cluster!, 20_000, deployment), 7);
    const target = possibleTargetsOf({ per: 'master' }, 'master', deployment)[0]!;
    const builtIn = measureFault(scenario, injectionsOf({ mishap: 'crash' }, target, 20_000, deployment), 7);
    expect(builtIn.withoutWrites).toBeGreaterThan(5000);
    expect(drill(crash).withoutWrites).toBeCloseTo(builtIn.withoutWrites, -1);
    // Nodes that the drill leaves down are started when it ends.
    expect(drill(crash.slice(0, 1))).toMatchObject({ isStuck: false, lost: builtIn.lost });
  });

  test('without AOF, a restart before any failover loses the writes since the last RDB snapshot', () => {
    const measureCrash = (lines: readonly string[]) =>
      measureFault(
        exampleStudy([...lines, 'save=300 10']).variants[0]!.scenario,
        masterInjections('crash', 500),
        7,
      );
    const rdbOnly = measureCrash(['appendonly=no']);
    expect(rdbOnly).toMatchObject({ isEmptied: false, failover: null });
    expect(rdbOnly.lost).toBeGreaterThan(50);
    expect(rdbOnly.lost).toBeLessThan(3100);
    expect(measureCrash(['appendonly=yes']).lost).toBeLessThan(20);
  });

  test('isolating the only replica counts as time without a readable replica', () => {
    const [pair] = exampleStudy(['replicas=1', 'min-replicas-to-write=0']).variants;
    const [others] = possibleTargetsOf({ per: 'machine' }, 'others', pair!.scenario.deployment);
    const isolation = injectionsOf({ mishap: 'isolate' }, others!, 600_000, pair!.scenario.deployment);
    const { withoutReplicas, withoutWrites } = measureFault(pair!.scenario, isolation, 7);
    expect(withoutReplicas).toBeGreaterThan(599_000);
    expect(withoutReplicas).toBeLessThan(630_000);
    expect(withoutWrites).toBe(0);
    expect(measureFault(scenario, masterInjections('pause', 2000), 7).withoutReplicas).toBe(0);
  });

  test('the replay timeline reproduces the measured run', () => {
    const outcome = measureFault(scenario, masterInjections('pause', 9000), 11);
    const timeline = replayTimelineOf(scenario, masterInjections('pause', 9000), 11);
    const replay = simulate({ scenario: { ...scenario, ...timeline }, isDeployment: false, path: '' }, 11);
    const lost = replay.document.clients[0]!.lost!.count;
    expect(lost).toBe(outcome.lost);
    expect(replay.document.failovers).toHaveLength(outcome.needless);
  });
});

test('a host failure that also stops the client is refused as a limit of the simulator', () => {
  const onMasterHost = { ...scenario, clients: [{ ...scenario.clients[0]!, at: 'redis-master' }] };
  expect(() => measureFault(onMasterHost, masterInjections('power-off', 60_000), 1)).toThrow(
    /could not simulate a host failure/,
  );
});

test('a cluster on 127.0.0.1 refuses writes for as long as its host is down', () => {
  const folder = writeFiles({
    'redis-1.conf': 'port 7001\n',
    'redis-2.conf': 'port 7002\nreplicaof 127.0.0.1 7001\n',
    'sentinel.conf': 'sentinel monitor m 127.0.0.1 7001 1\n',
  });
  const local = loadDeployment(folder);
  const target = [['redis-1', 'redis-2', 'sentinel']];
  const injections = injectionsOf({ mishap: 'power-off' }, target, 20_000, local);
  const outcome = measureFault({ ...scenario, deployment: local }, injections, 1);
  expect(outcome.withoutWrites).toBeGreaterThanOrEqual(20_000);
});
