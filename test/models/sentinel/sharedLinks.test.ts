import { describe, expect, test } from 'vitest';
import type { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { addressOf, downAnswer, helloOf, idOf } from '../../support/wire.ts';

/** `s1` watches `mymaster` (n1) and `other` (n2), and knows `p1` under both. */
function twoMasters(otherLines: readonly string[] = [], otherAddress = addressOf('p1')): SentinelHarness {
  return scriptedCluster({
    replicas: 1,
    peers: 1,
    nodeLines: {
      s1: [
        'sentinel monitor other 10.0.2.2 6379 2',
        'sentinel down-after-milliseconds other 6000',
        `sentinel known-sentinel other ${otherAddress} 26379 ${idOf('p1')}`,
        ...otherLines,
      ],
    },
  });
}

const linkUnder = (harness: SentinelHarness, masterName: string) => {
  const { instances } = harness.sentinel('s1');
  return harness.link('s1', instances[harness.master('s1', masterName).sentinelIds[0]!]!);
};

describe('1 Sentinel, 2 masters, 1 peer known under both', () => {
  test('one link, found by run id whatever the address (S-LINK-15)', () => {
    for (const address of [addressOf('p1'), '10.9.9.9']) {
      const harness = twoMasters([], address);
      expect(linkUnder(harness, 'other')).toBe(linkUnder(harness, 'mymaster'));
      expect(linkUnder(harness, 'mymaster').refcount).toBe(2);
    }
    expect(twoMasters().actor('p1').accepted).toHaveLength(1);
  });

  test('data nodes never share, though one is the replica of one master and itself another (S-LINK-15)', () => {
    const harness = twoMasters();
    expect(harness.actor('n2').accepted).toHaveLength(4);
  });

  test('a peer discovered later shares the existing link (S-LINK-15)', () => {
    const harness = scriptedCluster({
      replicas: 1,
      peers: 1,
      nodeLines: { s1: ['sentinel monitor other 10.0.2.2 6379 2'] },
    });
    harness.tell('s1', helloOf('p1', 'n2', { masterName: 'other' }));
    expect(harness.events('s1', '+sentinel')).toHaveLength(1);
    expect(linkUnder(harness, 'other')).toBe(linkUnder(harness, 'mymaster'));
    harness.run(2000);
    expect(harness.actor('p1').accepted).toHaveLength(1);
  });

  test('one PING a period, but a hello for each master (S-LINK-16)', () => {
    const harness = twoMasters();
    const fromUs = harness.run(5000).nowUs;
    harness.run(21_000);
    const pings = harness.heard('p1', 'PING', fromUs).length;
    expect(pings).toBeGreaterThanOrEqual(19);
    expect(pings).toBeLessThanOrEqual(21);
    const about = harness.heard('p1', 'PUBLISH', fromUs).map(({ message }) => {
      const payload = 'payload' in message ? message.payload : '';
      return typeof payload === 'string' ? payload : payload.masterName;
    });
    for (const name of ['mymaster', 'other']) {
      const count = about.filter((each) => each === name).length;
      expect(count).toBeGreaterThanOrEqual(9);
      expect(count).toBeLessThanOrEqual(11);
    }
  });

  test('each entry is S_DOWN after the time of its own master (S-LINK-16)', () => {
    const harness = twoMasters();
    harness.run(2000).mute('p1');
    const first = harness.untilEvent('s1', '+sdown', 'mymaster');
    const second = harness.untilEvent('s1', '+sdown', '@ other');
    expect(second.atUs - first.atUs).toBeGreaterThan(2_900_000);
    expect(second.atUs - first.atUs).toBeLessThan(3_100_000);
  });

  test('the cap counts every owner: 200 pending commands (S-LINK-10, S-LINK-16)', () => {
    const harness = twoMasters([
      'sentinel down-after-milliseconds mymaster 60000',
      'sentinel down-after-milliseconds other 60000',
    ]);
    harness.mute('p1').run(29_000);
    expect(linkUnder(harness, 'mymaster').pendingCommands).toBeGreaterThanOrEqual(200);
    expect(linkUnder(harness, 'mymaster').pendingCommands).toBeLessThanOrEqual(203);
  });

  test('a released owner leaves the link to the other, the last one closes it (S-LINK-17)', () => {
    const harness = twoMasters();
    harness.ask('s1', 'SENTINEL', 'REMOVE', 'other');
    harness.run(2000);
    expect(linkUnder(harness, 'mymaster').refcount).toBe(1);
    expect(harness.actor('p1').ended).toHaveLength(0);
    expect(harness.heard('p1', 'PING', harness.nowUs - 1_500_000).length).toBeGreaterThan(0);
    harness.ask('s1', 'SENTINEL', 'REMOVE', 'mymaster');
    harness.run(10);
    expect(harness.actor('p1').ended).toHaveLength(1);
  });

  test('an answer for a released owner is discarded, the next ones still find theirs (S-LINK-17)', () => {
    const harness = twoMasters();
    harness.run(5000).slow('s1', 'p1', 20).mute('n2');
    harness.script('p1', { 'IS-MASTER-DOWN-BY-ADDR': downAnswer(1) });
    harness.until(() => harness.heard('p1', 'IS-MASTER-DOWN-BY-ADDR').length > 0);
    // The answer is on its way.
    harness.ask('s1', 'SENTINEL', 'REMOVE', 'other');
    harness.run(60_000);
    expect(harness.peer('s1', 'p1').flags & 32).toBe(0);
    expect(linkUnder(harness, 'mymaster').pendingCommands).toBeLessThanOrEqual(2);
    expect(harness.lines('s1', '+sdown', 'sentinel')).toEqual([]);
  });
});
