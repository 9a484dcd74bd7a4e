/** The lab on a phone and by keyboard, and its menus. */
import { expect, test } from 'vitest';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { describeLab, download, open, openLesson, openPage, textOf } from '../support/labBrowser.ts';
import { continueLesson, exploreRun, pickMenuItem, showLesson, waitForTitle } from '../support/labPage.ts';
import { sandbox } from '../support/lecture.ts';
import { PHONE } from '../support/pageLayout.ts';

const smallTargets = (page) =>
  page.locator(':is(button, summary, input, [role=button]):visible').evaluateAll((all) =>
    all.flatMap((each) => {
      const { width, height } = each.getBoundingClientRect();
      return Math.min(width, height) < 23.5
        ? `${each.textContent || each.outerHTML}: ${width} x ${height}`
        : [];
    }),
  );

const focusedText = (page) =>
  page.evaluate('document.activeElement === document.body ? null : document.activeElement.textContent');

describeLab('a phone, the keyboard and the menus in Chromium', () => {
  test('on a phone, the values of a question stay after the answer, and every target has 24 px', async () => {
    const page = await openPage('', { viewport: PHONE });
    await page.click('#example');
    await page.waitForSelector('.node');
    expect.soft(await smallTargets(page)).toEqual([]);
    await showLesson(page, 2);
    await page.click('.guess button');
    expect(await page.locator('.ask [data-dial]:visible').count()).toBe(2);
    do expect.soft(await smallTargets(page)).toEqual([]);
    while (await continueLesson(page));
    await showLesson(page, 9);
    await page.click('#skip');
    await exploreRun(page);
    await page.keyboard.press('End');
    expect.soft(await smallTargets(page)).toEqual([]);
    await showLesson(page, 16);
    await page.waitForSelector('.results [data-verdict]');
    expect.soft(await smallTargets(page)).toEqual([]);
  });

  test('the focus goes to the control that takes the place of its own', async () => {
    const page = await open();
    await showLesson(page, 1);
    await page.press('#skip', 'Enter');
    await page.focus('#continue');
    while (await page.isVisible('#continue')) await page.keyboard.press('Enter');
    expect(await focusedText(page)).toBe('Next lesson');
    await pickMenuItem(page, '[data-dial=down-after]', '1 s');
    await page.press('#undo', 'Enter');
    await page.waitForSelector('#undo', { state: 'detached' });
    expect(await focusedText(page)).not.toBeNull();
    await page.press('#next', 'Enter');
    await page.waitForSelector('h1:focus');
  });

  test('a double click on Continue does not skip the task', async () => {
    const page = await open();
    await showLesson(page, 1);
    await page.click('#skip');
    const title = await textOf(page, 'h1');
    while (!(await page.isVisible('.goal'))) await continueLesson(page);
    await page.keyboard.press('ArrowLeft');
    await page.dblclick('#continue');
    await page.waitForSelector('.loading:empty', { state: 'attached' });
    await waitForTitle(page, title);
    expect(await page.isVisible('.goal')).toBe(true);
  });

  test('a node that was paused, shut down and started offers no Resume', async () => {
    const page = await open(await encodeShareLink(sandbox));
    for (const [index, item] of ['Pause', 'Shut down', 'Start'].entries()) {
      await pickMenuItem(page, '[data-node=r3]', item);
      await page.waitForSelector(`.live-actions li >> nth=${index}`);
      await page.keyboard.press('End');
      await page.waitForSelector('.loading:empty', { state: 'attached' });
    }
    await page.click('[data-node=r3]');
    expect(await page.locator('.pop button span').allTextContents()).not.toContain('Resume');
  });

  test('the latency of a link can be set back', async () => {
    const page = await openLesson(1);
    await pickMenuItem(page, '[data-node=s3]', 'Disrupt one link');
    await page.click('.pop button:has-text("To r1")');
    await page.click('.pop button:has-text("Restore")');
    await page.waitForSelector('#undo');
    expect(await download(page, 'Download scenario')).toMatch(/latency: 50us, between/);
  });
});
