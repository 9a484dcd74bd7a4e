import { describe, expect, test } from 'vitest';
import { runPods } from './podRuns.ts';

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
    expect(run.timesOf('ready')).toEqual([expect.closeTo(1, -0.1)]);
    expect(run.eventsNamed('container-restarted')).toMatchObject([
      { message: 'redis: it exited with status 137' },
    ]);
    expect([...run.eventsNamed('pod-started'), ...run.eventsNamed('hook-failed')]).toEqual([]);
    expect(run.statuses[0]).toMatchObject({ address: '10.244.0.10', restarts: 1, isReady: true });
    expect(run.document.clients[0]!.lost!.count).toBe(0);
  });

  test('waits 10 s and then 20 s when it crashes again', () => {
    const crashes = [0, 5, 20];
    const run = runPods(
      crashes.map((at) => ({ at: `${at}s`, 'crash-container': 'db-2' })),
      { durationS: 45 },
    );
    const waits = run
      .timesOf('container-restarted')
      .map((at, index) => Math.floor((at - crashes[index]!) / 10) * 10);
    expect(waits).toEqual([0, 10, 20]);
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
