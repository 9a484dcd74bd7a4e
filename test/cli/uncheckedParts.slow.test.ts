/** A report says what it did not look at, and what its figures leave out. */
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runWithoutFix } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const screenOf = async (...args) => (await runWithoutFix(args)).out.replace(/\s+/g, ' ');
const shortTest = (target) => screenOf('test', target, '--runs', '3');

test('test warns if it cannot make a replica the master', async () => {
  const folder = temporaryFolder();
  cpSync('examples/basic', folder, { recursive: true });
  appendFileSync(
    join(folder, 'redis-3.conf'),
    'replica-priority 200\nuser default on nopass ~* &* +@all -config|set\n',
  );
  expect(await shortTest(folder)).toMatch(/^WARN .*Not checked: redis-3 as the master/s);
});

test('test names slow DNS only if the failover depends on it', async () => {
  expect(await shortTest('example:kubernetes')).toContain('Not checked: slow DNS');
  expect(await shortTest('example:basic')).not.toContain('DNS');
});

test('run says when the lost writes stand for the whole dataset', async () => {
  const changes = ['--change', 'appendonly=no', '--change', 'save=""'];
  const screen = await screenOf('run', 'example:basic', '--fault', 'crash @master for 2s', ...changes);
  expect(screen).toMatch(/^FAIL The data set is lost/);
});

test('run suggests no command that would drop the client library', async () => {
  const args = ['run', 'example:basic', '--fault', 'pause @master for 8s'];
  expect(await screenOf(...args)).toContain('sentinelsim explain');
  expect(await screenOf(...args, '--client', 'ioredis')).toMatch(/Next .*explain .*--client ioredis/);
});
