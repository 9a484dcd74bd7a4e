import { describe, expect, test } from 'vitest';
import { pathOf } from '../../../models/network/conditions.ts';
import { isCycling } from '../../../models/network/neighbour.ts';
import { connect, PORT, type ProbeState, ping, probeWorld, seenBy } from '../../support/probe.ts';

const SECOND_US = 1_000_000;

describe('a connection between two machines, 100 µs apart', () => {
  test('is established after one round trip; what was sent meanwhile follows', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    ping(world, 0, connection, 'early');
    world.runUntil(2000);
    expect(seenBy(world, 0)).toEqual(['0 boot 1', '1200 connected 1', '1400 status PONG']);
    expect(seenBy(world, 1)).toEqual(['0 boot 1', '1100 accepted 1', '1300 PING early']);
  });

  test('is refused after one round trip where no process listens', () => {
    const world = probeWorld();
    world.kill(1);
    connect(world, 0, 1);
    world.runUntil(2000);
    expect(seenBy(world, 0).at(-1)).toBe('1200 failed 1 refused');
  });

  test('fails at once towards an address without a route', () => {
    const world = probeWorld();
    world.interact<ProbeState>(0, (_state, host) => host.connect('192.0.2.1', PORT));
    world.runUntil(2000);
    expect(seenBy(world, 0).at(-1)).toBe('1000 failed 1 unreachable');
  });

  test('is closed towards the peer when the process dies', () => {
    const world = probeWorld();
    connect(world, 0, 1);
    world.runUntil(2000);
    world.kill(1);
    world.runUntil(3000);
    expect(seenBy(world, 0).at(-1)).toBe('2100 closed 1 closed');
  });

  test('falls silent when the peer is stopped, still accepts, and reads one connection after the other at SIGCONT', () => {
    const world = probeWorld();
    const first = connect(world, 0, 1);
    world.runUntil(2000);
    world.pause(1);
    ping(world, 0, first, 'one');
    const second = connect(world, 0, 1);
    ping(world, 0, first, 'two');
    world.runUntil(10 * SECOND_US);
    expect(seenBy(world, 0).slice(2)).toEqual([`2200 connected ${second}`]);
    world.resume(1);
    world.runUntil(11 * SECOND_US);
    expect(seenBy(world, 1).slice(2)).toEqual([
      '10000000 resumed, stopped at 2000',
      '10000000 PING one',
      '10000000 PING two',
      `10000000 accepted ${second}`,
    ]);
  });

  test('keeps the order of what was sent, whatever the jitter', () => {
    const world = probeWorld(2, { jitterUs: 5000 });
    const connection = connect(world, 0, 1);
    world.runUntil(SECOND_US);
    for (let i = 0; i < 50; i++) {
      ping(world, 0, connection, String(i));
      world.runUntil(world.nowUs + 100);
    }
    world.runUntil(2 * SECOND_US);
    const order = seenBy(world, 1)
      .filter((line) => line.includes('PING'))
      .map((line) => line.split(' ')[2]);
    expect(order).toEqual(Array.from({ length: 50 }, (_, i) => String(i)));
  });

  test('gives a busy process its input when the stall is over, and its output leaves then (S-TIMER-11)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.interact<ProbeState>(1, (state) => {
      state.stallUs = 1000;
    });
    ping(world, 0, connection, 'one');
    world.runUntil(2001);
    ping(world, 0, connection, 'two');
    world.runUntil(10_000);
    expect(seenBy(world, 1).slice(2)).toEqual(['2100 PING one', '3100 PING two']);
    expect(seenBy(world, 0).slice(2)).toEqual(['3200 status PONG', '4200 status PONG']);
  });
});

test('2 machines, one isolated twice: a connection that waits is tried at its return, never before (R-NET-2)', () => {
  const world = probeWorld();
  world.runUntil(2000);
  world.isolate([0]);
  const connection = connect(world, 0, 1);
  world.isolate([0]);
  world.runUntil(3000);
  world.rejoin([0]);
  world.runUntil(4000);
  expect(seenBy(world, 0).at(-1)).toBe(`3200 connected ${connection}`);
});

describe('a silent cut of both directions', () => {
  /** Cuts, sends so many segments, heals after `healUs`, and tells when the last one arrives after the first transmission. */
  function arrivalAfterCut(healUs: number, segments = 1): number {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.changeCut(0, 1, 1);
    world.changeCut(1, 0, 1);
    for (let i = 0; i < segments; i++) {
      ping(world, 0, connection, 'late');
      world.runUntil(world.nowUs + 1);
    }
    world.runUntil(2000 + healUs);
    expect(seenBy(world, 1)).toHaveLength(2);
    world.clearCuts(0, 1);
    world.clearCuts(1, 0);
    world.runUntil(100 * SECOND_US);
    return Number(seenBy(world, 1).at(-1)!.split(' ')[0]) - 2000 - 100;
  }

  // 204 ms twice, then doubling; each wait is rounded up by at most 4, 4, 32, 32, 32, 256, 256, 256 and 2048 ms.
  test.each([
    [100, 204, 4],
    [300, 408, 8],
    [1000, 1632, 72],
    [5000, 6528, 360],
    [12_000, 13_056, 616],
    [20_000, 26_112, 872],
    [35_000, 52_224, 2920],
  ])(
    'healed after %i ms: bytes in flight arrive with the retransmission %i ms after the first transmission, at most %i ms late (R-NET-2)',
    (healMs, atMs, lateMs) => {
      const arrivalMs = arrivalAfterCut(healMs * 1000) / 1000;
      expect(arrivalMs).toBeGreaterThanOrEqual(atMs);
      expect(arrivalMs).toBeLessThanOrEqual(atMs + lateMs);
    },
  );

  test('of several segments none is sent as a probe: 204 ms double at once (R-NET-2)', () => {
    const arrivalMs = arrivalAfterCut(1_000_000, 2) / 1000;
    expect(arrivalMs).toBeGreaterThanOrEqual(1428);
    expect(arrivalMs).toBeLessThanOrEqual(1428 + 68 + 1);
  });

  test('an unanswered stream waits longer for its first retransmission, by the time between two segments (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.interact<ProbeState>(1, (state) => {
      state.mute = true;
    });
    ping(world, 0, connection, 'one');
    world.runUntil(22_000);
    world.changeCut(0, 1, 1);
    ping(world, 0, connection, 'two');
    world.runUntil(50_000);
    world.clearCuts(0, 1);
    world.runUntil(SECOND_US);
    const [, time] = /^(\d+) PING two/m.exec(seenBy(world, 1).join('\n'))!;
    expect(Number(time) - 22_000).toBeGreaterThan(220_000);
    expect(Number(time) - 22_000).toBeLessThan(230_000);
  });

  test('who answers is used to acknowledgements that come with the next question, and waits longer by that time (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    ping(world, 0, connection, 'one');
    world.runUntil(32_000);
    world.changeCut(1, 0, 1);
    ping(world, 0, connection, 'two');
    world.runUntil(50_000);
    world.clearCuts(1, 0);
    world.runUntil(SECOND_US);
    const answeredUs = Number(seenBy(world, 0).at(-1)!.split(' ')[0]);
    expect(answeredUs - 32_000).toBeGreaterThan(228_000);
    expect(answeredUs - 32_000).toBeLessThan(238_000);
  });

  test.each([
    [30, 232_000],
    [60, 204_000],
  ])(
    'asked every %i ms, a server repeats its answer after %i µs, as Linux does (R-NET-2)',
    (everyMs, timeoutUs) => {
      const world = probeWorld();
      const connection = connect(world, 0, 1);
      world.runUntil(10_000);
      ping(world, 0, connection, 'one');
      world.runUntil(10_000 + everyMs * 1000);
      world.changeCut(1, 0, 1);
      ping(world, 0, connection, 'two');
      world.runUntil(100_000);
      expect(world.state.connections[0]!.ends[1].retransmission!.firstTimeoutUs).toBe(timeoutUs);
    },
  );

  test('of two cuts that overlap the end of one leaves the other (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.changeCut(0, 1, 1);
    world.changeCut(0, 1, 1);
    world.changeCut(0, 1, -1);
    ping(world, 0, connection, 'late');
    world.runUntil(SECOND_US);
    expect(seenBy(world, 1).at(-1)).toBe('1100 accepted 1');
    world.changeCut(0, 1, -1);
    world.runUntil(2 * SECOND_US);
    expect(seenBy(world, 1).at(-1)).toMatch(/PING late$/);
  });

  test('SYNs are repeated after 1, 2, 3, 4, 5, 7, 11 s (R-NET-3)', () => {
    const world = probeWorld();
    world.changeCut(0, 1, 1);
    connect(world, 0, 1);
    world.runUntil(9 * SECOND_US);
    world.clearCuts(0, 1);
    world.runUntil(20 * SECOND_US);
    const [time] = seenBy(world, 0).at(-1)!.split(' ');
    expect(Number(time)).toBeGreaterThan(11 * SECOND_US);
    expect(Number(time)).toBeLessThan(11.5 * SECOND_US);
  });

  test('a cut of the answers alone lets the first bytes through', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.changeCut(1, 0, 1);
    ping(world, 0, connection, 'through');
    world.runUntil(SECOND_US);
    expect(seenBy(world, 1).at(-1)).toBe('2100 PING through');
    expect(seenBy(world, 0)).toHaveLength(2);
  });

  test('what did not arrive is not overtaken by what is sent after it, while answers are missing (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.changeCut(1, 0, 1);
    ping(world, 0, connection, 'one');
    world.runUntil(3000);
    world.changeCut(0, 1, 1);
    ping(world, 0, connection, 'two');
    world.runUntil(4000);
    world.changeCut(0, 1, -1);
    ping(world, 0, connection, 'three');
    world.runUntil(5000);
    world.changeCut(1, 0, -1);
    world.runUntil(SECOND_US);
    const pings = seenBy(world, 1).filter((line) => line.includes('PING'));
    expect(pings.map((line) => line.split(' ')[2])).toEqual(['one', 'two', 'three']);
  });
});

describe('an isolated machine', () => {
  test('cannot connect: no route to host after 3 s; the others wait for their SYNs', () => {
    const world = probeWorld();
    world.isolate([0]);
    connect(world, 0, 1);
    connect(world, 1, 0);
    world.runUntil(10 * SECOND_US);
    expect(seenBy(world, 0).at(-1)).toBe('3072000 failed 1 unreachable');
    expect(seenBy(world, 1)).toHaveLength(1);
  });

  test('is reachable again within about a second of its return, however long it was away', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.isolate([0]);
    ping(world, 0, connection, 'late');
    world.runUntil(40 * SECOND_US);
    world.rejoin([0]);
    world.runUntil(60 * SECOND_US);
    const [line] = seenBy(world, 1).filter((each) => each.includes('PING'));
    const delayUs = Number(line!.split(' ')[0]) - 40 * SECOND_US;
    expect(delayUs).toBeGreaterThan(0);
    expect(delayUs).toBeLessThan(1_100_000);
  });

  test('asks for the way with the first packet that leaves, not for a reply whose acknowledgement is missing (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    ping(world, 0, connection, 'answered');
    world.runUntil(2000);
    world.isolate([1]);
    const { neighbour } = pathOf(world.state.network, 1, 0);
    const asks = () => isCycling(neighbour!, world.nowUs);
    world.runUntil(15_000);
    expect([world.state.connections[0]!.ends[1].retransmission !== null, asks()]).toEqual([true, false]);
    ping(world, 1, connection, 'late');
    expect(asks()).toBe(true);
  });

  test('a host is reachable again with TCP’s own retransmission, as none of its machines has lost its link (R-NET-2)', () => {
    const world = probeWorld(3);
    const connection = connect(world, 0, 2);
    world.runUntil(2000);
    world.isolate([0, 1]);
    ping(world, 0, connection, 'late');
    world.runUntil(40 * SECOND_US);
    world.rejoin([0, 1]);
    world.runUntil(60 * SECOND_US);
    const [line] = seenBy(world, 2).filter((each) => each.includes('PING'));
    expect(Number(line!.split(' ')[0])).toBeGreaterThan(52 * SECOND_US);
    expect(Number(line!.split(' ')[0])).toBeLessThan(55 * SECOND_US);
  });

  test('reaches those isolated together with it', () => {
    const world = probeWorld(3);
    world.isolate([0, 1]);
    connect(world, 0, 1);
    connect(world, 2, 1);
    world.runUntil(5000);
    expect(seenBy(world, 0).at(-1)).toBe('1200 connected 1');
    expect(seenBy(world, 2)).toHaveLength(1);
  });
});

test('a machine without power is silent, and answers with a reset once it is back', () => {
  const world = probeWorld();
  const connection = connect(world, 0, 1);
  world.runUntil(2000);
  world.powerOff(1);
  ping(world, 0, connection, 'lost');
  world.runUntil(3 * SECOND_US);
  expect(seenBy(world, 0)).toHaveLength(2);
  world.start(1);
  world.runUntil(20 * SECOND_US);
  expect(seenBy(world, 0).at(-1)).toMatch(/closed 1 reset$/);
});

test('2 machines, one loses power while it connects: the attempt ends with it, and what it had to say (R-NET-2)', () => {
  const world = probeWorld();
  for (const [from, to] of [
    [0, 1],
    [1, 0],
  ] as const)
    world.changeCut(from, to, 1);
  ping(world, 0, connect(world, 0, 1), 'of a former life');
  world.powerOff(0);
  world.clearCuts(0, 1);
  world.clearCuts(1, 0);
  world.start(0);
  world.runUntil(20 * SECOND_US);
  expect(seenBy(world, 1)).toHaveLength(1);
});

test('2 machines, one has no power when the other connects: a later SYN finds it, and it answers (R-NET-3)', () => {
  const world = probeWorld();
  ping(world, 0, connect(world, 0, 1), 'waits');
  world.powerOff(1);
  world.runUntil(SECOND_US / 2);
  world.start(1);
  world.runUntil(3 * SECOND_US);
  expect(seenBy(world, 1).at(-1)).toMatch(/PING waits$/);
  expect(seenBy(world, 0).at(-1)).toMatch(/status PONG$/);
});

test('2 machines, one back from isolation: it answers a SYN when its address is resolved (R-NET-2)', () => {
  const world = probeWorld();
  world.isolate([1]);
  connect(world, 1, 0);
  world.runUntil(2 * SECOND_US);
  world.rejoin([1]);
  const from = world.nowUs;
  const connection = connect(world, 0, 1);
  world.runUntil(from + 3 * SECOND_US);
  const { resolvedAtUs } = pathOf(world.state.network, 1, 0);
  expect(resolvedAtUs).toBeGreaterThan(from + 1000);
  const [line] = seenBy(world, 0).filter((each) => each.endsWith(`connected ${connection}`));
  expect(Number(line!.split(' ')[0])).toBe(resolvedAtUs + 100);
});

describe('2 machines, one back from isolation just before its address resolution fails once more (R-NET-3)', () => {
  /** Machine 1 probes from 1 ms on, every 1.024 s, and gives up at 3.072 s; it is back at 2.5 s. */
  const backInVain = () => {
    const world = probeWorld();
    world.isolate([1]);
    connect(world, 1, 0);
    world.runUntil(2.5 * SECOND_US);
    world.rejoin([1]);
    return world;
  };

  test('it forgets the SYN whose answer waits, and answers the next one', () => {
    const world = backInVain();
    const connection = connect(world, 0, 1);
    world.runUntil(5 * SECOND_US);
    const [line] = seenBy(world, 0).filter((each) => each.endsWith(`connected ${connection}`));
    expect(Number(line!.split(' ')[0])).toBeGreaterThan(3.5 * SECOND_US);
    expect(Number(line!.split(' ')[0])).toBeLessThan(3.6 * SECOND_US);
  });

  test('its own attempt to connect fails with it', () => {
    const world = backInVain();
    const connection = connect(world, 1, 0);
    world.runUntil(5 * SECOND_US);
    expect(seenBy(world, 1).at(-1)).toBe(`3072000 failed ${connection} unreachable`);
  });
});

describe('a path between two machines that is cut for a while', () => {
  test.each([
    { sinceS: 0.02, endsAfterS: 106 },
    { sinceS: 0.1, endsAfterS: 60 },
  ])(
    '$sinceS s after a reply: the connection that ends at 60 s is over at $endsAfterS s (R-NET-2)',
    (given) => {
      const world = probeWorld();
      const connection = connect(world, 0, 1);
      ping(world, 0, connection, 'last');
      world.runUntil(given.sinceS * SECOND_US);
      const change = (by: 1 | -1) => [world.changeCut(0, 1, by), world.changeCut(1, 0, by)];
      change(1);
      world.runUntil(60 * SECOND_US);
      change(-1);
      world.kill(1);
      world.runUntil(120 * SECOND_US);
      const [endedAtUs, what] = seenBy(world, 0).at(-1)!.split(' ');
      expect(what).toBe('closed');
      expect(Math.floor(Number(endedAtUs) / SECOND_US)).toBe(given.endsAfterS);
    },
  );

  test('lets through what waited in order, in two events however much it is (R-NET-2)', () => {
    const world = probeWorld();
    const connection = connect(world, 0, 1);
    world.runUntil(2000);
    world.interact<ProbeState>(1, (state) => {
      state.mute = true;
    });
    world.changeCut(0, 1, 1);
    const texts = Array.from({ length: 5000 }, (_, index) => `${index}`);
    for (const text of texts) ping(world, 0, connection, text);
    world.changeCut(0, 1, -1);
    const before = world.handled;
    world.runUntil(SECOND_US);
    expect(seenBy(world, 1).flatMap((seen) => / PING (.+)/.exec(seen)?.[1] ?? [])).toEqual(texts);
    // The retransmission, the oldest segment, and all others.
    expect(world.handled - before).toBe(3);
  });
});
