import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadLesson } from '../../src/lab/lesson.ts';
import { plainTextOf } from '../../src/lab/richText.ts';
import { prepare } from '../../src/load/prepare.ts';
import { browser, describeLab, open, openLesson, secondsShown, textOf } from '../support/labBrowser.ts';
import { exploreRun, pickMenuItem, showLesson } from '../support/labPage.ts';
import { shareOf } from '../support/share.ts';

describeLab('lessons in Chromium', () => {
  test('an answer is followed by the correct one, the votes and the next lesson', async () => {
    const page = await open();
    await showLesson(page, 2);
    await page.click('.guess button:has-text("Yes")');
    expect(await textOf(page, '.guess')).toMatch(
      /^✗ Wrong. You chose: Yes Correct answer: No\. .*majority of all/,
    );
    for (let step = 0; step < 3; step++) await page.click('#continue');
    expect(await textOf(page, '.meters')).toMatch(/1 of 3 ✓ quorum 1 ✗ majority 2/);
    await page.keyboard.press('End');
    await page.click('.steps button:text-is("Next lesson")');
    await page.waitForSelector('#list:has-text("Lesson 4 of")');
  });

  test('the timeline starts before the first fault, and names its nodes in the plural', async () => {
    const page = await openLesson(2);
    expect(await page.locator('.marks text').allTextContents()).toEqual(['s2 and s3 crash', 'r1 crashes']);
    const [master, fault] = await Promise.all(
      ['.lanes rect[data-look=good]', '.marks path'].map((part) => page.locator(part).first().boundingBox()),
    );
    expect(master.x).toBeLessThan(fault.x);
  });

  test('no lesson shows anything of its outcome before the user has chosen an answer', async () => {
    const page = await open();
    const names = readdirSync('examples/lessons').filter((name) => name.endsWith('.md'));
    for (const [index, name] of shareOf([...names.entries()], 4)) {
      const lesson = loadLesson(`examples/lessons/${name}`, prepare);
      if ('layout' in lesson) continue;
      const { prediction } = lesson;
      const at = lesson.at ?? (lesson.steps[0].at as number);
      await showLesson(page, index);
      await exploreRun(page);
      const shown = `${await textOf(page, '#page')} ${await page.getAttribute('.lanes', 'aria-description')}`;
      expect(shown, name).not.toContain(plainTextOf(prediction!.answer).slice(0, 25));
      expect(shown, name).not.toMatch(
        /Correct|Next, in|last event|Cause|Downtime for|\d lost write|will be lost|not resume/,
      );
      // A lesson that opens after a first failover may show the downtime of that one.
      if (at! < 10_000) expect(shown, name).not.toMatch(/downtime \d/);
      const stepTimes = await page.locator('.beats button span:first-child').allTextContents();
      expect(
        stepTimes.filter((time) => Number(time) * 1000 > at! + 5),
        name,
      ).toEqual([]);
      const overshoot = await page.evaluate<number>(`Math.max(
        ...[...document.querySelectorAll('.lanes svg > g:not(.marks, .ticks) > g > :is(rect, path)')].map(
          (shape) => shape.getBoundingClientRect().right)
      ) - document.querySelector('.head path').getBoundingClientRect().right`);
      expect(Math.abs(overshoot), name).toBeLessThan(3);
      expect(await page.locator('.lanes .label:text-is("Master")').count(), name).toBeLessThanOrEqual(1);
    }
  });

  test('an edit does not reveal the answer, and choosing one reveals the whole run', async () => {
    const page = await open();
    await showLesson(page, 7);
    await pickMenuItem(page, '[data-dial=max-lag]', '3 s');
    await page.waitForSelector('#undo');
    expect(await textOf(page, '.verdict')).not.toContain('lost');
    await page.click('.guess button');
    expect(await textOf(page, '.verdict')).toMatch(/writes lost instead of/);
    await exploreRun(page);
    expect(await textOf(page, '.legend')).toContain('lost writes');
  });

  test('a master has one colour in the diagram, the strips and the timeline, and the outlook counts from the end', async () => {
    const page = await openLesson(7);
    await page.click('.beats button:has-text("completes the failover")');
    const styleOf = (selector, name) =>
      page
        .locator(selector)
        .first()
        .evaluate((element, key) => getComputedStyle(element)[key], name);
    const colours = new Set();
    for (const master of ['r1', 'r2']) {
      const colour = await styleOf(`[data-node=${master}] .symbol circle`, 'fill');
      expect(await styleOf(`.strip [title*="by ${master}"]`, 'backgroundColor')).toBe(colour);
      expect(await styleOf(`.lanes title:text-is("${master}") + rect`, 'fill')).toBe(colour);
      colours.add(colour);
    }
    expect(colours.size).toBe(2);
    await page.keyboard.press('End');
    expect(await textOf(page, '.now')).toMatch(/ends at 60.*in the 70.0 s after the run/);
  });

  test('a lesson link opens at the question, even if the sender has answered it', async () => {
    const page = await openLesson(7);
    await page.keyboard.press('End');
    await pickMenuItem(page, '#keep', 'Copy lesson link');
    await page.waitForFunction("location.hash.startsWith('#run=')");
    const copy = await browser.newPage();
    await copy.goto(page.url());
    await copy.waitForSelector('#skip');
    await exploreRun(copy);
    expect(await secondsShown(copy)).toBe(-0.5);
  });

  test('on a phone, the lanes have labels, the player covers nothing, and sharing warns about a local link', async () => {
    const page = await open('', { viewport: { width: 390, height: 844 } });
    expect(await page.locator('.lanes .label').allTextContents()).toEqual(
      expect.arrayContaining(['Master', 'sentinel-1', 'Writes']),
    );
    expect(await page.locator('.legend li:visible').allTextContents()).toEqual(
      expect.arrayContaining(['SDOWN', 'ODOWN']),
    );
    expect(await textOf(page, '.assumes p')).toMatch(/^Assumes Redis 7 · generic client.* · seed 1/);
    const [stage, player, narration] = await Promise.all(
      ['.stage', 'footer', 'aside'].map((part) => page.locator(part).boundingBox()),
    );
    expect(player!.y).toBeGreaterThanOrEqual(stage!.y + stage!.height);
    expect(narration!.y).toBeGreaterThanOrEqual(player!.y + player!.height);
    await page.click('button:has-text("Share")');
    expect(await textOf(page, '.pop .warning')).toMatch(/local file.*--export/);
  });
});
