import { describe, expect, test } from 'vitest';
import type { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster, settledCluster } from '../../support/settledClusters.ts';
import { addressOf, masterInfo, replicaInfo } from '../../support/wire.ts';

const first = (harness: SentinelHarness, event: string) =>
  harness.eventLog.find((line) => line.event === event)!;
const promotedBy = (line: { message: string }) => (line.message.includes(addressOf('r2')) ? 'r2' : 'r3');
const addressAt = (harness: SentinelHarness, name: string) =>
  harness.ask(name, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
const untilSome = (harness: SentinelHarness, event: string, times = 1) =>
  harness.until(() => harness.eventLog.filter((line) => line.event === event).length >= times);

describe('1 master, 2 replicas, 3 sentinels', () => {
  test('quirk 13: the observers announce the switch before the leader, which names the new master to clients, but not in its own replies (S-SWITCH-1)', () => {
    const harness = settledCluster();
    untilSome(harness.kill('r1'), '+switch-master', 2);
    const { node: leader, message } = first(harness, '+promoted-slave');
    const [chosen, observed] = [promotedBy({ message }), first(harness, '+switch-master')];
    expect(observed.node).not.toBe(leader);
    expect(addressAt(harness, leader)).toEqual([addressOf(chosen), '6379']);
    expect(harness.askFields(leader, 'SENTINEL', 'MASTER', 'mymaster').ip).toBe(addressOf('r1'));
    expect(harness.ask(leader, 'INFO', 'sentinel')).toContain(`address=${addressOf('r1')}:6379`);
    const own = harness.untilEvent(leader, '+switch-master');
    expect((own.atUs - observed.atUs) / 1000).toBeGreaterThan(900);
  });

  test('quirk 15: the promoted replica dies, and its leader stays in reconf_slaves far beyond failover-timeout (S-RECONF-8)', () => {
    const harness = settledCluster({ failoverTimeoutMs: 5000, sentinels: 1, quorum: 1 });
    untilSome(harness.kill('r1'), '+promoted-slave');
    harness.kill(promotedBy(first(harness, '+promoted-slave'))).run(60_000);
    expect(harness.view('s1').failoverState).toBe('reconf_slaves');
    expect(harness.events('s1', '+failover-end', '+failover-end-for-timeout')).toEqual([]);
  });

  test('quirk 15: RESET of a leader in RECONF_SLAVES detaches it from the others (S-SWITCH-8)', () => {
    const harness = settledCluster();
    harness.ask('s1', 'SENTINEL', 'FAILOVER', 'mymaster');
    const chosen = promotedBy(harness.untilEvent('s1', '+promoted-slave'));
    untilSome(harness, '+switch-master', 2);
    expect(harness.view('s1').failoverState).toBe('reconf_slaves');
    expect(harness.ask('s1', 'SENTINEL', 'RESET', '*')).toBe(1);
    harness.run(60_000);
    expect(['s1', 's2', 's3'].map((name) => harness.masterOf(name))).toEqual(['r1', chosen, chosen]);
    expect(new Set(['s1', 's2', 's3'].map((name) => harness.master(name).configEpoch))).toEqual(new Set([1]));
  });

  test('quirk 16: the master comes back after the election, and is replaced all the same (S-FSM-8, S-ODOWN-3)', () => {
    const harness = settledCluster();
    untilSome(harness.pause('r1'), '+elected-leader');
    const { node: leader } = first(harness, '+elected-leader');
    harness.resume('r1').run(6000);
    expect(harness.events(leader, '-sdown', '-odown', '+promoted-slave', '+switch-master')).toEqual([
      '-sdown',
      '-odown',
      '+promoted-slave',
      '+switch-master',
    ]);
  });

  test('quirk 17: a replica that is not announced is not listed, and is promoted (S-SELECT-4)', () => {
    const harness = settledCluster({ nodeLines: { r3: ['replica-announced no', 'replica-priority 1'] } });
    const listed = harness.ask('s1', 'SENTINEL', 'REPLICAS', 'mymaster') as string[][];
    expect(listed.map((fields) => fields[3])).toEqual([addressOf('r2')]);
    harness.kill('r1').run(12_000);
    expect(harness.masterOf('s1')).toBe('r3');
  });

  test('quirk 18: RESET is not saved, so a restart knows everybody again (S-SWITCH-6)', () => {
    const harness = settledCluster();
    harness.cut('s1', 'r1');
    harness.ask('s1', 'SENTINEL', 'RESET', '*');
    const known = () => {
      const fields = harness.askFields('s1', 'SENTINEL', 'MASTER', 'mymaster');
      return [fields['num-slaves'], fields['num-other-sentinels']];
    };
    expect(known()).toEqual(['0', '0']);
    harness.kill('s1').run(100).start('s1').run(100);
    expect(known()).toEqual(['2', '2']);
  });

  test('quirk 20: SLAVEOF costs the other sentinels both connections to that node, its sender only the subscription (S-RECONF-2)', () => {
    const harness = settledCluster();
    harness.ask('s1', 'SENTINEL', 'FAILOVER', 'mymaster');
    const chosen = promotedBy(harness.untilEvent('s1', '+failover-state-wait-promotion'));
    const links = () =>
      ['s1', 's2', 's3'].map((name) => {
        const { cc, pc } = harness.link(name, harness.replica(name, chosen));
        return { cc, pc };
      });
    const before = links();
    harness.run(5);
    const kept = links().map(({ cc, pc }, index) => [cc === before[index]!.cc, pc === before[index]!.pc]);
    expect(kept).toEqual([
      [true, false],
      [false, false],
      [false, false],
    ]);
  });
});

describe('1 Sentinel', () => {
  test('quirk 14, 3 replicas, parallel-syncs 1: one that does not obey never times out, and blocks the rest until failover-timeout (S-RECONF-4)', () => {
    const harness = scriptedCluster({ peers: 0, quorum: 1, replicas: 3, failoverTimeoutMs: 60_000 });
    harness.script('n2', { INFO: replicaInfo('n2', 'n1', { slave_priority: 1 }) }).run(10_500);
    harness.ask('s1', 'SENTINEL', 'FAILOVER', 'mymaster');
    harness.untilEvent('s1', '+failover-state-wait-promotion');
    harness.script('n2', { INFO: masterInfo('n2') }).untilEvent('s1', '+promoted-slave');
    harness.clearEvents().run(59_000);
    expect(harness.events('s1', '+slave-reconf-sent', '-slave-reconf-sent-timeout')).toEqual([
      '+slave-reconf-sent',
    ]);
    harness.untilEvent('s1', '+failover-end-for-timeout', '', 2000);
    harness.untilEvent('s1', '+slave-reconf-sent-be', '', 10);
  });

  test('quirk 24, 2 masters ready to switch: one switches in this tick, the other one in the next (S-TIMER-8)', () => {
    const harness = scriptedCluster({
      replicas: 1,
      peers: 0,
      quorum: 1,
      nodeLines: { s1: ['sentinel monitor other 10.0.2.1 6379 1'] },
    });
    for (const name of ['mymaster', 'other']) harness.ask('s1', 'SENTINEL', 'FAILOVER', name);
    untilSome(harness, '+failover-state-wait-promotion', 2);
    untilSome(harness.script('n2', { INFO: masterInfo('n2') }), '+switch-master', 2);
    expect(new Set(harness.lines('s1', '+failover-end').map(({ atUs }) => atUs)).size).toBe(1);
    const [one, other] = harness.lines('s1', '+switch-master');
    const gapMs = (other!.atUs - one!.atUs) / 1000;
    expect(gapMs).toBeGreaterThanOrEqual(52);
    expect(gapMs).toBeLessThan(106);
  });
});
