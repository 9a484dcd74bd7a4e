import { describe, expect, test } from 'vitest';
import { errorReply } from '../../../models/commands.ts';
import type { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { addressOf, downAnswer, helloOf, idOf, masterInfo, replicaInfo } from '../../support/wire.ts';

const times = (harness: SentinelHarness, name: string, kind: 'INFO' | 'PING' | 'PUBLISH', fromUs = 0) =>
  harness.heard(name, kind, fromUs).map(({ atUs }) => atUs / 1000);
const gaps = (list: readonly number[]) => list.slice(1).map((at, index) => at - list[index]!);

function expectWithin(values: readonly number[], low: number, high: number): void {
  expect(values.length).toBeGreaterThan(0);
  for (const value of values) {
    expect(value).toBeGreaterThan(low);
    expect(value).toBeLessThanOrEqual(high);
  }
}

test('1 replica: after a freeze INFO, PING and hello leave in this order (S-PERIOD-1)', () => {
  const harness = scriptedCluster({ replicas: 1, peers: 0 });
  harness.pause('s1').run(12_000).resume('s1').run(150);
  const kinds = harness.actor('n2').heard.filter(({ atUs }) => atUs > harness.nowUs - 150_000);
  expect(kinds.map(({ message }) => message.kind)).toEqual(['INFO', 'PING', 'PUBLISH']);
});

describe('INFO', () => {
  test('1 master, 1 replica, 1 peer: every 10 s to data nodes, never to Sentinels (S-PERIOD-2)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 1 });
    harness.run(120_000);
    for (const name of ['n1', 'n2']) expectWithin(gaps(times(harness, name, 'INFO')), 10_000, 10_101);
    expect(harness.heard('p1', 'INFO')).toEqual([]);
  });

  test('1 replica: while the reply is outstanding it is asked again at every tick (S-PERIOD-2)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness.slow('s1', 'n2', 250).run(20_000);
    const asked = gaps(times(harness, 'n2', 'INFO', 2_000_000)).filter((gap) => gap < 1000);
    // A round trip of half a second: five to ten ticks.
    expect(asked.length).toBeGreaterThanOrEqual(4);
    expectWithin(asked, 51, 101);
  });

  test.each([
    ['up', null, false],
    ['down for 0 s', 0, false],
    ['down for 5 s', 5, true],
    ['never up (-1 s)', -1, true],
  ])('1 replica, link %s: every second %s (S-PERIOD-3)', (_link, seconds, fast) => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    const change = { master_link_status: 'down' as const, master_link_down_since_seconds: seconds };
    harness.script('n2', { INFO: replicaInfo('n2', 'n1', seconds === null ? {} : change) }).run(11_000);
    const fromUs = harness.nowUs;
    harness.run(40_000);
    if (fast) expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 1000, 1101);
    else expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 10_000, 10_101);
    expectWithin(gaps(times(harness, 'n1', 'INFO', fromUs)), 10_000, 10_101);
  });

  test('1 master S_DOWN, quorum not reached: its replicas stay at 10 s; from O_DOWN on 1 s (S-PERIOD-3)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 1, quorum: 2, failoverTimeoutMs: 100_000 });
    harness.mute('n1').untilEvent('s1', '+sdown', 'master mymaster');
    let fromUs = harness.nowUs;
    harness.run(25_000);
    expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 10_000, 10_101);
    harness
      .script('p1', { 'IS-MASTER-DOWN-BY-ADDR': downAnswer(1, idOf('p1'), 1) })
      .untilEvent('s1', '+odown');
    fromUs = harness.nowUs;
    harness.run(15_000);
    expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 1000, 1101);
  });

  test('1 master up, failover by hand in progress: replicas every second, the master every 10 s (S-PERIOD-3)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0, quorum: 1, failoverTimeoutMs: 30_000 });
    harness.ask('s1', 'SENTINEL', 'FAILOVER', 'mymaster');
    harness.run(2000);
    const fromUs = harness.nowUs;
    harness.run(25_000);
    expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 1000, 1101);
    expectWithin(gaps(times(harness, 'n1', 'INFO', fromUs)), 10_000, 10_101);
  });

  test('the fast period is no tunable: with info-period 100 it is the slower one (S-PERIOD-3)', () => {
    const harness = scriptedCluster({ replicas: 2, peers: 0 });
    harness.ask('s1', 'SENTINEL', 'DEBUG', 'info-period', '100');
    const down = { master_link_status: 'down' as const, master_link_down_since_seconds: 7 };
    harness.script('n2', { INFO: replicaInfo('n2', 'n1', down) }).run(2000);
    const fromUs = harness.nowUs;
    harness.run(10_000);
    expectWithin(gaps(times(harness, 'n2', 'INFO', fromUs)), 1000, 1101);
    expectWithin(gaps(times(harness, 'n3', 'INFO', fromUs)), 100, 201);
  });

  test('after a switch the new master is asked 10 s after the last INFO of the old one (S-PERIOD-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 1 });
    const last = times(harness, 'n1', 'INFO').at(-1)!;
    harness.run(2000).tell('s1', helloOf('p1', 'n2', { currentEpoch: 1, masterConfigEpoch: 1 }));
    const switchedUs = harness.nowUs;
    harness.script('n2', { INFO: masterInfo('n2') }).run(12_000);
    const [first] = times(harness, 'n2', 'INFO', switchedUs);
    expectWithin([first! - last], 10_000, 10_101);
  });

  test('after SENTINEL RESET the replicas are unknown until the next periodic INFO (S-PERIOD-4)', () => {
    const harness = scriptedCluster({ replicas: 2, peers: 0 });
    const last = times(harness, 'n1', 'INFO').at(-1)!;
    harness.run(3000);
    expect(harness.ask('s1', 'SENTINEL', 'RESET', 'mymaster')).toBe(1);
    harness.clearEvents();
    const learned = harness.untilEvent('s1', '+slave');
    expectWithin([learned.atUs / 1000 - last], 10_000, 10_101);
  });
});

describe('PING', () => {
  test.each([
    [30_000, 1000],
    [1000, 1000],
    [500, 500],
    [200, 200],
  ])('down-after %i ms: a PING every %i ms, and a tick at most (S-PERIOD-5)', (downAfterMs, periodMs) => {
    const harness = scriptedCluster({ replicas: 1, peers: 1, downAfterMs });
    const fromUs = harness.nowUs;
    harness.run(30_000);
    for (const name of ['n1', 'n2', 'p1']) {
      expectWithin(gaps(times(harness, name, 'PING', fromUs)), periodMs, periodMs + 101);
    }
  });

  test.each([
    [30_000, 500],
    [500, 250],
    [301, 150],
  ])('down-after %i ms, no reply: again after %i ms (S-PERIOD-5)', (downAfterMs, periodMs) => {
    const harness = scriptedCluster({ replicas: 1, peers: 0, downAfterMs });
    harness.mute('n2').run(2000);
    const fromUs = harness.nowUs;
    harness.run(3000);
    expectWithin(gaps(times(harness, 'n2', 'PING', fromUs)), periodMs, periodMs + 101);
  });
});

describe('hello', () => {
  test('1 master, 1 replica, 1 peer: one every 2 s to each (S-PERIOD-6)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 1 });
    harness.run(60_000);
    for (const name of ['n1', 'n2', 'p1']) expectWithin(gaps(times(harness, name, 'PUBLISH')), 2000, 2101);
  });

  test('1 peer that answers with an error: again at every tick (S-PERIOD-6)', () => {
    const harness = scriptedCluster({ replicas: 0, peers: 1 });
    harness.script('p1', { PUBLISH: errorReply('NOAUTH Authentication required.') }).run(3000);
    const fromUs = harness.nowUs;
    harness.run(3000);
    expectWithin(gaps(times(harness, 'p1', 'PUBLISH', fromUs)), 51, 101);
    harness.script('p1', { PUBLISH: { kind: 'integer', value: 1 } }).run(200);
    const calmUs = harness.nowUs;
    harness.run(10_000);
    expectWithin(gaps(times(harness, 'p1', 'PUBLISH', calmUs)), 2000, 2101);
  });

  test('1 replica that is silent: again at every tick (S-PERIOD-6)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0, downAfterMs: 60_000 });
    harness.mute('n2').run(2200);
    const fromUs = harness.nowUs;
    harness.run(1000);
    expectWithin(gaps(times(harness, 'n2', 'PUBLISH', fromUs)), 51, 101);
  });

  test('promotion detected: at the next tick every node receives a hello with the new master (S-PERIOD-7)', () => {
    const harness = scriptedCluster({ replicas: 2, peers: 2, quorum: 1 });
    harness.ask('s1', 'SENTINEL', 'FAILOVER', 'mymaster');
    const waiting = harness.untilEvent('s1', '+failover-state-wait-promotion');
    const promoted = waiting.message.includes(addressOf('n2')) ? 'n2' : 'n3';
    harness.script(promoted, { INFO: masterInfo(promoted) });
    const found = harness.untilEvent('s1', '+promoted-slave');
    harness.run(120);
    for (const name of ['n1', 'n2', 'n3', 'p1', 'p2']) {
      const [first] = harness.heard(name, 'PUBLISH', found.atUs);
      expect(first!.atUs - found.atUs).toBeLessThan(106_000);
      expect(first!.message).toMatchObject({
        payload: { masterIp: addressOf(promoted), currentEpoch: 1, masterConfigEpoch: 1 },
      });
    }
  });
});
