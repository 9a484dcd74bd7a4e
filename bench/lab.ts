/**
 * How fast the lab's page is, in Chromium: `npx tsx bench/lab.ts [repeats]`. Writes JSON. Processor time is what the threads of the page
 * took, which a busy machine stretches less than the clock on the wall; of several loads the least counts.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { type Browser, type CDPSession, chromium, type Page } from 'playwright-core';
import { buildLab } from '../scripts/lab/build.ts';
import { prepare } from '../src/input/load/prepare.ts';
import { exhibitScript } from '../src/ui/lab/exhibitScripts.ts';
import { ownExhibit } from '../src/ui/lab/ownExhibit.ts';
import { chromiumPath } from '../test/support/chromium.ts';
import { removeTemporaryFolders, temporaryFolder } from '../test/support/temporaryFolder.ts';

const LOADS = Number(process.argv[2] ?? 5);
const SEEKS = 60;
const PLAYING_MS = 4000;
const PACES = ['Auto', '0.01×', '0.1×', '1×', '10×'];
const VIEWPORT = { width: 1280, height: 800 };

/** What the first picture needs. */
const PAGE_FILES = ['index.html', 'start.js'];

const rounded = (value: number) => Number(value.toFixed(1));
const least = (values: readonly number[]) => rounded(Math.min(...values));
const partOf = (values: readonly number[], part: number) =>
  rounded([...values].sort((a, b) => a - b)[Math.floor(part * (values.length - 1))]!);

const launch = () => chromium.launch({ executablePath: chromiumPath!, args: ['--no-sandbox'] });

/** The page notes when the first frame with a node in it has been made. */
const WATCH = `
  new MutationObserver((_, observer) => {
    if (document.querySelector('.node') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => { globalThis.firstPictureAt = performance.now(); }));
  }).observe(document, { childList: true, subtree: true });`;

async function opened(browser: Browser, address: string): Promise<Page> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  await page.addInitScript(WATCH);
  await page.goto(address);
  await page.waitForFunction('globalThis.firstPictureAt !== undefined', null, { timeout: 120_000 });
  return page;
}

interface ProcessInfo {
  readonly type: string;
  readonly cpuTime: number;
}

/** In ms, of all threads of all pages. */
async function rendererMs(session: CDPSession): Promise<number> {
  const { processInfo } = (await session.send('SystemInfo.getProcessInfo')) as {
    processInfo: readonly ProcessInfo[];
  };
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime * 1000 : 0), 0);
}

/** A browser of its own for each: nothing is compiled yet. */
async function coldLoad(address: string) {
  const browser = await launch();
  const session = await browser.newBrowserCDPSession();
  const page = await opened(browser, address);
  const processorMs = await rendererMs(session);
  const wallMs = (await page.evaluate('globalThis.firstPictureAt')) as number;
  await browser.close();
  return { processorMs, wallMs };
}

interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly tid: number;
  readonly pid: number;
  readonly tdur?: number;
  readonly args: { readonly name?: string };
}

/** What each task of the page's main thread took of the processor, in ms, while something was done. */
async function tasksOf(browser: Browser, page: Page, deed: () => Promise<void>): Promise<number[]> {
  await browser.startTracing(page, { categories: ['toplevel', '__metadata'] });
  await deed();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
    traceEvents: readonly TraceEvent[];
  };
  const threads = new Set(
    traceEvents
      .filter(({ name, args }) => name === 'thread_name' && args.name === 'CrRendererMain')
      .map(({ pid, tid }) => `${pid}:${tid}`),
  );
  return traceEvents
    .filter(({ tdur, pid, tid }) => tdur !== undefined && threads.has(`${pid}:${tid}`))
    .map(({ tdur }) => tdur! / 1000);
}

async function framesAt(browser: Browser, page: Page, pace: string) {
  await page.keyboard.press('Home');
  await page.click(`.choice button:text-is("${pace}")`);
  let frames = 0;
  const tasks = await tasksOf(browser, page, async () => {
    await page.click('[aria-label=Play]');
    frames = (await page.evaluate(`new Promise((resolve) => {
      let frames = 0;
      const until = performance.now() + ${PLAYING_MS};
      const count = (at) => { frames++; if (at < until) requestAnimationFrame(count); else resolve(frames); };
      requestAnimationFrame(count);
    })`)) as number;
    await page.click('[aria-label=Pause]');
  });
  return {
    pace,
    frames,
    workOfAFrameMs: rounded(tasks.reduce((sum, each) => sum + each, 0) / frames),
    longestTaskMs: rounded(Math.max(...tasks)),
  };
}

/** Going to any instant, by the pointer, until the next frame has been made. */
async function seeks(browser: Browser, page: Page) {
  await page.keyboard.press('0');
  const { x, y, width } = (await page.locator('.lanes').boundingBox())!;
  const works: number[] = [];
  for (let seek = 0; seek < SEEKS; seek++) {
    const place = x + 145 + ((seek * 0.618) % 1) * (width - 160);
    const tasks = await tasksOf(browser, page, async () => {
      await page.mouse.click(place, y + 40);
      await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
    });
    works.push(tasks.reduce((sum, each) => sum + each, 0));
  }
  return { medianMs: partOf(works, 0.5), longestMs: partOf(works, 1) };
}

if (chromiumPath === null) throw new Error('there is no Chromium: CHROMIUM=/path/to/it');
const folder = temporaryFolder();
await buildLab(folder);
const address = pathToFileURL(join(folder, 'index.html')).href;
const files = PAGE_FILES.map((name) => readFileSync(join(folder, name)));
const bytes = (compressed: (file: Buffer) => Buffer) =>
  files.reduce((sum, file) => sum + compressed(file).length, 0);

const loads: { readonly processorMs: number; readonly wallMs: number }[] = [];
for (let load = 0; load < LOADS; load++) loads.push(await coldLoad(address));

writeFileSync(join(folder, 'start.js'), exhibitScript(ownExhibit(prepare('bench/lab.yaml'), 1)));
const browser = await launch();
const page = await opened(browser, address);
await page.waitForSelector('.beats li');
const playing = [];
for (const pace of PACES) playing.push(await framesAt(browser, page, pace));
const instants = await seeks(browser, page);
const version = browser.version();
await browser.close();
removeTemporaryFolders();

const result = {
  bytes: {
    gzip: bytes((file) => gzipSync(file, { level: 9 })),
    brotli: bytes((file) => brotliCompressSync(file)),
  },
  firstPicture: {
    processorMs: least(loads.map(({ processorMs }) => processorMs)),
    wallMs: least(loads.map(({ wallMs }) => wallMs)),
  },
  playing,
  instants,
  chromium: version,
};
process.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
