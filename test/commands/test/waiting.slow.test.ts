/** What `test` shows and obeys before its report. These need a process of their own, for the signal. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { passingProject } from '../../diagnosis/repair/projects.ts';
import { writeFleet } from '../../support/fleet.ts';

function start(cwd, ...flags) {
  const child = spawn(process.execPath, [resolve('dist/cli.js'), 'test', '.', '--workers', '1', ...flags], {
    cwd,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const seen = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'])
    child[name].on('data', (text) => {
      seen[name] += text;
    });
  const closed = once(child, 'close');
  return {
    seen,
    until: (name, pattern) =>
      expect.poll(() => seen[name], { timeout: 120_000, interval: 10 }).toMatch(pattern),
    interrupt: async () => child.kill('SIGINT') && (await closed)[0],
  };
}

const savedRunsIn = (folder) =>
  readdirSync(join(folder, 'found')).map((name) => readFileSync(join(folder, 'found', name), 'utf8'));

test('a long down-after gets its note before the first run, where Ctrl-C already works', async () => {
  const { seen, until, interrupt } = start(writeFleet(20), '--change', 'down-after-milliseconds=1h');
  await until('stderr', /this is long work/);
  expect(await interrupt()).toBe(130);
  expect(seen.stdout).toBe('');
});

test('a failure is shown while the search goes on', async () => {
  const { seen, until } = start(writeFleet(1), '--change', 'quorum=3', '--runs', '100000');
  await until('stderr', /^Found a failure: no failover happens when the host of redis-1-1 is down/m);
  expect(seen.stdout).toBe('');
});

test('--watch outlasts bad input, and says how the figures moved', async () => {
  const folder = writeFleet(1);
  const { seen, until, interrupt } = start(folder, '--watch', '--runs', '1');
  await until('stderr', /Watching/);
  const files = [1, 2, 3].map((number) => join(folder, `sentinel-${number}.conf`));
  const texts = files.map((file) => readFileSync(file, 'utf8'));
  writeFileSync(join(folder, '.sentinel-1.conf.swp'), '');
  appendFileSync(files[0], 'sentinel nonsense m1\n');
  await until('stderr', /sentinel-1\.conf:\d+.*Watching/s);
  expect(seen.stderr).toContain('sentinel-1.conf changed.');
  for (const [index, file] of files.entries()) writeFileSync(file, texts[index].replace('5000', '2000'));
  await until('stdout', /^Changed +Write downtime: [56]\.\d s → [23]\.\d s/m);
  expect(await interrupt()).toBe(130);
  expect(seen.stdout.match(/^PASS/gm)).toHaveLength(2);
});

test('--watch sees a new file of any name in a folder that the load has listed', async () => {
  const folder = writeFleet(1);
  const { seen, until, interrupt } = start(folder, '--watch', '--runs', '1');
  await until('stderr', /Watching/);
  writeFileSync(join(folder, 'Vagrantfile'), 'redis-cli -p 26379 sentinel monitor m2 127.0.0.1 6379 2\n');
  await until('stdout', /Vagrantfile/);
  await until('stderr', /Watching.*Watching/s);
  expect(await interrupt()).toBe(130);
  expect(seen.stderr.match(/changed\./g)).toHaveLength(1);
});

test.each([[[]], [['--time', '5s']]])(
  'a down-after that is too long to simulate is refused at once, with %j',
  async (flags) => {
    const { until } = start(writeFleet(1), '--change', 'down-after-milliseconds=24h', ...flags);
    await until('stderr', /too long to simulate/);
  },
);

test.each([
  [[], 1],
  [['--watch'], 130],
])('Ctrl-C during the search for a fix leaves a whole report, with %j', async (flags, status) => {
  // The test ends with the first run, because the Sentinels cannot start. That of its repair would take hours.
  const folder = passingProject();
  const conf = join(folder, 'sentinel.conf');
  writeFileSync(conf, readFileSync(conf, 'utf8').replace('sentinel resolve-hostnames yes\n', ''));
  const { seen, until, interrupt } = start(folder, '--runs', '100000', ...flags);
  await until('stdout', /^Cause /m);
  const printed = seen.stdout;
  const saved = savedRunsIn(folder);
  expect(await interrupt()).toBe(status);
  expect(seen.stdout.startsWith(printed)).toBe(true);
  expect(seen.stdout).toMatch(/^FAIL .*^Next .*\n$/ms);
  expect(seen.stdout).not.toMatch(/^Fix /m);
  expect(seen.stderr).toContain('Interrupted before the search for a fix had ended');
  expect(saved).not.toEqual([]);
  expect(savedRunsIn(folder)).toEqual(saved);
});
