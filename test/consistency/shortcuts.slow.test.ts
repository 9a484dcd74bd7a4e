/** A sample of what `scripts/measure/shortcuts.ts` compares, and what the reports say about their runs. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { uniqBy } from 'es-toolkit';
import { expect, test } from 'vitest';
import {
  compareSurvive,
  compareTest,
  compareTurns,
  compareWaits,
} from '../../scripts/measure/shortcuts/differences.ts';
import { compareLimits, QUESTIONS } from '../../scripts/measure/shortcuts/limitSweep.ts';
import { withTestClients } from '../../src/experiment/faults/testClients.ts';
import { runUntilSteady } from '../../src/experiment/runner/runUntilSteady.ts';
import { singleFaultCases, singleFaultRun } from '../../src/experiment/runner/singleFaults.ts';
import { evaluateProperties, subjectProperties } from '../../src/library/properties/evaluateProperties.ts';
import { prepare } from '../../src/load/prepare.ts';
import { Experiment } from '../../src/simulation/faults/experiment.ts';
import { lazy } from '../../src/util/memoize.ts';
import { builtInChecksOf, judgeCase, judgeRun } from '../../src/verdict/search/judgeRun.ts';
import { runCli } from '../support/cli.ts';
import { runInFormats } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test('survive finds the double failures that only some seeds make fatal, with under half of the runs', {
  tags: 'long',
}, async () => {
  const { differences, share } = await compareSurvive(prepare('examples/basic'));
  expect(differences).toEqual([]);
  expect(share).toBeLessThan(0.5);
});

test('what passes while identical nodes take turns passes on every node', () => {
  const { differences, share } = compareTurns(prepare('examples/basic'));
  expect(differences).toEqual([]);
  expect(share).toBeGreaterThan(0);
  expect(share).toBeLessThan(0.5);
});

test('a skipped wait gives the verdicts and figures of a simulated one', () => {
  const { differences, share } = compareWaits(prepare('examples/basic'), 9);
  expect(differences).toEqual([]);
  expect(share).toBeLessThan(0.5);
});

test.for(QUESTIONS.slice(0, 2))('the limit of %s under %s agrees with a sweep', async (question) => {
  const { ranges, differences } = await compareLimits(question, 8, 4);
  expect([ranges.length, differences]).toEqual([1, []]);
});

test('runs with pods stop early, with the verdicts and figures of whole runs', () => {
  const { differences, share } = compareTest(prepare('examples/kubernetes'), 10);
  expect(differences).toEqual([]);
  expect(share).toBeLessThan(0.7);
});

test.each(['basic', 'recommended'])(
  'on %s, checkers that a checkpoint rewinds judge as new ones do',
  (name) => {
    const base = withTestClients(prepare(`examples/${name}`));
    const properties = subjectProperties(base.scenario.deployment);
    const checks = { questions: [], properties, requirements: [], evaluateProperties };
    const cases = singleFaultCases(base, 1).cases.filter(
      ({ nodes, master, round }) => round === 0 && nodes.includes(master),
    );
    for (const each of cases) {
      const shared = judgeCase(base, { ...each, seed: 1 }, checks);
      const fresh = judgeRun(shared.run, checks, true);
      expect(shared.document.toPlain()).toEqual(fresh.document.toPlain());
      expect(shared.verdicts).toEqual(fresh.verdicts);
    }
  },
);

test.each([
  ['examples/redis-ha', []],
  ['examples/kubernetes', [{ name: 'min-replicas-to-write', value: '3' }]],
])(
  'on %s, a run that goes on for more time ends as one that had this time from the start',
  { tags: 'long' },
  (path, change) => {
    const base = withTestClients(prepare(path, { change }));
    const properties = subjectProperties(base.scenario.deployment);
    const checks = { ...builtInChecksOf(base), properties, evaluateProperties };
    const runOf = (each, isExtended) => singleFaultRun(base, each, each.seed, isExtended).prepared.scenario;
    const cases = singleFaultCases(base, 1).cases.filter(
      (each) =>
        each.nodes.includes(each.master) &&
        isDeepStrictEqual(runOf(each, false).timeline, runOf(each, true).timeline),
    );
    const continued = uniqBy(cases, ({ kind, isAfterFailover }) => `${kind} ${isAfterFailover}`).filter(
      (each) => {
        const judged = judgeCase(base, each, checks);
        if (judged.run.prepared.scenario.durationUs === runOf(each, false).durationUs) return false;
        const fresh = judgeRun(judged.run, checks, true);
        expect(judged.document.toPlain()).toEqual(fresh.document.toPlain());
        expect(judged.verdicts).toEqual(fresh.verdicts);
        expect(judged.events).toBeLessThanOrEqual(fresh.events);
        return true;
      },
    );
    expect(continued).not.toEqual([]);
  },
);

test('a run that is continued at any instant stops when one from the start does', () => {
  const base = prepare('examples/basic');
  const prepared = { ...base, scenario: { ...base.scenario, durationUs: 200_000_000 } };
  const steadyUs = runUntilSteady(new Experiment(prepared, 1)).nowUs;
  expect(steadyUs).toBeLessThan(prepared.scenario.durationUs);
  for (const earlierUs of [0, 500_000, 1_500_000]) {
    const experiment = new Experiment(prepared, 1);
    experiment.simulation.runTo(steadyUs - earlierUs);
    expect(runUntilSteady(experiment).nowUs).toBe(steadyUs);
  }
});

const SURVIVE = ['survive', 'test/deployments/one-sentinel'];
const surviveFourRuns = lazy(() =>
  runInFormats([...SURVIVE, '--runs', '4'], [[], ['--json']], { isTerminal: true }),
);

test('an explicit --runs applies to every failure, and the default only to some', {
  tags: 'long',
}, async () => {
  const runsPerFailure = ({ out }) => {
    const [{ doubleRuns, two }] = JSON.parse(out).masters;
    return doubleRuns / two.all;
  };
  const [, json] = await surviveFourRuns();
  expect(runsPerFailure(json)).toBe(4);
  expect(runsPerFailure(await runCli([...SURVIVE, '--json']))).toBeLessThan(20);
});

test('in a terminal, survive first shows the verdict that it ends with', async () => {
  const [{ out, err }] = await surviveFourRuns();
  const [verdict] = /^\w+ .*? single failures/.exec(out);
  expect(err).toContain(`${verdict}.`);
});

test('alerts saves runs only where an alert without a range lasts', async () => {
  const rules = [
    { alert: 'Down', expr: 'redis_up == 0' },
    { alert: 'WasSilent', expr: 'min_over_time(up[10m]) == 0' },
    { alert: 'Always', expr: 'up >= 0' },
  ];
  const file = join(temporaryFolder(), 'rules.yml');
  writeFileSync(file, JSON.stringify({ groups: [{ name: 'redis', rules }] }));
  const except = ['pause', 'unreachable', 'split', 'quorum', 'disk', 'slow'].flatMap((name) => [
    '--except',
    name,
  ]);
  const { out } = await runCli(['alerts', file, 'test/deployments/one-sentinel', '--json', ...except]);
  const rows = JSON.parse(out).faults.map(({ fault, told, simulatedRuns }) => [
    fault.name,
    told,
    simulatedRuns,
  ]);
  expect(rows).toEqual([
    ['crash', 20, 20],
    ['replica', 20, 5],
    ['lag', 20, 20],
  ]);
});
