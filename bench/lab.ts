/**
 * Benchmarks the lab page in Chromium and writes JSON: `npx tsx bench/lab.ts [repeats]`. Measures the CPU
 * time of the page's threads, which a busy machine distorts less than wall-clock time. Load times are the
 * minimum of several loads.
 */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { type Browser, type CDPSession, chromium, type Page } from 'playwright-core';
import { buildLab } from '../scripts/build/lab/build.ts';
import { createLabInput } from '../src/lab/createLabInput.ts';
import { inputScript } from '../src/lab/inputScripts.ts';
import { prepare } from '../src/load/prepare.ts';
import { pickMenuItem } from '../test/support/labPage.ts';
import { findChromium } from '../test/support/programs.ts';
import { removeTemporaryFolders, temporaryFolder } from '../test/support/temporaryFolder.ts';

const chromiumPath = findChromium();

const LOADS = Number(process.argv[2] ?? 5);
const SEEKS = 60;
const PLAYBACK_MS = 4000;
const PLAYBACK_SPEEDS = ['Auto', '0.01×', '0.1×', '1×', '10×'];
const VIEWPORT = { width: 1280, height: 800 };

/** Files needed for the first diagram. */
const PAGE_FILES = ['index.html', 'start.js', 'lessons.js', 'simulator.js'];

const rounded = (value: number) => Number(value.toFixed(1));
const roundedMin = (values: readonly number[]) => rounded(Math.min(...values));
const quantile = (values: readonly number[], fraction: number) =>
  rounded([...values].sort((a, b) => a - b)[Math.floor(fraction * (values.length - 1))]!);

const launch = () => chromium.launch({ executablePath: chromiumPath!, args: ['--no-sandbox'] });

/**
 * Script injected before the page loads. It records when the first frame that shows a Redis or Sentinel node
 * has been rendered.
 */
const FIRST_RENDER_SCRIPT = `
  new MutationObserver((_, observer) => {
    if (document.querySelector('.node') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => { globalThis.firstPictureAt = performance.now(); }));
  }).observe(document, { childList: true, subtree: true });`;

async function openPage(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  await page.addInitScript(FIRST_RENDER_SCRIPT);
  await page.goto(url);
  await page.waitForFunction('globalThis.firstPictureAt !== undefined', null, { timeout: 120_000 });
  return page;
}

interface ProcessInfo {
  readonly type: string;
  readonly cpuTime: number;
}

/** Total CPU time of all renderer processes, in ms. */
async function rendererCpuMs(session: CDPSession): Promise<number> {
  const { processInfo } = (await session.send('SystemInfo.getProcessInfo')) as {
    processInfo: readonly ProcessInfo[];
  };
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime * 1000 : 0), 0);
}

/** Loads the page in a new browser, so that no compiled code is cached. */
async function measureColdLoad(url: string) {
  const browser = await launch();
  const session = await browser.newBrowserCDPSession();
  const page = await openPage(browser, url);
  const processorMs = await rendererCpuMs(session);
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

/** CPU time, in ms, of each task on the page's main thread while `action` runs. */
async function traceTaskTimes(browser: Browser, page: Page, action: () => Promise<void>): Promise<number[]> {
  await browser.startTracing(page, { categories: ['toplevel', '__metadata'] });
  await action();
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

async function measurePlayback(browser: Browser, page: Page, pace: string) {
  await page.keyboard.press('Home');
  await page.click(`.choice button:text-is("${pace}")`);
  let frames = 0;
  const tasks = await traceTaskTimes(browser, page, async () => {
    await page.click('[aria-label=Play]');
    frames = (await page.evaluate(`new Promise((resolve) => {
      let frames = 0;
      const until = performance.now() + ${PLAYBACK_MS};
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

/** Measures seeking by a click on the timeline, up to the next rendered frame. */
async function measureSeeks(browser: Browser, page: Page) {
  await page.keyboard.press('0');
  const { x, y, width } = (await page.locator('.lanes').boundingBox())!;
  const cpuTimesMs: number[] = [];
  for (let seek = 0; seek < SEEKS; seek++) {
    const clickX = x + 145 + ((seek * 0.618) % 1) * (width - 160);
    const tasks = await traceTaskTimes(browser, page, async () => {
      await page.mouse.click(clickX, y + 40);
      await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
    });
    cpuTimesMs.push(tasks.reduce((sum, each) => sum + each, 0));
  }
  return { medianMs: quantile(cpuTimesMs, 0.5), longestMs: quantile(cpuTimesMs, 1) };
}

/** Edits the editor's six-node layout, and measures until every row has a result, and until the verdict. */
async function measureEdits(browser: Browser, page: Page) {
  const session = await browser.newBrowserCDPSession();
  const milestones = {
    everyRow: "document.querySelector('.failures li') && !document.querySelector('.failures :disabled')",
    verdict: "document.querySelector('[aria-busy=false]')",
  };
  const waitFor = (condition: string) =>
    page.waitForFunction(condition, null, { timeout: 300_000, polling: 50 });
  await pickMenuItem(page, '#menu', 'Build a cluster');
  await waitFor(milestones.verdict);
  const edits = [];
  for (const downAfterMs of [4000, 6000, 5000]) {
    await page.fill('#down-after-milliseconds', String(downAfterMs));
    const [cpuStartMs, startMs] = [await rendererCpuMs(session), performance.now()];
    await page.keyboard.press('Enter');
    for (const [until, condition] of Object.entries(milestones)) {
      await waitFor(condition);
      const wallMs = rounded(performance.now() - startMs);
      edits.push({
        downAfterMs,
        until,
        wallMs,
        processorMs: rounded((await rendererCpuMs(session)) - cpuStartMs),
      });
    }
  }
  return edits;
}

if (chromiumPath === null) throw new Error('there is no Chromium: CHROMIUM=/path/to/it');
const folder = temporaryFolder();
await buildLab(folder);
copyFileSync(join(folder, 'example.js'), join(folder, 'start.js'));
const url = pathToFileURL(join(folder, 'index.html')).href;
const files = PAGE_FILES.map((name) => readFileSync(join(folder, name)));
const compressedSize = (compress: (file: Buffer) => Buffer) =>
  files.reduce((sum, file) => sum + compress(file).length, 0);

const loads: { readonly processorMs: number; readonly wallMs: number }[] = [];
for (let load = 0; load < LOADS; load++) loads.push(await measureColdLoad(url));

writeFileSync(join(folder, 'start.js'), inputScript(createLabInput(prepare('bench/lab.yaml'), 1)));
const browser = await launch();
const page = await openPage(browser, url);
await page.click('#events');
await page.waitForSelector('.beats li');
const playing = [];
for (const pace of PLAYBACK_SPEEDS) playing.push(await measurePlayback(browser, page, pace));
const instants = await measureSeeks(browser, page);
const edits = await measureEdits(browser, page);
const version = browser.version();
await browser.close();
removeTemporaryFolders();

const result = {
  bytes: {
    pageGzip: gzipSync(files[0]!, { level: 9 }).length,
    gzip: compressedSize((file) => gzipSync(file, { level: 9 })),
    brotli: compressedSize((file) => brotliCompressSync(file)),
  },
  firstPicture: {
    processorMs: roundedMin(loads.map(({ processorMs }) => processorMs)),
    wallMs: roundedMin(loads.map(({ wallMs }) => wallMs)),
  },
  playing,
  instants,
  edits,
  chromium: version,
};
process.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
