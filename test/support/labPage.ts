/** Operates the lab in a browser. */
import type { Page } from 'playwright-core';

export const waitForTitle = (page: Page, title: string) =>
  page.waitForFunction(`document.querySelector('h1').textContent === ${JSON.stringify(title)}`);

/** Goes from the start page to the example cluster. */
export async function showExample(page: Page): Promise<void> {
  await page.click('#example');
  await page.waitForSelector('.assumes');
}

export async function pickMenuItem(page: Page, opener: string, label: string): Promise<void> {
  await page.click(opener);
  await page.click(`.pop button:has-text("${label}")`);
}

/** Leaves a lesson's steps, so that the narration and all panels appear. */
export const exploreRun = (page: Page) => pickMenuItem(page, '#menu', 'Explore the whole run');

/** Opens a lesson from the list, with its question unanswered. `number` is that of its file, from 0. */
export async function showLesson(page: Page, number: number): Promise<void> {
  await page.click('#list');
  const item = page.locator('.pop button').nth(number);
  const title = (await item.textContent())!.replace(/^\d+/, '');
  await item.click();
  await waitForTitle(page, title);
}

/** Answers an open question, or else goes to the next step. Returns false at the end of the lesson. */
export async function continueLesson(page: Page): Promise<boolean> {
  if (await page.isVisible('#skip')) await page.press('#skip', 'Enter');
  else if (await page.isVisible('#continue')) await page.keyboard.press('ArrowRight');
  else return false;
  return true;
}
