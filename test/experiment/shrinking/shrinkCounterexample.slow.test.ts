import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { entryValue } from '../../../src/domain/scenario/timelineSyntax.ts';
import { cachedJudge } from '../../../src/experiment/shrinking/failingRun.ts';
import { reportedSeeds, tryOtherSeeds, tuningSeeds } from '../../../src/experiment/shrinking/otherSeeds.ts';
import { shrinkCounterexample } from '../../../src/experiment/shrinking/shrinkCounterexample.ts';
import { simplestRun } from '../../../src/experiment/shrinking/simplestRun.ts';
import { parseScenario, prepare, simulate } from '../../../src/index.ts';
import { createSearchTaskHandler } from '../../../src/verdict/search/searchTasks.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

function runWith(entries, duration = '60s') {
  const text = `deployment: { path: "example:basic", change: { down-after-milliseconds: 1000 } }
duration: ${duration}
clients: []
timeline: [${entries.map((entry) => `{ ${entry} }`)}]`;
  return {
    prepared: { scenario: parseScenario(text, 'run.yaml'), isDeployment: false, path: 'run.yaml' },
    seed: 1,
  };
}

const entriesOf = ({ prepared }) => prepared.scenario.timeline.map(entryValue);
const eventsOf = ({ prepared, seed }, name) =>
  simulate(prepared, seed).document.events.filter(({ event }) => event === name);
const failsIfKilled = (node) => (run) =>
  entriesOf(run).some(({ kill }) => kill === node) ? { violation: '' } : null;

test('any number of unnecessary faults is left out, and times become whole seconds', () => {
  const pauses = Array.from({ length: 200 }, (_, index) => `at: ${index}ms, pause: redis-2, for: 1s`);
  const run = runWith([...pauses, 'at: 4321ms, kill: redis-3']);
  expect(entriesOf(simplestRun(run, failsIfKilled('redis-3')))).toEqual([{ at: '0s', kill: 'redis-3' }]);
});

test('with keepsRepairs, a repair goes only together with its fault', () => {
  const run = runWith([
    'at: 0s, kill: redis-2',
    'at: 1s, kill: redis-3',
    'at: 2s, start: redis-2',
    'at: 3s, start: redis-3',
  ]);
  expect(entriesOf(simplestRun(run, failsIfKilled('redis-2'), { keepsRepairs: true }))).toEqual([
    { at: '0s', kill: 'redis-2' },
    { at: '2s', start: 'redis-2' },
  ]);
  expect(entriesOf(simplestRun(run, failsIfKilled('redis-2')))).toHaveLength(1);
});

test('the seeds of the count include neither the own seed nor those that chose the edits', () => {
  expect(new Set([7, ...reportedSeeds(7), ...tuningSeeds(7)]).size).toBe(1 + 20 + 12);
});

test('a crash of the promoted replica names its role, and the run ends soon after the violation', () => {
  const promoted = simulate(runWith(['at: 0s, kill: redis-1'], '5s').prepared, 1).document.failovers[0].to;
  const judge = cachedJudge((run) => {
    const second = eventsOf(run, '+promoted-slave')[1];
    return second ? { violation: 'two failovers', violatedAtMs: second.t } : null;
  });
  const drawn = runWith(['at: 0s, kill: redis-1', `at: 5s, kill: ${promoted}`], '30s');
  const run = shrinkCounterexample(drawn, judge);
  expect(entriesOf(run).map(({ kill }) => kill)).toEqual(['@master', '@master']);
  expect(run.prepared.scenario.durationUs / 1000).toBeLessThan(judge(run).violatedAtMs + 8000);
  expect(tryOtherSeeds(drawn, judge).failed).toBeLessThan(16);
  expect(tryOtherSeeds(run, judge).failed).toBeGreaterThanOrEqual(18);
});

test('a fault that must hit one step of the failover waits for its event', () => {
  const [elected] = eventsOf(runWith(['at: 0s, kill: redis-1'], '5s'), '+elected-leader');
  const judge = cachedJudge(({ prepared, seed }) => {
    const { failovers } = simulate(prepared, seed).document;
    return failovers.some(({ electedAt, to }) => electedAt !== null && to === null)
      ? { violation: 'no selection' }
      : null;
  });
  const drawn = runWith(
    ['at: 0s, kill: redis-1', `at: ${Math.ceil(elected.t) + 1}ms, kill: ${elected.node}`],
    '5s',
  );
  const run = shrinkCounterexample(drawn, judge);
  expect(entriesOf(run)[1]).toMatchObject({ kill: '@leader', after: expect.any(String) });
  expect(tryOtherSeeds(drawn, judge).failed).toBeLessThan(10);
  expect(tryOtherSeeds(run, judge).failed).toBeGreaterThanOrEqual(18);
});

test.each([
  ['another value of its figure', () => 'final', true],
  ['a figure that is still open', (durationUs) => (durationUs < 100_000_000 ? 'open' : 'final'), false],
  ['another text without a figure', () => undefined, false],
])('whether a shorter run with %s shows the same failure', (_, figureAt, isSame) => {
  const judge = cachedJudge(({ prepared: { scenario } }) => {
    const { timeline, durationUs } = scenario;
    return timeline.length === 0 ? null : { violation: `${durationUs}`, figure: figureAt(durationUs) };
  });
  const run = shrinkCounterexample(runWith(['at: 0s, kill: redis-1'], '100s'), judge);
  expect(run.prepared.scenario.durationUs < 100_000_000).toBe(isSame);
});

test('a check of progress is not cut to a length at which a sound cluster fails too', () => {
  const judge = cachedJudge(({ prepared, seed }) =>
    simulate(prepared, seed).document.final.some(({ role }) => role === 'master')
      ? null
      : { violation: 'no master' },
  );
  const run = shrinkCounterexample(
    runWith(['at: 0s, pause: [sentinel-1, sentinel-2]', 'at: 1s, kill: redis-1'], '100s'),
    judge,
  );
  expect(entriesOf(run)).toHaveLength(2);
  expect(run.prepared.scenario.durationUs).toBe(31_000_000);
});

test.each([
  ['random faults', ['--property', 'no-lost-write', '--faults', 'partition', '--runs', '20'], 60_000_000],
  ['a single fault', ['--change', 'quorum=4', '--runs', '2'], 100_000_000],
])(
  'test saves a short run of %s, which fails with as many other seeds as it says',
  { tags: 'long' },
  async (_, args, maxUs) => {
    const out = mkdtempSync(join(tmpdir(), 'shrinking-'));
    onTestFinished(() => rmSync(out, { recursive: true }));
    const { out: json } = await runCli(['test', 'example:basic', ...args, '--json', '--out', out]);
    const { file, seed, otherSeeds } = JSON.parse(json).laws.find(
      ({ verdict }) => verdict === 'falsified',
    ).counterexample;
    const saved = prepare(file);
    const failed = reportedSeeds(seed).filter((each) => simulate(saved, each).verdict === 'FAIL').length;
    expect(otherSeeds).toEqual({ failed, tried: 20 });
    expect(failed).toBeGreaterThanOrEqual(15);
    expect(saved.scenario.durationUs).toBeLessThanOrEqual(maxUs);
  },
);

test('a fault is not widened to all nodes of its kind', () => {
  const judge = cachedJudge((run) => {
    const { args } = simulate(run.prepared, run.seed).document.actions[0] ?? { args: [] };
    return args.includes(`sentinel-${1 + (run.seed % 3)}`) ? { violation: 'hit' } : null;
  });
  const run = shrinkCounterexample(runWith(['at: 0s, kill: sentinel-2'], '1s'), judge);
  expect(entriesOf(run)).toEqual([{ at: '0s', kill: 'sentinel-2' }]);
});

function scenarioFile(text) {
  const file = join(temporaryFolder(), 'own.yaml');
  writeFileSync(
    file,
    `deployment: example:basic\nclients: [{ name: app, write: 200ms }]\nduration: 30s\n${text}`,
  );
  return file;
}

test.each([['run'], ['test', '--runs', '1']])(
  '%s does not pass a fault of @selected before any selection',
  async (command, ...args) => {
    const file = scenarioFile(
      'timeline: [{ at: 1s, crash: "@selected" }]\nexpect: [{ lostWrites: { atMost: 0 } }]',
    );
    const { out } = await runCli([command, file, ...args]);
    expect(out).toMatch(/^INCONCLUSIVE.*needs after: \+selected-slave/s);
  },
);

test('the worst run of an own timeline is the whole timeline, which its replay command runs', () => {
  const base = prepare(
    scenarioFile('timeline: [{ at: 0s, pause: sentinel-3, for: 100ms }, { at: 1s, crash: "@master" }]'),
  );
  const plan = {
    space: { kind: 'around', base, kinds: [], maxFaults: 0, hasOwnClients: true },
    seed: 1,
    questions: [],
    properties: [],
    requirements: [
      { expectation: { kind: 'downtime', client: null, atLeastUs: null, atMostUs: 20e6 }, percentile: null },
    ],
  };
  const task = { do: 'shrink', index: 0, checkIndex: 0, minValue: 1000, tries: 10 };
  const { found } = createSearchTaskHandler(plan, undefined)(task);
  expect(found.prepared.scenario.timeline).toEqual(base.scenario.timeline);
});
