/** Tests when a blocked process writes its output while more input is waiting. */
import { describe, expect, test } from 'vitest';
import type { World } from '../../src/engine/world.ts';
import { connect, type ProbeState, ping, probeBehaviour, probeWorld, seenBy } from '../support/probe.ts';

const POLLING = { ...probeBehaviour, writesWhenPolled: true } as const;

/** Processes `a` and `c` both ping `b` at 2000 µs. Each ping blocks `b` for 1 ms. */
function pingTwice(behaviour = probeBehaviour): World {
  const world = probeWorld(3, {}, behaviour);
  const [fromA, fromC] = [connect(world, 0, 1), connect(world, 2, 1)];
  world.interact<ProbeState>(1, (state) => {
    state.stallUs = 1000;
  });
  world.runUntil(2000);
  ping(world, 0, fromA, 'first');
  ping(world, 2, fromC, 'second');
  world.runUntil(10_000);
  return world;
}

const lastLogEntries = (world: World) => [0, 2].map((process) => seenBy(world, process).at(-1));

describe('replies', () => {
  test('are written at the end of their stimulus by default', () => {
    expect(lastLogEntries(pingTwice())).toEqual(['3200 status PONG', '4200 status PONG']);
  });

  test('are written after all waiting input is read, with writesWhenPolled', () => {
    expect(lastLogEntries(pingTwice(POLLING))).toEqual(['4200 status PONG', '4200 status PONG']);
  });
});

/** A timer of `b` runs from 2000 to 3000 µs and pings `c`. Meanwhile a ping from `a` arrives at `b`. */
function pingWhileBlocked(behaviour = probeBehaviour): World {
  let toC = 0;
  const world = probeWorld(
    3,
    {},
    {
      ...behaviour,
      wake(state, host) {
        state.stallUs = 1000;
        host.stall(1000);
        host.send(toC, { kind: 'PING', text: 'from b' });
      },
    },
  );
  const toB = connect(world, 0, 1);
  toC = connect(world, 1, 2);
  world.interact<ProbeState>(1, (_state, host) => host.wakeAt(2000));
  world.runUntil(2000);
  ping(world, 0, toB, 'from a');
  world.runUntil(10_000);
  return world;
}

describe('requests', () => {
  test('are written at the end of their stimulus by default', () => {
    expect(seenBy(pingWhileBlocked(), 2).at(-1)).toBe('3100 PING from b');
  });

  test('are written after the waiting input is read, with writesWhenPolled', () => {
    expect(seenBy(pingWhileBlocked(POLLING), 2).at(-1)).toBe('4100 PING from b');
  });
});
