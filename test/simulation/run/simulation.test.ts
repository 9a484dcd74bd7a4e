/** Tests the `Simulation` API on the example deployment: 1 master, 2 replicas and 3 Sentinels. */
import { expect, test } from 'vitest';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const SECOND_US = 1_000_000;
const EXAMPLE = prepare('examples/redis-ha');
const WITHOUT_ACTIONS = { ...EXAMPLE, scenario: { ...EXAMPLE.scenario, timeline: [] } };
const KILL = { do: 'kill', target: ['@master'] } as const;

/** Adds a timeline entry to the scenario, as a scenario file would. */
const withEntry = (entry: TimelineEntry) => ({
  ...WITHOUT_ACTIONS,
  scenario: { ...WITHOUT_ACTIONS.scenario, timeline: [...WITHOUT_ACTIONS.scenario.timeline, entry] },
});
const documentOf = (prepared: typeof EXAMPLE, seed: number) => {
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  return simulation.document();
};

test('starts before time zero, runs to a given instant, and stops at the end', () => {
  const simulation = new Simulation(WITHOUT_ACTIONS, 3);
  expect(simulation.nowUs).toBeLessThan(0);
  simulation.runTo(5 * SECOND_US);
  expect(simulation.nowUs).toBe(5 * SECOND_US);
  simulation.runTo(3600 * SECOND_US);
  expect(simulation.nowUs).toBe(simulation.endUs);
  expect(simulation.step()).toBe(false);
});

test('stepping event by event gives the same result as running to the end', () => {
  const simulation = new Simulation(EXAMPLE, 3);
  let steps = 0;
  while (simulation.step()) steps++;
  expect(steps).toBeGreaterThan(1000);
  expect(simulation.document()).toEqual(documentOf(EXAMPLE, 3));
});

test('`look` returns the role of a server and the master that a sentinel reports', () => {
  const simulation = new Simulation(WITHOUT_ACTIONS, 3);
  simulation.runTo(SECOND_US);
  expect(simulation.look('redis-master')).toMatchObject([{ role: 'master', replicas: 2 }]);
  expect(simulation.look('redis-sentinel-1')).toMatchObject([{ master: 'redis-master', sentinels: 2 }]);
  simulation.do(KILL);
  expect(simulation.look('redis-master')).toEqual([{ node: 'redis-master', down: true }]);
});

test('bus subscribers receive simulation events, and `acting` and `acted` around each action', () => {
  const simulation = new Simulation(WITHOUT_ACTIONS, 3);
  const received: string[] = [];
  simulation.bus.on('announce', ({ event }) => received.push(event));
  simulation.bus.on('acting', () =>
    received.push(simulation.look('redis-master').some((view) => 'down' in view) ? 'down' : 'up'),
  );
  simulation.bus.on('acted', () =>
    received.push(simulation.look('redis-master').some((view) => 'down' in view) ? 'down' : 'up'),
  );
  simulation.runTo(SECOND_US);
  received.length = 0;
  simulation.do(KILL);
  expect(received).toEqual(['up', 'down']);
  simulation.runTo();
  expect(received).toContain('+switch-master');
});

test('`at` calls back before all other events of its instant', () => {
  const simulation = new Simulation(EXAMPLE, 3);
  const seen: [number, string | null][] = [];
  const look = () => {
    const [view] = simulation.look('redis-master');
    seen.push([simulation.nowUs, view !== undefined && 'role' in view ? view.role : null]);
  };
  simulation.at(-1, look);
  simulation.at(SECOND_US, look);
  simulation.runTo();
  expect(seen).toEqual([
    [-1, 'master'],
    [SECOND_US, null],
  ]);
});

test('actions from `do` and `add` join the scenario, so a replay with the same seed gives the same result', () => {
  const simulation = new Simulation(WITHOUT_ACTIONS, 3);
  simulation.runTo(2 * SECOND_US);
  simulation.add({ atUs: 40 * SECOND_US, verb: { do: 'start', target: ['redis-master'] } });
  simulation.runTo(4 * SECOND_US);
  simulation.do(KILL);
  simulation.do({ do: 'command', target: ['redis-sentinel-1'], words: ['PING'] });
  simulation.do({ do: 'pause', target: ['redis-sentinel-2'], forUs: 3 * SECOND_US });
  simulation.runTo();
  const document = simulation.document();
  expect(document.actions.map(({ do: action }) => action)).toEqual([
    'kill',
    'command',
    'pause',
    'resume',
    'start',
  ]);
  expect(document.actions[1]!.reply).toBe('PONG');
  expect(JSON.stringify(documentOf(simulation.prepared, 3))).toBe(JSON.stringify(document));
});

test('the same scenario, seed and instant give the same run result', () => {
  const original = new Simulation(EXAMPLE, 3);
  original.runTo(7 * SECOND_US);
  const document = original.document();
  original.runTo();
  const again = new Simulation(original.prepared, 3);
  again.runTo(7 * SECOND_US);
  expect(JSON.stringify(again.document())).toBe(JSON.stringify(document));
  const short = { ...EXAMPLE, scenario: { ...EXAMPLE.scenario, durationUs: 7 * SECOND_US } };
  expect(JSON.stringify(documentOf(short, 3))).toBe(JSON.stringify(document));
});

test('extra timeline entries change only the events after them', () => {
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

test('`add` rejects an entry in the past', () => {
  const simulation = new Simulation(WITHOUT_ACTIONS, 3);
  simulation.runTo(2 * SECOND_US);
  expect(() => simulation.add({ atUs: SECOND_US, verb: KILL })).toThrow('cannot add an action in the past');
});

test('a pause that would end before the preceding command completes still starts and ends', () => {
  const timeline: TimelineEntry[] = [
    { atUs: 0, verb: { do: 'command', target: ['redis-master'], words: ['PING'] } },
    { atUs: 0, verb: { do: 'pause', target: ['redis-master'], forUs: 100 } },
  ];
  const { actions, final } = documentOf(
    { ...WITHOUT_ACTIONS, scenario: { ...WITHOUT_ACTIONS.scenario, timeline } },
    3,
  );
  expect(actions.map(({ do: action }) => action)).toEqual(['command', 'pause', 'resume']);
  expect(final[0]).toMatchObject({ role: 'master' });
});
