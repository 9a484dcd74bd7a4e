import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';

const QUESTION = ['example:basic', '--fault', 'pause @master for 20s'];
const firstLineOf = ({ out }) => out.split('\n')[0];

test('explain --client explains the run that run --client shows and suggests', async () => {
  const run = await runCli(['run', ...QUESTION, '--client', 'ioredis']);
  const explained = await runCli(['explain', ...QUESTION, '--client', 'ioredis']);
  expect(run.out).toMatch(/sentinelsim explain .*--client ioredis/);
  expect(explained.out).not.toContain('--lab');
  expect(firstLineOf(explained)).toBe(firstLineOf(run));
  expect(firstLineOf(explained)).not.toBe(firstLineOf(await runCli(['explain', ...QUESTION])));
});

test('a scenario has its own clients', async () => {
  const { status, err } = await runCli(['explain', 'example:master-kill', '--client', 'ioredis']);
  expect([status, err]).toEqual([2, expect.stringContaining('--client does not apply')]);
});
