/** Checks every lesson and every HTML report for overflow, clipped text and overlapping text. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { studyPage } from '../../src/commands/explore/yearly/report/studyPage.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { showExample, showLesson } from '../support/labPage.ts';
import { DESKTOP, layoutProblems, PHONE } from '../support/pageLayout.ts';
import { findChromium } from '../support/programs.ts';
import { shareOf } from '../support/share.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { exampleSurvival } from './exampleSurvival.ts';
import { savedOutput } from './savedOutput.ts';

const chromiumPath = findChromium();
const LESSONS = readdirSync('examples/lessons').filter((name) => name.endsWith('.md'));
const EXERCISES = LESSONS.filter((name) => name.includes('repair'));

/** Runs a command that ends with the option for its HTML file, and returns the URL of that file. */
async function pageWrittenBy(command: string): Promise<string> {
  const folder = temporaryFolder();
  const file = join(folder, 'page.html');
  const args = [
    ...command.split(' '),
    file,
    ...(command.startsWith('explore') ? ['--out', folder, ...onlyFaultsArgs('crash', 'stall')] : []),
  ];
  // A report on a failing deployment exits with 1, so only the file counts.
  const { err } = await runCli(args);
  if (!existsSync(file)) throw new Error(`${command} wrote no page: ${err}`);
  return pathToFileURL(file).href;
}

describe.skipIf(chromiumPath === null)('page layout in Chromium', () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: chromiumPath!, args: ['--no-sandbox'] });
    page = await browser.newPage({ reducedMotion: 'reduce' });
    page.setDefaultTimeout(120_000);
  }, 300_000);
  afterAll(() => browser?.close());

  async function problemsAtBothWidths(scrollAreas: string): Promise<string[]> {
    const problems: string[] = [];
    for (const viewport of [PHONE, DESKTOP]) {
      await page.setViewportSize(viewport);
      for (const each of await layoutProblems(page, scrollAreas))
        problems.push(`${viewport.width} px, ${each}`);
    }
    return problems;
  }

  describe('the detector', () => {
    const svg = (content: string) => `<svg width="200" height="60">${content}</svg>`;
    const box = (style: string) =>
      `<div style="width:60px;height:20px;${style}">one two three four five</div>`;

    test.each([
      ['overflow', '<div style="width:500px">wide</div>'],
      ['clipped', box('overflow:hidden')],
      ['clipped', box('overflow:auto')],
      ['clipped', box('overflow:hidden;white-space:nowrap;text-overflow:ellipsis')],
      ['clipped', '<p style="margin-left:-30px">beyond the left edge</p>'],
      ['clipped', '<style>body{overflow:hidden}</style><p style="margin-top:2000px">out of reach</p>'],
      ['clipped', svg('<text x="170" y="20">beyond the edge</text>')],
      ['overlap', `${box('')}<p>the next paragraph</p>`],
      ['overlap', svg('<text x="10" y="20">first label</text><text x="30" y="24">second label</text>')],
    ])('reports %s in %s', async (kind, content) => {
      await page.setViewportSize(PHONE);
      await page.setContent(`<!doctype html>${content}`);
      expect(await layoutProblems(page)).toContainEqual(expect.stringMatching(`^${kind}: `));
    });

    test('accepts wrapped text, hidden text and declared scroll areas', async () => {
      const wrapped = `<p style="line-height:1.1">${'some <b>bold</b> words '.repeat(30)}</p>`;
      const hidden = `<details><summary>closed</summary>${box('overflow:hidden')}</details>`;
      await page.setContent(
        `<!doctype html>${wrapped}${hidden}<main>${box('overflow:auto')}</main><p>below</p>`,
      );
      expect(await layoutProblems(page, 'main > div')).toEqual([]);
    });
  });

  describe('the lab', () => {
    /** The narration and its list of events scroll. */
    const EVENT_LIST = '.beats, .now';

    beforeAll(async () => {
      await page.goto(await pageWrittenBy('lab --export'));
      await showExample(page);
    }, 300_000);

    test('the example, during its failover and after an edit', async () => {
      await page.locator('.beats button').nth(5).click();
      expect(await problemsAtBothWidths(EVENT_LIST)).toEqual([]);
      await page.click('[data-dial=down-after]');
      await page.click('.pop button:has-text("10 s")');
      await page.waitForSelector('#undo');
      expect(await problemsAtBothWidths(EVENT_LIST)).toEqual([]);
    });

    test.each(shareOf(EXERCISES, 2))('%s, with its solution', { tags: 'long' }, async (name) => {
      await showLesson(page, LESSONS.indexOf(name));
      await page.waitForSelector('.results [data-verdict]');
      await page.click('#reveal');
      expect(await problemsAtBothWidths('.failures')).toEqual([]);
    });
  });

  async function expectClearReport() {
    await page.evaluate("for (const each of document.querySelectorAll('details')) each.open = true");
    // A wide table may scroll sideways within its own frame.
    expect(await problemsAtBothWidths('table, :has(> table)')).toEqual([]);
  }

  test('the report of a study with all faults', async () => {
    const answer = JSON.parse(savedOutput('explore-json').out);
    await page.setContent(
      studyPage(answer, new Map(answer.variants.map(({ worst }) => [worst.file, '#lab=1']))),
    );
    await expectClearReport();
  });

  test('the report of a comparison of two settings', async () => {
    const file = join(temporaryFolder(), 'page.html');
    const lists = ['--vary', 'down-after-milliseconds=2s,5s', '--vary', 'min-replicas-to-write=0,1'];
    await runCli([
      'explore',
      'example:basic',
      ...lists,
      '--fault',
      'partition @master for 20s',
      '--runs',
      '1',
      '--html',
      file,
    ]);
    await page.goto(pathToFileURL(file).href);
    await expectClearReport();
  });

  test('the report of survive', { tags: 'long' }, async () => {
    await page.goto(pathToFileURL((await exampleSurvival()).pageFile).href);
    await expectClearReport();
  });

  const GRID =
    '--vary down-after-milliseconds=1s,2s,5s --vary failover-timeout=10s,60s --vary min-replicas-to-write=0,1';

  test.each([
    ...shareOf([`explore examples/redis-ha --runs 1 ${GRID} --html`], 2),
    'rehearse examples/redis-ha/RUNBOOK.md --html',
    'rehearse examples/redis-ha/test_redis_failover.sh --html',
  ])('the report of %s', { tags: 'long' }, async (command) => {
    await page.goto(await pageWrittenBy(command));
    await expectClearReport();
  });
});
