/** What a play can do, on the example deployment: 1 master, 2 replicas, 3 sentinels. */
import { expect, test } from 'vitest';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const SECOND_US = 1_000_000;
const EXAMPLE = prepare('examples/redis-ha');
const QUIET = { ...EXAMPLE, scenario: { ...EXAMPLE.scenario, timeline: [] } };
const KILL = { do: 'kill', target: ['@master'] } as const;

/** The same as a file would have it. */
const withEntry = (entry: TimelineEntry) => ({
  ...QUIET,
  scenario: { ...QUIET.scenario, timeline: [...QUIET.scenario.timeline, entry] },
});
const documentOf = (prepared: typeof EXAMPLE, seed: number) => {
  const play = new Simulation(prepared, seed);
  play.runTo();
  return play.document();
};

test('it stands before time zero, runs to an instant and to the end, and no further', () => {
  const play = new Simulation(QUIET, 3);
  expect(play.nowUs).toBeLessThan(0);
  play.runTo(5 * SECOND_US);
  expect(play.nowUs).toBe(5 * SECOND_US);
  play.runTo(3600 * SECOND_US);
  expect(play.nowUs).toBe(play.endUs);
  expect(play.step()).toBe(false);
});

test('event by event it comes to the same end', () => {
  const play = new Simulation(EXAMPLE, 3);
  let steps = 0;
  while (play.step()) steps++;
  expect(steps).toBeGreaterThan(1000);
  expect(play.document()).toEqual(documentOf(EXAMPLE, 3));
});

test('any node can be looked at: a server says its role, a sentinel whom it takes for the master', () => {
  const play = new Simulation(QUIET, 3);
  play.runTo(SECOND_US);
  expect(play.look('redis-master')).toMatchObject([{ role: 'master', replicas: 2 }]);
  expect(play.look('redis-sentinel-1')).toMatchObject([{ master: 'redis-master', sentinels: 2 }]);
  play.do(KILL);
  expect(play.look('redis-master')).toEqual([{ node: 'redis-master', down: true }]);
});

test('who subscribes hears every announcement, and when somebody acts', () => {
  const play = new Simulation(QUIET, 3);
  const heard: string[] = [];
  play.bus.on('announce', ({ event }) => heard.push(event));
  play.bus.on('acting', () =>
    heard.push(play.look('redis-master').some((view) => 'down' in view) ? 'down' : 'up'),
  );
  play.bus.on('acted', () =>
    heard.push(play.look('redis-master').some((view) => 'down' in view) ? 'down' : 'up'),
  );
  play.runTo(SECOND_US);
  heard.length = 0;
  play.do(KILL);
  expect(heard).toEqual(['up', 'down']);
  play.runTo();
  expect(heard).toContain('+switch-master');
});

test('`at` is called before everything else of its instant', () => {
  const play = new Simulation(EXAMPLE, 3);
  const seen: [number, string | null][] = [];
  const look = () => {
    const [view] = play.look('redis-master');
    seen.push([play.nowUs, view !== undefined && 'role' in view ? view.role : null]);
  };
  play.at(-1, look);
  play.at(SECOND_US, look);
  play.runTo();
  expect(seen).toEqual([
    [-1, 'master'],
    [SECOND_US, null],
  ]);
});

test('what is done now or put at a later time is part of the scenario: played again from its seed, the document is the same', () => {
  const play = new Simulation(QUIET, 3);
  play.runTo(2 * SECOND_US);
  play.add({ atUs: 40 * SECOND_US, verb: { do: 'start', target: ['redis-master'] } });
  play.runTo(4 * SECOND_US);
  play.do(KILL);
  play.do({ do: 'command', target: ['redis-sentinel-1'], words: ['PING'] });
  play.do({ do: 'pause', target: ['redis-sentinel-2'], forUs: 3 * SECOND_US });
  play.runTo();
  const document = play.document();
  expect(document.actions.map(({ do: verb }) => verb)).toEqual([
    'kill',
    'command',
    'pause',
    'resume',
    'start',
  ]);
  expect(document.actions[1]!.reply).toBe('PONG');
  expect(JSON.stringify(documentOf(play.prepared, 3))).toBe(JSON.stringify(document));
});

test('a place in time is a scenario, a seed and an instant: whoever goes there again finds the same', () => {
  const there = new Simulation(EXAMPLE, 3);
  there.runTo(7 * SECOND_US);
  const document = there.document();
  there.runTo();
  const again = new Simulation(there.prepared, 3);
  again.runTo(7 * SECOND_US);
  expect(JSON.stringify(again.document())).toBe(JSON.stringify(document));
  const short = { ...EXAMPLE, scenario: { ...EXAMPLE.scenario, durationUs: 7 * SECOND_US } };
  expect(JSON.stringify(documentOf(short, 3))).toBe(JSON.stringify(document));
});

test('another future is one more entry, and leaves the past alone', () => {
  const early: TimelineEntry = { atUs: 0, verb: { do: 'pause', target: ['redis-master'], forUs: SECOND_US } };
  const asked: TimelineEntry = {
    atUs: 20 * SECOND_US,
    verb: { do: 'command', target: ['redis-sentinel-1'], words: ['PING'] },
  };
  const late: TimelineEntry = { atUs: 20 * SECOND_US, verb: KILL };
  const past = withEntry(early);
  const fork = { ...past, scenario: { ...past.scenario, timeline: [early, asked, late] } };
  const [one, other] = [documentOf(past, 3), documentOf(fork, 3)];
  const before = ({ t }: { t: number }) => t < 20_000;
  expect(other.events.filter(before)).toEqual(one.events.filter(before));
  expect(one.failovers).toEqual([]);
  expect(other.failovers).toHaveLength(1);
});

test('the past cannot be changed in place', () => {
  const play = new Simulation(QUIET, 3);
  play.runTo(2 * SECOND_US);
  expect(() => play.add({ atUs: SECOND_US, verb: KILL })).toThrow('the past is changed by playing it again');
});

test('a pause that is over before the command ahead of it is through: it takes effect, and ends', () => {
  const timeline: TimelineEntry[] = [
    { atUs: 0, verb: { do: 'command', target: ['redis-master'], words: ['PING'] } },
    { atUs: 0, verb: { do: 'pause', target: ['redis-master'], forUs: 100 } },
  ];
  const { actions, final } = documentOf({ ...QUIET, scenario: { ...QUIET.scenario, timeline } }, 3);
  expect(actions.map(({ do: verb }) => verb)).toEqual(['command', 'pause', 'resume']);
  expect(final[0]).toMatchObject({ role: 'master' });
});
