import fc from 'fast-check';
import { expect, test } from 'vitest';
import { convergenceMs, entryEndUs, minDurationUs } from '../../../src/domain/scenario/timeSpans.ts';
import { defineCluster, parseScenario, Simulation, simulate } from '../../../src/index.ts';
import { clusterOf, deploymentOf, phasedRunOf, runOf } from '../../../src/properties.ts';

const cluster = defineCluster({ downAfter: '1s', failoverTimeout: '3s' });
const sample = <Value>(values: fc.Arbitrary<Value>, numRuns) => fc.sample(values, { seed: 1, numRuns });
const scenariosOf = (constraints) =>
  sample(runOf(cluster, { atEvents: false, ...constraints }), 200).map(({ prepared }) => prepared.scenario);
const stays = ({ verb }) => verb.forUs === null;

test('every default run has a fault, most end in a repaired phase, and there only an outage that the cluster can do without stays', () => {
  const scenarios = scenariosOf({});
  expect(scenarios.filter(({ timeline }) => timeline.length === 0)).toEqual([]);
  const quiet = scenarios.filter(
    (each) =>
      minDurationUs(each) - Math.max(...each.timeline.map(entryEndUs)) >=
      1000 * convergenceMs(each.deployment),
  );
  expect(quiet.length).toBeGreaterThan(100);
  const staying = quiet.map(({ timeline }) => timeline.filter(stays).map(({ verb }) => verb));
  expect(new Set(staying.flat().map((verb) => verb.do))).toEqual(new Set(['isolate', 'pause']));
  // Writes need two of the three servers, and an election two of the three Sentinels.
  for (const verbs of staying)
    for (const nodes of [[cluster.master, ...cluster.replicas], cluster.sentinels])
      expect(nodes.filter((node) => verbs.some(({ target }) => target.includes(node))).length).toBeLessThan(
        2,
      );
});

test('stated options hold, also for faults at the steps of a failover', () => {
  const runs = runOf(cluster, {
    kinds: ['isolate', 'cut'],
    minFaults: 3,
    maxFaults: 3,
    untilMs: 9000,
    durationMs: 20_000,
  });
  for (const {
    prepared: { scenario },
  } of sample(runs, 30)) {
    const faults = scenario.timeline.filter(({ verb }) => verb.do !== 'rejoin');
    expect(faults.map(({ verb }) => verb.do).join(' ')).toMatch(/^((isolate|cut) ?){3}$/);
    expect(faults.filter((fault) => stays(fault) || fault.atUs > 9e6)).toEqual([]);
    expect(scenario.durationUs).toBe(20e6);
  }
  expect(scenariosOf({ maxFaults: 0 }).flatMap(({ timeline }) => timeline)).toEqual([]);
  expect(scenariosOf({ heals: true }).flatMap(({ timeline }) => timeline.filter(stays))).toEqual([]);
  const monitored = sample(deploymentOf({ downAfterMs: [1234] }), 200).flatMap(({ sentinels }) =>
    sentinels.flatMap(({ config }) => config.masters),
  );
  expect(new Set(monitored.map(({ downAfterMs }) => downAfterMs))).toEqual(new Set([1234]));
});

test('faults follow the steps of a failover, and leaders meet replicas with different offsets', () => {
  const steps = new Set();
  let unequal = 0;
  for (const { prepared, seed } of sample(phasedRunOf(cluster, { minFaults: 4 }), 100)) {
    const simulation = new Simulation(prepared, seed);
    simulation.bus.on('announce', ({ event, atUs }) => {
      if (prepared.scenario.timeline.some((entry) => entry.atUs === atUs - simulation.zeroUs + 1))
        steps.add(event);
      if (event !== '+selected-slave') return;
      const views = cluster.replicas.flatMap((name) => simulation.look(name));
      unequal += Number(
        new Set(views.flatMap((view) => ('role' in view && view.role === 'replica' ? view.offset : [])))
          .size > 1,
      );
    });
    simulation.runTo(21e6);
  }
  expect([...steps]).toEqual(
    expect.arrayContaining([
      '+odown',
      '+vote-for-leader',
      '+elected-leader',
      '+selected-slave',
      '+promoted-slave',
      '+switch-master',
    ]),
  );
  expect(unequal).toBeGreaterThan(10);
});

test('random clusters vary the version, the workload and the timers', () => {
  const deployments = sample(deploymentOf(), 300);
  const valuesOf = (read) => new Set(deployments.map(read)).size;
  expect(valuesOf(({ redis }) => JSON.stringify(redis[0].server))).toBe(14);
  expect(valuesOf(({ conditions }) => conditions?.waitReplicas)).toBe(3);
  for (const field of ['hz', 'replTimeoutSec', 'replBacklogTtlSec', 'shutdownTimeoutSec', 'maxclients'])
    expect(
      valuesOf(({ redis }) => redis[0].config[field]),
      field,
    ).toBeGreaterThan(2);
  expect(deployments.some(({ sentinels }) => sentinels[0].config.masters[0].downAfterMs < 1000)).toBe(true);
});

test('a printed run of a random cluster loads, has no password, and replays', () => {
  const eventsOf = (target, seed) => simulate(target, seed).document.events.map(({ t, event }) => [t, event]);
  for (const [index, run] of sample(clusterOf({ atEvents: false, durationMs: 40_000 }), 80).entries()) {
    const text = fc.stringify(run);
    expect(text).not.toContain('password-of-a-random-cluster');
    const scenario = parseScenario(text);
    if (index < 10) expect(eventsOf(scenario, run.seed)).toEqual(eventsOf(run.prepared, run.seed));
  }
});
