/** The default screen of `check` lists the plainest failure first, each fact once and whole, and counts the rest. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prepare } from '../../../../src/load/prepare.ts';
import { failedWorstFirst } from '../../../../src/verdict/faultSummary.ts';
import { runCli } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/inputFiles.ts';
import { searchTest } from '../../../support/judging.ts';
import { shareOf } from '../../../support/share.ts';

const HEADING = /^(?:\S+)? {2}(?:error|warning|note) {2}[a-z-]+$/m;
const sumOf = (text) =>
  [...text.matchAll(/(\d+) (?:error|warning|note)/g)].reduce((sum, [, count]) => sum + Number(count), 0);

test.for(shareOf(readdirSync('test/deployments'), 6))('the screen of %s', async (name, { skip }) => {
  const { out, status } = await runCli(['check', '.'], { cwd: `test/deployments/${name}` });
  skip(status === 2, 'the input is refused');
  const paragraphs = out.split('\n\n');
  const listed = paragraphs.filter((text) => HEADING.test(text));
  for (const text of listed) expect(text).toMatch(/^ {2}Fix: /m);
  const unlisted = paragraphs.find((text) => text.startsWith('Not listed')) ?? '';
  expect(listed.length + sumOf(unlisted)).toBe(sumOf(paragraphs[0]));
  expect(unlisted).not.toContain('error');
});

const oneOfEach = () =>
  writeFiles({
    'redis.conf': 'port 6379\n',
    'sentinel.conf': 'sentinel monitor shop 127.0.0.1 6379 2\nsentinel down-after-milliseconds shop 2000\n',
  });

test('one server with one Sentinel is one error, and JSON keeps all three', async () => {
  const cwd = oneOfEach();
  const { out } = await runCli(['check', '.'], { cwd });
  expect(out.match(/ {2}error {2}/g)).toHaveLength(1);
  expect(out.replace(/\s+/g, ' ')).toMatch(/Fix: Run three Sentinels.* Add two replicas/);
  const { findings } = JSON.parse((await runCli(['check', '.', '--json'], { cwd })).out);
  expect(findings.filter(({ severity }) => severity === 'error')).toHaveLength(3);
});

test('test begins with the missing failover after a plain crash, although data is lost too', async () => {
  const { summary } = await searchTest(prepare(oneOfEach(), {}));
  const failed = failedWorstFirst(summary.findings);
  expect(failed.map(({ check }) => check.name)).toEqual(['takes-over', 'writes-go-on', 'keeps-data']);
  expect(failed[0].counterexample.prepared.scenario.timeline.map(({ verb }) => verb.do)).toEqual([
    'kill',
    'start',
  ]);
});

test('a version that was guessed from a directive is shown as a guess', async () => {
  const cwd = writeFiles({
    'redis.conf': 'locale-collate C\n',
    'sentinel.conf': 'sentinel monitor m 127.0.0.1 6379 1\n',
  });
  expect((await runCli(['check', '.'], { cwd })).out).toContain('Redis 7.2 (guessed)');
});
