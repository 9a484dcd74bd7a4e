import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';

const explored = async (...args: string[]) =>
  JSON.parse((await runCli(['explore', ...args, '--workers', '1', '--json'])).out);

test('a limit holds for 300 new seeds: real Sentinels fail over after some pauses of 3 s at 2.8 s', async () => {
  const { ranges, sentences } = await explored(
    'example:basic',
    '--vary',
    'down-after-milliseconds=2s..6s',
    '--require',
    'no failover when pause @master for 3s',
  );
  expect(ranges[0].min).toBeGreaterThanOrEqual(2900);
  expect(ranges[0].min).toBeLessThanOrEqual(4500);
  expect(ranges[0].failureRateBound).toBeCloseTo(0.01, 3);
  expect(sentences.at(-1)).toContain('300 new seeds: at most 1 %');
});

test.each([
  ['fault length', ['pause @master for 1s..8s']],
  ['fault start', ['pause @master for 10s', 'crash @sentinels at 1s..8s']],
])('the %s can be a range', async (name, faults) => {
  const { ranges } = await explored(
    'example:basic',
    ...faults.flatMap((text) => ['--fault', text]),
    '--require',
    'no failover',
    '--runs',
    '4',
  );
  expect(ranges).toMatchObject([{ name, min: 1000 }]);
  expect(Math.abs(ranges[0].max - 5500)).toBeLessThan(1000);
});

test('a range of a fault needs units', async () => {
  const { status, err } = await runCli(['explore', 'example:basic', '--fault', 'pause @master for 1..9s']);
  expect([status, err]).toEqual([2, expect.stringContaining(':1:19: error: invalid range of fault length')]);
});

test('the output buffer limit that a resync needs rests on the assumed speeds', async () => {
  const { ranges, atHalfSpeed } = await explored(
    'example:basic',
    ...['data=100mb', 'load=5mb/s', 'repl-backlog-size=1mb', 'saving-speed=40mb/s'].flatMap((text) => [
      '--change',
      text,
    ]),
    '--vary',
    'client-output-buffer-limit=4mb..64mb',
    '--fault',
    'crash redis-2 for 1s',
    '--require',
    'full resyncs atMost 1',
    '--runs',
    '1',
  );
  expect(atHalfSpeed.speeds).toEqual(['bandwidth', 'loading-speed']);
  expect(atHalfSpeed.ranges[0].min).toBeGreaterThan(ranges[0].min);
});

test('the size that check gives for a resync loop ends it', async () => {
  const target = [
    'example:basic',
    ...['maxmemory=0', 'data=1gb', 'load=20mb/s'].flatMap((text) => ['--change', text]),
  ];
  const [, size] = /resync-loop.*limit replica (\d+mb)/s.exec((await runCli(['check', ...target])).out)!;
  const explained = async (...args: string[]) =>
    (await runCli(['explain', ...target, '--fault', 'crash redis-2 for 1s', ...args])).out.replace(
      /\s+/g,
      ' ',
    );
  expect(await explained()).toMatch(new RegExp(`resync loop.*${size}`, 's'));
  expect(await explained('--change', `client-output-buffer-limit=${size}`)).not.toContain('resync loop');
  expect(await explained('--change', 'bandwidth=15mb/s')).toContain(
    'No client-output-buffer-limit ends the loop',
  );
});
