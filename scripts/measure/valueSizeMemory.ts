/**
 * Measures the memory of keys and of copy-on-write by the size of the values, on Linux. Prints one JSON line for each server and size:
 * `npx tsx scripts/measure/valueSizeMemory.ts 100,1000 redis:7.0=redis-server`.
 */
import { spawn } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const PORT = 17_820;
const SAVE_MS = 1000;
/** What the shortest usleep takes. */
const MIN_SLEEP_US = 60;
/** The shares of the keys that are overwritten during a save. */
const WRITTEN_SHARES = [0.03, 0.3];

/** The anonymous memory of a process and its child, with each shared page counted once. */
function anonymousBytes(pid: number): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean);
  const read = (each: number | string) => readFileSync(`/proc/${each}/smaps_rollup`, 'utf8');
  try {
    return [pid, ...children]
      .map((each) => 1024 * Number(/Pss_Anon: *(\d+)/.exec(read(each))![1]))
      .reduce((a, b) => a + b);
  } catch {
    // The child has just exited.
    return 0;
  }
}

async function record(program: string, valueBytes: number): Promise<object> {
  const keys = Math.round(100e6 / (valueBytes + 200));
  const keyUs = (1000 * SAVE_MS) / keys;
  // A negative delay sleeps once in so many keys.
  const delay = Math.round(keyUs > MIN_SLEEP_US ? keyUs - MIN_SLEEP_US + 1 : -MIN_SLEEP_US / keyUs);
  const cwd = mkdtempSync(join(tmpdir(), 'value-sizes-'));
  const options = {
    port: PORT,
    bind: '127.0.0.1',
    save: '',
    rdbcompression: 'no',
    'rdb-key-save-delay': delay,
  };
  const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const server = spawn(program, words, { cwd, stdio: 'ignore' });
  const client = new Redis(PORT, '127.0.0.1').on('error', () => {});
  const info = async (field: string) => Number(new RegExp(`\n${field}:(\\d+)`).exec(await client.info())![1]);
  try {
    const emptyBytes = await info('used_memory');
    const socket = connect(PORT, '127.0.0.1').resume();
    const value = randomBytes(valueBytes).toString('base64').slice(0, valueBytes);
    const set = (index: number) =>
      `*3\r\n$3\r\nSET\r\n$${`key:${index}`.length}\r\nkey:${index}\r\n$${valueBytes}\r\n${value}\r\n`;
    socket.write(Array.from({ length: keys }, (_, index) => set(index)).join(''));
    while ((await client.dbsize()) < keys) await sleep(20);
    // Lookups finish the rehashing.
    await client.eval("for i = 1, ARGV[1] do redis.call('EXISTS', 'none') end", 0, keys);
    const [usedBytes, residentBytes] = [await info('used_memory'), anonymousBytes(server.pid!)];
    const saves = [];
    for (const share of WRITTEN_SHARES) {
      const beforeBytes = anonymousBytes(server.pid!);
      await client.bgsave();
      let [writes, peakBytes] = [0, beforeBytes];
      for (const startMs = performance.now(); await info('rdb_bgsave_in_progress'); await sleep(20)) {
        const due = Math.round((share * keys * (performance.now() - startMs)) / SAVE_MS) - writes;
        socket.write(Array.from({ length: due }, () => set(randomInt(keys))).join(''));
        writes += due;
        peakBytes = Math.max(peakBytes, anonymousBytes(server.pid!));
      }
      saves.push({
        writes,
        copiedBytes: peakBytes - beforeBytes,
        reportedBytes: await info('rdb_last_cow_size'),
      });
    }
    socket.destroy();
    return { valueBytes, keys, emptyBytes, usedBytes, residentBytes, saves };
  } finally {
    client.disconnect();
    if (server.kill('SIGKILL')) await once(server, 'exit');
    rmSync(cwd, { recursive: true });
  }
}

const [sizes = '', ...programs] = process.argv.slice(2);
for (const [server, program] of programs.map((each) => each.split('=')))
  for (const size of sizes.split(','))
    process.stdout.write(`${JSON.stringify({ server, ...(await record(program!, Number(size))) })}\n`);
