import { expect, test } from 'vitest';
import { LIMIT_MS } from '../../src/lab/sandbox.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import {
  accessibilityViolations,
  describeLab,
  download,
  open,
  openPage,
  textOf,
} from '../support/labBrowser.ts';
import { pickMenuItem } from '../support/labPage.ts';
import { LECTURE, LECTURE_MS, sandbox } from '../support/lecture.ts';

const waitForSentence = (page, text) => page.waitForSelector(`.live-sentence:has-text("${text}")`);

describeLab('the live sandbox in Chromium', () => {
  test('plays as it opens, and goes on after a fault', async () => {
    const page = await openPage('', { reducedMotion: 'no-preference' });
    await page.click('#example');
    await page.waitForSelector('[aria-label=Pause]');
    await pickMenuItem(page, '[data-node=r1]', 'Crash');
    await waitForSentence(page, 'wait for a reply');
    await page.keyboard.press('Space');
    await page.waitForSelector('[aria-label=Play]');
    expect(await page.isVisible('.pop')).toBe(false);
  });

  test('a setting shows its value, a change and Undo get a sentence, and a remote moves through a failover', async () => {
    const page = await open(await encodeShareLink(sandbox));
    const openQuorumMenu = async () => {
      await pickMenuItem(page, '[data-node=s1]', 'Change a setting');
      await page.click('.pop button:has-text("quorum")');
      return textOf(page, '.pop [aria-current] span');
    };
    await waitForSentence(page, 'would survive a later crash of r1');
    expect(await openQuorumMenu()).toBe('2');
    await page.click('.pop button:has-text("3")');
    await waitForSentence(page, 'quorum is now 3');
    await page.keyboard.press('.');
    expect(await openQuorumMenu()).toBe('3');
    await page.keyboard.press('Escape');
    await page.click('#undo');
    await waitForSentence(page, 'quorum is 2 again');

    await pickMenuItem(page, '[data-node=r1]', 'Crash');
    await waitForSentence(page, 'r1 crashes');
    for (const key of ['PageDown', 'PageDown', 'PageDown', 'PageDown', 'PageUp'])
      await page.keyboard.press(key);
    await waitForSentence(page, ' vote for ');
    expect(await textOf(page, '.arrows')).toContain('vote for me');
    expect(await textOf(page, '.meters')).toContain('majority 2');
    expect(await page.locator('.node .vote').count()).toBe(3);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test('after 30 minutes and 20 actions, it takes a fault, its repair and Undo, and a link replays it', {
    tags: 'long',
  }, async () => {
    const changes = LECTURE.map((entry) => ({ kind: 'entries', entries: [entry] }));
    const hash = await encodeShareLink({ ...sandbox, changes, at: LECTURE_MS });
    const page = await open(hash);
    expect(await page.isVisible('[aria-label=Play]')).toBe(true);
    expect(await page.locator('.live-actions li').count()).toBe(5);
    await pickMenuItem(page, '[data-node=r1]', 'Pause');
    await waitForSentence(page, 'r1 is paused');
    await page.keyboard.press('End');
    await pickMenuItem(page, '[data-node=r1]', 'Resume');
    await waitForSentence(page, 'r1 resumes');
    await page.click('#undo');
    await waitForSentence(page, 'Undone: resume r1');
    expect(await textOf(page, '[data-node=r1]')).toContain('paused');
    expect(await accessibilityViolations(page)).toEqual([]);

    const result = JSON.parse(await download(page, 'Download run result'));
    await pickMenuItem(page, '#keep', 'Copy link');
    await page.waitForFunction((before) => location.hash !== before, hash);
    const copy = await open(new URL(page.url()).hash);
    const replay = JSON.parse(await download(copy, 'Download run result'));
    // Each page has simulated as far ahead as its playback last needed.
    const sharedMs = Math.min(result.durationMs, replay.durationMs);
    const eventsOf = ({ events }) => events.filter(({ t }) => t < sharedMs);
    expect(sharedMs).toBeGreaterThan(result.actions.at(-1).t + 20_000);
    expect(eventsOf(replay)).toEqual(eventsOf(result));
  });

  test('goes on after an error that cannot be closed', async () => {
    const page = await open(await encodeShareLink(sandbox));
    await page.evaluate(() =>
      globalThis.sentinelsimLab.list([{ title: 'Missing', file: 'missing.js' }], 'Lesson'),
    );
    await pickMenuItem(page, '#list', 'Missing');
    await page.waitForSelector('.trouble');
    await page.keyboard.press('End');
    await page.waitForSelector('.trouble', { state: 'detached' });
    await page.keyboard.press('End');
    expect(await textOf(page, '.time')).toMatch(/^90/);
  });

  test('says so at its limit, and starts again', async () => {
    const page = await open(await encodeShareLink({ ...sandbox, at: LIMIT_MS }));
    await waitForSentence(page, 'ends after 2 simulated hours');
    await page.click('.live-sentence button');
    await waitForSentence(page, 'All nodes are up');
    expect(await textOf(page, '.time')).toMatch(/^0/);
  });
});
