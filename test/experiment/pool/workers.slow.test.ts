/** A worker reuses start-ups from its earlier tasks, so which tasks it gets must not matter. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { createAlertWorker } from '../../../src/addons/alerts/alertWorker.ts';
import { buildFaultRuns } from '../../../src/addons/alerts/faultRuns.ts';
import { listAlertFaults } from '../../../src/addons/alerts/faults.ts';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import { createCompareTask } from '../../../src/addons/compare/command.ts';
import { createRunTask } from '../../../src/commands/run/runTask.ts';
import {
  enumerateFailures,
  failureInjectionOf,
  topologiesOf,
} from '../../../src/commands/survive/failures.ts';
import {
  createSurviveTaskHandler,
  serializeScenario,
  survivalScenarioOf,
} from '../../../src/commands/survive/failureTask.ts';
import { inProcessMsFor, Workers } from '../../../src/experiment/pool/workers.ts';
import { prepare } from '../../../src/load/prepare.ts';

const WORKER = pathToFileURL(resolve('dist/worker.js'));
const prepared = prepare('examples/redis-ha');

/** Compares one and two processes with a new handler for each task, which can reuse nothing. */
async function expectSameResults(name, createHandler, data, tasks) {
  const expected = tasks.map((task) => createHandler(data)(task));
  for (const processes of [1, 2]) {
    const workers = new Workers(createHandler(data), { name, data }, WORKER, processes, 0);
    const results = [];
    for await (const result of workers.results(tasks, new AbortController().signal)) results.push(result);
    workers.close();
    expect(workers.count).toBe(processes);
    expect(results).toEqual(expected);
  }
}

test('the outcomes of survive do not depend on the number of workers', async () => {
  const [topology] = topologiesOf(prepared.scenario.deployment);
  const cluster = serializeScenario(survivalScenarioOf(topology, prepared.scenario));
  const tasks = enumerateFailures(topology)
    .filter((_, index) => index % 15 === 0)
    .map((failure) => failureInjectionOf(failure, topology.deployment))
    .map((injection, index) => ({ cluster, injections: [injection, injection], seed: 1 + (index % 2) }));
  await expectSameResults('survive', createSurviveTaskHandler, null, tasks);
});

test('the results of alerts do not depend on the number of workers', async () => {
  const { deployment } = prepared.scenario;
  const installation = defaultPrometheusSetup(deployment);
  const faults = listAlertFaults(deployment, 60_000_000).slice(1, 4);
  const { groups } = loadAlertInputs(['examples/alerts/redis-sentinel.yml'], []).ruleSet;
  const runs = buildFaultRuns(prepared, faults, installation, 60);
  const job = { runs, installation, groups, seed: 1, phaseCount: 1 };
  await expectSameResults('alerts', createAlertWorker, job, [0, 1, 2, 3, 4, 5]);
});

test('the results of run and compare do not depend on the number of workers', async () => {
  const scenario = prepare('examples/scenarios/master-kill.yaml');
  await expectSameResults(
    'run',
    createRunTask,
    { prepared: scenario, wantsJson: true, context: {} },
    [1, 2, 3],
  );
  await expectSameResults('compare', createCompareTask, scenario, [1, 2, 3]);
});

test('released workers serve other data at once, and no abandoned task reaches the next caller', async () => {
  const stop = new AbortController().signal;
  const seeds = [1, 2, 3, 4, 5, 6];
  let inProcessMs = 0;
  for (const name of ['master-kill', 'master-pause', 'master-kill']) {
    const data = prepare(`examples/scenarios/${name}.yaml`);
    const handler = createCompareTask(data);
    const workers = new Workers(handler, { name: 'compare', data }, WORKER, 2, inProcessMs);
    const results = [];
    for await (const result of workers.results(seeds, stop)) if (results.push(result) === 3) break;
    expect(workers.count).toBe(2);
    workers.release();
    expect(results).toEqual([1, 2, 3].map(handler));
    inProcessMs = Number.POSITIVE_INFINITY;
  }
});

test('work stays in this process unless more cores would repay the warm-up of workers', () => {
  const finishesHere = (cpuMs, cores) => inProcessMsFor(cpuMs, cores) >= cpuMs;
  expect(finishesHere(2000, 64)).toBe(true);
  expect(finishesHere(4000, 2)).toBe(true);
  expect(finishesHere(4000, 8)).toBe(false);
  expect(finishesHere(10_000, 2)).toBe(false);
});
