import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { asSentence } from '../../../src/cli/causeAndFix.ts';
import { faultStudyPage } from '../../../src/commands/explore/faults/report/page.ts';
import { faultStudyText } from '../../../src/commands/explore/faults/report/text.ts';
import { lostWritesOf } from '../../../src/domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { splitCommandLine } from '../../../src/input/compose/parser/commandLine.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { runCli } from '../../support/cli.ts';

const jsonOf = async (line) => JSON.parse((await runCli([...splitCommandLine(line).words, '--json'])).out);
const compared = (flags) => jsonOf(`explore example:basic --workers 1 ${flags}`);
const screenOf = (answer, maxLines = 30) => faultStudyText(answer, createPaint(false), maxLines);
const chartsOf = (answer) => faultStudyPage(answer).match(/<svg class="wide".*?<\/svg>/gs);

const crash = lazy(() => compared('--vary down-after-milliseconds=1s,5s,30s --fault "crash @master"'));
const grid = lazy(() =>
  compared(
    '--vary down-after-milliseconds=2s,5s --vary min-replicas-to-write=0,1 --fault "partition @master for 20s" --runs 3',
  ),
);
const outage = lazy(() => compared('--vary quorum=2,3 --fault "down host-1" --runs 2'));

describe.each([
  ['a crash', crash],
  ['a grid with lost writes', grid],
  ['an outage that does not end', outage],
])('%s', (_, answerOf) => {
  test('the median is that of the runs, the worst their maximum, and the parts add up', async () => {
    for (const { value, median, runs } of (await answerOf()).variants.flatMap(({ figures }) => figures)) {
      const values = runs.map((run) => run.value).sort((a, b) => a - b);
      expect([median.value, value]).toEqual([values[Math.ceil(values.length / 2) - 1], values.at(-1)]);
      // Each part is rounded.
      const sum = median.parts.reduce((total, part) => total + part.value, 0);
      expect(Math.abs(sum - median.value)).toBeLessThanOrEqual(median.parts.length / 2);
    }
  });

  test('run gives the same figures with the same seed', async () => {
    for (const {
      command,
      figures: [downtime, loss],
    } of (await answerOf()).variants) {
      const { seed, value, isLowerBound } = downtime.median;
      const run = await jsonOf(`${command.replace('sentinelsim ', '')} --seed ${seed}`);
      expect(writeDowntimeOf(run)).toMatchObject({ ms: value, isOpen: isLowerBound });
      expect(lostWritesOf(run.clients)).toBe(loss.runs.find((each) => each.seed === seed).value);
    }
  });

  test('the page has a dot for each run, and the figures of the rows, which no screen leaves out', async () => {
    const answer = await answerOf();
    const rows = screenOf(answer, 10).match(/^[✓✗].*/gm);
    for (const chart of chartsOf(answer)) {
      expect(chart.match(/<circle/g)).toHaveLength(answer.runs);
      const labels = [...chart.matchAll(/typical (.*?) \(seed \d+\), worst (.*?)</g)];
      expect(rows).toEqual(
        labels.map(([, typical, worst]) => expect.stringMatching(` ${typical} +${worst}`)),
      );
    }
  });
});

test('the typical figures lead, and a rare second failover gets its seed and Cause', async () => {
  const answer = await crash();
  expect(answer.verdict).toBe('PASS');
  expect(screenOf(answer)).toMatch(
    /^Writes typically stop for 2\.\d s with .* 1 s, and for 31\.\d s with 30 s/,
  );
  const [{ figures, otherEndings }, current] = answer.variants;
  expect(current.otherEndings).toBeUndefined();
  expect(figures[0].runs.filter(({ value }) => value > 10_000)).toHaveLength(otherEndings.count);
  expect(otherEndings.text).toContain('2 failovers');
  const { out } = await runCli(splitCommandLine(otherEndings.command).words.slice(1));
  expect(out.replace(/\s+/g, ' ')).toContain(`Cause ${asSentence(otherEndings.cause)}`);
});

test('each figure of a grid is charged to the setting that moves it', async () => {
  const answer = await grid();
  expect(answer.sentences[0]).toMatch(/with down-after-milliseconds 2 s, and for \S+ s with 5 s\.$/);
  expect(answer.sentences[1]).toMatch(/with min-replicas-to-write 1, and \d+ with 0\.$/);
  expect(screenOf(answer).match(/app-beside-master/g)).toHaveLength(1);
  expect(faultStudyPage(answer).match(/by both settings<\/h2>/g)).toHaveLength(2);
});

test('a threshold that all miss fails all, even if one misses another first', async () => {
  const answer = await compared(
    '--vary down-after-milliseconds=2s,5s --fault "crash @master" --runs 1 --require "downtime within 5s" --require "no failover"',
  );
  expect(screenOf(answer)).toMatch(/^FAIL/);
  expect(answer.sentences).toContain('With each variant, "no failover" is not met.');
});

test('much the same outage is not blamed on the variant in which it fails a check', async () => {
  const flags = '--vary down-after-milliseconds=5s,30s --fault "partition @replicas for 30s" --runs 1';
  const { variants, sentences } = await compared(flags);
  expect(sentences[1]).toMatch(/^Writes stop with each variant/);
  expect(variants.map(({ verdict }) => verdict)).toEqual(['FAIL', 'PASS']);
  const { knownFailures } = await compared(`${flags} --require "lostWrites atMost 1000"`);
  expect(knownFailures[0].text).toMatch(/^Writes stop/);
});

test('a list can name a node, and the current row shows its own value', async () => {
  const answer = await compared(
    '--change redis-2.replica-priority=0 --vary redis-3.replica-priority=0,10 --fault "crash @master" --runs 1',
  );
  expect(answer.variants.map(({ runsWithFailover }) => runsWithFailover)).toEqual([1, 0, 1]);
  expect(screenOf(answer)).toContain('✓ 100 (current)');
});

test('a difference leads even if all variants fail a built-in check', async () => {
  const answer = await compared(
    '--vary appendfsync=always,no --fault "down redis-1,redis-2,redis-3 for 20s" --runs 1',
  );
  expect(screenOf(answer)).toMatch(/^FAIL {2}A typical run loses no write .*\n +With each variant/);
});

test('a run tells the end of packet loss from its start', async () => {
  const { out } = await runCli(['run', 'example:basic', '--fault', 'packet-loss @master 1% for 5s']);
  expect(out).toContain('5.0 s  The change of network conditions ends');
});

test('a rejected command is told', async () => {
  const answer = await compared('--vary quorum=2,3 --fault "command redis-1 BGSAVE after 5s" --runs 1');
  expect(screenOf(answer)).toContain('With each variant, redis-1 rejected the command BGSAVE');
});

test('names stay text in charts and grids', async () => {
  const text = JSON.stringify(await grid()).replace(/min-replicas-to-write|redis-1/g, '<img>');
  const page = faultStudyPage(JSON.parse(text));
  expect(page).toContain('&lt;img&gt;');
  expect(page).not.toContain('<img');
});

test("the README's chart is that of its command", async () => {
  const answer = await crash();
  const [, height, shapes] = chartsOf(answer)[0].match(/viewBox="0 0 800 (\d+)".*?>(.*)/s);
  const rules = faultStudyPage(answer)
    .match(/^(@media \(prefers.*|svg text.*)|(?<=<style>).*/gm)
    .join('');
  const style = `<style>${rules}svg{background:var(--bg);font-family:system-ui,sans-serif}</style>`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-16 -8 832 ${Number(height) + 24}" role="img" aria-label="Write downtime">${style}${shapes}\n`;
  if (process.env.UPDATE_GOLDEN) writeFileSync('docs/comparison.svg', svg);
  expect(readFileSync('docs/comparison.svg', 'utf8')).toBe(svg);
});
