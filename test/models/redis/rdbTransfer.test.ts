import { expect, test } from 'vitest';
import { estimateFullSyncUs } from '../../../src/domain/scenario/snapshotCosts.ts';
import {
  eventsNamed,
  finalViewOf,
  prepareTimeline,
  simulateTimeline,
} from '../../support/simulateTimeline.ts';

const MB = 2 ** 20;
const secondsOf = (run, event, node) => eventsNamed(run, event, node).map(({ t }) => t / 1000);
const slowLink = (bandwidth, to = 'r2') => ({ at: '0s', network: { bandwidth, between: ['r1', to] } });
const dataset = { keys: 24, valueBytes: MB };
const withData = (plan) =>
  simulateTimeline({ clients: [], dataset, settings: { compression: 1, load: '1mb/s' }, ...plan });
const restart = (kill) => ({ at: '0s', kill, for: '500ms' });
const WITHOUT_FILES = ['save ""', 'rdb-del-sync-files yes'];
const AT_ONCE = ['repl-diskless-sync-delay 0', 'repl-backlog-size 16kb'];

test.each([
  ['redis:7.0', 8.7],
  ['redis:8.8', 12.6],
])('%s sends 24 MB over 3 MB/s in %d s, as a real one did (R-FLOW-2, R-DUAL-2)', (server, seconds) => {
  const run = withData({
    server,
    redis: [...AT_ONCE, ...WITHOUT_FILES],
    timeline: [slowLink('3mb/s'), restart('r2')],
  });
  expect(secondsOf(run, 'full-resync-done', 'r2')).toEqual([expect.closeTo(seconds, 0)]);
});

test.each([
  ['yes', 11, 17],
  ['no', 0, 3],
])(
  'with diskless sync %s and a paused replica, the other is done after %i to %i s (R-FULL-12)',
  (diskless, from, to) => {
    const run = withData({
      redis: [
        `repl-diskless-sync ${diskless}`,
        'repl-diskless-sync-delay 2',
        'repl-timeout 9',
        'repl-ping-replica-period 1',
        ...WITHOUT_FILES,
      ],
      timeline: [restart(['r2', 'r3']), { at: '1s', pause: 'r2' }],
    });
    const [done] = secondsOf(run, 'full-resync-done', 'r3');
    expect(done).toBeGreaterThan(from);
    expect(done).toBeLessThan(to);
  },
);

const swapping = (timeline, server) =>
  withData({
    server,
    downAfterMs: 60_000,
    redis: [...AT_ONCE, 'repl-diskless-load swapdb', 'repl-timeout 12'],
    timeline: [
      slowLink('2mb/s'),
      { at: '0s', pause: 'r2', for: '1s' },
      { at: '100ms', command: ['r1', 'CLIENT', 'KILL', 'TYPE', 'replica'] },
      ...timeline,
    ],
  });

test.each([
  ['redis:7.0', '1'],
  ['redis:6.2', 'LOADING'],
])('%s with swapdb answers %s while it loads, and cannot be promoted (R-FULL-14)', (server, reply) => {
  const { actions } = swapping(
    [
      { at: '4s', command: ['r2', 'EXISTS', 'key:3'] },
      { at: '5s', command: ['r2', 'REPLICAOF', 'NO', 'ONE'] },
    ],
    server,
  );
  expect(JSON.stringify(actions.at(-2).reply)).toContain(reply);
  expect(JSON.stringify(actions.at(-1).reply)).toContain('LOADING');
});

test.each([
  ['kill', 5],
  ['pause', 17.5],
])(
  'after a %s of the master the load fails at %d s, and the old data stays (R-FULL-13, R-FULL-14)',
  (fault, seconds) => {
    const run = swapping([{ at: '5s', [fault]: 'r1' }]);
    expect(Math.abs(secondsOf(run, 'full-resync-failed', 'r2')[0] - seconds)).toBeLessThan(1);
    expect(finalViewOf(run, 'r2')).toMatchObject({ keys: 24, link: 'down' });
  },
);

test.each([
  [100, [], 113.9],
  [1000, [], 67.1],
  [100_000, [], 45.2],
  [100_000, ['rdbcompression no'], 100],
])('100 MB in values of %i bytes %j make a snapshot of %d MB (R-FULL-7)', (valueBytes, redis, megabytes) => {
  const run = withData({
    dataset: { keys: 1e8 / valueBytes, valueBytes },
    redis,
    settings: { loadingSpeed: '100m/s' },
    durationS: 3,
    timeline: [restart('r2')],
  });
  const seconds = secondsOf(run, 'loaded', 'r2')[0] - secondsOf(run, 'loading', 'r2')[0];
  expect((100 * seconds) / megabytes).toBeCloseTo(1, 1);
});

test('the estimate of a full sync is within 5 % of a simulated one', () => {
  const plan = {
    clients: [],
    settings: { data: '500mb' },
    redis: ['appendonly yes'],
    durationS: 45,
    timeline: [restart('r2')],
  };
  const run = simulateTimeline(plan);
  const seconds = secondsOf(run, 'full-resync-done', 'r2')[0] - secondsOf(run, 'ready', 'r2')[0];
  expect(estimateFullSyncUs(prepareTimeline(plan).scenario) / 1e6 / seconds).toBeCloseTo(1, 1);
});

test.each([
  ['redis:7.0', 0],
  ['redis:6.2', 2],
])('a master of %s that restarts from its RDB causes %i full resyncs (R-RST-2)', (server, count) => {
  const run = simulateTimeline({
    server,
    clients: [],
    durationS: 10,
    timeline: [{ at: '0s', shutdown: 'r1', for: '1s' }],
  });
  expect(eventsNamed(run, 'full-resync-done')).toHaveLength(count);
});

test.each([
  ['redis:7.0', 1],
  ['redis:6.2', 0],
])('a replica of %s that cannot save exits %i times (R-RDB-3)', (server, count) => {
  const run = withData({
    server,
    r2: ['save 1 1'],
    durationS: 5,
    timeline: [{ at: '0s', disk: { node: 'r2', full: true } }],
  });
  expect(eventsNamed(run, 'exited', 'r2')).toHaveLength(count);
});
