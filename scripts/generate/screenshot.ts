/** Saves the README's picture of the lab during a split brain: `npx tsx scripts/generate/screenshot.ts`. */

import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { showExample, showLesson } from '../../test/support/labPage.ts';
import { buildLab } from '../build/lab/build.ts';
import { palettePng } from './screenshot/palettePng.ts';

const FOLDER = 'dist/lab';

await buildLab(FOLDER);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  // Greyscale antialiasing makes the file smaller.
  args: ['--no-sandbox', '--disable-lcd-text'],
});
try {
  const viewport = { width: 1280, height: 680 };
  const page = await browser.newPage({ viewport, colorScheme: 'light', reducedMotion: 'reduce' });
  await page.goto(pathToFileURL(`${FOLDER}/index.html`).href);
  await showExample(page);
  await showLesson(page, 7);
  for (const button of ['#skip', '#continue', '#continue']) await page.click(button);
  await page.mouse.move(0, 0);
  const image = (await page.screenshot()).toString('base64');
  const pixels = await page.evaluate<string>(`(async () => {
    const bitmap = await createImageBitmap(await (await fetch('data:image/png;base64,${image}')).blob());
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d');
    context.drawImage(bitmap, 0, 0);
    const { data } = context.getImageData(0, 0, bitmap.width, bitmap.height);
    return btoa(Array.from(data, (byte) => String.fromCharCode(byte)).join(''));
  })()`);
  writeFileSync('docs/lab.png', palettePng(Buffer.from(pixels, 'base64'), viewport.width));
} finally {
  await browser.close();
}
