/** The generic client on a cluster of 1 master, 2 replicas and 3 Sentinels. */
import { describe, expect, test } from 'vitest';
import { APP, eventsNamed, finalViewOf, simulateTimeline } from '../../support/simulateTimeline.ts';

const MIN_REPLICAS = ['min-replicas-to-write 1'];

describe('a discovering client', () => {
  test('can find the new master through the leader before any Sentinel has switched (R-CLI-1)', () => {
    const early = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].filter((seed) => {
      const run = simulateTimeline({ timeline: [{ at: '0s', kill: 'r1' }], seed, durationS: 10 });
      const recoveredAt = run.clients[0]!.gaps[0]![1];
      const promoted = run.failovers[0]!.promotedAt!;
      const firstSwitch = Math.min(...eventsNamed(run, '+switch-master').map(({ t }) => t));
      expect(recoveredAt).toBeGreaterThan(promoted);
      expect(recoveredAt).toBeLessThan(firstSwitch + 60);
      return recoveredAt < firstSwitch;
    });
    expect(early.length).toBeGreaterThan(3);
  });

  test('waits 1 s for a reply, then 500 ms per Sentinel for a usable master', () => {
    const run = simulateTimeline({ timeline: [{ at: '0s', pause: 'r1' }], durationS: 5 });
    const { refusedAt } = run.clients[0]!;
    expect(refusedAt.TIMEOUT![0]).toBeGreaterThan(1000);
    expect(refusedAt.TIMEOUT![0]).toBeLessThan(1030);
    expect(refusedAt.NOMASTER![0] - refusedAt.TIMEOUT![0]).toBeGreaterThan(1500);
    expect(refusedAt.NOMASTER![0] - refusedAt.TIMEOUT![0]).toBeLessThan(1530);
  });

  test('keeps its connection after -NOREPLICAS and stays on the old master until Sentinel closes it (R-CLI-3)', () => {
    const run = simulateTimeline({
      redis: MIN_REPLICAS,
      timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }],
    });
    const [app] = run.clients;
    const demoted = eventsNamed(run, '+convert-to-slave')[0]!.t;
    expect(app!.refused.NOREPLICAS).toBeGreaterThan(400);
    expect(app!.refused.NOMASTER).toBeUndefined();
    expect(app!.gaps.at(-1)![1] - demoted).toBeLessThan(100);
  });

  test('leaves the old master immediately with rediscover: always', () => {
    const run = simulateTimeline({
      redis: MIN_REPLICAS,
      clients: [{ ...APP, rediscover: 'always' }],
      timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }],
    });
    expect(run.clients[0]!.refused.NOREPLICAS ?? 0).toBeLessThan(260);
    expect(run.clients[0]!.lost!.count).toBeLessThan(60);
  });

  test('leaves a manually demoted master at the first -READONLY and verifies each address with ROLE (R-CLI-1)', () => {
    const run = simulateTimeline({
      timeline: [{ at: '0s', command: ['r1', 'REPLICAOF', 'r2', '6379'] }],
      durationS: 10,
    });
    const { refused } = run.clients[0]!;
    expect(refused.READONLY).toBe(1);
    expect(refused.NOMASTER).toBeGreaterThan(100);
  });

  test('drops its connection on +switch-master when subscribed (R-CLI-2)', () => {
    const plan = { timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }] };
    const unsubscribed = simulateTimeline(plan);
    const subscribed = simulateTimeline({ ...plan, clients: [{ ...APP, subscribe: true }] });
    expect(unsubscribed.clients[0]!.lost!.count).toBeGreaterThan(300);
    expect(subscribed.clients[0]!.lost!.count).toBeLessThan(100);
  });

  test('resubscribes after the Sentinels restart (R-CLI-2)', () => {
    const run = simulateTimeline({
      clients: [{ ...APP, subscribe: true }],
      timeline: [
        { at: '0s', kill: ['s1', 's2', 's3'] },
        { at: '1s', start: ['s1', 's2', 's3'] },
        { at: '10s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] },
      ],
    });
    expect(run.failovers.length).toBe(1);
    expect(run.clients[0]!.lost!.count).toBeLessThan(100);
  });

  test('finds no master while its only Sentinel is down', () => {
    const run = simulateTimeline({
      clients: [{ ...APP, discover: ['s3'] }],
      timeline: [
        { at: '0s', kill: ['s3', 'r1'] },
        { at: '15s', start: 's3' },
      ],
    });
    const [[from, to]] = run.clients[0]!.gaps as [[number, number]];
    expect(from).toBeLessThan(20);
    expect(to).toBeGreaterThan(15_000);
    expect(to).toBeLessThan(18_500);
  });
});

describe('a client with a fixed address', () => {
  test('is refused while its node is down, writes again after the restart, then gets -READONLY permanently (R-CLI-4)', () => {
    const run = simulateTimeline({
      clients: [APP, { name: 'fixed', connect: 'r1', write: '20ms' }],
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '20s', start: 'r1' },
      ],
      durationS: 40,
    });
    const fixed = run.clients[1]!;
    expect(fixed.refused.REFUSED).toBeGreaterThan(900);
    expect(fixed.lost!.count).toBeGreaterThan(400);
    expect(fixed.refusedAt.READONLY![1]).toBeGreaterThan(39_900);
    expect(finalViewOf(run, 'r1')).toMatchObject({ role: 'replica' });
  });

  test('has each acknowledged write either on the final master or counted as lost (R-ACKW-2)', () => {
    const run = simulateTimeline({
      clients: [{ name: 'fixed', connect: 'r1', write: '20ms' }],
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '20s', start: 'r1' },
      ],
      durationS: 40,
    });
    const { acked, lost } = run.clients[0]!;
    const master = run.final.find((view) => 'role' in view && view.role === 'master') as { keys: number };
    expect(master.keys).toBe(acked - lost!.count);
  });
});
