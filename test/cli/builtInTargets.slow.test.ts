/** Runs the command line on `example:` targets, in an empty folder. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { runShareOfTests } from '../support/share.ts';

runShareOfTests(6);

async function run(line: string, cwd = writeFiles({})) {
  const { status, out, err } = await runCli(line.split(' '), { cwd });
  return { status, text: out + err, cwd };
}

test.each(['run', 'check', 'test'])('example:basic passes %s', async (command) => {
  const { status, text } = await run(`${command} example:basic`);
  expect(text).toMatch(/^PASS/);
  expect(text).not.toContain(resolve('examples'));
  expect(status).toBe(0);
});

test('five Sentinels in two sites need a third, and the saved run names the example', async () => {
  const { status, text, cwd } = await run(
    'test example:basic --change sentinels=5 --change quorum=3 --change sites=2 --runs 40',
  );
  expect(status).toBe(1);
  expect(text).toMatch(/^FAIL.*site-1/);
  expect(text).toMatch(/third\s+site/);
  expect(text).toContain('site-2: redis-2 + sentinel-2, sentinel-4');
  const [replay, file] = /run (found\S+) --seed \d+/.exec(text)!;
  expect(readFileSync(join(cwd, file!), 'utf8')).toContain('path: example:basic');
  expect((await run(replay, cwd)).status).toBe(1);
});

test('a run result does not have the path of the package', async () => {
  const { cwd } = await run('run example:master-kill --out run.json');
  expect(readFileSync(join(cwd, 'run.json'), 'utf8')).not.toContain(resolve('examples'));
});

test.each(['example:redis-ha', 'scenario.yaml'])(
  'check %s --fix leaves the package alone',
  async (target) => {
    const read = () => readFileSync('examples/redis-ha/redis/redis-replica.conf', 'utf8');
    const before = read();
    const { status, text } = await run(
      `check ${target} --fix --errors-only --yes`,
      writeFiles({ 'scenario.yaml': 'deployment: example:redis-ha\n' }),
    );
    expect(text).toMatch(/cp -R .*examples\/redis-ha/);
    expect([status, read()]).toEqual([2, before]);
  },
);

test.each([
  ['test', 'example:basic'],
  ['test missing', 'example:basic'],
  ['run examples/redis-ha', 'did you mean example:redis-ha?'],
  ['run example:basi', 'did you mean basic?'],
  ['run example:basic/../../package.json', 'unknown example'],
  ['run example:scenarios', 'master-kill'],
])('%s is an error that shows a way out', async (line, hint) => {
  expect(await run(line)).toMatchObject({ status: 2, text: expect.stringContaining(hint) });
});
