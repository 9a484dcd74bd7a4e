import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { judgeTest } from '../support/judging.ts';
import { describeLab, open, openLesson, openPage, textOf } from '../support/labBrowser.ts';
import { pickMenuItem, showLesson, waitForTitle } from '../support/labPage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

describeLab('hosts and the editor in Chromium', () => {
  test('a click cuts off a site, and takes a host down', async () => {
    const page = await openLesson(9);
    await pickMenuItem(page, '[data-domain=west] text', 'Cut off');
    await page.waitForSelector('[data-domain=west][data-state=partitioned]');
    expect(await textOf(page, '.now h2')).toBe('Site west is partitioned from all other nodes');
    await pickMenuItem(page, '[data-domain=host-2] text', 'Take down');
    await page.waitForSelector('[data-domain=host-2][data-state=down]');
  });

  const pressButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
  const finalVerdict = (page: Page) => textOf(page, '[aria-busy=false] [data-verdict]');

  async function expectSameVerdictAsTest(page: Page, verdict: string): Promise<void> {
    expect(await finalVerdict(page)).toBe(verdict);
    const [file] = await Promise.all([page.waitForEvent('download'), pressButton(page, 'Save scenario')]);
    const saved = join(temporaryFolder(), file.suggestedFilename());
    await file.saveAs(saved);
    const result = await judgeTest(prepare(saved));
    expect(result.verdict).toBe(verdict);
    expect(await textOf(page, '.results')).toContain(`All ${result.summary.runs} runs`);
  }

  test('the layout with two hosts is built by pointer, fails as test does, and opens its runs and its link', {
    tags: 'long',
  }, async () => {
    const page = await openPage();
    await page.click('#build');
    await pickMenuItem(page, 'text=Start from', 'One empty host');
    expect(await textOf(page, '.results')).toContain('There is no server');
    for (const what of ['host', 'server to host-1', 'server to host-1', 'Sentinel to host-1'])
      await pressButton(page, `Add a ${what}`);
    expect(await textOf(page, '.results')).toContain('quorum 2 can never be reached with 1 Sentinel');
    await pressButton(page, 'Add a Sentinel to host-2');
    await page.dragAndDrop('#item-r2', '[data-host=host-2]');
    await page.fill('#quorum', '1');
    await page.keyboard.press('Enter');
    await expectSameVerdictAsTest(page, 'FAIL');
    const failed = ['host-1 goes down', 'host-1 is partitioned', 'host-2 goes down', 'host-2 is partitioned'];
    expect(await page.locator('[data-failed=true] b').allTextContents()).toEqual(failed);
    expect(await textOf(page, '.results')).toContain('Advice: Run three Sentinels');

    expect(await page.locator('.failures button:visible').count()).toBe(failed.length);
    await page.click('.failures summary');
    await page.click('.failures button:has-text("r2 is paused")');
    await waitForTitle(page, 'r2 is paused');
    await page.click('#back');
    await page.click('.failures button');
    await waitForTitle(page, 'host-1 goes down');
    await page.click('#events');
    await page.click('.beats button:has-text("loses the election")');
    expect(await textOf(page, '.meters')).toContain('✗ majority 2');
    await page.click('#back');
    await pressButton(page, 'Copy link');
    await page.waitForFunction("location.hash.startsWith('#run=')");
    await page.reload();
    expect(await textOf(page, '[data-host=host-2]')).toMatch(/r2 replica.*s2 Sentinel/);
    expect(await page.inputValue('#quorum')).toBe('1');
  });

  test('an exercise is solved by keyboard', { tags: 'long' }, async () => {
    const page = await open();
    await showLesson(page, 16);
    await page.waitForSelector('.results [data-verdict=FAIL]');
    expect(await textOf(page, '.goals')).not.toContain('Solved');
    await page.click('.failures [data-failed=true] button:has-text("host-1 goes down")');
    await page.waitForSelector('.lanes');
    expect(await page.locator('.data, .downtime ul, .lanes .label:has-text("Sentinel")').count()).toBe(0);
    await page.click('#back');
    await page.press('[aria-label="Add a host"]', 'Enter');
    await page.press('#item-s2', 'ArrowRight');
    await page.keyboard.press('ArrowRight');
    await expectSameVerdictAsTest(page, 'PASS');
    expect(await textOf(page, '.goals')).toMatch(/Solved.*Next lesson/);
    expect(await textOf(page, '.failures summary')).toMatch(/and \d+ lost writes$/);
    await page.press('#item-s2', 'Delete');
    expect(await textOf(page, '.goals')).not.toContain('Solved');
  });
});
