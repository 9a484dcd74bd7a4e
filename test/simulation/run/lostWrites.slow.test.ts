/** Tests the ways in which acknowledged writes are lost (R-LOSS), on 1 master, 2 replicas and 3 Sentinels. */
import { describe, expect, test } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { APP, eventsNamed, finalViewOf, simulateTimeline } from '../../support/simulateTimeline.ts';

const PINNED = { name: 'pinned', at: 'r1', connect: 'r1', write: '20ms' };
const AOF = ['appendonly yes', 'save ""'];
const NO_PERSISTENCE = ['save ""'];

const lostBy = (run: RunDocument, client = 0) => run.clients[client]!.lost!;
const keysOf = (run: RunDocument, node: string) => (finalViewOf(run, node) as { keys: number }).keys;

describe('a failover', () => {
  test('a crash loses the writes that had not reached the promoted replica, none on a fast network (R-LOSS-1, R-LOSS-10)', () => {
    const fastNetwork = simulateTimeline({ redis: AOF, timeline: [{ at: '0s', kill: 'r1' }] });
    expect(lostBy(fastNetwork).count).toBe(0);
    const partitioned = simulateTimeline({
      timeline: [
        { at: '-500ms', cut: [['r1'], ['r2', 'r3']] },
        { at: '0s', 'power-off': 'r1' },
      ],
    });
    const lost = lostBy(partitioned);
    expect(lost.count).toBeGreaterThan(20);
    expect(lost.count).toBeLessThan(27);
    expect(lost.first!).toBeGreaterThan(-520);
  });

  test('the replica with the higher priority is promoted although another is ahead (R-LOSS-2)', () => {
    const run = simulateTimeline({
      r3: ['replica-priority 10'],
      timeline: [
        { at: '-3s', pause: 'r3' },
        { at: '0s', kill: 'r1' },
        { at: '500ms', resume: 'r3' },
      ],
    });
    expect(run.failovers[0]!.to).toBe('r3');
    expect(finalViewOf(run, 'r2')).toMatchObject({ master: 'r3', link: 'up' });
  });

  test('an isolated master acknowledges writes for min-replicas-max-lag plus up to two seconds (R-LOSS-3, R-MINREP-6)', () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const run = simulateTimeline({
        redis: ['min-replicas-to-write 1'],
        clients: [APP, PINNED],
        timeline: [{ at: '0s', isolate: 'r1', for: '40s' }],
        durationS: 70,
        seed,
      });
      const lost = lostBy(run, 1);
      expect(lost.last!).toBeGreaterThan(9000);
      expect(lost.last!).toBeLessThan(12_000);
      expect(lost.reasons).toEqual({ 'isolated-master': lost.count });
      expect(lostBy(run).count).toBe(0);
    }
  });

  test('without min-replicas an isolated master acknowledges writes until it is demoted (R-LOSS-3)', () => {
    const run = simulateTimeline({
      clients: [APP, PINNED],
      timeline: [{ at: '0s', isolate: 'r1', for: '40s' }],
      durationS: 70,
    });
    expect(lostBy(run, 1).last!).toBeGreaterThan(49_000);
  });

  test('a master counts as isolated only if partitioned from the promoted replica, not from a Sentinel or another replica (R-LOSS-3, R-LOSS-15)', () => {
    for (const [cut, reason] of [
      [[['r1'], ['s1']], 'old-master-still-writable'],
      [[['r1'], ['r3']], 'old-master-still-writable'],
      [[['r1'], ['r2']], 'isolated-master'],
    ] as const) {
      const run = simulateTimeline({
        r3: ['replica-priority 200'],
        timeline: [
          { at: '-500ms', cut },
          { at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] },
        ],
      });
      const lost = lostBy(run);
      expect(run.failovers[0]!.to).toBe('r2');
      expect(lost.count).toBeGreaterThan(0);
      expect(lost.reasons).toEqual({ [reason]: lost.count });
    }
  });

  test('a restarted old master accepts writes from pinned clients for ten seconds (R-LOSS-5, R-SENT-3)', () => {
    const run = simulateTimeline({
      redis: AOF,
      clients: [APP, PINNED],
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '30s', start: 'r1' },
      ],
      durationS: 60,
    });
    const lost = lostBy(run, 1);
    expect(lost.first!).toBeGreaterThan(30_000);
    expect(lost.last! - lost.first!).toBeGreaterThan(9900);
    expect(lost.last! - lost.first!).toBeLessThan(11_300);
    expect(lost.reasons).toEqual({ 'old-master-still-writable': lost.count });
  });

  test('an old master killed before its demotion loses the writes it accepted after the promotion (R-LOSS-15)', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] },
        { at: '800ms', kill: 'r1' },
      ],
      durationS: 30,
    });
    const lost = lostBy(run, 0);
    expect(lost.count).toBeGreaterThan(0);
    expect(lost.reasons).toEqual({ 'old-master-still-writable': lost.count });
  });

  test('a planned failover loses a second of writes, then min-replicas refuses writes for ten seconds (R-LOSS-15, S-FORCE-3)', () => {
    const run = simulateTimeline({
      redis: ['min-replicas-to-write 1'],
      timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }],
    });
    const [app] = run.clients;
    expect(app!.lost!.count).toBeGreaterThan(10);
    expect(app!.lost!.count).toBeLessThan(70);
    const [from, to] = app!.refusedAt.NOREPLICAS!;
    expect(to - from).toBeGreaterThan(9500);
    expect(to - from).toBeLessThan(10_600);
  });

  test('a resumed old master executes a few writes, is fenced, and is then demoted (R-LOSS-4, R-MINREP-11)', () => {
    const run = simulateTimeline({
      redis: ['min-replicas-to-write 1'],
      clients: [APP, PINNED],
      timeline: [{ at: '0s', pause: 'r1', for: '25s' }],
      durationS: 60,
    });
    const demoted = eventsNamed(run, 'role-changed', 'r1')[0]!.t;
    expect(demoted - 25_000).toBeGreaterThan(9900);
    expect(demoted - 25_000).toBeLessThan(11_300);
    expect(lostBy(run, 1).count).toBeLessThan(3);
  });
});

describe('a master restart within down-after', () => {
  test('without persistence wipes every replica (R-LOSS-7)', () => {
    const run = simulateTimeline({
      redis: NO_PERSISTENCE,
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '1s', start: 'r1' },
      ],
    });
    expect(run.failovers).toEqual([]);
    expect(lostBy(run).reasons).toEqual({ 'restarted-with-older-data': lostBy(run).count });
    expect(lostBy(run).count).toBeGreaterThan(90);
    for (const node of ['r2', 'r3']) {
      expect(keysOf(run, node)).toBe(keysOf(run, 'r1'));
      const [wiped] = eventsNamed(run, 'full-resync-done', node);
      expect(wiped!.t).toBeGreaterThan(5000);
      expect(wiped!.t).toBeLessThan(8500);
    }
  });

  test('with an older RDB rolls the replicas back to it (R-LOSS-6, R-LOSS-11, R-RST-4)', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', command: ['r1', 'SAVE'] },
        { at: '5s', kill: 'r1' },
        { at: '6s', start: 'r1' },
      ],
    });
    const lost = lostBy(run);
    expect(lost.first!).toBeGreaterThan(-50);
    expect(lost.last!).toBeLessThan(5000);
    expect(lost.count).toBeGreaterThan(200);
    expect(eventsNamed(run, 'partial-resync-refused', 'r1').length).toBeGreaterThan(0);
  });

  test('with AOF loses nothing, and costs five to seven seconds of refused writes (R-LOSS-10, R-RST-2)', () => {
    const run = simulateTimeline({
      redis: [...AOF, 'min-replicas-to-write 1'],
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '1s', start: 'r1' },
      ],
    });
    const [app] = run.clients;
    expect(app!.lost!.count).toBe(0);
    const [[from, to]] = app!.gaps as [[number, number]];
    expect(to - from).toBeGreaterThan(5000);
    expect(to - from).toBeLessThan(8200);
  });
});

describe('power loss and persistence files', () => {
  test('power loss with AOF everysec loses at most two seconds, on every node of the machine (R-LOSS-8, R-AOF-3)', () => {
    const run = simulateTimeline({
      redis: AOF,
      timeline: [
        { at: '10s', 'power-off': ['r1', 'r2', 'r3'] },
        { at: '11s', start: ['r1', 'r2', 'r3'] },
      ],
      durationS: 25,
    });
    const lost = lostBy(run);
    expect(lost.count).toBeGreaterThan(0);
    expect(lost.first!).toBeGreaterThan(7900);
    expect(lost.last!).toBeLessThan(10_001);
  });

  test('power loss with appendfsync no loses what the kernel had not written back (R-LOSS-9, R-AOF-4)', () => {
    const run = simulateTimeline({
      redis: [...AOF, 'appendfsync no'],
      timeline: [
        { at: '10s', 'power-off': ['r1', 'r2', 'r3'] },
        { at: '11s', start: ['r1', 'r2', 'r3'] },
      ],
      durationS: 25,
    });
    expect(lostBy(run).count).toBeGreaterThan(400);
  });

  test('a replica that restarted empty is promoted if it is the only candidate (R-LOSS-12, R-CACHE-2)', () => {
    const run = simulateTimeline({
      redis: NO_PERSISTENCE,
      timeline: [
        { at: '0s', kill: ['r1', 'r3'] },
        { at: '100ms', kill: 'r2' },
        { at: '1s', start: 'r2' },
      ],
    });
    expect(run.failovers[0]).toMatchObject({ to: 'r2', outcome: 'completed' });
    expect(lostBy(run).count).toBeGreaterThan(90);
  });

  test('with appendonly yes a restarted node loads its AOF and ignores the RDB (R-LOSS-17, R-AOF-7)', () => {
    const run = simulateTimeline({
      redis: ['appendonly yes'],
      timeline: [
        { at: '0s', command: ['r1', 'SAVE'] },
        { at: '1s', kill: ['r1', 'r2', 'r3'] },
        { at: '2s', restore: { node: 'r1', backup: 0 } },
        { at: '2s', start: 'r1' },
      ],
      durationS: 5,
    });
    expect(keysOf(run, 'r1')).toBe(run.clients[0]!.acked);
  });
});

describe('states that Sentinel misjudges', () => {
  test('a master that loads its data answers PING and is never failed over (R-LOAD-2)', () => {
    const run = simulateTimeline({
      redis: ['appendonly yes', 'key-load-delay 1000', 'loading-process-events-interval-bytes 1024'],
      dataset: { keys: 20_000, valueBytes: 10 },
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '1s', start: 'r1' },
      ],
      durationS: 18,
    });
    expect(run.failovers).toEqual([]);
    expect(eventsNamed(run, '+sdown')).toEqual([]);
    expect(run.clients[0]!.acked).toBeLessThan(150);
  });

  test('after a FAILOVER that bypasses Sentinel, clients are sent to a read-only node for about 30 s (R-FO-3)', () => {
    const run = simulateTimeline({
      downAfterMs: 3000,
      timeline: [{ at: '0s', command: ['r1', 'FAILOVER'] }],
      durationS: 60,
    });
    expect(eventsNamed(run, 'role-changed', 'r1')[0]!.t).toBeLessThan(1100);
    const [switched] = eventsNamed(run, '+switch-master');
    expect(switched!.t).toBeGreaterThan(23_000);
    expect(switched!.t).toBeLessThan(36_000);
  });

  test('FAILOVER TO with a node name uses the address of that node (R-FO-1)', () => {
    const run = simulateTimeline({
      timeline: [{ at: '0s', command: ['r1', 'FAILOVER', 'TO', 'r3', '6379', 'TIMEOUT', '3000'] }],
      durationS: 5,
    });
    expect(run.actions[0]!.reply).toBe('OK');
    expect(eventsNamed(run, 'role-changed', 'r3').map(({ message }) => message)).toEqual(['master']);
  });

  test('a shutdown that waits for a paused replica also holds PINGs, so the live master is failed over (R-SHUT-7)', () => {
    const run = simulateTimeline({
      downAfterMs: 3000,
      timeline: [
        { at: '-1s', pause: 'r3' },
        { at: '0s', stop: 'r1' },
      ],
      durationS: 30,
    });
    const [down] = eventsNamed(run, '+sdown').filter(({ message }) => message.startsWith('master'));
    expect(down!.t).toBeGreaterThan(3000);
    expect(down!.t).toBeLessThan(9000);
    expect(eventsNamed(run, '+switch-master')[0]!.t).toBeLessThan(10_000);
  });
});

test('2 master groups, one master stays down: lost writes are unknown, not checked against the other master', () => {
  const monitor = (master: string, node: string) => [
    `sentinel monitor ${master} ${node} 6379 1`,
    `sentinel down-after-milliseconds ${master} 5000`,
  ];
  const text = JSON.stringify({
    name: 'two-groups',
    topology: {
      redis: { a1: [], b1: [] },
      sentinels: { s1: ['sentinel resolve-hostnames yes', ...monitor('a', 'a1'), ...monitor('b', 'b1')] },
    },
    clients: [{ name: 'app', discover: 'sentinel', write: '20ms' }],
    timeline: [{ at: '5s', kill: 'a1' }],
    duration: '10s',
  });
  const scenario = parseScenario(text, 'two-groups.yaml');
  const [app] = simulate({ scenario, isDeployment: false, path: '' }, 1).document.clients;
  expect(app!.acked).toBeGreaterThan(100);
  expect(app!.lost).toBeNull();
});

test('a superseded failover back to a master that lost its data classifies each lost write (R-LOSS-6, R-LOSS-2, R-LOSS-15)', () => {
  const lost = lostBy(simulate(prepare('examples/surprises/overtaken-failover.yaml'), 1).document);
  const [restarted, unsent, after] = [99, 331, 497];
  expect(lost.reasons).toEqual({
    'restarted-with-older-data': restarted,
    'stale-server': unsent,
    'old-master-still-writable': after,
  });
  expect(lost.count).toBe(restarted + unsent + after);
});
