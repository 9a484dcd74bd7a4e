import { array, assert, constantFrom, integer, property, record } from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { addressOf, helloOf } from '../../support/wire.ts';

const askVote = (harness: SentinelHarness, epoch: number, runId: string, node = 'n1') =>
  harness.ask('s1', 'SENTINEL', 'is-master-down-by-addr', addressOf(node), '6379', String(epoch), runId);
const wall = (harness: SentinelHarness) => harness.nowUs + harness.sentinel('s1').clockOffsetUs;

const twoMasters = () => scriptedCluster({ nodeLines: { s1: ['sentinel monitor other 10.0.2.2 6379 2'] } });

describe('1 Sentinel: the vote', () => {
  test('a greater epoch is taken over, the first who asks gets the vote (S-VOTE-1)', () => {
    const harness = scriptedCluster();
    expect(askVote(harness, 3, 'first')).toEqual([0, 'first', 3]);
    expect(
      harness.eventLog.filter(({ node }) => node === 's1').map(({ event, message }) => `${event} ${message}`),
    ).toEqual(['+new-epoch 3', '+vote-for-leader first 3']);
    expect(harness.saved('s1')).toMatchObject({ currentEpoch: 3, masters: [{ leaderEpoch: 3 }] });
  });

  test('is given once per epoch, never below the current one (S-VOTE-2)', () => {
    const harness = scriptedCluster();
    expect(askVote(harness, 3, 'first')).toEqual([0, 'first', 3]);
    expect(askVote(harness, 3, 'second')).toEqual([0, 'first', 3]);
    expect(askVote(harness, 2, 'second')).toEqual([0, 'first', 3]);
    expect(askVote(harness, 4, 'second')).toEqual([0, 'second', 4]);
    harness.tell('s1', helloOf('p1', 'n1', { currentEpoch: 9 }));
    expect(askVote(harness, 8, 'third')).toEqual([0, 'second', 4]);
    expect(askVote(harness, 9, 'third')).toEqual([0, 'third', 9]);
  });

  test('2 masters share the epoch: an election for one makes requests for the other stale (S-VOTE-2)', () => {
    const harness = twoMasters();
    expect(askVote(harness, 5, 'a', 'n2')).toEqual([0, 'a', 5]);
    expect(askVote(harness, 4, 'b', 'n1')).toEqual([0, '*', 0]);
    expect(askVote(harness, 5, 'b', 'n1')).toEqual([0, 'b', 5]);
  });

  test('any sequence of requests, 2 masters: as a plain reading of the rule says (S-VOTE-1, S-VOTE-2)', () => {
    const settled = twoMasters();
    const requests = array(
      record({
        node: constantFrom('n1', 'n2'),
        epoch: integer({ min: 0, max: 6 }),
        id: constantFrom('a', 'b', 'c'),
      }),
      { minLength: 1, maxLength: 12 },
    );
    assert(
      property(requests, (list) => {
        const harness = settled.fork();
        let current = 0;
        const votes: Record<string, [string, number]> = { n1: ['*', 0], n2: ['*', 0] };
        for (const { node, epoch, id } of list) {
          current = Math.max(current, epoch);
          if (epoch === current && epoch > votes[node]![1]) votes[node] = [id, epoch];
          expect(askVote(harness, epoch, id, node)).toEqual([0, ...votes[node]!]);
        }
        expect(harness.sentinel('s1').currentEpoch).toBe(current);
      }),
      { numRuns: 60, seed: 7 },
    );
  });

  test('needs no view of its own: the master is up, the asker unknown (S-VOTE-3)', () => {
    const harness = scriptedCluster({ peers: 0 });
    expect(harness.view('s1').flags).toEqual(['master']);
    expect(askVote(harness, 1, 'stranger')).toEqual([0, 'stranger', 1]);
  });

  test('is given during its own attempt, in a greater epoch (S-VOTE-3)', () => {
    const harness = scriptedCluster({ quorum: 1 });
    harness.mute('n1').untilEvent('s1', '+vote-for-leader');
    const { myId } = harness.sentinel('s1');
    expect(askVote(harness, 1, 'rival')).toEqual([1, myId, 1]);
    expect(askVote(harness, 2, 'rival')).toEqual([1, 'rival', 2]);
  });

  test('for another moves its own start time by 0 to 999 ms from now, for itself it does not (S-VOTE-1, S-VOTE-4)', () => {
    const delays = new Set<number>();
    const harness = scriptedCluster();
    const { myId } = harness.sentinel('s1');
    askVote(harness, 1, myId.toUpperCase());
    expect(harness.master('s1').failoverStartUs).toBe(0);
    for (let epoch = 2; epoch < 60; epoch++) {
      const fromUs = wall(harness);
      askVote(harness, epoch, 'rival');
      const delayUs = harness.master('s1').failoverStartUs - fromUs;
      expect(delayUs).toBeGreaterThan(0);
      expect(delayUs).toBeLessThan(999_000 + 10_000);
      delays.add(Math.floor(delayUs / 100_000));
    }
    expect(delays.size).toBeGreaterThanOrEqual(9);
  });

  test('for another keeps it from starting for twice failover-timeout (S-VOTE-4, S-START-2)', () => {
    const harness = scriptedCluster({ quorum: 1, failoverTimeoutMs: 10_000 });
    askVote(harness, 1, 'rival');
    const votedUs = harness.nowUs;
    const startUs = harness.master('s1').failoverStartUs;
    harness.mute('n1');
    const tried = harness.untilEvent('s1', '+try-failover');
    expect(tried.atUs - votedUs).toBeGreaterThan(20_000_000);
    expect(tried.atUs - (startUs - harness.sentinel('s1').clockOffsetUs)).toBeLessThan(20_101_000);
  });

  test('for another restarts the time-out of its own election (S-VOTE-4, S-FSM-3)', () => {
    const harness = scriptedCluster({ quorum: 1 });
    harness.mute('n1').untilEvent('s1', '+try-failover');
    harness.run(6000);
    askVote(harness, 7, 'rival');
    const startUs = harness.master('s1').failoverStartUs - harness.sentinel('s1').clockOffsetUs;
    expect(startUs).toBeGreaterThan(harness.nowUs - 10_000);
    const aborted = harness.untilEvent('s1', '-failover-abort-not-elected');
    expect((aborted.atUs - startUs) / 1000).toBeGreaterThan(10_000);
    expect((aborted.atUs - startUs) / 1000).toBeLessThan(10_101);
  });
});

describe('1 Sentinel: the vote and the disk', () => {
  test('both flushes come before the reply (S-VOTE-5)', () => {
    const harness = scriptedCluster({ fsyncUs: { min: 30_000, max: 30_000 } });
    const fromUs = harness.nowUs;
    askVote(harness, 1, 'me');
    expect(harness.nowUs - fromUs).toBe(60_000 + 200);
    const [epoch, vote] = harness.eventLog.filter(({ node }) => node === 's1');
    expect([epoch!.atUs - fromUs, vote!.atUs - fromUs]).toEqual([30_150, 60_150]);
  });

  test('that cannot be written is logged; the vote is given all the same (S-VOTE-5)', () => {
    const harness = scriptedCluster();
    harness.setDisk('s1', false);
    expect(askVote(harness, 1, 'me')).toEqual([0, 'me', 1]);
    expect(harness.events('s1')).toEqual([
      'config-not-saved',
      '+new-epoch',
      'config-not-saved',
      '+vote-for-leader',
    ]);
  });

  test('after a restart the epoch is known, the name is not: no second vote (S-VOTE-6)', () => {
    const harness = scriptedCluster();
    askVote(harness, 2, 'me');
    harness.kill('s1').run(100).start('s1').run(500);
    expect(askVote(harness, 2, 'you')).toEqual([0, '*', 2]);
    expect(askVote(harness, 3, 'you')).toEqual([0, 'you', 3]);
  });

  test('a vote that was not saved can be given again after a restart (S-VOTE-6, S-PERSIST-9)', () => {
    const harness = scriptedCluster();
    harness.setDisk('s1', false);
    askVote(harness, 2, 'me');
    harness.kill('s1').run(100).start('s1').run(500);
    expect(askVote(harness, 2, 'you')).toEqual([0, 'you', 2]);
  });
});
