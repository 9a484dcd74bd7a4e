/** Opens the built lab in Chromium, from file://. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest';
import { exploreRun, showExample, showLesson } from './labPage.ts';
import { findChromium } from './programs.ts';
import { removeTemporaryFolders } from './temporaryFolder.ts';

export const folder = resolve('dist/lab');
export const address = pathToFileURL(join(folder, 'index.html')).href;
export const errors: string[] = [];
export let browser: Browser;

export function describeLab(title: string, defineTests: () => void): void {
  const executablePath = findChromium();
  describe.skipIf(executablePath === null)(title, () => {
    beforeAll(async () => {
      browser = await chromium.launch({ executablePath });
    });
    // A page that stays open goes on playing or simulating.
    afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
    afterAll(async () => {
      await browser?.close();
      removeTemporaryFolders();
      expect(errors.splice(0)).toEqual([]);
    });
    defineTests();
  });
}

/** Opens the lab with reduced motion, so that steps jump and no test waits for an animation. */
export async function openPage(hash = '', options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce', acceptDownloads: true, ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  page.on('pageerror', (error) => errors.push(error.message));
  await page.goto(address + hash);
  return page;
}

/** Opens the run of a link, or else the example cluster. */
export async function open(hash = '', options: BrowserContextOptions = {}): Promise<Page> {
  const page = await openPage(hash, options);
  if (hash === '') await showExample(page);
  else await page.waitForSelector('#page:has(.node) header .loading:empty', { state: 'attached' });
  return page;
}

export async function accessibilityViolations(page: Page): Promise<string[]> {
  if (await page.evaluate('globalThis.axe === undefined')) await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(
    "axe.run({ rules: { 'label-content-name-mismatch': { enabled: true } } })",
  );
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
}

/** Opens the whole run of a lesson, and skips its question. */
export async function openLesson(number: number): Promise<Page> {
  const page = await open();
  await showLesson(page, number);
  await page.click('#skip');
  await exploreRun(page);
  return page;
}

export async function download(page: Page, label: string): Promise<string> {
  await page.click('#keep');
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.click(`.pop button:has-text("${label}")`),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

export async function chooseFile(page: Page, path: string): Promise<void> {
  await page.click('#keep');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.click('.pop button:has-text("Open your own files")'),
  ]);
  await chooser.setFiles(path);
}

export const textOf = (page: Page, selector: string) => page.textContent(selector).then((text) => text ?? '');
export const secondsShown = async (page: Page) =>
  Number.parseFloat((await textOf(page, '.time')).replace('−', '-'));
