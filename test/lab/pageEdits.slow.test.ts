import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../src/lab/lesson.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';
import { address, describeLab, open, openPage, textOf } from '../support/labBrowser.ts';
import { continueLesson, pickMenuItem, showLesson, waitForTitle } from '../support/labPage.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

describeLab('edits and progress in Chromium', () => {
  test.each([
    ['No', '✓ Correct'],
    ['Yes', '✗ Wrong'],
  ])('the answer %s keeps its mark after an edit and a reload', { tags: 'long' }, async (choice, mark) => {
    const page = await open();
    await showLesson(page, 2);
    await page.click(`.guess button:has-text("${choice}")`);
    while (await continueLesson(page));
    await pickMenuItem(page, '[data-dial=sentinels]', '5 Sentinels');
    await page.waitForSelector('.goal[data-met=true]');
    await page.reload();
    await page.waitForSelector('.goal');
    while (!(await page.isVisible('.chosen'))) await page.keyboard.press('ArrowLeft');
    expect(await textOf(page, '.guess')).toMatch(new RegExp(`^${mark}.*The answer is now: Yes`));
  });

  test('the answer and the steps follow an edit, and the progress outlasts the visit', async () => {
    const page = await open();
    await showLesson(page, 19);
    while (!(await page.isVisible('#skip'))) await continueLesson(page);
    expect(await page.getAttribute('.partition [data-side]', 'data-side')).toBe('r2');
    await pickMenuItem(page, '[data-dial=backlog]', '100 MB');
    await page.waitForSelector('#undo');
    await page.click('.guess button:has-text("The missing part")');
    expect(await textOf(page, '.guess')).toMatch(/^✓ Correct. You chose: The missing part.*partial resync/);
    while (await continueLesson(page)) expect(await textOf(page, '.ask')).not.toContain('snapshot');
    expect(await textOf(page, '.ask')).toMatch(/has 0 full resyncs.*Solved.*The price: .*memory use/);
    await page.click('#undo');
    await page.waitForSelector('.goal[data-met=false]');
    expect(await page.locator('.price').count()).toBe(0);

    const later = await page.context().newPage();
    await later.goto(address);
    await later.click('#course:has-text("1 of 27 done")');
    await waitForTitle(later, 'How does a replica catch up?');
    await pickMenuItem(later, '#list', 'Reset progress');
    await later.click('.pop button:has-text("Erase")');
    await waitForTitle(later, 'Who replaces a failed master?');
    expect(await later.locator('[data-client=app]').count()).toBe(1);
    await later.click('#list');
    expect(await textOf(later, '.pop')).not.toContain('done');
  });

  test('a lesson without conditions shows its answer only with the original values', async () => {
    const file = join(temporaryFolder(), 'old.md');
    writeFileSync(
      file,
      '---\nscenario: example:master-kill\n---\n# Old?\n\nIt is {down-after}.\n\n- [x] Six\n- [ ] Two\n\nSo.\n\n## Steps\n\n1. At `4s`: Waiting.\n',
    );
    const page = await open(await encodeShareLink(loadLesson(file, prepare)));
    await page.click('#skip');
    await pickMenuItem(page, '[data-dial=down-after]', '1 s');
    await page.waitForSelector('#swap');
    expect(await textOf(page, '.lesson')).toBe('It is 1 s.The lesson has no answer for this edited run.');
    await page.click('#swap');
    expect(await textOf(page, '.lesson')).toMatch(/^It is 5 s.Correct answer: Six/);
  });

  test('the free cluster shows its events and assumptions on request, without flags', async () => {
    const page = await openPage();
    await page.click('#example');
    await page.click('#details');
    await page.waitForSelector('.assumes');
    expect(await page.locator(':is(.beats, .assumes p, .now p):visible').count()).toBe(0);
    await page.click('#events');
    await page.click('.assumes summary');
    expect(await page.locator(':is(.beats, .assumes p):visible').count()).toBe(2);
    await page.keyboard.press('End');
    expect(await textOf(page, '#page')).not.toMatch(/--[a-z]/);
  });
});
