import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { usedSlots } from '../../../../models/connectionSlots.ts';
import { runningRedis } from '../../../../src/simulation/run/nodeRoles.ts';
import { ask, serve, smallCluster, until } from './servedTestCluster.ts';

const CACHE = ['maxmemory 5mb', 'maxmemory-policy allkeys-lru'];
const range = (length) => Array.from({ length }, (_, index) => index);

/** Writes about 200 MB to a `serve` that has a heap of 96 MB. */
async function writeWithSmallHeap(serverLines, commandsOf) {
  const args = ['--max-old-space-size=96', 'dist/cli.js', 'serve', smallCluster(serverLines), '--json'];
  const child = spawn(process.execPath, args);
  const ended = Promise.all([once(child, 'exit'), text(child.stderr)]);
  const { port } = JSON.parse((await once(child.stdout, 'data'))[0]).nodes.m;
  for (const round of range(400)) await ask(port, ...commandsOf(round));
  const pong = await ask(port, 'PING');
  if (pong === '+PONG') child.kill();
  const [[status], stderr] = await ended;
  return { status, stderr };
}

const largeValue = (round) => [['SET', `a-long-key-name:${round}`, 'x'.repeat(500_000)]];

test('evicted values and the dropped part of the backlog take no memory', async () => {
  expect(await writeWithSmallHeap(CACHE, largeValue)).toMatchObject({ status: 0 });
});

test('a small key does not keep the input around it', async () => {
  const commandsOf = (round) =>
    range(10).flatMap((index) => [`SET a-long-key-name:${round}:${index} 1`, ['EXISTS', 'x'.repeat(50_000)]]);
  expect(await writeWithSmallHeap([], commandsOf)).toMatchObject({ status: 0 });
});

test('data that fills the heap ends serve with a message', async () => {
  const { status, stderr } = await writeWithSmallHeap([], largeValue);
  expect(stderr).toMatch(/out of memory.*maxmemory/s);
  expect(status).toBe(2);
});

test('closed connections and evicted keys leave nothing behind, and a failover still works', async () => {
  const { cluster, ports } = await serve(smallCluster(CACHE), 10);
  onTestFinished(() => cluster.close());
  for (const round of range(100))
    await Promise.all(range(50).map((index) => ask(ports.m, ['SET', `${round}:${index}`, 'x'.repeat(5000)])));
  cluster.releaseMemory();
  const { connections, processes } = cluster.simulation.cluster.world.state;
  const [{ state }] = runningRedis(cluster.simulation.cluster);
  for (const slots of [connections, state.clients.entries, ...processes.map(({ ends }) => ends)])
    expect(usedSlots<unknown>(slots).length).toBeLessThanOrEqual(100);
  expect(state.counts.evicted).toBeGreaterThan(0);
  expect(state.evicted.size).toBe(0);
  cluster.inject({ kill: 'm' });
  await until(() => cluster.status().master === 'r');
});

test('patterns that would backtrack for hours end, and the server goes on', async () => {
  const { cluster, ports } = await serve(smallCluster());
  onTestFinished(() => cluster.close());
  const find = (stars) => ['EVAL', `return (('a'):rep(60) .. 'cb'):find(('a*'):rep(${stars}) .. 'b')`, '0'];
  expect(await ask(ports.m, find(30), find(1))).toMatch(/^-ERR sentinelsim stopped the script.* :62$/);
  expect(await ask(ports.m, ['ZADD', 'z', `${'1'.repeat(5_000_000)}x`, 'a'])).toMatch(/not a valid float/);
});
