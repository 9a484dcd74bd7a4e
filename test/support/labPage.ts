/** Operates the lab in a browser. */

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';

export const waitForTitle = (page: Page, title: string) =>
  page.waitForFunction(`document.querySelector('h1').textContent === ${JSON.stringify(title)}`);

/** Opens the failover test of the example cluster, with its events, in the lab on display. */
export async function showExample(page: Page): Promise<void> {
  const address = page.url();
  const hash = await encodeShareLink(createLabInput(prepare('examples/redis-ha'), 1));
  // A new fragment alone would not load the page again.
  await page.goto('about:blank');
  await page.goto(address + hash);
  await page.waitForSelector('.assumes');
  await page.evaluate("history.replaceState(null, '', location.pathname)");
  if (await page.isVisible('#events[aria-expanded=false]')) await page.dispatchEvent('#events', 'click');
}

export async function pickMenuItem(page: Page, opener: string, label: string): Promise<void> {
  await page.click(opener);
  await page.click(`.pop button:has-text("${label}")`);
}

/** Leaves a lesson's steps, so that the narration and all panels appear. */
export const exploreRun = (page: Page) => pickMenuItem(page, '#menu', 'Explore the whole run');

/** Opens a lesson from the list, with its question unanswered: by its title, or a built-in one by the number of its file. */
export async function showLesson(page: Page, lesson: number | string): Promise<void> {
  const files = readdirSync('examples/lessons').filter((name) => name.endsWith('.md'));
  const title =
    typeof lesson === 'string'
      ? lesson
      : /^# (.*)/m.exec(readFileSync(`examples/lessons/${files[lesson]}`, 'utf8'))![1]!;
  await pickMenuItem(page, '#list', title);
  await waitForTitle(page, title);
}

/** Answers an open question, or else goes to the next step. Returns false at the end of the lesson. */
export async function continueLesson(page: Page): Promise<boolean> {
  if (await page.isVisible('#skip')) await page.press('#skip', 'Enter');
  else if (await page.isVisible('#continue')) await page.keyboard.press('ArrowRight');
  else return false;
  return true;
}
