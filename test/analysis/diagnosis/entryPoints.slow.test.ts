/** Each command gives one incident the same Cause. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { rowOf, unwrapped } from './screenRows.ts';

test('the loss of a host under a quorum of all Sentinels', async () => {
  const cwd = temporaryFolder();
  for (const name of ['old', 'new']) cpSync('examples/basic', join(cwd, name), { recursive: true });
  for (const file of readdirSync(join(cwd, 'new')).map((name) => join(cwd, 'new', name)))
    writeFileSync(file, readFileSync(file, 'utf8').replace('6379 2', '6379 3'));
  const causeOf = async (...args) => rowOf((await runCli(args, { cwd })).out, 'Cause').replace(/\.$/, '');
  const fault = ['--fault', 'down host-1 for 60s'];
  const once = ['--runs', '1', '--workers', '1'];
  const limit = [...fault, ...once, '--require', 'downtime within 20s'];

  const [cause] = /^Quorum 3 .*\)\. At 0\.0 s, redis-1 and sentinel-1 lose power/.exec(
    await causeOf('run', 'new', ...fault),
  );

  expect(await causeOf('explain', 'new', ...fault)).toContain(cause);
  expect(await causeOf('test', 'new', ...limit)).toContain(cause);
  // The headline of the gate states the defect.
  expect(await causeOf('test', 'new', '--baseline', 'old', ...limit)).toMatch(
    /quorum 3 .* sentinel-1 is down .* The edit of sentinel monitor/,
  );
  expect(await causeOf('survive', 'new', '--runs', '1')).toMatch(
    /quorum 3 .* sentinel-1 is down[^.]*\.0 s\) \(failure/,
  );
});

test('the double failures of survive', async () => {
  const table = unwrapped((await runCli(['survive', 'example:basic', '--runs', '1', '--verbose'])).out);
  for (const faults of [
    ['down host-1', 'down host-2'],
    ['down host-1', 'crash sentinel-2'],
    ['crash redis-2', 'crash redis-3'],
  ]) {
    const { out } = await runCli([
      'run',
      'example:basic',
      ...faults.flatMap((each) => ['--fault', `${each} at 0s`]),
    ]);
    expect(rowOf(out, 'Cause')).toContain(' needs ');
    expect(table).toContain(rowOf(out, 'Cause'));
  }
});
