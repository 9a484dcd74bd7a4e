// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are shell scripts

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { embedScenario, runResultJson } from '../../src/lab/embeddedScenario.ts';
import { inputScriptsOf } from '../../src/lab/inputScripts.ts';
import { embedLab, runLink } from '../../src/lab/report/embeddedLab.ts';
import { selfContainedPage } from '../../src/lab/report/exportLab.ts';
import { decodeShareLink } from '../../src/lab/shareLink.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { html } from '../../src/util/html/markup.ts';
import { renderReportPage as reportPage } from '../../src/util/html/reportPage.ts';
import {
  address,
  browser,
  chooseFile,
  describeLab,
  download,
  errors,
  folder,
  open,
  openLesson,
  openPage,
  secondsShown,
  textOf,
} from '../support/labBrowser.ts';
import { pickMenuItem, showLesson, waitForTitle } from '../support/labPage.ts';
import { IN_EVERY_SHARE, runShareOfTests } from '../support/share.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

runShareOfTests(10);

describeLab('the lab in Chromium', () => {
  test(
    'gzipped, the start page loads less than 100 kB, and the first lesson less than 300 kB in all',
    IN_EVERY_SHARE,
    async () => {
      const page = await browser.newPage();
      page.setDefaultTimeout(120_000);
      let bytes = 0;
      page.on('request', (request) => {
        if (request.url().startsWith('file:')) bytes += gzipSync(readFileSync(new URL(request.url()))).length;
      });
      await page.goto(address);
      await page.waitForSelector('#course');
      expect(bytes).toBeGreaterThan(0);
      expect(bytes).toBeLessThan(100_000);
      await page.click('#course');
      await page.waitForSelector('#page:has(.node) header .loading:empty', { state: 'attached' });
      expect(bytes).toBeLessThan(300_000);
    },
  );

  test('client libraries and operator commands load on demand and behave as on the command line', async () => {
    const scenarioFile = join(temporaryFolder(), 'typed.yaml');
    writeFileSync(
      scenarioFile,
      `name: typed
topology:
  redis: { r1: [], r2: [replicaof r1 6379] }
  sentinels: { s1: ["sentinel resolve-hostnames yes", "sentinel monitor m r1 6379 1"] }
duration: 10s
clients: [{ name: web, discover: sentinel, write: 100ms, like: ioredis }]
timeline:
  - { at: 1s, command: [r1, HSET, h, a, b] }
  - { at: 2s, command: [r2, HGETALL, h] }
  - { at: 3s, command: [s1, SENTINEL, SET, m, quorum, "1"] }
`,
    );
    const page = await open();
    await chooseFile(page, scenarioFile);
    await waitForTitle(page, 'typed');
    const downloaded = JSON.parse(await download(page, 'Download run result'));
    const { actions, clients } = simulate(prepare(scenarioFile), 1).document;
    expect(downloaded).toMatchObject({ actions, clients });
    expect(downloaded.actions[1].reply).toHaveLength(2);
  });

  test('dropped manifests run as on the command line, and a pod can be deleted', async () => {
    const manifest = join(temporaryFolder(), 'pods.yaml');
    const script = [
      'set -- $(redis-cli -h r -p 26379 sentinel get-master-addr-by-name m)',
      'master=${1:-r-0.r}',
      'printf "sentinel %s\\n" "resolve-hostnames yes" "monitor m $master 6379 2" > /data/s.conf',
      'case $master in r-0.r) [ $HOSTNAME = r-0 ];; $(hostname -i)) ;; *) false;; esac && master=',
      'echo "${master:+replicaof $master 6379}" > /data/r.conf',
    ].join('\n');
    const container = (name, command) => ({
      name,
      image: 'redis:7.2',
      command,
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
    });
    const labels = { app: 'r' };
    const pod = {
      initContainers: [container('init', ['sh', '-c', script])],
      containers: [
        container('redis', ['redis-server', '/data/r.conf']),
        container('sentinel', ['redis-sentinel', '/data/s.conf']),
      ],
      volumes: [{ name: 'data', emptyDir: {} }],
    };
    const objects = [
      { apiVersion: 'v1', kind: 'Service', spec: { clusterIP: 'None', selector: labels } },
      {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        spec: {
          serviceName: 'r',
          replicas: 3,
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: pod },
        },
      },
    ];
    writeFileSync(
      manifest,
      objects.map((each) => stringify({ ...each, metadata: { name: 'r' } })).join('---\n'),
    );
    const page = await open();
    await chooseFile(page, manifest);
    await page.waitForSelector('.lanes :text("Pod r-0")');
    const { events } = simulate(prepare(manifest), 1).document;
    expect(JSON.parse(await download(page, 'Download run result')).events).toEqual(events);

    const saved = join(dirname(manifest), 'saved.yaml');
    writeFileSync(saved, await download(page, 'Download scenario'));
    expect(readFileSync(saved, 'utf8')).not.toContain('printf');
    expect(simulate(prepare(saved), 1).document.events).toEqual(events);

    const linked = async () => {
      await page.click('.pop button:has-text("Copy link")');
      await page.waitForSelector('.pop small:text-matches("Copied|address bar")');
      return decodeShareLink(new URL(page.url()).hash);
    };
    await page.click('#keep');
    expect(await linked()).toMatchObject({ prepared: null, ask: expect.stringContaining('pods.yaml') });
    await page.click('.pop [role=switch]');
    expect(await linked()).toMatchObject({ withSecrets: true, prepared: { path: 'pods.yaml' } });
    await page.keyboard.press('Escape');

    await page.focus('[data-node="r-2"]');
    await page.keyboard.press('Enter');
    await page.click('.pop button:has-text("Delete the pod")');
    await page.waitForSelector('.lanes :text("Pod r-2")');
    await pickMenuItem(page, '[data-domain="r-1"] text', 'Take down');
    await page.waitForSelector('.pod[data-domain="r-1"][data-state=down]');
  });

  test('the latency of a deployment with a client library can be edited', IN_EVERY_SHARE, async () => {
    const page = await open();
    await pickMenuItem(page, '[data-dial=latency]', '20 ms');
    await page.waitForSelector('#undo, .trouble');
    expect(await textOf(page, '.verdict')).toContain('latency 20 ms');
  });

  test('a run in the page is byte-identical to the same run on the command line', async () => {
    const page = await open();
    const downloaded = await download(page, 'Download run result');
    const prepared = prepare('examples/redis-ha');
    expect(downloaded).toBe(`${runResultJson(simulate(prepared, 1).document, embedScenario(prepared))}\n`);
  });

  test('buttons, scrubbing and keys move through the narration in both directions', async () => {
    const page = await open();
    expect(await secondsShown(page)).toBe(-0.5);
    await page.click('[aria-label="Next event"]');
    expect(await textOf(page, '.now h2')).toContain('master crashes');
    await page.keyboard.press('ArrowRight');
    const later = await secondsShown(page);
    await page.keyboard.press('ArrowLeft');
    expect(await secondsShown(page)).toBeLessThan(later);
    await page.click('.beats button:has-text("is promoted to master")');
    expect(await textOf(page, '[data-node=redis-replica-1]')).toContain('ready for writes');
    const lanes = (await page.locator('.lanes').boundingBox())!;
    await page.mouse.click(lanes.x + lanes.width / 2, lanes.y + 40);
    const middle = await secondsShown(page);
    await page.keyboard.press('.');
    expect(await secondsShown(page)).toBeGreaterThan(middle);
    await page.keyboard.press('Home');
    expect(await secondsShown(page)).toBeCloseTo(-2, 1);
  });

  test('playback runs at the selected speed until it is paused', async () => {
    const page = await open('', { reducedMotion: 'no-preference' });
    await page.click('.choice button:has-text("10×")');
    await page.click('[aria-label=Play]');
    await page.waitForFunction("Number.parseFloat(document.querySelector('.time').textContent) > 3");
    await page.click('[aria-label=Pause]');
    const stopped = await secondsShown(page);
    expect(await page.locator('[aria-label=Play]').count()).toBe(1);
    expect(await secondsShown(page)).toBe(stopped);
  });

  test('a smaller down-after is compared with the original, and can be toggled and undone', async () => {
    const page = await openLesson(1);
    await pickMenuItem(page, '[data-dial=down-after]', '1 s');
    await page.waitForSelector('#undo');
    expect(await textOf(page, '.verdict')).toMatch(/Write downtime 2\.\d s instead of 6\.\d s/);
    expect(await textOf(page, '.lanes')).toContain('Original');
    await page.keyboard.press('o');
    expect(await textOf(page, '#swap')).toBe('Show the edited run');
    expect(await textOf(page, '.lanes')).not.toContain('Original');
    await page.keyboard.press('u');
    await page.waitForSelector('#undo', { state: 'detached' });
    expect(await textOf(page, '[data-dial=down-after]')).toBe('5 s');
  });

  test('killing the leader at the current time reruns the simulation and exports as a runnable scenario', async () => {
    const page = await openLesson(1);
    await page.click('.beats button:has-text("is elected")');
    await pickMenuItem(page, '[data-node=s1]', 'Crash');
    await page.waitForSelector('#undo');
    expect(await textOf(page, '.lanes')).toContain('s1 crashes');
    const text = await download(page, 'Download scenario');
    const downloaded = await download(page, 'Download run result');
    const file = join(temporaryFolder(), 'changed.yaml');
    writeFileSync(file, text);
    expect(text).toMatch(/\{ at: 5\.?\d+m?s, crash: s1 \}|crash: \[? ?s1/);
    const { events, failovers } = simulate(prepare(file), 1).document;
    expect(JSON.parse(downloaded)).toMatchObject({ events, failovers });
  });

  test('restarting a replica adds a kill and a start to the scenario', async () => {
    const page = await openLesson(1);
    await page.keyboard.press('Home');
    await pickMenuItem(page, '[data-node=r3]', 'Crash and restart');
    await page.waitForSelector('#undo');
    await pickMenuItem(page, '#keep', 'View scenario');
    await page.waitForSelector('.pop pre');
    expect(await textOf(page, '.pop pre')).toMatch(/crash: r3 \}\n.*start: r3 \}/);
  });

  test('a share link restores the run, its changes and the playback position', async () => {
    const page = await openLesson(1);
    await pickMenuItem(page, '[data-dial=down-after]', '3 s');
    await page.waitForSelector('#undo');
    await page.click('#explore');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    const shown = await secondsShown(page);
    await pickMenuItem(page, '#keep', 'Copy link');
    await page.waitForFunction("location.hash.startsWith('#run=')");
    const copy = await open(new URL(page.url()).hash);
    expect(await textOf(copy, 'h1')).toBe(await textOf(page, 'h1'));
    expect(await textOf(copy, '.steps')).toContain('Step 3 of');
    expect(await textOf(copy, '.verdict')).toMatch(/down-after\D+3/);
    expect(await secondsShown(copy)).toBeCloseTo(shown, 2);
  });

  test('a single-file report opens its runs in the embedded lab, and Back returns to the report', async () => {
    const inputs = ['master-kill', 'partition'].map((name) =>
      createLabInput(prepare(`examples/scenarios/${name}.yaml`), 1),
    );
    const files = ['index.html', 'simulator.js', 'libraries.js'].map(
      (name) => [name, readFileSync(join(folder, name), 'utf8')] as const,
    );
    const report = join(temporaryFolder(), 'report.html');
    const link = html`<a href="${runLink(2)}">See it happen</a>`;
    const lab = embedLab(new Map([...files, ...inputScriptsOf(inputs)]));
    const texts = { about: '', question: 'Which?', answer: [], condition: null, foot: null };
    writeFileSync(report, reportPage({ ...texts, sections: [link], lab }));
    const page = await browser.newPage();
    page.on('pageerror', (error) => errors.push(error.message));
    await page.goto(pathToFileURL(report).href);
    await page.click('text=See it happen');
    await page.waitForSelector('.assumes');
    expect(await textOf(page, 'h1')).toBe('partition');
    expect(await textOf(page, '#list')).toContain('Run 2 of 2');
    await page.goBack();
    await page.waitForSelector('text=See it happen');
  });

  test('an exported page loads its lessons and on-demand scripts without any request', async () => {
    const file = join(temporaryFolder(), 'lab.html');
    writeFileSync(file, selfContainedPage([], pathToFileURL(`${folder}/`), true));
    const page = await browser.newPage({ reducedMotion: 'reduce', offline: true });
    page.setDefaultTimeout(120_000);
    page.on('pageerror', (error) => errors.push(error.message));
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.goto(pathToFileURL(file).href);
    await page.click('#example');
    await page.click('#details');
    await page.waitForSelector('.assumes');
    await showLesson(page, 5);
    await page.click('#skip');
    await pickMenuItem(page, '#menu', 'Explore the whole run');
    await page.click('.beats button:has-text("is promoted to master")');
    await page.click('.now button.rule');
    expect(await textOf(page, '.pop .why')).not.toBe('');
    await page.keyboard.press('Escape');
    expect(await download(page, 'Download scenario')).toContain('FAILOVER');
    expect(requests.filter((url) => !/^(blob|data):/.test(url))).toEqual([pathToFileURL(file).href]);
  });

  test('slowing a link and removing a node can be exported and undone like other changes', async () => {
    const page = await openLesson(1);
    await page.click('[data-node=s3]');
    await page.click('.pop button:has-text("Disrupt one link")');
    await page.click('.pop button:has-text("To r1")');
    await page.click('.pop button:has-text("Set latency to 2 s")');
    await page.waitForSelector('#undo');
    expect(await download(page, 'Download scenario')).toMatch(
      /network: \{ latency: 2s, between: \[ s3, r1 \] \}/,
    );
    await pickMenuItem(page, '[data-node=r3]', 'Remove');
    await page.waitForSelector('[data-node=r3]', { state: 'detached' });
    expect(await textOf(page, '.verdict')).toContain('without r3');
    expect(await download(page, 'Download scenario')).not.toContain('r3:');
    await page.keyboard.press('u');
    await page.waitForSelector('[data-node=r3]');
  });

  test('full-screen mode enlarges the page without horizontal overflow', async () => {
    const page = await open('', { viewport: { width: 1600, height: 900 } });
    const height = async () => (await page.locator('h1').boundingBox())!.height;
    const before = await height();
    await page.keyboard.press('f');
    await page.waitForSelector('[data-size=large] .node');
    expect(await height()).toBeGreaterThan(before);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(1600);
    await page.keyboard.press('f');
    await page.waitForSelector('[data-size=usual] .node');
  });

  test('chosen files are read in the browser, and errors are reported as on the command line', async () => {
    const page = await open();
    const broken = join(temporaryFolder(), 'broken.yaml');
    writeFileSync(broken, 'topology: { redis: { r1: [] }, sentinels: { s1: [] } }\ntimline: []\n');
    await chooseFile(page, broken);
    await page.waitForSelector('.trouble');
    expect(await textOf(page, '.trouble')).toMatch(/^broken\.yaml:2:1: error: [\s\S]+timeline/);
    await chooseFile(page, 'examples/surprises/ring-of-replicas.yaml');
    await waitForTitle(page, 'ring-of-replicas');
    expect(await page.locator('.trouble').count()).toBe(0);
    await chooseFile(page, 'test/conformance/fixtures/master-kill.json');
    await waitForTitle(page, 'master-kill');
    expect(await textOf(page, '.ask')).toContain('but not the messages between nodes');
    expect(await page.locator('.node, .dial').count()).toBe(0);
    await page.click('.beats button:has-text("is elected")');
    expect(await textOf(page, '[data-node=s2]')).toContain('+failover-state-select-slave');
    expect(await textOf(page, '.lanes')).toContain('write downtime 6.2 s');
  });

  test('a truncated link shows an error, and a dropped file is loaded', async () => {
    const page = await openPage('#run=abc');
    await page.waitForSelector('.trouble');
    expect(await textOf(page, '.trouble')).toContain('this link is incomplete or damaged');
    const text = JSON.stringify(readFileSync('examples/surprises/ring-of-replicas.yaml', 'utf8'));
    await page.evaluate(`{
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([${text}], 'ring.yaml'));
      dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
    }`);
    await waitForTitle(page, 'ring-of-replicas');
  });

  test('the keyboard can focus a node, open its menu and return to the node', async () => {
    const page = await open();
    const focused = () => page.evaluate<string | null>("document.activeElement.getAttribute('data-node')");
    for (let presses = 0; presses < 40 && (await focused()) === null; presses++)
      await page.keyboard.press('Tab');
    const node = await focused();
    expect(await page.getAttribute(`[data-node=${node}]`, 'aria-description')).toMatch(
      /reports redis-master as master/,
    );
    await page.keyboard.press('Enter');
    expect(await textOf(page, '.pop')).toContain('Crash');
    await page.keyboard.press('Escape');
    expect(await focused()).toBe(node);
  });

  test.each([390, 800, 1920])('nothing overflows at a width of %d pixels', async (width) => {
    const page = await open('', { viewport: { width, height: 844 } });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    const right = await page.evaluate(
      "Math.max(...[...document.querySelectorAll('.node text, .lanes text')].map((text) => text.getBoundingClientRect().right))",
    );
    expect(right).toBeLessThanOrEqual(width + 1);
  });
});
