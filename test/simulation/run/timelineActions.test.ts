/** Tests every timeline action on 1 master, 2 replicas and 3 Sentinels. */
import { describe, expect, test } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { APP, eventsNamed, finalViewOf, simulateTimeline } from '../../support/simulateTimeline.ts';

describe('processes', () => {
  test('kill: the node is down, and the sentinels mark it as down after down-after', () => {
    const run = simulateTimeline({ timeline: [{ at: '0s', kill: 'r1' }] });
    expect(eventsNamed(run, '+sdown')[0]!.t).toBeGreaterThan(5000);
    expect(finalViewOf(run, 'r1')).toEqual({ node: 'r1', down: true });
  });

  test('stop: a graceful shutdown, and SIGKILL when the grace period is over (R-SHUT-5)', () => {
    const quick = simulateTimeline({ timeline: [{ at: '0s', stop: 'r1' }], durationS: 12 });
    expect(eventsNamed(quick, 'shutdown-requested', 'r1')).toHaveLength(1);
    expect(eventsNamed(quick, 'exited', 'r1')[0]!.t).toBeLessThan(2000);
    const blocked = simulateTimeline({
      timeline: [
        { at: '0s', pause: 'r2' },
        { at: '1s', stop: 'r1' },
      ],
      durationS: 13,
    });
    expect(eventsNamed(blocked, 'shutdown-waits', 'r1')).toHaveLength(1);
    expect(finalViewOf(blocked, 'r1')).toEqual({ node: 'r1', down: true });
  });

  test('start: restarts a killed node', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', kill: 'r3' },
        { at: '5s', start: 'r3' },
      ],
    });
    expect(eventsNamed(run, 'ready', 'r3')[0]!.t).toBeGreaterThan(5000);
    expect(finalViewOf(run, 'r3')).toMatchObject({ role: 'replica', link: 'up' });
  });

  test('pause with `for:` resumes by itself, and the run result records both actions', () => {
    const run = simulateTimeline({ timeline: [{ at: '0s', pause: 'r1', for: '3s' }] });
    expect(run.actions.map(({ t, do: action, args }) => [t, action, args])).toEqual([
      [0, 'pause', ['r1']],
      [3000, 'resume', ['r1']],
    ]);
    expect(run.clients[0]!.gaps).toHaveLength(1);
    expect(run.clients[0]!.gaps[0]![1]).toBeCloseTo(3010, -2);
    expect(eventsNamed(run, '+sdown')).toEqual([]);
  });

  test('power-off: earlier command replies are kept, and commands work again after the restart', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', command: ['r2', 'PING'] },
        { at: '1s', 'power-off': 'r2' },
        { at: '2s', command: ['r2', 'PING'] },
        { at: '3s', start: 'r2' },
        { at: '4s', command: ['r2', 'PING'] },
      ],
      durationS: 5,
    });
    const replies = run.actions.flatMap((action) => (action.do === 'command' ? [action.reply] : []));
    expect(replies).toEqual(['PONG', null, 'PONG']);
  });

  test.each([['protected-mode yes'], ['bind 127.0.0.1 -::1']])(
    '%s: remote connections are refused, but a command at the node is served',
    (line) => {
      const run = simulateTimeline({
        redis: [line],
        timeline: [{ at: '0s', command: ['r1', 'PING'] }],
        durationS: 1,
      });
      expect(run.actions[0]!.reply).toBe('PONG');
      expect(finalViewOf(run, 'r2')).toMatchObject({ link: 'down' });
      expect(run.clients[0]!.acked).toBe(0);
    },
  );

  test('power-off: the machine drops all packets, and unsynced data is lost', () => {
    const writes = { redis: ['appendonly yes', 'appendfsync everysec', 'save ""'] };
    const killed = simulateTimeline({
      ...writes,
      timeline: [
        { at: '10050ms', kill: ['r1', 'r2', 'r3'] },
        { at: '12s', start: 'r1' },
      ],
      durationS: 14,
    });
    const off = simulateTimeline({
      ...writes,
      timeline: [
        { at: '10050ms', 'power-off': ['r1', 'r2', 'r3'] },
        { at: '12s', start: 'r1' },
      ],
      durationS: 14,
    });
    const keys = (run: RunDocument) => (finalViewOf(run, 'r1') as { keys: number }).keys;
    expect(keys(killed)).toBe(killed.clients[0]!.acked);
    expect(keys(off)).toBeLessThan(keys(killed));
    expect(keys(off)).toBeGreaterThan(keys(killed) - 110);
    expect(off.clients[0]!.refused.TIMEOUT).toBeGreaterThan(0);
  });
});

describe('network', () => {
  test('isolate and rejoin: the master is partitioned from all but a client on its machine', () => {
    const pinned = { name: 'pinned', at: 'r1', connect: 'r1', write: '20ms' };
    const run = simulateTimeline({
      timeline: [{ at: '0s', isolate: '@master', for: '20s' }],
      clients: [APP, pinned],
      durationS: 40,
    });
    expect(run.actions.map(({ do: action, args }) => [action, args])).toEqual([
      ['isolate', ['r1']],
      ['rejoin', ['r1']],
    ]);
    expect(run.failovers[0]).toMatchObject({ from: 'r1', outcome: 'completed' });
    expect(run.clients[1]!.lost!.reasons).toHaveProperty('isolated-master');
    expect(finalViewOf(run, 'r1')).toMatchObject({ role: 'replica' });
  });

  test('cut partitions two host groups, and heal removes all partitions', () => {
    const run = simulateTimeline({
      boxes: { left: ['r1', 's1'], right: ['r2', 's2'] },
      timeline: [
        { at: '0s', cut: [['left'], ['right']] },
        { at: '10s', heal: true },
      ],
      durationS: 30,
    });
    const sdownEvents = eventsNamed(run, '+sdown').map(
      ({ node, message }) => `${node} ${message.split(' ').slice(0, 2).join(' ')}`,
    );
    expect(sdownEvents).toContain('s2 master mymaster');
    expect(sdownEvents).toContain('s1 slave r2:6379');
    expect(eventsNamed(run, '+odown')).toEqual([]);
    expect(eventsNamed(run, '-sdown').length).toBe(eventsNamed(run, '+sdown').length);
  });

  test('cut-one-way: a sentinel that gets no replies marks the master as down', () => {
    const run = simulateTimeline({ timeline: [{ at: '0s', 'cut-one-way': [['r1'], ['s1']] }] });
    expect(eventsNamed(run, '+sdown').map(({ node }) => node)).toEqual(['s1']);
  });

  test('network: a latency of 300 ms for ten seconds slows writes only during that time', () => {
    const run = simulateTimeline({
      timeline: [{ at: '0s', network: { latency: '300ms', between: [['app'], ['@master']] }, for: '10s' }],
      durationS: 20,
    });
    expect(run.clients[0]!.gaps.length).toBeGreaterThan(10);
    expect(Math.max(...run.clients[0]!.gaps.map(([, to]) => to))).toBeLessThan(11_500);
  });

  test('network: packet loss causes retransmission delays, but no lost writes', () => {
    const run = simulateTimeline({ timeline: [{ at: '0s', network: { loss: 0.05 } }], durationS: 20 });
    expect(run.clients[0]!.gaps.length).toBeGreaterThan(0);
    expect(run.clients[0]!.lost!.count).toBe(0);
  });

  test('names: a restarted replica cannot sync while the hostname of its master does not resolve', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', names: { unresolvable: ['r1'] }, for: '10s' },
        { at: '1s', kill: 'r3' },
        { at: '2s', start: 'r3' },
      ],
      durationS: 40,
    });
    const attempts = eventsNamed(run, 'replica-connecting', 'r3').filter(({ t }) => t < 10_000);
    const synchronised = [
      ...eventsNamed(run, 'partial-resync', 'r3'),
      ...eventsNamed(run, 'full-resync-started', 'r3'),
    ];
    expect(attempts.length).toBeGreaterThan(5);
    expect(synchronised[0]!.t).toBeGreaterThan(10_000);
  });
});

describe('commands, clocks and disks', () => {
  test('command: the run result records the reply, and an error as its message', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', command: ['s1', 'SENTINEL', 'CKQUORUM', 'mymaster'] },
        { at: '1s', command: ['s1', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'other'] },
        { at: '2s', command: ['r2', 'SET', 'a', 'b'] },
        { at: '3s', command: ['@master', 'ROLE'] },
        { at: '4s', command: ['r1', 'DEBUG', 'SLEEP', '2'] },
        { at: '7s', command: ['r1', 'INFO', 'keyspace'] },
      ],
      durationS: 10,
    });
    const [quorum, unknown, readonly, role, sleep, info] = run.actions.map(({ reply }) => reply);
    expect(quorum).toBe('OK 3 usable Sentinels. Quorum and failover authorization can be reached');
    expect(unknown).toBeNull();
    expect(readonly).toMatch(/^READONLY /);
    expect((role as unknown[])[0]).toBe('master');
    expect(sleep).toBeNull();
    expect(info).toMatch(/^# Keyspace\r\n(db0:keys=\d+,expires=0,avg_ttl=0\r\n)?$/);
  });

  test('clock: a jump of three seconds puts a sentinel into TILT for thirty seconds (S-TILT-1, S-TILT-3)', () => {
    const run = simulateTimeline({
      timeline: [{ at: '0s', clock: { node: 's1', by: '3s' } }],
      durationS: 40,
    });
    expect(eventsNamed(run, '+tilt').map(({ node }) => node)).toEqual(['s1']);
    expect(eventsNamed(run, '-tilt')[0]!.t).toBeGreaterThan(30_000);
  });

  test('disk: a full disk makes writes and PING fail, so the master is failed over (R-AOF-5)', () => {
    const run = simulateTimeline({
      redis: ['appendonly yes'],
      timeline: [{ at: '0s', disk: { node: 'r1', full: true } }],
      durationS: 30,
    });
    expect(run.clients[0]!.refused.MISCONF).toBeGreaterThan(0);
    expect(run.failovers[0]).toMatchObject({ from: 'r1', outcome: 'completed' });
  });

  test('restore: a node starts from its older RDB', () => {
    const run = simulateTimeline({
      redis: ['save ""'],
      timeline: [
        { at: '0s', command: ['r1', 'SAVE'] },
        { at: '10s', command: ['r1', 'SAVE'] },
        { at: '20s', kill: ['r1', 'r2', 'r3'] },
        { at: '21s', restore: { node: 'r1', backup: 1 } },
        { at: '22s', start: 'r1' },
      ],
      durationS: 24,
    });
    const { acked } = run.clients[0]!;
    const { keys } = finalViewOf(run, 'r1') as { keys: number };
    expect(keys).toBeGreaterThan(50);
    expect(keys).toBeLessThan(acked / 2);
  });

  test('@leader and @replicas are resolved when the entry is applied', () => {
    const run = simulateTimeline({
      timeline: [
        { at: '0s', kill: 'r1' },
        { at: '10s', command: ['@leader', 'PING'] },
        { at: '11s', pause: '@replicas', for: '1s' },
      ],
    });
    const { leader, to } = run.failovers[0]!;
    expect(run.actions[1]!.args[0]).toBe(leader);
    expect(run.actions[2]!.args).toEqual([to === 'r2' ? 'r3' : 'r2']);
  });
});
