import { describe, expect, test } from 'vitest';
import { runtimeOf } from '../../../src/platforms/runtime/containerRuntime.ts';
import { runtimeStateOf } from '../../../src/platforms/runtime/runtimeState.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { between, preparePods, runPods } from './podRuns.ts';

const exec = (script) => ({ handler: { kind: 'exec', command: ['sh', '-c', script] } });
const probe = (script) => ({
  ...exec(script),
  ...{ initialDelayMs: 0, periodMs: 1000, timeoutMs: 1000, failureThreshold: 3, successThreshold: 1 },
});

describe('a crashed container', () => {
  test('is back within two seconds in the same pod, without init containers or hooks', () => {
    const run = runPods([{ 'crash-container': 'db-0' }], {
      durationS: 10,
      redis: { preStop: exec('exit 1') },
    });
    expect(run.timesOf('ready')).toEqual([between(0.35, 2.1)]);
    expect(run.eventsNamed('container-restarted')).toMatchObject([
      { message: 'redis: it exited with status 137' },
    ]);
    expect([...run.eventsNamed('pod-started'), ...run.eventsNamed('hook-failed')]).toEqual([]);
    expect(run.statuses[0]).toMatchObject({ address: '10.244.0.10', restarts: 1, isReady: true });
    expect(run.document.clients[0]!.lost!.count).toBe(0);
  });

  test('waits out a back-off of 10 s and then 20 s, which the kubelet looks at every 10 to 15 s', () => {
    const crashes = [0, 5, 25];
    const run = runPods(
      crashes.map((at) => ({ at: `${at}s`, 'crash-container': 'db-2' })),
      { durationS: 62 },
    );
    const waits = run.timesOf('container-restarted').map((at, index) => at - crashes[index]!);
    expect(waits).toEqual([between(0.35, 2), between(10.35, 17), between(20.35, 35)]);
  });
});

describe('probes', () => {
  test('three time-outs of the liveness probe restart a paused server, after the grace period', () => {
    const run = runPods([{ pause: 'db-2' }], { durationS: 25 });
    const [failedAt] = run.timesOf('probe-failed');
    expect(failedAt).toBeGreaterThanOrEqual(5);
    expect(failedAt).toBeLessThanOrEqual(7);
    expect(run.timesOf('container-killed')).toEqual([expect.closeTo(failedAt! + 10)]);
    expect(run.eventsNamed('container-restarted')).toMatchObject([
      { message: 'redis: its liveness probe timed out' },
    ]);
  });

  // The first seven are as recorded with containerd.
  test.each([
    [['redis-cli', 'ping'], 1],
    [['dash', '-c', 'exec redis-cli ping'], 1],
    [['bash', '-c', 'redis-cli ping'], 1],
    [['sh', '-c', 'redis-cli ping'], 121],
    [['dash', '-c', 'redis-cli ping | grep PONG'], 121],
    [['dash', '-c', 'a=$(redis-cli ping)'], 121],
    [['dash', '-c', 'timeout 4 redis-cli ping | grep PONG'], 4],
    [['dash', '-c', 'redis-cli ping >/dev/null 2>&1'], 1],
    [['dash', '-c', 'a=$(redis-cli ping 2>&1)'], 1],
    [['bash', '-c', 'a=$(redis-cli ping 2>&1)'], 121],
    [['dash', '-c', 'for i in 1 2 3; do timeout 4 redis-cli ping; done'], 4],
    [['dash', '-c', 'sh -c "sleep 2; sleep 3"; sleep 9'], 5],
  ])('with a time-out of 1 s, %j on a paused server ends after %i s', (command, afterS) => {
    const simulation = new Simulation(
      preparePods([{ pause: 'db-2' }], { redis: { livenessProbe: undefined }, durationS: 130 }),
      1,
    );
    simulation.runTo(1);
    const { world } = simulation.cluster;
    const id = runtimeOf(world).exec('db-2/redis', command, 1_000_000);
    const isRunningAt = (seconds) => {
      simulation.runTo(seconds * 1_000_000);
      return runtimeStateOf(world).scripts.has(id);
    };
    expect([isRunningAt(afterS - 0.1), isRunningAt(afterS + 0.1)]).toEqual([true, false]);
  });

  test('a probe with its own grace period kills a paused server after that', () => {
    const livenessProbe = { ...probe('exec redis-cli ping'), terminationGraceMs: 3000 };
    const run = runPods([{ pause: 'db-2' }], { durationS: 9, redis: { livenessProbe } });
    expect(run.timesOf('container-killed')).toEqual([expect.closeTo(run.timesOf('probe-failed')[0]! + 3)]);
  });

  test.each([
    [0, between(0.2, 1.9)],
    [5000, between(20.2, 22.9)],
  ])(
    'a new container is probed for readiness at once, unless its delay of %i ms forbids it',
    (initialDelayMs, wait) => {
      const readinessProbe = { ...probe('exit 0'), periodMs: 20_000, initialDelayMs };
      const run = runPods([{ 'crash-container': 'db-2' }], { durationS: 26, redis: { readinessProbe } });
      expect(run.timesOf('pod-ready')[0]! - run.timesOf('container-restarted')[0]!).toEqual(wait);
    },
  );

  test('a failing readiness probe restarts nothing', () => {
    const redis = { readinessProbe: probe('redis-cli role | grep -q master') };
    expect(runPods([], { durationS: 1, redis }).statuses).toMatchObject([
      { isReady: true },
      { isReady: false, restarts: 0 },
      { isReady: false, restarts: 0 },
    ]);
  });

  test('a startup probe holds the liveness probe back, and restarts the container itself', () => {
    const redis = { startupProbe: { ...probe('exit 1'), failureThreshold: 10 } };
    const run = runPods([{ 'crash-container': 'db-2' }, { at: '2s', pause: 'db-2' }], {
      durationS: 15,
      redis,
    });
    expect(run.eventsNamed('probe-failed')).toMatchObject([{ message: 'redis: startup probe failed' }]);
    expect(run.eventsNamed('pod-ready')).toEqual([]);
  });
});

describe('a native sidecar', () => {
  test('holds the next container back until its startup probe passes, and gets SIGTERM after it has ended', () => {
    const redis = { sidecarAfter: 1, startupProbe: { ...probe('exit 0'), initialDelayMs: 4000 } };
    const run = runPods([{ 'delete-pod': 'db-2' }], {
      durationS: 22,
      redis,
      sentinel: { preStop: exec('sleep 5') },
    });
    expect(run.timesOf('exited', 'db-2')).toEqual([between(run.timesOf('exited', 'db-2-sentinel')[0]!, 6)]);
    expect(run.timesOf('+monitor', 'db-2-sentinel')[0]! - run.timesOf('ready', 'db-2')[0]!).toEqual(
      between(4, 5.5),
    );
  });

  test('gets SIGTERM at the end of the grace period at the latest', () => {
    const plan = { durationS: 12, redis: { sidecarAfter: 1 }, sentinel: { preStop: exec('sleep 60') } };
    expect(runPods([{ 'delete-pod': 'db-2' }], plan).timesOf('exited', 'db-2')).toEqual([between(10, 10.2)]);
  });
});

describe('hooks', () => {
  test('preStop delays SIGTERM for its own container only', () => {
    const run = runPods([{ 'delete-pod': 'db-2' }], {
      durationS: 8,
      redis: { preStop: exec('sleep 5; exit 3') },
    });
    expect(run.timesOf('exited', 'db-2-sentinel')).toEqual([expect.closeTo(0, 0)]);
    expect(run.timesOf('exited', 'db-2')).toEqual([expect.closeTo(5, 0)]);
    expect(run.eventsNamed('hook-failed')).toMatchObject([
      { message: 'redis: preStop exited with status 3' },
    ]);
  });

  test('a hook that outlasts the grace period leaves the container two more seconds', () => {
    const redis = { preStop: { handler: { kind: 'sleep', durationMs: 60_000 } } };
    const run = runPods([{ 'delete-pod': 'db-2' }, { pause: 'db-2' }], { durationS: 13, redis });
    expect([run.timesOf('hook-failed'), run.timesOf('container-killed')]).toEqual([[10], [12]]);
  });

  test('a failed postStart hook restarts the container', () => {
    const run = runPods([{ 'crash-container': 'db-2' }], {
      durationS: 20,
      redis: { postStart: exec('sleep 1; exit 1') },
    });
    expect(run.eventsNamed('container-restarted')[1]!.message).toBe('redis: its postStart hook failed');
  });
});
