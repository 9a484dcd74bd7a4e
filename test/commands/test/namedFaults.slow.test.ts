import fc from 'fast-check';
import { expect, test } from 'vitest';
import { propertiesOf } from '../../../src/properties.ts';
import { runCli } from '../../support/cli.ts';
import { editedExample } from '../../support/editedExample.ts';
import { runWithoutFix } from '../../support/stages.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const tested = (...args: string[]) =>
  runCli(['test', ...args, '--runs', '3', '--workers', '1', '--out', temporaryFolder()]);
const [SHORT, LONG] = ['no failover when pause @master for 2s', 'no failover when pause @master for 9s'];

test('each threshold is judged by its own fault alone, and the saved run fails too', async () => {
  const { status, out } = await tested('example:basic', '--require', SHORT, '--require', LONG, '--json');
  const [short, long] = [SHORT, LONG].map((text) => JSON.parse(out).laws.find(({ name }) => name === text));
  expect([status, short, long]).toMatchObject([1, { verdict: 'held', witnesses: 3 }, { violations: 3 }]);
  expect((await runCli(['run', long.counterexample.file])).status).toBe(1);
});

test('a named fault that stops writes does not fail the built-in checks', async () => {
  expect(
    (await tested('example:basic', '--require', 'no failover when crash @sentinels and crash redis-1'))
      .status,
  ).toBe(0);
});

test.each([
  ['no failover when', ':1:17: error: the fault is missing'],
  ['no failover when paus @master', ':1:18: error: unknown fault paus'],
  ['no failovr when pause @master', ':1:1: error: unknown metric'],
  ['downtime within 1m a year when crash @master', 'a yearly threshold cannot name a fault'],
])('refuses %s', async (text, message) => {
  expect(await tested('example:basic', '--require', text)).toMatchObject({
    status: 2,
    err: expect.stringContaining(message),
  });
});

test('the thresholds of a project apply, and a mistake in one has its line', async () => {
  const projectWith = (text: string) =>
    editedExample(
      'redis-ha',
      (file) => `x-sentinelsim:\n  require:\n    - ${text}\n${file.replace('x-sentinelsim:', 'x-unused:')}`,
    );
  const { out } = await runWithoutFix(['test', projectWith(SHORT), '--runs', '3', '--verbose']);
  expect(out).toContain(`✓ ${SHORT}`);
  expect((await tested(projectWith('no failover when pause nobody'))).err).toContain(
    'docker-compose.yml:3:7: error',
  );
});

test('the library simulates the fault too', () => {
  const { property } = propertiesOf('example:basic', [LONG]).find(({ name }) => name === LONG)!;
  expect(String(fc.check(property, { numRuns: 1 }).errorInstance)).toContain('observed 1');
});
