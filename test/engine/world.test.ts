import { expect, test } from 'vitest';
import type { World } from '../../src/engine/world.ts';
import { connect, type ProbeState, ping, probeWorld, seenBy } from '../support/probe.ts';
import { simulateTimeline } from '../support/simulateTimeline.ts';

function busyWorld(): World {
  const world = probeWorld(3, { jitterUs: 400 });
  const there = connect(world, 0, 1);
  const back = connect(world, 2, 1);
  world.runUntil(3000);
  for (let i = 0; i < 20; i++) {
    ping(world, 0, there, `x${i}`);
    ping(world, 2, back, `y${i}`);
  }
  return world;
}

const allProbeLogs = (world: World) => world.state.processes.map((_, process) => seenBy(world, process));

test('a fork evolves like its origin and shares no state with it', () => {
  const world = busyWorld();
  world.runUntil(3200);
  const fork = world.fork();
  world.runUntil(50_000);
  const untouched = JSON.stringify(allProbeLogs(fork));
  fork.runUntil(50_000);
  expect(untouched).not.toBe(JSON.stringify(allProbeLogs(fork)));
  expect(allProbeLogs(fork)).toEqual(allProbeLogs(world));
});

test('a world restored from a snapshot repeats the same events', () => {
  const world = busyWorld();
  const snapshot = world.snapshot();
  world.runUntil(50_000);
  const first = allProbeLogs(world);
  world.restore(snapshot);
  expect(world.nowUs).toBe(3000);
  world.runUntil(50_000);
  expect(allProbeLogs(world)).toEqual(first);
});

test('a wake-up fires once at its time, after the deliveries of that microsecond', () => {
  const world = probeWorld();
  const connection = connect(world, 0, 1);
  world.runUntil(2000);
  world.interact<ProbeState>(1, (_state, host) => host.wakeAt(2100));
  ping(world, 0, connection, 'same instant');
  world.runUntil(SECOND_US);
  expect(seenBy(world, 1).slice(2)).toEqual(['2100 PING same instant', '2100 wake']);
});

test('a wake-up that came due during a pause fires once on resume, before the queued input (S-TIMER-6)', () => {
  const world = probeWorld();
  const connection = connect(world, 0, 1);
  world.runUntil(2000);
  world.interact<ProbeState>(1, (_state, host) => host.wakeAt(2500));
  world.pause(1);
  ping(world, 0, connection, 'queued');
  world.runUntil(9000);
  world.resume(1);
  world.runUntil(10_000);
  expect(seenBy(world, 1).slice(2)).toEqual([
    '9000 resumed, stopped at 2000',
    '9000 wake',
    '9000 PING queued',
  ]);
});

test('a killed and restarted process keeps its disk but loses its state', () => {
  const world = probeWorld();
  world.kill(1);
  world.runUntil(5000);
  world.start(1);
  world.runUntil(6000);
  expect(seenBy(world, 1)).toEqual(['5000 boot 2']);
});

test('six processes started together share two cores and take three times as long to boot', () => {
  const allNodes = ['r1', 'r2', 'r3', 's1', 's2', 's3'];
  const [alone, together] = [['r1'], allNodes].map((names) => {
    const timeline = [
      { at: '0s', kill: allNodes },
      { at: '1s', start: names },
    ];
    const { events } = simulateTimeline({ timeline, durationS: 2 });
    return events.find(({ node, event, t }) => node === 'r1' && event === 'ready' && t > 0)!.t - 1000;
  });
  expect(Math.abs(together! - 3 * alone!)).toBeLessThanOrEqual(3);
});

test('a process restarted before the teardown of its kill still closes its old connections', () => {
  const world = probeWorld(2);
  const connection = connect(world, 0, 1);
  world.runUntil(2000);
  world.kill(1);
  world.start(1);
  world.runUntil(5000);
  expect(seenBy(world, 0).at(-1)).toBe(`2100 closed ${connection} closed`);
});

test('a process that exits emits `exited` and refuses later connections', () => {
  const world = probeWorld();
  const events: string[] = [];
  world.bus.on('announce', ({ node, event, message }) => events.push(`${node} ${event} ${message}`));
  world.signal(1, 'TERM');
  connect(world, 0, 1);
  world.runUntil(5000);
  expect(events).toEqual(['b exited 0']);
  expect(seenBy(world, 0).at(-1)).toBe('1200 failed 1 refused');
});

const SECOND_US = 1_000_000;
