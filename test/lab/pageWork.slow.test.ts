/** The lab keeps what the user has done. */

import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { encodeShareLink } from '../../src/lab/shareLink.ts';
import { deploymentScenarioOf } from '../../src/simulation/run/failoverTest.ts';
import { runCli } from '../support/cli.ts';
import { address, describeLab, errors, open, openLesson, openPage, textOf } from '../support/labBrowser.ts';
import { continueLesson, pickMenuItem, showLesson, waitForTitle } from '../support/labPage.ts';
import { sandbox } from '../support/lecture.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const settled = (page) => page.waitForSelector('.loading:empty', { state: 'attached' });
const eventually = (read) => expect.poll(read, { timeout: 60_000 });
const count = (page, selector) => page.locator(selector).count();
const actionsOf = (page) => page.locator('.live-actions li').allTextContents();

async function fromStartPage(page, button) {
  if (await page.isVisible('#menu')) await pickMenuItem(page, '#menu', 'Start page');
  await page.click(button);
}

async function toLesson(page, title) {
  if (!(await page.isVisible('#list'))) await page.click('#course');
  await showLesson(page, title);
}

const inEditor = (title, hosts, enter) => ({
  title,
  enter,
  edit: (page) => page.click('[aria-label="Add a host"]'),
  undo: '.toolbar button:text-is("Undo")',
  edits: async (page) => (await count(page, '[data-host]')) - hosts,
});

const [LESSON, EXERCISE] = [2, 16].map((number) => {
  const name = { 2: '02-quorum', 16: '16-repair-hosts' }[number];
  return /^# (.*)/m.exec(readFileSync(`examples/lessons/${name}.md`, 'utf8'))[1];
});

/** Each shows how many edits it has. */
const SCREENS = [
  {
    title: 'Try a cluster',
    enter: (page) => fromStartPage(page, '#example'),
    edit: (page) => pickMenuItem(page, '[data-node=s3]', 'Crash and restart'),
    undo: '#undo',
    edits: async (page) => (await actionsOf(page)).length,
    /** The node is down until its restart. */
    async prepare(page) {
      await page.keyboard.press('End');
      await page.waitForSelector('[data-node=s3]:not(:has-text("down"))');
    },
  },
  inEditor('Build a cluster', 3, (page) => fromStartPage(page, '#build')),
  inEditor(EXERCISE, 2, (page) => toLesson(page, EXERCISE)),
  {
    title: LESSON,
    enter: (page) => toLesson(page, LESSON),
    edit: (page, edits) => pickMenuItem(page, '[data-dial=sentinels] >> nth=0', `${edits + 4} Sentinels`),
    undo: '#undo',
    edits: async (page) => Number.parseInt(await textOf(page, '[data-dial=sentinels]'), 10) - 3,
  },
];
const MAX_EDITS = 3;
const START_TITLE = 'See how Redis Sentinel handles a failure';

/** Two tabs, and what they must show. */
class Visit {
  edits = new Map(SCREENS.map(({ title }) => [title, 0]));
  isAnswered = false;

  constructor(pages) {
    this.tabs = pages.map((page) => ({ page, titles: [START_TITLE], index: 0 }));
  }

  async check({ page, titles, index }) {
    await waitForTitle(page, titles[index]);
    const screen = SCREENS.find(({ title }) => title === titles[index]);
    if (screen === undefined) return;
    await eventually(() => screen.edits(page)).toBe(this.edits.get(screen.title));
    if (screen.title === LESSON) await eventually(() => count(page, '.chosen')).toBe(Number(this.isAnswered));
    await settled(page);
  }

  /** The way to a screen may lead over others, which the browser's history then has. */
  async enter(tab, screen) {
    const { page, titles, index } = tab;
    const here = titles[index];
    if (here === screen.title) return;
    const isLesson = [LESSON, EXERCISE].includes(screen.title);
    const way = isLesson || here === START_TITLE ? [] : [START_TITLE];
    if (isLesson && here === START_TITLE) {
      await page.click('#example');
      await waitForTitle(page, 'Try a cluster');
      way.push('Try a cluster');
    }
    await screen.enter(page);
    tab.titles = [...titles.slice(0, index + 1), ...way, screen.title];
    tab.index = tab.titles.length - 1;
  }

  async take(tab, step) {
    const { page, titles, index } = tab;
    await page.bringToFront();
    await this.check(tab);
    const screen = SCREENS.find(({ title }) => title === titles[index]);
    const edits = this.edits.get(screen?.title);
    const move = { back: -1, forward: 1 }[step];
    if (typeof step === 'number') await this.enter(tab, SCREENS[step]);
    if (step === 'reload') await page.reload();
    if (move !== undefined && titles[index + move] !== undefined) {
      await page.evaluate((delta) => history.go(delta), move);
      tab.index += move;
    }
    if (step === 'edit' && edits < MAX_EDITS) {
      await screen.prepare?.(page);
      await screen.edit(page, edits);
      this.edits.set(screen.title, edits + 1);
    }
    if (step === 'undo' && edits > 0) {
      await page.click(screen.undo);
      this.edits.set(screen.title, edits - 1);
    }
    if (step === 'edit' && screen?.title === LESSON && !this.isAnswered) {
      await page.click('.guess button:has-text("No")');
      this.isAnswered = true;
    }
    await this.check(tab);
  }
}

async function tabBeside(page, url = address) {
  const other = await page.context().newPage();
  other.on('pageerror', (error) => errors.push(error.message));
  await other.goto(url);
  return other;
}

const lessonText = (title, choices = '- [x] Yes\n- [ ] No') =>
  `---\nscenario: example:master-kill\n---\n# ${title}\n\nIs there a failover?\n\n${choices}\n`;

/** Returns the address of the page. */
async function exportCourse(name, files) {
  const folder = join(temporaryFolder(), name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  await runCli(['lab', folder, '--export', `${folder}.html`]);
  return pathToFileURL(`${folder}.html`).href;
}

async function doneLessons(page) {
  await page.click('#list');
  const titles = await page.locator('.pop button:has(small:text-is("done")) span').allTextContents();
  await page.keyboard.press('Escape');
  return titles.map((title) => title.replace(/^\d+/, ''));
}

describeLab('the work of a user in Chromium', () => {
  test('outlasts any sequence of edits, navigation, reloads and two tabs', {
    tags: 'long',
    timeout: 0,
  }, async () => {
    const step = fc.constantFrom(
      ...SCREENS.keys(),
      'edit',
      'edit',
      'edit',
      'undo',
      'reload',
      'back',
      'forward',
    );
    const steps = fc.array(fc.tuple(fc.nat(1), step), { minLength: 20, maxLength: 20 });
    const property = fc.asyncProperty(steps, async (all) => {
      const first = await openPage();
      const visit = new Visit([first, await tabBeside(first)]);
      for (const [tab, each] of all) await visit.take(visit.tabs[tab], each);
      const later = { page: await tabBeside(first), titles: [START_TITLE], index: 0 };
      for (const { page } of visit.tabs) await page.close();
      for (const index of SCREENS.keys()) await visit.take(later, index);
      await first.context().close();
    });
    const seed = Number(process.env.SHARE) || 1;
    const numRuns = process.env.SHARE === 'all' ? 12 : 2;
    await fc.assert(property, { seed, numRuns, unbiased: true, endOnFailure: true });
  });

  test('a link shows what its sender saw, also in a tab with the lab, and keeps what is done after it', async () => {
    const page = await openPage('', { reducedMotion: 'no-preference' });
    await page.click('#example');
    await pickMenuItem(page, '[data-node=s3]', 'Crash');
    await page.waitForSelector('#undo');
    await page.click('[aria-label=Pause]');
    await pickMenuItem(page, '#keep', 'Copy link');
    await page.waitForFunction("location.hash.startsWith('#run=')");
    const link = page.url();
    await page.reload();
    await pickMenuItem(page, '[data-node=s2]', 'Crash');
    await eventually(() => actionsOf(page)).toHaveLength(2);
    await fromStartPage(page, '#example');
    await eventually(() => actionsOf(page)).toHaveLength(2);

    for (const visit of [1, 2]) {
      await page.goto(link);
      await eventually(() => actionsOf(page)).toHaveLength(1);
      expect(await page.isVisible('[aria-label=Play]'), `visit ${visit}`).toBe(true);
      await pickMenuItem(page, '[data-node=r3]', 'Crash');
      await eventually(() => actionsOf(page)).toHaveLength(2);
      await page.reload();
      await eventually(() => actionsOf(page)).toEqual([expect.anything(), expect.stringContaining('r3')]);
    }
  });

  test('a link that is copied under Show the original opens on the original', async () => {
    const page = await openLesson(1);
    await pickMenuItem(page, '[data-dial=down-after]', '2 s');
    await page.click('#swap');
    await pickMenuItem(page, '#keep', 'Copy link');
    await page.waitForFunction("location.hash.startsWith('#run=')");
    const copy = await open(new URL(page.url()).hash);
    expect([await textOf(copy, '#swap'), await textOf(copy, '[data-dial=down-after]')]).toEqual([
      'Show the edited run',
      '5 s',
    ]);
  });

  test('Undo takes back one edit, also a seed', async () => {
    const page = await openLesson(1);
    const shows = (text) => eventually(() => textOf(page, '.verdict')).toMatch(text);
    for (const value of ['2 s', '10 s']) {
      await pickMenuItem(page, '[data-dial=down-after]', value);
      await shows(`milliseconds ${value}`);
    }
    await page.keyboard.press('n');
    await shows('10 s, seed 2:');
    await page.click('#undo');
    await shows('10 s:');
    await page.click('#undo');
    await shows('milliseconds 2 s:');
  });

  test('a setting stays in the sandbox of a deployment, whose actions go with their node, and stand in order', {
    tags: 'long',
  }, async () => {
    const scenario = deploymentScenarioOf(sandbox.prepared.scenario.deployment);
    const page = await open(
      await encodeShareLink(createLabInput({ scenario, isDeployment: true, path: '' })),
    );
    await pickMenuItem(page, '[data-dial=sentinels]', '5 Sentinels');
    await page.waitForSelector('#undo');
    await pickMenuItem(page, '#menu', 'Start without the crash');
    await eventually(() => actionsOf(page)).toEqual(['5 Sentinels']);
    await page.keyboard.press('End');
    await pickMenuItem(page, '[data-node=s5]', 'Crash');
    await eventually(() => actionsOf(page)).toHaveLength(2);
    await page.keyboard.press('Home');
    await pickMenuItem(page, '[data-node=s1]', 'Crash');
    await eventually(() => actionsOf(page)).toEqual([
      '5 Sentinels',
      '0 s crash s1',
      expect.stringContaining('s5'),
    ]);
    await page.click('#details');
    await pickMenuItem(page, '[data-dial=sentinels]', '3 Sentinels');
    await eventually(() => actionsOf(page)).toEqual(['0 s crash s1']);
    expect(await textOf(page, '.notices')).toMatch(/^Removed.*s5/);
    for (const value of ['2 s', '10 s', '2 s', '5 s']) {
      await page.goBack();
      await page.waitForSelector('#swap');
      await pickMenuItem(page, '[data-dial=down-after]', value);
      await eventually(() => textOf(page, '[data-dial=down-after]')).toBe(value);
      await pickMenuItem(page, '#menu', 'Start without the crash');
      await waitForTitle(page, 'Try a cluster');
      expect(await textOf(page, '[data-dial=down-after]')).toBe(value);
    }
  });

  test('resetting asks first', async () => {
    const page = await open(await encodeShareLink(sandbox));
    await pickMenuItem(page, '[data-node=s3]', 'Crash');
    await page.waitForSelector('#undo');
    await pickMenuItem(page, 'text=Start again', 'Cancel');
    expect(await actionsOf(page)).toHaveLength(1);
    await pickMenuItem(page, 'text=Start again', 'Erase');
    await eventually(() => actionsOf(page)).toEqual([]);

    await showLesson(page, 2);
    await page.click('.guess button');
    await page.keyboard.press('l');
    await page.press('.pop button:has-text("Reset progress")', 'Enter');
    await page.waitForSelector('.pop button:has-text("Cancel"):focus');
    await page.keyboard.press('Enter');
    expect(await count(page, '.chosen')).toBe(1);
    await pickMenuItem(page, '[data-dial=sentinels] >> nth=0', '5 Sentinels');
    await page.waitForSelector('#undo');
    await pickMenuItem(page, '#list', 'Reset progress');
    await page.click('.pop button:has-text("Erase")');
    await page.waitForSelector('#list:has-text("Lesson 1 of")');
    await showLesson(page, 2);
    expect([await count(page, '#undo'), await textOf(page, '.time')]).toEqual([0, '−0.500 s']);
    await page.click('.guess button');
    while (await continueLesson(page));
    expect(await doneLessons(page)).toEqual([]);
  });

  test('a course is known by its folder, a lesson by its title and a choice by its text', async () => {
    const page = await openPage();
    await page.goto(await exportCourse('term', { '1.md': lessonText('One'), '2.md': lessonText('Two') }));
    await page.click('.guess button:has-text("Yes")');
    const edited = {
      '1.md': lessonText('Two'),
      '2.md': lessonText('One', '- [ ] Never\n- [x] Yes\n- [ ] No'),
    };
    await page.goto(await exportCourse('term', edited));
    expect(await textOf(page, '.chosen')).toMatch(/Correct.*You chose: Yes/);
    expect(await doneLessons(page)).toEqual(['One']);
    await page.goto(await exportCourse('other', { '1.md': lessonText('One'), '2.md': lessonText('Three') }));
    expect(await doneLessons(page)).toEqual([]);
  });

  test('the progress of release 0.12.0 is taken over once', async () => {
    const page = await openPage();
    const changes = [{ kind: 'value', dial: 'quorum', value: 1 }];
    const place = {
      title: 'Two',
      progress: { seed: 4, changes, at: 0, quizChoice: 1, wasAnswerRight: false },
      layouts: [],
    };
    const stored = JSON.stringify({ done: ['One'], place, version: 1 });
    await page.evaluate((text) => localStorage.setItem('sentinelsim course One', text), stored);
    const files = { '1.md': lessonText('Two'), '2.md': lessonText('One') };
    await page.goto(await exportCourse('term', files));
    expect(await textOf(page, '.chosen')).toContain('You chose: No');
    expect(await textOf(page, '.verdict')).toContain('quorum 1, seed 4');
    expect(await doneLessons(page)).toContain('One');
    await page.goto(await exportCourse('other', files));
    expect(await doneLessons(page)).toEqual([]);
  });

  test('a lesson is done only once it is answered and solved', async () => {
    const steps = '\n## Steps\n\n1. It is {down-after}.\n   - goal: downtime within 3s\n2. The end.\n';
    const choices = `- [x] Yes\n  - when: failover\n- [ ] No\n${steps}`;
    const page = await openPage();
    await page.goto(
      await exportCourse('term', { '1.md': lessonText('One', choices), '2.md': lessonText('Two') }),
    );
    await page.click('.guess button:has-text("Yes")');
    while (await continueLesson(page));
    expect(await doneLessons(page)).toEqual([]);
    await page.keyboard.press('ArrowLeft');
    await pickMenuItem(page, '[data-dial=down-after]', '1 s');
    await page.waitForSelector('.goal[data-met=true]');
    await page.click('#continue');
    await showLesson(page, 'Two');
    await page.click('#skip');
    expect(await doneLessons(page)).toEqual(['One']);
    await page.click('#reopen');
    await page.click('.guess button:has-text("No")');
    expect(await doneLessons(page)).toEqual(['One', 'Two']);
  });
});

/** As from a file manager, which a script cannot imitate. */
async function drop(page, ...files) {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'])
    await session.send('Input.dispatchDragEvent', { type, x: 20, y: 20, data });
}

async function choose(page, button, paths) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.click(button)]);
  await chooser.setFiles(paths);
}

describeLab("a user's files in a page from disk", () => {
  const TITLE = 'What happens when redis-master crashes?';
  const project = () => {
    const folder = join(temporaryFolder(), 'shop');
    cpSync('examples/redis-ha', folder, { recursive: true });
    return folder;
  };
  const startPage = async () => {
    const page = await openPage();
    await page.waitForSelector('#folder');
    return page;
  };

  test.each([[['.']], [['docker-compose.yml', 'redis']]])('dropping %j opens the project', async (names) => {
    const [page, folder] = [await startPage(), project()];
    await drop(page, ...names.map((name) => join(folder, name)));
    await waitForTitle(page, TITLE);
    await pickMenuItem(page, '#keep', 'View scenario');
    expect(await textOf(page, '.pop pre')).toMatch(/^name: \w/m);
  });

  test('a file that needs others says so, and does not blame the project', async () => {
    const page = await startPage();
    await drop(page, join(project(), 'docker-compose.yml'));
    expect(await textOf(page, '.trouble')).toMatch(
      /^error: the page sees only .*redis\/redis-master.conf.*\n.*folder\.$/,
    );
  });

  test('after a reload the page asks for them again, keeps the actions, and has stored no text of them', async () => {
    const [page, folder] = [await startPage(), project()];
    await choose(page, '#folder', folder);
    await waitForTitle(page, TITLE);
    await pickMenuItem(page, '#menu', 'Start without the crash');
    await waitForTitle(page, 'Try a cluster');
    await pickMenuItem(page, '[data-node=redis-replica-1]', 'Crash');
    await page.waitForSelector('#undo');
    await page.reload();
    await waitForTitle(page, 'Open your files again');
    expect(await page.evaluate('JSON.stringify([localStorage, history.state])')).not.toMatch(
      /odoo19|appendonly/,
    );
    await choose(page, '#folder', folder);
    await eventually(() => actionsOf(page)).toEqual([expect.stringContaining('crash')]);
  });
});
