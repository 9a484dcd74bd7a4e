import { describe, expect, test } from 'vitest';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { prepareTimeline, simulateTimeline } from '../../support/simulateTimeline.ts';

const SEEDS = [1, 2, 3];
const INTERVALS = ['299ms', '1s', '7s', '25s'];
const rareClients = (options = {}) =>
  INTERVALS.map((write) => ({ name: `every-${write}`, write, ...options }));
const command = (at, ...words) => ({ at, command: ['r1', ...words] });
const crash = { at: '3s', kill: 'r1' };

test.each([
  {},
  { connect: 'r1' },
  { rediscover: 'always' },
  { connections: 3 },
  ...['ioredis', 'node-redis', 'redis-py', 'go-redis', 'jedis', 'lettuce'].map((like) => ({ like })),
])('a rare writer has no outage while only a replica fails: %j', (options) => {
  const { clients } = simulateTimeline({
    clients: rareClients(options),
    timeline: [{ at: '3s', kill: 'r3', for: '10s' }],
  });
  expect(clients.map(({ gaps, hasOpenOutage }) => [gaps, hasOpenOutage])).toEqual(
    INTERVALS.map(() => [[], undefined]),
  );
});

describe('the downtime does not depend on how often a client writes', () => {
  const withoutReplicas = [{ at: '3s', kill: ['r2', 'r3'], for: '4s' }];
  test.each([
    ['a crash', { timeline: [crash] }],
    ['a crash without Sentinels', { timeline: [{ at: '32s', kill: ['r1', '@sentinels'] }] }],
    ['a pause', { timeline: [{ at: '3s', pause: 'r1', for: '3s' }] }],
    [
      'a busy master',
      { redis: ['enable-debug-command yes'], timeline: [command('3s', 'DEBUG', 'SLEEP', '3')] },
    ],
    ['paused writes', { timeline: [command('3s', 'CLIENT', 'PAUSE', '3000', 'WRITE')] }],
    ['min-replicas-to-write', { redis: ['min-replicas-to-write 1'], timeline: withoutReplicas }],
    ['WAIT', { settings: { wait: 1 }, timeline: withoutReplicas }],
    [
      'a full master',
      {
        timeline: [
          command('3s', 'CONFIG', 'SET', 'maxmemory', '1'),
          command('9s', 'CONFIG', 'SET', 'maxmemory', '0'),
        ],
      },
    ],
  ])('%s', (_, plan) => {
    for (const seed of SEEDS) {
      const clients = [{ name: 'often', write: '20ms' }, ...rareClients()];
      const run = simulateTimeline({ ...plan, clients, seed, durationS: 40 });
      const often = writeDowntimeOf(run, 'often');
      expect(often.ms).toBeGreaterThan(2900);
      for (const { name } of rareClients()) {
        const { ms, isOpen } = writeDowntimeOf(run, name);
        // One sample at each end of the outage.
        expect(Math.abs(ms - often.ms), `${name}, seed ${seed}`).toBeLessThanOrEqual(200);
        expect(isOpen).toBe(often.isOpen);
      }
    }
  });
});

test('a failover between two writes counts, although neither fails', () => {
  const plan = { clients: [{ name: 'app', write: '20s' }], durationS: 70 };
  const runs = ['22s', '32s'].map((at) => simulateTimeline({ ...plan, timeline: [{ ...crash, at }] }));
  const unnoticed = runs.find(({ clients }) => Object.keys(clients[0].refused).length === 0);
  expect(writeDowntimeOf(unnoticed).ms).toBeGreaterThan(4000);
  expect(writeDowntimeOf(unnoticed).ms).toBeLessThan(8000);
});

test('writes that keep failing are one outage, also if the state does not show why', () => {
  const forbidden = ['user default on nopass ~* &* +@all -set'];
  const run = simulateTimeline({
    r2: forbidden,
    r3: forbidden,
    clients: [{ name: 'app', write: '2s', rediscover: 'always' }],
    timeline: [crash],
  });
  expect(run.clients[0]).toMatchObject({ gaps: [[2900, 30_000]], hasOpenOutage: true });
});

test('a checkpoint takes the idle time back too', () => {
  const simulation = new Simulation(prepareTimeline({ clients: rareClients(), timeline: [] }), 1);
  simulation.runTo(0);
  const rewind = simulation.checkpoint();
  simulation.runTo();
  rewind();
  simulation.add({ atUs: 3_050_000, verb: { do: 'kill', target: ['r1'] } });
  simulation.runTo();
  const direct = simulateTimeline({ clients: rareClients(), timeline: [{ ...crash, at: '3050ms' }] });
  expect(simulation.document().clients).toEqual(direct.clients);
});

test('a rare write times out before the next one is due', () => {
  const clients = [{ name: 'app', connect: 'r1', write: '10s', timeout: '1s' }];
  const run = simulateTimeline({ clients, timeline: [{ at: '10s', pause: 'r1' }], durationS: 21.1 });
  expect(run.clients[0].refused).toEqual({ TIMEOUT: 1 });
});

test('if a fault precedes the first write, the outage begins with the fault', () => {
  const { clients } = simulateTimeline({
    clients: [{ name: 'rare', like: 'redis-py', write: '100s' }],
    timeline: [{ at: '3s', kill: '@sentinels' }],
    durationS: 100,
  });
  expect(clients[0]).toMatchObject({ acked: 0, gaps: [[2900, 100_000]], hasOpenOutage: true });
});
