import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { explore, studyOf } from '../../../src/study.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const explored = (vary, fault, ...more) =>
  runCli(['explore', 'example:basic', '--runs', '2', '--vary', vary, '--fault', fault, ...more]);

test('variants are compared under the named fault', async () => {
  const { status, out } = await explored('quorum=2,3', 'down host-1', '--json');
  expect(status).toBe(0);
  expect(JSON.parse(out).variants).toMatchObject([
    { name: 'quorum 2', isCurrent: true, verdict: 'PASS', runsWithFailover: 2 },
    { name: 'quorum 3', verdict: 'FAIL', runsWithFailover: 0 },
  ]);
});

test('the first line has the limit, and the chart the figure', async () => {
  const { out } = await explored('quorum=2..3', 'down host-1', '--require', 'downtime within 15s');
  expect(out).toMatch(/^\w+ +quorum 2 meets "downtime within 15s" under "down host-1"; 3 does not\./);
  expect(out).toContain('Confirmed at 2 with 2 seeds');
  expect(out).toMatch(/^✗ 3 +≥ [\d.]+ s █{20}/m);
});

test.each([
  ['downtime within 1s', 'FAIL', 1, 0],
  ['in sync within 1m', 'INCONCLUSIVE', 1, 0],
  ['no failover', 'WARN', 1, 1],
])('"%s" after the loss of a host is %s', async (threshold, verdict, status, intervals) => {
  const result = await explored('quorum=2..3', 'down host-1', '--require', threshold, '--json');
  const answer = JSON.parse(result.out);
  expect([answer.verdict, result.status, answer.ranges.length]).toEqual([verdict, status, intervals]);
});

test('a built-in check that fails inside a passing range, but at neither end, is a WARN', async () => {
  // A short down-after fails over before the quorum is lost, and a long one outlasts the crash.
  const faults = ['sentinel-2', 'sentinel-3'].flatMap((name) => ['--fault', `crash ${name} at 5s for 60s`]);
  const { status, out } = await explored(
    'down-after-milliseconds=1s..120s',
    'crash @master for 60s',
    ...faults,
    '--require',
    'lostWrites atMost 1000',
  );
  const [result, warning, blank] = out.split('\n');
  expect(result).toMatch(/^WARN {2}down-after-milliseconds from 1 s to (120 s|2 min) meets/);
  expect(warning).toMatch(/^ {6}With [45] s(, as with the current value)?, no failover happens/);
  expect([blank, status]).toEqual(['', 1]);
});

test('the headline says which variant fails a built-in check', async () => {
  const { out } = await explored('quorum=2,3', 'down host-1');
  expect(out).toMatch(/^Writes .* do not resume with 3\.\nWith quorum 3, no failover happens/);
});

test('without a fault, studyOf judges a range by the single faults of test', async () => {
  const { value } = await explore(studyOf(defineCluster(), { vary: { quorum: '2..3' }, runs: 1 })).next();
  expect(value.ranges).toEqual([{ name: 'quorum', min: 2, max: 2 }]);
  expect(value.sentences[1]).toMatch(/^At 3, no failover happens when/);
});

test('two targets are compared with the settings in which they differ', () => {
  const other = defineCluster({ downAfter: '2s', settings: { appendfsync: 'always' } });
  expect(studyOf([defineCluster(), other]).varied).toEqual(['down-after-milliseconds', 'appendfsync']);
});

test('the page of a range draws the passing value below the threshold, and the failing one above', async () => {
  const file = join(temporaryFolder(), 'range.html');
  await explored('quorum=2..3', 'down host-1', '--require', 'downtime within 15s', '--html', file);
  const page = readFileSync(file, 'utf8');
  const numbers = (pattern) => page.match(pattern).slice(1).map(Number);
  const [passX, passY] = numbers(/<circle cx="([\d.]+)" cy="([\d.]+)" r="4"/);
  const [failX, failY] = numbers(/d="M([\d.]+) ([\d.]+)m-4 -4/);
  const [thresholdY] = numbers(/ ([\d.]+)H[\d.]+" stroke="var\(--ink\)" stroke-dasharray/);
  const [left, width] = numbers(/<rect x="([\d.]+)" width="([\d.]+)"[^>]*good-soft/);
  // In SVG, y grows downwards.
  expect(passY).toBeGreaterThan(thresholdY);
  expect(failY).toBeLessThan(thresholdY);
  expect([passX, failX].map((x) => x >= left && x <= left + width)).toEqual([true, false]);
  expect(page).toMatch(/>threshold 15(\.0)?\ss</);
});

test('--csv and --md give each variant its verdict', async () => {
  const csv = await explored('quorum=2,3', 'down host-1', '--csv');
  expect(csv.out).toMatch(/^variant,value,verdict,runs,.*\nquorum 2,,PASS,2,.*\nquorum 3,,FAIL,2,/s);
  const markdown = await explored('quorum=2,3', 'down host-1', '--md');
  expect(markdown.out).toMatch(/^\| ✓ \| (quorum )?2\b.*\n\| ✗ \| (quorum )?3\b/m);
});
