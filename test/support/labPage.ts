/** Operates the lab in a browser. */
import type { Page } from 'playwright-core';

export const waitForTitle = (page: Page, title: string) =>
  page.waitForFunction(`document.querySelector('h1').textContent === ${JSON.stringify(title)}`);

/** Opens a lesson from the list, with its question unanswered. `number` is that of its file, from 0. */
export async function showLesson(page: Page, number: number): Promise<void> {
  await page.click('#list');
  const item = page.locator('.pop button').nth(number);
  const title = (await item.textContent())!.replace(/^\d+/, '');
  await item.click();
  await waitForTitle(page, title);
}

/** Passes the steps that precede the lesson's question. */
export async function goToQuestion(page: Page): Promise<void> {
  while ((await page.locator('.guess').count()) === 0) await page.click('#continue');
}
