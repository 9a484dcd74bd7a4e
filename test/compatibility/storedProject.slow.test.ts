/** The kinds of stored files that `storedFiles.slow.test.ts` lacks, as release 0.6.0 wrote or read them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parseScenario, prepare, simulate } from '../../src/index.ts';
import { layoutScenarioText } from '../../src/lab/layout/layoutScenario.ts';
import { loadLesson } from '../../src/lab/lesson.ts';
import { takeOverProgress } from '../../src/lab/page/earlierProgress.ts';
import { lessonKey, positionOf, workOf } from '../../src/lab/page/work.ts';
import { decodeShareLink } from '../../src/lab/shareLink.ts';
import { runCli } from '../support/cli.ts';

const file = (name) => join('test/compatibility/fixtures/9287edf9', name);
const read = (name) => readFileSync(file(name), 'utf8').trim();
const LESSON_TITLE = 'Is a paused master replaced?';

async function json(args) {
  const { status, out } = await runCli([...args, '--json']);
  return { status, ...JSON.parse(out) };
}

test('a project keeps its thresholds and its workload', () => {
  const { deployment, workload } = prepare(file('deployment')).scenario;
  expect(deployment.require.map(({ text }) => text)).toEqual([
    'downtime within 30s',
    'no failover when pause @master for 1s',
    'survives restarts',
  ]);
  expect(workload).toMatchObject({ loadBytesPerSecond: 1024, keyMemoryBytes: 200, expiringPercent: 25 });
});

test('a scenario meets the same expectations as in its stored run result', async () => {
  const verdictsOf = ({ expectations }) => expectations.map(({ expect, held }) => [expect, held]);
  const stored = verdictsOf(JSON.parse(read('run.json')));
  expect(stored).toHaveLength(3);
  expect(verdictsOf(await json(['run', file('scenario.yaml')]))).toEqual(stored);
});

test('the counterexample of an operation still fails', async () => {
  const run = await json(['run', file('saved/counterexample-survives-restarts.yaml')]);
  expect(run).toMatchObject({ status: 1, expectations: [{ held: false }] });
});

test('a study with a range finds its limit near the length of the pause', async () => {
  const { ranges } = await json(['explore', file('study.yaml'), '--runs', '1', '--workers', '1']);
  expect(ranges).toMatchObject([{ max: 8000 }]);
  expect(ranges[0].min).toBeGreaterThan(1000);
  expect(ranges[0].min).toBeLessThan(3500);
});

test('a snapshot is explained, and is simulated with its measured data', async () => {
  expect((await runCli(['explain', file('snapshot')])).out).toContain('127.0.0.1:40521');
  const prepared = prepare(file('snapshot'));
  expect(prepared.scenario.dataset).toEqual({ keys: 102, valueBytes: 1386 });
  expect(simulate(prepared, 1).document.failovers[0].to).toBe('redis-2');
});

test('a lesson loads without a warning, and its link has the same steps and run', async () => {
  const warnings = [];
  const lesson = loadLesson(file('course/pause.md'), prepare, undefined, warnings);
  const linked = await decodeShareLink(read('lesson.link'));
  expect(warnings).toEqual([]);
  for (const input of [lesson, linked]) {
    expect(input).toMatchObject({
      title: LESSON_TITLE,
      chapter: 'Pauses',
      seed: 3,
      parts: { panels: ['timeline'] },
    });
    expect(input.steps.map(({ when, goal }) => (when ?? goal)?.[0].text)).toEqual([
      undefined,
      undefined,
      '{ failover: true }',
      '{ failover: false }',
    ]);
    expect(simulate(input.prepared, input.seed).document.failovers[0].to).toBe('cache-b');
  }
});

test('a link to a layout gives its cluster', async () => {
  const { layout } = await decodeShareLink(read('layout.link'));
  const { redis, sentinels, boxes } = parseScenario(layoutScenarioText(layout)).deployment;
  expect([redis.length, sentinels.length, boxes.size]).toEqual([3, 3, 3]);
});

test("a student's progress is read from the browser's storage", async () => {
  const items = JSON.parse(read('localStorage.json'));
  vi.stubGlobal('localStorage', { getItem: (key) => items[key] ?? null });
  onTestFinished(() => {
    vi.unstubAllGlobals();
  });
  const lesson = { title: LESSON_TITLE, seed: 3, prediction: { choices: [{ text: 'Yes' }] } };
  await takeOverProgress([lesson], () => lesson);
  expect(workOf(lessonKey(lesson))).toMatchObject({ isDone: true, choice: 'Yes' });
  expect(positionOf(lessonKey(lesson))).toMatchObject({ stepIndex: 1 });
});
