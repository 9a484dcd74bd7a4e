import { expect, test } from 'vitest';
import type { SimulationEvent, World } from '../../../src/engine/world.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { createCluster } from '../../../src/simulation/run/cluster.ts';
import { startDataNodes, startSentinels } from '../../../src/simulation/run/clusterStartup.ts';

const SECOND_US = 1_000_000;

/** Returns the example deployment in the middle of a failover, five seconds after its master was killed. */
function worldInFailover(): World {
  const cluster = createCluster(prepare('examples/redis-ha').scenario, 3, { literalTicks: false });
  startDataNodes(cluster);
  startSentinels(cluster);
  cluster.world.runUntil(cluster.world.nowUs + 20 * SECOND_US);
  cluster.world.start(cluster.processByName.get('app')!);
  cluster.world.runUntil(cluster.world.nowUs + 2 * SECOND_US);
  cluster.world.kill(cluster.processByName.get('redis-master')!);
  cluster.world.runUntil(cluster.world.nowUs + 5.2 * SECOND_US);
  return cluster.world;
}

function recordEvents(world: World): SimulationEvent[] {
  const events: SimulationEvent[] = [];
  world.bus.on('announce', (event) => events.push(event));
  return events;
}

test('1 master, 2 replicas, 3 sentinels: a fork in the middle of a failover evolves like its origin', () => {
  const world = worldInFailover();
  const fork = world.fork();
  const [originEvents, forkEvents] = [recordEvents(world), recordEvents(fork)];
  world.runUntil(world.nowUs + 20 * SECOND_US);
  fork.runUntil(world.nowUs);
  expect(originEvents.some(({ event }) => event === '+switch-master')).toBe(true);
  expect(forkEvents).toEqual(originEvents);
  expect(fork.state).toEqual(world.state);
});

test('1 master, 2 replicas, 3 sentinels: killing the sentinels in a fork prevents the switch only there', () => {
  const world = worldInFailover();
  const fork = world.fork();
  const [originEvents, forkEvents] = [recordEvents(world), recordEvents(fork)];
  for (const [sentinel] of fork.state.processes.entries()) {
    if (fork.state.processes[sentinel]!.name.includes('sentinel')) fork.kill(sentinel);
  }
  world.runUntil(world.nowUs + 20 * SECOND_US);
  fork.runUntil(world.nowUs);
  const switches = (events: SimulationEvent[]) =>
    events.filter(({ event }) => event === '+switch-master').length;
  expect(switches(originEvents)).toBe(3);
  expect(switches(forkEvents)).toBe(0);
});

test('1 master, 2 replicas, 3 sentinels: the state of a world in mid-failover is plain data', () => {
  const world = worldInFailover();
  const isPlain = (value: unknown, seen = new Set<unknown>()): boolean => {
    if (typeof value === 'function' || typeof value === 'symbol') return false;
    if (typeof value !== 'object' || value === null || seen.has(value)) return true;
    seen.add(value);
    const prototype = Object.getPrototypeOf(value) as unknown;
    if (value instanceof Map || value instanceof Set) {
      return [...value].every((entry) => isPlain(entry, seen));
    }
    // The snapshots inherit only the getter of a computed field.
    if ('rdbBytes' in value) expect(Reflect.ownKeys(prototype)).toEqual(['keys', 'expires']);
    else if (prototype !== Object.prototype && prototype !== Array.prototype) return false;
    return Object.values(value).every((each) => isPlain(each, seen));
  };
  expect(isPlain(world.state)).toBe(true);
  expect(world.state.queue.size).toBeGreaterThan(5);
});
