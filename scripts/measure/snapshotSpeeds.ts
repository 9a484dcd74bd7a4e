/**
 * Measures the size of a snapshot, and how long a real server takes to save and load it:
 * `npx tsx scripts/measure/snapshotSpeeds.ts [PATH_OF_REDIS_SERVER]`. The defaults in models/machine.ts come from its rows for JSON.
 */
import { spawn } from 'node:child_process';
import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';

const TOTAL_BYTES = 100e6;
const DISTINCT_VALUES = 200;
const FILL = "for i = 0, KEYS[1] - 1 do redis.call('SET', 'key:' .. i, ARGV[i % #ARGV + 1]) end";
const WORDS = 'order blue shipped large customer paid street invoice returned gift express pending'.split(
  ' ',
);

const word = (): string | undefined => WORDS[randomInt(WORDS.length)];

function json(bytes: number): string {
  let text = '';
  while (text.length < bytes)
    text += JSON.stringify({
      id: randomUUID(),
      userId: randomInt(1e7),
      email: `${word()}${randomInt(1e4)}@example.com`,
      createdAt: new Date(1.7e12 + randomInt(3e10)).toISOString(),
      status: word(),
      price: randomInt(1e5) / 100,
      note: Array.from({ length: 5 }, word).join(' '),
    });
  return text.slice(0, bytes);
}

async function millisecondsOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work;
  return Math.round(performance.now() - startMs);
}

const folder = mkdtempSync(join(tmpdir(), 'snapshot-speeds-'));
const socket = join(folder, 'socket');
const options = ['--port', '0', '--unixsocket', socket, '--save', '', '--enable-debug-command', 'yes'];
const server = spawn(process.argv[2] ?? 'redis-server', options, { cwd: folder, stdio: 'ignore' });
// The client retries until the server listens.
const redis = new Redis(socket).on('error', () => {});
try {
  for (const [kind, create] of Object.entries({ json, random: (bytes: number) => randomBytes(bytes) }))
    for (const valueBytes of [100, 1000, 10_000, 100_000]) {
      const keys = TOTAL_BYTES / valueBytes;
      await redis.eval(FILL, 1, keys, ...Array.from({ length: DISTINCT_VALUES }, () => create(valueBytes)));
      const saveMs = await millisecondsOf(redis.save());
      const fileBytes = statSync(join(folder, 'dump.rdb')).size;
      const flushMs = await millisecondsOf(redis.flushdb('SYNC'));
      const loadMs = await millisecondsOf(redis.call('DEBUG', 'RELOAD', 'NOSAVE'));
      const row = { kind, valueBytes, keys, fileBytes, saveMs, flushMs, loadMs };
      process.stdout.write(`${JSON.stringify(row)}\n`);
      await redis.flushdb('SYNC');
    }
} finally {
  redis.disconnect();
  server.kill();
  await once(server, 'exit');
  rmSync(folder, { recursive: true });
}
