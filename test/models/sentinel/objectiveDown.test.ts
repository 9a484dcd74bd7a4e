import { describe, expect, test } from 'vitest';
import { NO_CONNECTION } from '../../../models/sentinel/state.ts';
import type { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster, settledCluster } from '../../support/settledClusters.ts';
import { downAnswer, helloOf, masterInfo } from '../../support/wire.ts';

const O_DOWN = 16;
const isObjectivelyDown = (harness: SentinelHarness) => (harness.master('s1').flags & O_DOWN) !== 0;
const say = (harness: SentinelHarness, down: 0 | 1, ...peers: string[]) => {
  for (const peer of peers) harness.script(peer, { 'IS-MASTER-DOWN-BY-ADDR': downAnswer(down) });
};

describe('1 Sentinel, 4 peers: O_DOWN', () => {
  test.each(
    [1, 2, 3, 4, 5, 6].flatMap((quorum) => [0, 1, 2, 3, 4].map((agreeing) => ({ quorum, agreeing }))),
  )(
    'quorum $quorum, $agreeing others agree: own view and theirs are counted (S-ODOWN-1)',
    ({ quorum, agreeing }) => {
      const harness = scriptedCluster({ peers: 4, quorum });
      say(harness, 1, ...['p1', 'p2', 'p3', 'p4'].slice(0, agreeing));
      harness.mute('n1').untilEvent('s1', '+sdown', 'master mymaster');
      harness.run(300);
      expect(isObjectivelyDown(harness)).toBe(agreeing + 1 >= quorum);
    },
  );

  test('without its own S_DOWN the others do not count (S-ODOWN-1)', () => {
    const harness = scriptedCluster({ peers: 4, quorum: 2 });
    say(harness, 1, 'p1', 'p2', 'p3', 'p4');
    harness.run(10_000);
    expect(harness.events('s1')).toEqual([]);
  });

  test('quorum 1: in the tick of S_DOWN (S-ODOWN-1)', () => {
    const harness = scriptedCluster({ quorum: 1 });
    harness.mute('n1');
    const down = harness.untilEvent('s1', '+sdown', 'master mymaster');
    expect(harness.untilEvent('s1', '+odown').atUs).toBe(down.atUs);
  });

  test('its line gives the count and the quorum, and its time is noted (S-ODOWN-2)', () => {
    const harness = scriptedCluster({ peers: 4, quorum: 2 });
    say(harness, 1, 'p1', 'p2', 'p3');
    harness.mute('n1');
    const down = harness.untilEvent('s1', '+odown');
    expect(down.message).toBe('master mymaster 10.0.2.1 6379 #quorum 4/2');
    expect(harness.master('s1').oDownSinceUs).toBe(down.atUs + harness.sentinel('s1').clockOffsetUs);
    expect(
      Number(harness.run(700).askFields('s1', 'SENTINEL', 'MASTER', 'mymaster')['o-down-time']),
    ).toBeGreaterThan(690);
  });

  test('ends when the others take it back, and does not stop a failover (S-ODOWN-3)', () => {
    const harness = scriptedCluster({ peers: 2, quorum: 2 });
    say(harness, 1, 'p1', 'p2');
    harness.mute('n1').untilEvent('s1', '+try-failover');
    say(harness, 0, 'p1', 'p2');
    expect(harness.untilEvent('s1', '-odown').message).toBe('master mymaster 10.0.2.1 6379');
    expect(harness.view('s1').flags).toContain('failover_in_progress');
    expect(harness.view('s1').failoverState).toBe('wait_start');
  });

  test('ends when the master answers again (S-ODOWN-3)', () => {
    const harness = scriptedCluster({ peers: 2, quorum: 2 });
    say(harness, 1, 'p1', 'p2');
    harness.pause('n1').untilEvent('s1', '+odown');
    harness.resume('n1').untilEvent('s1', '-odown');
    expect(harness.events('s1', '-sdown', '-odown')).toEqual(['-sdown', '-odown']);
    expect(harness.view('s1').flags).toContain('failover_in_progress');
  });

  test('answers count whatever the state of the one who gave them (S-ODOWN-4)', () => {
    const harness = scriptedCluster({ peers: 1, quorum: 2, failoverTimeoutMs: 60_000 });
    say(harness, 1, 'p1');
    harness.mute('n1').untilEvent('s1', '+odown');
    harness.ask('s1', 'SENTINEL', 'DEBUG', 'ask-period', '60000');
    harness.mute('p1').untilEvent('s1', '+sdown', 'sentinel');
    expect(isObjectivelyDown(harness)).toBe(true);
  });

  test('the answer of one that has gone since counts until it is forgotten (S-ODOWN-4, S-ASK-2)', () => {
    const harness = scriptedCluster({ peers: 1, quorum: 2, failoverTimeoutMs: 60_000 });
    say(harness, 1, 'p1');
    harness.mute('n1').untilEvent('s1', '+odown');
    harness.kill('p1').run(3000);
    expect(harness.link('s1', harness.peer('s1', 'p1')).cc).toBe(NO_CONNECTION);
    expect(isObjectivelyDown(harness)).toBe(true);
    harness.run(3000);
    expect(isObjectivelyDown(harness)).toBe(false);
  });

  test('answers about the old master serve for the new one, up to 5 s (S-ODOWN-4)', () => {
    const harness = scriptedCluster({ peers: 2, quorum: 2, downAfterMs: 1000 });
    say(harness, 1, 'p1', 'p2');
    harness.mute('n1').untilEvent('s1', '+odown');
    harness.tell('s1', helloOf('p1', 'n2', { currentEpoch: 5, masterConfigEpoch: 5 }));
    harness
      .clearEvents()
      .script('n2', { INFO: masterInfo('n2') })
      .mute('n2');
    const down = harness.untilEvent('s1', '+sdown', 'master mymaster 10.0.2.2');
    const tick = harness.eventLog.filter(({ atUs }) => atUs === down.atUs).map(({ event }) => event);
    expect(tick.slice(0, 4)).toEqual(['+sdown', '+odown', '+new-epoch', '+try-failover']);
  });
});

test('1 master, 2 replicas, 3 sentinels: the leader ends O_DOWN of the old master before its own switch (S-ODOWN-5)', () => {
  const harness = settledCluster();
  harness.kill('r1').run(12_000);
  const leader = harness.eventLog.find(({ event }) => event === '+elected-leader')!.node;
  const order = harness.events(leader, '-odown', '+switch-master');
  expect(order).toEqual(['-odown', '+switch-master']);
});
