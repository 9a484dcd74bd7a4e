/**
 * Times one test of ioredis, a 40 s pause of the master, in a warm simulation. With `--real` it also runs the same
 * test on six real processes on loopback ports, which takes a minute, and reports the ratio.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { type Endpoint, withCluster } from '../src/testing.ts';

const HOST = '127.0.0.1';
const PAUSE_MS = 40_000;
/** By then the Sentinels have demoted the old master. */
const TEST_MS = 55_000;
const WRITE_MS = 20;
const WARM_UP_RUNS = 30;
const REPEATS = 31;

/** Writes every 20 ms through the pause, and counts the acknowledged writes that are missing at the end. */
async function lostWritesTest(sentinels: Endpoint[], pauseMaster: () => void) {
  const redis = new Redis({ sentinels, name: 'mymaster' }).on('error', () => {});
  await redis.ping();
  pauseMaster();
  const keys: string[] = [];
  for (const endMs = Date.now() + TEST_MS; Date.now() < endMs; await sleep(WRITE_MS)) {
    const key = `key:${keys.length}`;
    if (await redis.set(key, '1').catch(() => null)) keys.push(key);
  }
  const lost = keys.length - (await redis.exists(keys));
  redis.disconnect();
  return { acked: keys.length, lost };
}

async function timed<Result extends object>(run: () => Promise<Result>) {
  const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
  const result = await run();
  const { user, system } = process.cpuUsage(startCpu);
  return {
    ...result,
    wallMs: Math.round(performance.now() - startMs),
    cpuMs: Math.round((user + system) / 1000),
  };
}

const simulatedTest = (seed: number) =>
  withCluster({ seed }, (cluster) =>
    lostWritesTest(cluster.sentinels, () => cluster.inject({ pause: '@master', for: `${PAUSE_MS}ms` })),
  );

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, HOST));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** Polls a node until its INFO matches. */
async function untilInfo(port: number, pattern: RegExp): Promise<void> {
  const redis = new Redis({ host: HOST, port, enableReadyCheck: false }).on('error', () => {});
  while (!pattern.test(await redis.info())) await sleep(50);
  redis.disconnect();
}

/** The default cluster of `withCluster`, except that replicas synchronise at once, which favours this side. */
async function realTest() {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-bench-'));
  const children: ChildProcess[] = [];
  const start = (program: string, port: number, lines: string[]) => {
    const file = join(folder, `${port}.conf`);
    writeFileSync(file, [`port ${port}`, `bind ${HOST}`, `dir ${folder}`, ...lines].join('\n'));
    children.push(spawn(program, [file], { stdio: 'ignore' }));
  };
  try {
    const ports = await freePorts(6);
    const [master, sentinelPorts] = [ports[0]!, ports.slice(3)];
    for (const port of ports.slice(0, 3)) {
      const role = port === master ? 'repl-diskless-sync-delay 0' : `replicaof ${HOST} ${master}`;
      start('redis-server', port, [`dbfilename ${port}.rdb`, role]);
    }
    await untilInfo(master, /state=online[\s\S]*state=online/);
    for (const port of sentinelPorts) {
      start('redis-sentinel', port, [
        `sentinel monitor mymaster ${HOST} ${master} 2`,
        'sentinel down-after-milliseconds mymaster 5000',
        'sentinel failover-timeout mymaster 10000',
      ]);
    }
    for (const port of sentinelPorts) await untilInfo(port, /slaves=2,sentinels=3/);
    const sentinels = sentinelPorts.map((port) => ({ host: HOST, port }));
    return await lostWritesTest(sentinels, () => {
      children[0]!.kill('SIGSTOP');
      setTimeout(() => children[0]!.kill('SIGCONT'), PAUSE_MS);
    });
  } finally {
    await Promise.all(children.map((child) => child.kill('SIGKILL') && once(child, 'exit')));
    rmSync(folder, { recursive: true });
  }
}

const cold = await timed(() => simulatedTest(0));
const runs = [];
for (let seed = 1; seed <= WARM_UP_RUNS + REPEATS; seed++) runs.push(await timed(() => simulatedTest(seed)));
const measured = runs.slice(WARM_UP_RUNS);
const median = (key: keyof typeof cold) =>
  measured.map((run) => run[key]).sort((a, b) => a - b)[REPEATS >> 1]!;
const warm = {
  acked: median('acked'),
  lost: median('lost'),
  wallMs: median('wallMs'),
  cpuMs: median('cpuMs'),
};
const real = process.argv.includes('--real') ? await timed(realTest) : null;
const comparison = real && {
  real,
  realWallToWarmWall: Math.round(real.wallMs / warm.wallMs),
  realWallToWarmCpu: Math.round(real.wallMs / warm.cpuMs),
};
process.stdout.write(`${JSON.stringify({ node: process.version, cold, warm, ...comparison }, null, 2)}\n`);
