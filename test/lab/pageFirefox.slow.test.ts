/** The lab in Debian's Firefox, from disk. Playwright drives only its own build of that. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { FIREFOX, hasProgram } from '../support/programs.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test.skipIf(!hasProgram(FIREFOX))(
  'the sandbox, a lesson and an exercise work, and outlast a reload',
  { tags: 'long' },
  async () => {
    const file = join(temporaryFolder(), 'lab.html');
    await runCli(['lab', '--export', file]);
    const { launch } = await import('puppeteer-core');
    const browser = await launch({ browser: 'firefox', executablePath: FIREFOX, timeout: 120_000 });
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await page.setViewport({ width: 1280, height: 800 });
    const errors = [];
    page.on('pageerror', (error) => errors.push(error.message));
    const click = async (...selectors) => {
      for (const selector of selectors) await page.locator(selector).click();
    };
    const item = (text) => `.pop ::-p-text(${text})`;
    const keeps = async (selector) => {
      await page.waitForSelector(selector);
      await page.reload();
      await page.waitForSelector(selector);
    };
    await page.goto(pathToFileURL(file).href);
    await click('#example', '[data-node=r1]', item('SIGKILL'));
    await keeps('.live-actions ::-p-text(crash r1)');

    await click(
      '#list',
      item('Is a quorum of 1 enough'),
      '.guess ::-p-text(No)',
      '[data-dial=sentinels]',
      item('5 Sentinels'),
    );
    await keeps('.guess ::-p-text(The answer is now)');

    await click('#list', item('the loss of a host'), '[aria-label="Add a host"]');
    await keeps('[data-host=host-3]');
    await page.waitForSelector('.results [data-verdict=FAIL]');
    expect(errors).toEqual([]);
  },
);
