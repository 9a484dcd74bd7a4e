import { describe, expect, test } from 'vitest';
import { errorReply, type NodeInfo, type Reply } from '../../../models/commands.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { addressOf, idOf, masterInfo, replicaInfo } from '../../support/wire.ts';

const infoOf = (reply: Reply): NodeInfo => (reply as Extract<Reply, { kind: 'info' }>).info;

test('1 master: an error instead of INFO changes nothing (S-INFO-1)', () => {
  const harness = scriptedCluster({ peers: 0 });
  const before = { ...harness.master('s1') };
  harness.script('n1', { INFO: errorReply('BUSY') }).run(12_000);
  const { infoRefreshUs, info, runId, roleReported, replicaIds } = harness.master('s1');
  expect({ infoRefreshUs, info, runId, roleReported, replicaIds }).toEqual({
    infoRefreshUs: before.infoRefreshUs,
    info: before.info,
    runId: before.runId,
    roleReported: before.roleReported,
    replicaIds: before.replicaIds,
  });
});

describe('1 replica: fields of INFO', () => {
  test('are noted, and its text is kept (S-INFO-2, S-INFO-3)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    const change = {
      master_link_status: 'down' as const,
      master_link_down_since_seconds: 12,
      slave_priority: 7,
      slave_repl_offset: 4242,
      replica_announced: false,
      master_host: '10.9.9.9',
      master_port: 7777,
    };
    const reply = replicaInfo('n2', 'n1', change);
    harness.script('n2', { INFO: reply }).run(10_500);
    expect(harness.replica('s1', 'n2')).toMatchObject({
      runId: idOf('n2'),
      masterLinkDownMs: 12_000,
      slaveMasterLinkUp: false,
      slavePriority: 7,
      slaveReplOffset: 4242,
      replicaAnnounced: false,
      slaveMasterHost: '10.9.9.9',
      slaveMasterPort: 7777,
      info: infoOf(reply),
    });
  });

  test('the down time of its link is 0 when the line is missing, and negative when never up (S-INFO-2, S-INFO-3)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    const downFor = (seconds: number) =>
      replicaInfo('n2', 'n1', { master_link_status: 'down', master_link_down_since_seconds: seconds });
    harness.script('n2', { INFO: downFor(-1) }).run(10_500);
    expect(harness.replica('s1', 'n2').masterLinkDownMs).toBe(-1000);
    harness.script('n2', { INFO: replicaInfo('n2', 'n1') }).run(1200);
    expect(harness.replica('s1', 'n2').masterLinkDownMs).toBe(0);
  });

  test('another master: the change of its address is timed; another spelling is no change (S-INFO-3)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness.ask('s1', 'SENTINEL', 'DEBUG', 'info-period', '100');
    const changedUs = () => harness.replica('s1', 'n2').slaveConfChangeUs;
    harness.script('n2', { INFO: replicaInfo('n2', 'n1', { master_host: 'Some-Host' }) }).run(500);
    const first = changedUs();
    harness.script('n2', { INFO: replicaInfo('n2', 'n1', { master_host: 'some-host' }) }).run(500);
    expect(changedUs()).toBe(first);
    harness
      .script('n2', { INFO: replicaInfo('n2', 'n1', { master_host: 'some-host', master_port: 1 }) })
      .run(500);
    expect(changedUs()).toBeGreaterThan(first);
  });

  test('become old when it turns master: offset, priority and link status stay (S-INFO-5)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness
      .script('n2', { INFO: replicaInfo('n2', 'n1', { slave_priority: 9, slave_repl_offset: 55 }) })
      .run(10_500);
    harness.script('n2', { INFO: masterInfo('n2') }).run(10_500);
    expect(harness.events('s1')).toEqual(['-role-change']);
    expect(harness.replica('s1', 'n2')).toMatchObject({
      slavePriority: 9,
      slaveReplOffset: 55,
      slaveMasterLinkUp: true,
      slaveMasterHost: addressOf('n1'),
    });
  });

  test('are as old as the last reply (S-INFO-6)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness.slow('s1', 'n2', 20).run(9400);
    harness.until(() => harness.heard('n2', 'INFO').length === 2);
    const askedUs = harness.nowUs;
    const before = harness.replica('s1', 'n2').infoRefreshUs;
    harness.until(() => harness.replica('s1', 'n2').infoRefreshUs !== before);
    expect(harness.nowUs - askedUs).toBe(20_000);
    const refreshedUs = harness.replica('s1', 'n2').infoRefreshUs - harness.sentinel('s1').clockOffsetUs;
    expect(refreshedUs).toBe(harness.nowUs);
  });
});

describe('1 master: restarts and replicas', () => {
  test('the first run id is noted, another one is a restart (S-INFO-3)', () => {
    const harness = scriptedCluster({ peers: 0, settleMs: 0 });
    harness.run(500);
    expect(harness.events('s1', '+reboot')).toEqual([]);
    expect(harness.master('s1').runId).toBe(idOf('n1'));
    harness.script('n1', { INFO: masterInfo('n1', [], 'b'.repeat(40)) });
    expect(harness.untilEvent('s1', '+reboot').message).toBe('master mymaster 10.0.2.1 6379');
    expect(harness.master('s1').runId).toBe('b'.repeat(40));
    harness.run(11_000);
    expect(harness.events('s1', '+reboot')).toHaveLength(1);
  });

  test('replicas of its INFO are learned, each with a flush, and never forgotten by INFO (S-INFO-3, S-INFO-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness.script('n1', { INFO: masterInfo('n1', ['n2', 'n4', 'n5']) }).run(10_500);
    expect(harness.lines('s1', '+slave').map(({ message }) => message)).toEqual([
      'slave 10.0.2.4:6379 10.0.2.4 6379 @ mymaster 10.0.2.1 6379',
      'slave 10.0.2.5:6379 10.0.2.5 6379 @ mymaster 10.0.2.1 6379',
    ]);
    const gapMs = (harness.lines('s1', '+slave')[1]!.atUs - harness.lines('s1', '+slave')[0]!.atUs) / 1000;
    expect(gapMs).toBeGreaterThanOrEqual(1.5);
    expect(
      harness
        .saved('s1')!
        .masters[0]!.knownReplicas.map(({ host }) => host)
        .sort(),
    ).toEqual([...['10.0.2.2', '10.0.2.4', '10.0.2.5']]);
    harness.script('n1', { INFO: masterInfo('n1') }).run(30_000);
    expect(harness.askFields('s1', 'SENTINEL', 'MASTER', 'mymaster')['num-slaves']).toBe('3');
  });

  test('its replicas count also while it reports to be a replica itself (S-INFO-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    const chained: Reply = {
      kind: 'info',
      sections: [],
      info: { ...infoOf(replicaInfo('n1', 'n9')), slaves: infoOf(masterInfo('n1', ['n5'])).slaves },
    };
    harness.script('n1', { INFO: chained }).run(10_500);
    expect(harness.events('s1', '+slave')).toEqual(['+slave']);
    expect(harness.replica('s1', 'n5')).toBeDefined();
  });

  test('replicas of a replica are not learned (S-INFO-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    const chained: Reply = {
      kind: 'info',
      sections: [],
      info: { ...infoOf(replicaInfo('n2', 'n1')), slaves: infoOf(masterInfo('n1', ['n5'])).slaves },
    };
    harness.script('n2', { INFO: chained }).run(10_500);
    expect(harness.events('s1')).toEqual([]);
  });
});
