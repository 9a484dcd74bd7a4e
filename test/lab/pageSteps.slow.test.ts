import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { accessibilityViolations, describeLab, open, openPage } from '../support/labBrowser.ts';
import { continueLesson, pickMenuItem, showLesson } from '../support/labPage.ts';
import { layoutProblems, PHONE } from '../support/pageLayout.ts';
import { shareOf } from '../support/share.ts';
import { laterTermsIn } from './builtInCourse.ts';

const LAPTOP = { width: 1280, height: 720 };
const LESSONS = readdirSync('examples/lessons').filter((name) => name.endsWith('.md'));

/** Runs in the page. A message's label is an opaque shape on its route, so lines pass behind it. */
function diagramProblems() {
  const all = (selector) => [...document.querySelectorAll(`.stage :is(${selector})`)];
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const dots = all('.dot').map((dot) => dot.getBoundingClientRect());
  const segments = all('.routes, .links path, .partition path').flatMap((path) => {
    const matrix = path.getScreenCTM();
    return path
      .getAttribute('d')
      .split('M')
      .flatMap((line) => {
        const points = line
          .split('L')
          .map((point) => new DOMPoint(...point.split(' ')).matrixTransform(matrix));
        return points
          .slice(1)
          .map(({ x, y }, index) => new DOMRect(x, y, points[index].x - x, points[index].y - y));
      });
  });
  const stage = document.querySelector('.stage').getBoundingClientRect();
  return all('text:not(:empty)').flatMap((text) => {
    const box = text.getBoundingClientRect();
    const frame = text.closest('.node, .domain, .message').querySelector('rect').getBoundingClientRect();
    const isInside = ({ left, right, top, bottom }) =>
      box.left >= left - 1 && box.right <= right + 1 && box.top >= top - 1 && box.bottom <= bottom + 1;
    const problems = {
      clipped: !isInside(frame) || !isInside(stage) || text.textContent.includes('…'),
      'under a dot': dots.some((dot) => overlap(dot, box)),
      'crossed by a line': !text.closest('.message') && segments.some((segment) => overlap(segment, box)),
    };
    return Object.keys(problems)
      .filter((name) => problems[name])
      .map((name) => `${name}: ${text.textContent}`);
  });
}

async function expectClearPicture(page, where) {
  expect
    .soft([...(await layoutProblems(page, '.beats, .now')), ...(await page.evaluate(diagramProblems))], where)
    .toEqual([]);
  if (await page.isVisible('.steps')) expect.soft(await page.locator('.now, .rule').count(), where).toBe(0);
  if (page.viewportSize().width < LAPTOP.width) return;
  const { width, height } = await page.locator('.stage').boundingBox();
  expect.soft(width * height, where).toBeGreaterThanOrEqual((LAPTOP.width * LAPTOP.height) / 3);
  expect.soft(await page.evaluate('document.documentElement.scrollHeight'), where).toBe(LAPTOP.height);
}

const shownNodes = (page) =>
  page.locator('.node').evaluateAll((nodes) => nodes.map((node) => node.dataset.node));

describeLab('the start page and the steps of every lesson in Chromium', () => {
  test('the start page and the first step have at most 60 words and 8 controls, and the picture builds up', async () => {
    const page = await openPage();
    for (const [button, nodes] of [
      ['#course', []],
      ['#continue', ['r1', 'app']],
    ]) {
      await page.waitForSelector(button);
      expect(await shownNodes(page)).toEqual(nodes);
      // biome-ignore lint/performance/useDomNodeTextContent: only visible words count
      expect((await page.innerText('#page')).match(/\S*\w\S*/g).length).toBeLessThanOrEqual(60);
      expect(await page.locator('button, a, input, [tabindex="0"]').count()).toBeLessThanOrEqual(8);
      await page.click(button);
    }
    expect(await shownNodes(page)).toEqual(['r1', 'r2', 'r3', 'app']);
    expect(await page.locator('.heartbeats, .lanes, .domain').count()).toBe(0);
    await page.click('#continue');
    await page.waitForSelector('.message.heartbeats:not(.faint)');
    await pickMenuItem(page, '[data-node=r3]', 'Crash');
    for (const part of ['.now', '.lanes', '.domain', '.heartbeats.faint']) await page.waitForSelector(part);
    await pickMenuItem(page, '#menu', 'Start page');
    await page.press('#course', 'Enter');
    await page.waitForSelector('header h1:focus');
  });

  test('a step plays its hellos one round after the other, keeps them as arrows, and can be replayed', async () => {
    const page = await open('', { reducedMotion: 'no-preference' });
    await showLesson(page, 25);
    await page.evaluate(() => {
      const arrows = document.querySelector('.arrows');
      globalThis.counts = [];
      new MutationObserver(() => globalThis.counts.push(arrows.querySelectorAll('text').length)).observe(
        arrows,
        { childList: true },
      );
    });
    for (const button of ['#continue', '#replay']) {
      await page.click(button);
      await page.waitForFunction('counts.at(-1) === 4');
      expect(await page.evaluate('counts.splice(0).filter(Boolean)')).toEqual([2, 4]);
      expect(await page.locator('.arrows text').allTextContents()).toEqual([
        '1. hello: r1, epoch 0',
        '1. hello: r1, epoch 0',
        '2. hello of s3',
        '2. hello of s2',
      ]);
      expect(await page.textContent('.steps')).toContain('Step 2 of');
    }
  });

  const SCREENS = [
    { viewport: PHONE, colorScheme: 'dark' },
    { viewport: LAPTOP, colorScheme: 'light' },
  ] as const;

  test.each(SCREENS)(
    'at $viewport.width px, no label of any step is clipped, overlapped or crossed, or has a term of a later lesson',
    { tags: 'long', timeout: 600_000 },
    async (options) => {
      const page = await open('', options);
      for (const [number, name] of shareOf([...LESSONS.entries()], 12)) {
        if (name.includes('repair')) continue;
        await showLesson(page, number);
        let screen = 0;
        const title = await page.textContent('h1');
        do {
          await expectClearPicture(page, `${name}, screen ${++screen}`);
          // biome-ignore lint/performance/useDomNodeTextContent: only visible words count
          const text = await page.innerText('#page');
          expect.soft(laterTermsIn(text, title), `${name}, screen ${screen}`).toEqual([]);
        } while (await continueLesson(page));
        await page.keyboard.press('End');
        await page.keyboard.press('0');
        await expectClearPicture(page, `${name}, at the end`);
      }
    },
  );

  test.each(shareOf(SCREENS, 6))(
    'at $viewport.width px, $colorScheme, axe-core finds nothing',
    { tags: 'long', timeout: 600_000 },
    async (options) => {
      const page = await openPage('', options);
      const check = async (selector) => {
        await page.waitForSelector(selector);
        expect.soft(await accessibilityViolations(page), selector).toEqual([]);
      };
      await check('#course');
      await page.click('#course');
      await page.click('[data-node=r1]');
      await check('.fields');
      await page.keyboard.press('Escape');
      for (const [lesson, selector] of [
        [20, '.backlog'],
        [22, '.goal'],
        [7, '.discarded'],
      ]) {
        await showLesson(page, lesson);
        while (await continueLesson(page));
        await check(selector);
      }
      await page.click('#list');
      await check('.pop .chapter');
      await page.keyboard.press('Escape');
      await page.click('#explore');
      await check('.beats');
      await showLesson(page, 16);
      await check('.results [data-verdict]');
    },
  );
});
