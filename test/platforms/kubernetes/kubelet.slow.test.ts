import { describe, expect, test } from 'vitest';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { failoverTimeMs, promotionsOf, runMetricsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { explainRun } from '../../../src/explain/explain.ts';
import { stepSentence } from '../../../src/explain/explanation.ts';
import { checkRun } from '../../../src/library/properties/checkRun.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { diagnosticsOf } from '../../support/inputFiles.ts';
import { between, preparePods, runPods } from './podRuns.ts';

/** The others simulate further runs. */
const PROPERTIES = catalogue.filter(
  ({ holds, name }) => holds && !/^(same-seed|nothing-before|forks)/.test(name),
);

describe('replacement', () => {
  test.each([
    ['persistent', false],
    ['emptyDir', true],
  ])('a deleted master returns at a new address; with a %s volume, writes are lost: %s', (kind, isLost) => {
    const run = runPods([{ 'delete-pod': 'db-0' }], { data: { kind } });
    expect(run.timesOf('pod-started')).toEqual([expect.closeTo(run.timesOf('pod-removed')[0]! + 3)]);
    expect(run.statuses[0]).toMatchObject({ isReady: true, restarts: 0 });
    expect(run.statuses[0]!.address).not.toBe('10.244.0.10');
    expect(run.document.final[1]).toMatchObject({ node: 'db-1', master: 'db-0', link: 'up' });
    expect(run.document.clients[0]!.lost!.count > 0).toBe(isLost);
  });

  test('the new pod is created a while after the last exit, and has no name until after its first container', () => {
    const simulation = new Simulation(preparePods([{ 'delete-pod': 'db-2' }], { durationS: 10 }), 1);
    const { world } = simulation.cluster;
    const timesWithoutName: number[] = [];
    for (let tenth = 0; tenth < 100; tenth++) {
      simulation.runTo(tenth * 100_000);
      if (world.lookUp(0, 'db-2.peers').addresses.length === 0) timesWithoutName.push(tenth / 10);
    }
    const { events } = simulation.document();
    const lastS = (name) => events.findLast(({ event }) => event === name)!.t / 1000;
    expect(lastS('pod-created') - lastS('exited')).toEqual(between(0.3, 2.3));
    expect(timesWithoutName.at(-1)! - lastS('pod-started')).toEqual(between(0.1, 1.8));
  });

  test('kill ends the whole pod, which is replaced at start, and the run result names its nodes', () => {
    const run = runPods([{ kill: '@master' }, { at: '30s', start: 'db-0' }], { durationS: 60 });
    expect(run.document.actions[0]).toEqual({
      t: 0,
      do: 'kill',
      args: ['db-0', 'db-0-sentinel'],
      pods: ['db-0'],
    });
    expect(run.timesOf('pod-started')).toEqual([33]);
    const { from, to } = run.document.failovers.find(({ promotedAt }) => promotedAt !== null)!;
    expect(from).toBe('db-0');
    expect(run.document.final[0]).toMatchObject({ role: 'replica', master: to, link: 'up' });
    expect(runMetricsOf(run.document)).toMatchObject({ needless: 0, twoMasters: 0 });
    const unnamed = run.document.events.filter(
      ({ event, message }) =>
        event !== 'resolve-failed' &&
        !event.startsWith('pod-') &&
        /10\.244|\.peers|[0-9a-f]{40}/.test(message) &&
        event !== 'partial-resync-refused',
    );
    expect(unnamed).toEqual([]);
  });

  test.each([
    ['OrderedReady', true],
    ['Parallel', false],
  ])('%s waits for the lower pod: %s', (podManagement, waits) => {
    const run = runPods([{ 'delete-pod': ['db-1', 'db-2'] }], { workload: { podManagement }, durationS: 20 });
    expect(run.timesOf('pod-started', 'db-2')[0]! > run.timesOf('pod-ready', 'db-1')[0]!).toBe(waits);
    expect(run.statuses.map(({ isReady }) => isReady)).toEqual([true, true, true]);
  });
});

describe('rollout', () => {
  test('goes from the highest ordinal down, each pod after minReadySeconds of the one before', () => {
    const run = runPods([{ rollout: 'db-0' }], { workload: { minReadyMs: 4000 } });
    expect(run.eventsNamed('pod-terminating').map(({ node }) => node)).toEqual(['db-2', 'db-1', 'db-0']);
    const available = run.timesOf('pod-ready').map((at) => expect.closeTo(at + 4));
    expect(run.timesOf('pod-terminating')).toEqual([0, ...available.slice(0, 2)]);
  });

  test('a failover during it is timed from the termination of the master, and is no false one', () => {
    const run = runPods([{ rollout: 'db-0' }], { podStartMs: 25_000, durationS: 90 });
    const [failover] = promotionsOf(run.document);
    const [terminatedAt] = run.eventsNamed('pod-terminating', 'db-0');
    expect(failoverTimeMs(failover!, run.document)).toBe(failover!.promotedAt! - terminatedAt!.t);
    expect(runMetricsOf(run.document).needless).toBe(0);
  });

  test('leaves the pods below its partition', () => {
    const run = runPods([{ rollout: 'db-0' }], { workload: { partition: 2 }, durationS: 20 });
    expect(run.eventsNamed('pod-terminating').map(({ node }) => node)).toEqual(['db-2']);
    expect(run.statuses).toMatchObject(Array(3).fill({ isOutdated: false, isReady: true }));
  });

  test('OnDelete replaces nothing, and Recreate everything at once', () => {
    const timesWith = (workload) =>
      runPods([{ rollout: 'db-0' }], { workload, durationS: 2 }).timesOf('pod-terminating');
    expect(timesWith({ updateStrategy: 'OnDelete' })).toEqual([]);
    expect(timesWith({ kind: 'Deployment', updateStrategy: 'Recreate' })).toEqual([0, 0, 0]);
  });
});

describe('a node that is cut off', () => {
  const workload = { unreachableTolerationMs: 10_000 };

  test('its pod becomes unready, is marked for deletion, runs until the node returns, and is then replaced', () => {
    const run = runPods([{ partition: 'node-b', for: '70s' }], { workload, durationS: 90 });
    expect(run.timesOf('pod-unready', 'db-1')).toEqual([50]);
    expect(run.timesOf('pod-terminating', 'db-1')).toEqual([60]);
    expect(run.timesOf('exited', 'db-1')).toEqual([between(70, 81)]);
    expect(run.timesOf('pod-started', 'db-1')).toEqual([between(73, 87)]);
    expect(run.statuses).toMatchObject(Array(3).fill({ isReady: true }));
  });

  test('if it returns before the deletion, its pod is ready again', () => {
    const run = runPods([{ partition: 'node-b', for: '55s' }], { workload, durationS: 70 });
    expect([run.timesOf('pod-ready', 'db-1'), run.timesOf('pod-terminating')]).toEqual([[55], []]);
  });

  test('a partition of a pod leaves its node reachable', () => {
    const run = runPods([{ partition: 'db-1' }], { workload, durationS: 70 });
    expect([...run.timesOf('pod-unready'), ...run.timesOf('pod-terminating')]).toEqual([]);
  });
});

describe('drain', () => {
  test.each([
    [{}, []],
    [{ evictsUnready: true }, [55]],
  ])('with the budget %j broken, an unready pod is evicted at %j', (budget, times) => {
    const timeline = [{ down: ['node-b', 'node-c'] }, { at: '55s', drain: 'node-c' }];
    expect(runPods(timeline, { budget, durationS: 60 }).timesOf('pod-evicted')).toEqual(times);
  });

  test('the budget holds the second eviction back until the first pod is ready on another node', () => {
    const run = runPods([{ drain: ['db-1', 'db-2'] }], { durationS: 25 });
    expect(run.eventsNamed('eviction-blocked')).toMatchObject([{ node: 'db-2', message: 'one-at-a-time' }]);
    expect(run.timesOf('pod-evicted')).toEqual([0, Math.ceil(run.timesOf('pod-ready')[0]! / 5) * 5]);
    expect(run.statuses.map(({ host }) => host)).toEqual(['node-a', 'node-a', 'node-a']);
  });

  test('with required anti-affinity the pod is pending until the node is uncordoned', () => {
    const timeline = [{ drain: 'node-c' }, { at: '20s', start: 'node-c' }];
    const run = runPods(timeline, { workload: { antiAffinity: 'required' }, durationS: 25 });
    expect(run.eventsNamed('pod-waiting')[0]!.message).toContain('anti-affinity');
    expect(run.timesOf('pod-started')).toEqual([23]);
  });
});

describe('node loss', () => {
  test('a StatefulSet pod is unready after 50 s, and Terminating from 350 s until its node returns', () => {
    const run = runPods([{ 'power-off': 'db-2' }, { at: '360s', start: 'db-2' }], { durationS: 370 });
    expect([run.timesOf('pod-unready'), run.timesOf('pod-terminating')]).toEqual([[50], [350]]);
    expect(run.timesOf('pod-started')).toEqual([between(363.3, 365.3)]);
  });

  test.each([
    [10_000, [60]],
    [null, []],
  ])('with a toleration of %s ms, the pod is deleted at %j s', (unreachableTolerationMs, times) => {
    const plan = { workload: { unreachableTolerationMs }, durationS: times[0] ?? 351 };
    expect(
      runPods([{ 'power-off': 'db-2' }], { ...plan, durationS: plan.durationS + 1 }).timesOf(
        'pod-terminating',
      ),
    ).toEqual(times);
  });

  test('a Deployment replaces its pod on another node', () => {
    const plan = { workload: { kind: 'Deployment' }, data: { kind: 'emptyDir' }, durationS: 360 };
    const run = runPods([{ 'power-off': 'db-2' }], plan);
    expect(run.timesOf('pod-started')).toEqual([353]);
    expect(run.statuses[2]).toMatchObject({ host: 'node-a', isReady: true });
  });

  test('after a reboot the same pod has a new address and its emptyDir', () => {
    const timeline = [{ 'power-off': 'db-0' }, { at: '1s', start: 'db-0' }];
    const run = runPods(timeline, { data: { kind: 'emptyDir' }, durationS: 10 });
    expect([run.timesOf('pod-created'), run.timesOf('pod-started')]).toEqual([[], [4]]);
    expect(run.document.final[0]).toMatchObject({
      role: 'master',
      keys: expect.toSatisfy((keys) => keys > 4),
    });
  });
});

test('a restored snapshot repeats a rollout exactly', () => {
  const simulation = new Simulation(preparePods([{ rollout: 'db-0' }]), 1);
  const { world } = simulation.cluster;
  const { announcements } = simulation.recorder;
  simulation.runTo(2_000_000);
  const snapshot = world.snapshot();
  const [first, second] = [0, 1].map(() => {
    world.restore(snapshot);
    announcements.splice(0);
    simulation.runTo();
    return [...announcements];
  });
  expect(first!.filter(({ event }) => event === 'pod-ready')).toHaveLength(3);
  expect(second).toEqual(first);
});

test('a hook that pauses writes before it hands over causes no split brain, and breaks no property', () => {
  const handOver = (first) => {
    const script = `${first}; redis-cli -p 26379 sentinel failover shop; sleep 5`;
    const preStop = { handler: { kind: 'exec', command: ['sh', '-c', script] } };
    const sentinel = { preStop: { handler: { kind: 'sleep', durationMs: 5000 } } };
    return checkRun(
      preparePods([{ 'delete-pod': 'db-0' }], { redis: { preStop }, sentinel, durationS: 20 }),
      1,
      PROPERTIES,
    );
  };
  const paused = handOver('redis-cli client pause 9000 write');
  expect(runMetricsOf(paused.document)).toMatchObject({ failovers: 1, twoMasters: 0, lost: 0 });
  expect(paused.judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  expect(runMetricsOf(handOver('true').document).twoMasters).toBeGreaterThan(4000);
});

test('explain tells what the pod did instead of a failover', () => {
  const { findings } = explainRun(preparePods([{ 'delete-pod': 'db-0' }]), 1);
  const steps = findings.find(({ kind }) => kind === 'no-failover')!.steps.map(stepSentence);
  expect(steps).toContain('db-0: the pod begins to terminate (deleted)');
  expect(steps).toContain('db-0 starts as a master');
  expect(findings.find(({ kind }) => kind === 'pod')!.title).toMatch(/^Pod db-0: .*new address.*ready again/);
});

test.each([
  ['timeline: [{ at: 0s, delete-pod: r1 }]', 'delete-pod needs Kubernetes pods'],
  ['kubernetes: { dnsCache: 0s }', 'the deployment has no Kubernetes pods'],
])('without pods, %s is bad input', (line, message) => {
  const [diagnostic] = diagnosticsOf(() =>
    parseScenario(
      `topology: { redis: { r1: [] }, sentinels: { s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 1] } }\n${line}`,
      'a.yaml',
    ),
  );
  expect(diagnostic).toMatchObject({
    message: expect.stringContaining(message),
    hint: expect.stringMatching(/^(use|remove) /),
  });
});
