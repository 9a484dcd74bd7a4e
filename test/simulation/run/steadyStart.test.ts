import { describe, expect, test } from 'vitest';
import { runningRedis } from '../../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import {
  eventsNamed,
  finalViewOf,
  prepareTimeline,
  simulateTimeline,
} from '../../support/simulateTimeline.ts';

const MB = 1_000_000;
const ALL = ['r1', 'r2', 'r3'];
const KEYS = 2_000_000;
/** A snapshot of 2 GB: 20 s to save, and 10 s to load. */
const plan = ({ settings = {}, ...rest }) => ({
  timeline: [],
  clients: [{ name: 'app', write: '500ms' }],
  downAfterMs: 120_000,
  dataset: { keys: KEYS, valueBytes: 986 },
  settings: { compression: 1, savingSpeed: '100m/s', loadingSpeed: '200m/s', ...settings },
  ...rest,
});

function serversAt(atUs, fields, seed = 1) {
  const simulation = new Simulation(prepareTimeline(plan(fields)), seed);
  simulation.runTo(atUs);
  return runningRedis(simulation.cluster).map(({ state }) => state);
}

describe('time zero', () => {
  test('every server has its snapshot and its AOF, and no child', () => {
    const files = serversAt(0, { redis: ['appendonly yes'], settings: { savingSpeed: '500k/s' } }).map(
      ({ disk, child }) => [disk.rdb.snapshot.populatedKeys, disk.aof.base.populatedKeys, child],
    );
    expect(files).toEqual(ALL.map(() => [KEYS, KEYS, null]));
  });

  test.each([{ redis: ['save ""'] }, { settings: { settle: '0s' } }])(
    'the master has no snapshot with %j',
    (fields) => {
      expect(serversAt(0, fields)[0].disk.rdb).toBeNull();
    },
  );

  test('under a load the backlog is full, and the seed picks the ages within the configured bounds', () => {
    const redis = ['appendonly yes', 'auto-aof-rewrite-percentage 50', 'save 300 1', 'repl-backlog-size 90m'];
    const servers = [1, 2, 3].flatMap((seed) =>
      serversAt(-2_000_000, { redis, settings: { load: '1m/s' } }, seed),
    );
    for (const { backlog } of servers) expect(backlog.histlen).toBeGreaterThanOrEqual(90 * MB);
    for (const [sizes, maxMb] of [
      [servers.map(({ disk }) => disk.aof.commandBytes), 1000],
      [servers.map(({ disk, offset }) => offset - disk.rdb.repl.offset), 321],
    ]) {
      expect(new Set(sizes).size).toBe(9);
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(20 * MB);
      expect(Math.max(...sizes)).toBeLessThanOrEqual(maxMb * MB);
    }
  });

  test.each([
    ['appendonly no', 22, 83],
    ['appendonly yes', 0, 0],
  ])(
    'a restart of the master with %s keeps the data, and loses %i to %i s of the load',
    (line, minSec, maxSec) => {
      const timeline = [{ at: '0s', crash: 'r1', for: '1s' }];
      const run = simulateTimeline(
        plan({ redis: [line], settings: { load: '1m/s' }, timeline, durationS: 40 }),
      );
      expect(eventsNamed(run, 'loaded', 'r1')[0].t).toBeGreaterThan(11_000);
      expect(finalViewOf(run, 'r1').keys).toBeGreaterThan(KEYS);
      expect(run.load[0].lostSeconds).toBeGreaterThanOrEqual(minSec);
      expect(run.load[0].lostSeconds).toBeLessThanOrEqual(maxSec);
    },
  );
});

describe('R-RDB-2: the old snapshot stays until the new one is complete', () => {
  const command = (...words) => ({ at: '5s', command: ['r1', ...words] });
  const crashAt = (at) => ({ at, crash: 'r1', for: '1s' });
  const run = (...timeline) => simulateTimeline(plan({ timeline, durationS: 60 }));

  test.each(['SAVE', 'BGSAVE', 'SHUTDOWN'])('%s', (name) => {
    const [cut, complete] = ['20s', '26s'].map((at) =>
      run({ at: '1s', command: ['r1', 'SET', 'k', 'v'] }, command(name), crashAt(at), {
        at: '59s',
        command: ['r1', 'EXISTS', 'k'],
      }),
    );
    expect([cut, complete].map(({ actions }) => actions.at(-1).reply)).toEqual([0, 1]);
    expect([...eventsNamed(cut, 'saved-rdb', 'r1'), ...eventsNamed(cut, 'exited')]).toEqual([]);
  });

  test('SAVE replies at its end, which a pause delays', () => {
    const paused = run(command('SAVE'), { at: '10s', pause: 'r1', for: '7s' });
    expect(eventsNamed(paused, 'saved-rdb', 'r1')[0].t).toBeCloseTo(32_000, -3);
    const replyAfter = (...timeline) =>
      simulateTimeline(plan({ settings: { savingSpeed: '4g/s' }, timeline, durationS: 7 })).actions[0].reply;
    expect([replyAfter(command('SAVE')), replyAfter(command('SAVE'), crashAt('5300ms'))]).toEqual([
      'OK',
      null,
    ]);
  });

  test('a start waits for the SIGKILL after the grace period, unless a crash follows it', () => {
    const stop = { at: '5s', stop: 'r1', for: '2s' };
    const stopped = run(stop);
    expect(eventsNamed(stopped, 'loading', 'r1')[0].t).toBeCloseTo(15_000, -3);
    expect(stopped.clients[0].lost.count).toBeGreaterThan(10);
    expect(finalViewOf(run(stop, { at: '9s', crash: 'r1' }), 'r1')).toHaveProperty('down');
  });
});
