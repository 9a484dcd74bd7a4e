/** The lab in Firefox, from disk. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { firefox } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { pickMenuItem, showLesson } from '../support/labPage.ts';
import { FIREFOX, hasProgram } from '../support/programs.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test.skipIf(!hasProgram(FIREFOX))(
  'the sandbox, a lesson and an exercise work, and outlast a reload',
  async () => {
    const file = join(temporaryFolder(), 'lab.html');
    await runCli(['lab', '--export', file]);
    // This channel drives an unpatched Firefox.
    const browser = await firefox.launch({ channel: 'moz-firefox', executablePath: FIREFOX });
    onTestFinished(() => browser.close());
    // It cannot emulate the media features that Playwright sets by default.
    const page = await browser.newPage({
      colorScheme: null,
      reducedMotion: null,
      forcedColors: null,
      contrast: null,
    });
    page.setDefaultTimeout(Number(process.env.PT ?? 120_000));
    const errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
    const keeps = async (selector) => {
      await page.waitForSelector(selector);
      await page.reload();
      await page.waitForSelector(selector);
    };
    await page.goto(pathToFileURL(file).href);
    await page.click('#example');
    await pickMenuItem(page, '[data-node=r1]', 'Crash');
    await keeps('.live-actions li:has-text("crash r1")');

    await showLesson(page, 2);
    await page.click('.guess button:has-text("No")');
    await pickMenuItem(page, '[data-dial=sentinels] >> nth=0', '5 Sentinels');
    await keeps('.guess:has-text("The answer is now: Yes")');

    await showLesson(page, 16);
    await page.click('[aria-label="Add a host"]');
    await keeps('[data-host=host-3]');
    await page.waitForSelector('.results [data-verdict=FAIL]');
    expect(errors).toEqual([]);
  },
);
