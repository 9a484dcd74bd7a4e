import { expect, test } from 'vitest';
import { defineCluster, parseScenario, simulate } from '../../../src/index.ts';
import { applyChanges } from '../../../src/lab/changedRun.ts';
import { withEventTimes } from '../../../src/simulation/run/simulation.ts';
import { unfinishedPartOf } from '../../../src/simulation/run/unfinishedTimeline.ts';

const prepared = (...entries) => ({
  scenario: parseScenario(
    `deployment: example:basic\nduration: 20s\ntimeline: [${entries.map((entry) => `{ ${entry} }`)}]`,
    'run.yaml',
  ),
  isDeployment: false,
  path: 'run.yaml',
});

test.each([1, 2, 3])('with seed %i, an entry follows its event and hits the selected replica', (seed) => {
  const run = prepared(
    'at: 0s, crash: "@master"',
    'at: 0s, pause: "@selected", for: 2s, after: +selected-slave, delay: 10ms',
  );
  const { actions, events, failovers } = simulate(run, seed).document;
  const selectedAt = events.find(({ event }) => event === '+selected-slave').t;
  expect(actions.slice(1)).toMatchObject([
    { do: 'pause', args: [failovers[0].to], t: expect.closeTo(selectedAt + 10, 1) },
    { do: 'resume', args: [failovers[0].to], t: expect.closeTo(selectedAt + 2010, 1) },
  ]);
});

test('an entry whose event never comes does nothing, and the run counts as cut short', () => {
  const run = prepared('at: 0s, crash: redis-2, after: +odown');
  const { document } = simulate(run, 1);
  expect(document.actions).toEqual([]);
  expect(unfinishedPartOf(document, withEventTimes(run, 1).scenario)).toBe(
    'while an action still waits for +odown',
  );
});

test('an unknown event, a delay without one, and an injected entry that waits are refused', () => {
  expect(() => prepared('at: 0s, crash: redis-2, after: +odwn')).toThrow('unknown event +odwn');
  expect(() => prepared('at: 0s, crash: redis-2, delay: 1s')).toThrow('delay counts from an event');
  expect(() => defineCluster().start().inject({ crash: 'redis-2', after: '+odown' })).toThrow(
    'only the timeline of a scenario file',
  );
});

test('heal: all ends a partition at the one event that it waits for', () => {
  const run = prepared('at: 0s, partition: redis-1', 'at: 0s, heal: all, after: +promoted-slave');
  const { actions, failovers } = simulate(run, 1).document;
  const t = expect.closeTo(failovers[0].promotedAt, 1);
  expect(actions.slice(1)).toMatchObject([
    { do: 'heal', t },
    { do: 'rejoin', t },
  ]);
});

test('a lab parameter keeps the event that an entry waits for', () => {
  const run = prepared('at: 0s, crash: redis-2, after: +odown');
  const { scenario } = applyChanges(run, [{ kind: 'value', dial: 'clock-jump', value: 500 }]);
  expect(scenario.timeline).toEqual(run.scenario.timeline);
});
