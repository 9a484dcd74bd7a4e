/**
 * Compares the memory forecast with a real master and replica, on Linux. `npx tsx scripts/measure/memoryAccuracy.ts` prints the
 * predictions. With arguments such as `redis:7.0=redis-server`, it also records the set-ups of those versions.
 * `CALIBRATE=1` selects other set-ups, for work on the model.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { chargedMemory, usedMemory } from '../../models/redis/memory/memoryAccount.ts';
import { forecastResources } from '../../src/domain/scenario/resourceForecast.ts';
import { prepare } from '../../src/load/prepare.ts';

/** Sizes are in MB, and the load in MB/s. With `swapdb` the replica is measured, otherwise the master. */
type SetUp = readonly [
  server: string,
  data: number,
  valueBytes: number,
  load: number,
  backlog: number,
  line?: string,
];
type Figures = Record<'usedBytes' | 'peakBytes', number>;

const SWAPDB = 'repl-diskless-load swapdb';
const CALIBRATION: readonly SetUp[] = [
  ['redis:7.0', 30, 150, 1, 4],
  ['redis:8.8', 50, 3000, 4, 8],
  ['redis:7.0', 30, 700, 0, 1, SWAPDB],
];
const SET_UPS: readonly SetUp[] = [
  ['redis:7.0', 40, 100, 1, 1],
  ['redis:7.0', 80, 2048, 5, 32],
  ['redis:7.0', 60, 300, 2, 8, 'repl-diskless-sync no'],
  ['redis:7.0', 50, 1000, 1, 1, SWAPDB],
  ['redis:6.2', 50, 200, 1, 16],
  ['redis:6.2', 80, 20_000, 10, 1],
  ['redis:8.8', 30, 64, 0.5, 4],
  ['redis:8.8', 60, 8192, 0, 10, SWAPDB],
  ['valkey:9.1', 50, 400, 2, 20],
  ['valkey:9.1', 100, 50_000, 8, 50],
];
const FIRST_PORT = 17_810;
const FILL = "for i = 0, ARGV[1] - 1 do redis.call('SET', 'key:' .. i, ARGV[2]) end";
const folder = mkdtempSync(join(tmpdir(), 'memory-accuracy-'));

function linesOf([, , , , backlog, line]: SetUp): string[] {
  return ['save ""', 'repl-diskless-sync-delay 0', `repl-backlog-size ${backlog}m`, ...(line ? [line] : [])];
}

function predict(setUp: SetUp): Figures {
  const [server, data, valueSize, load] = setUp;
  const redis = { a: linesOf(setUp), b: [...linesOf(setUp), 'replicaof a 6379'] };
  const file = join(folder, 'scenario.yaml');
  const workload = { data: `${data}m`, valueSize, load: `${load * 1000}k/s`, compression: 1 };
  writeFileSync(
    file,
    JSON.stringify({ topology: { server, redis, sentinels: {} }, ...workload, duration: '1s' }),
  );
  const { scenario } = prepare(file);
  const { steady, fork, resync, swapdb } = forecastResources(scenario, scenario.deployment.redis[0]!).memory;
  const peaks = (swapdb ? [swapdb] : [fork!, resync!]).map(chargedMemory);
  return { usedBytes: usedMemory(steady), peakBytes: Math.round(Math.max(...peaks)) };
}

/** The anonymous pages of a server, and those that only its child still has. */
function chargedBytes({ pid }: ChildProcess): number {
  const bytesIn = (path: string, key: string) =>
    1024 *
    Number(new RegExp(`${key}: *\\s(\\d+)`).exec(readFileSync(path, 'utf8').replaceAll('\t', ' '))?.[1] ?? 0);
  const own = bytesIn(`/proc/${pid}/status`, 'RssAnon');
  const child = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
  try {
    return own + (child === '' ? 0 : bytesIn(`/proc/${child}/smaps_rollup`, 'Private_Dirty'));
  } catch {
    // The child has just exited.
    return own;
  }
}

function start(program: string, port: number, setUp: SetUp): { server: ChildProcess; client: Redis } {
  const cwd = mkdtempSync(join(folder, 'server-'));
  writeFileSync(join(cwd, 'redis.conf'), [`port ${port}`, 'bind 127.0.0.1', ...linesOf(setUp)].join('\n'));
  const server = spawn(program, ['./redis.conf'], { cwd, stdio: 'ignore' });
  return { server, client: new Redis(port, '127.0.0.1').on('error', () => {}) };
}

async function record(program: string, setUp: SetUp): Promise<Figures> {
  const [, data, valueBytes, load, backlog, line] = setUp;
  const [master, replica] = [start(program, FIRST_PORT, setUp), start(program, FIRST_PORT + 1, setUp)];
  const measured = line === SWAPDB ? replica : master;
  const [keys, value] = [Math.round((data * 1e6) / valueBytes), randomBytes(valueBytes)];
  const write = (bytes: number) => {
    const batch = master.client.pipeline();
    for (let left = bytes; left > 0; left -= valueBytes + 38) batch.set(`key:${randomInt(keys)}`, value);
    return batch.exec();
  };
  const synchronize = async () => {
    await replica.client.replicaof('127.0.0.1', FIRST_PORT);
    while (!(await replica.client.info('replication')).includes('link_status:up')) await sleep(50);
  };
  let timer: NodeJS.Timeout | undefined;
  try {
    await master.client.eval(FILL, 0, keys, value);
    await synchronize();
    for (let step = 0; step <= 5 * backlog; step++) await write(200_000);
    await master.client.wait(1, 3000);
    const usedBytes = Number(/used_memory:(\d+)/.exec(await measured.client.info('memory'))![1]);
    // A new replication ID forces a full resync.
    await replica.client.replicaof('NO', 'ONE');
    let [peakBytes, lastMs] = [0, performance.now()];
    timer = setInterval(() => {
      const nowMs = performance.now();
      void write(load * 1000 * (nowMs - lastMs));
      lastMs = nowMs;
      peakBytes = Math.max(peakBytes, chargedBytes(measured.server));
    }, 20);
    await synchronize();
    return { usedBytes, peakBytes };
  } finally {
    clearInterval(timer);
    for (const { server, client } of [master, replica]) {
      client.disconnect();
      if (server.kill('SIGKILL')) await once(server, 'exit');
    }
  }
}

const programs = new Map(process.argv.slice(2).map((each) => each.split('=') as [string, string]));
try {
  for (const setUp of process.env.CALIBRATE ? CALIBRATION : SET_UPS) {
    const program = programs.get(setUp[0]);
    const row = { setUp, predicted: predict(setUp), real: program && (await record(program, setUp)) };
    process.stdout.write(`${JSON.stringify(row)}\n`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
