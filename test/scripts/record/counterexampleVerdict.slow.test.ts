import { expect, test } from 'vitest';
import { isCounterexample, verdictsOn } from '../../../scripts/record/counterexampleVerdict.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { parseScenario, simulate } from '../../../src/index.ts';
import { defineProperty } from '../../../src/properties.ts';

const scenarioOf = (pause, rest = '') =>
  parseScenario(
    `deployment: example:basic
property: belief
duration: 25s
clients: [{ name: app, discover: sentinel, write: 200ms }]
timeline: [{ at: 0s, pause: "@master", for: ${pause} }]
${rest}`,
    'saved.yaml',
  );

// Simulated runs stand for a recording with a failover and one without.
const recordings = ['8s', '2s'].map((pause) => simulate(prepareScenario(scenarioOf(pause)), 2).document);
const answersOf = (scenario, check?) =>
  recordings
    .map(verdictsOn(scenario, check && defineProperty({ name: 'belief', check })))
    .map(({ answer }) => answer);
const DECIDED = ['SAME FAILURE', 'NOT REPRODUCED'];
const UNKNOWN = ['CANNOT TELL', 'CANNOT TELL'];

test('the expectations of a counterexample decide', () => {
  expect(isCounterexample(scenarioOf('8s'))).toBe(true);
  expect(answersOf(scenarioOf('8s', 'expect: [{ failover: false }]'))).toEqual(DECIDED);
});

test.each([
  ['the summary', ({ atEnd, assert }) => atEnd(({ summary }) => assert(summary.failovers === 0))],
  ['events', ({ on, assert }) => on('+switch-master', ({ from }) => assert(from !== 'redis-1'))],
  ['a deadline', ({ on, at, nowMs, fail }) => on('+odown', () => at(nowMs() + 1000, () => fail('late')))],
  ['expect', ({ on }) => on('+odown', ({ reports }) => expect(reports).toBe(0))],
])('a check of %s is evaluated on the recording', (_, check) => {
  expect(answersOf(scenarioOf('8s'), check)).toEqual(DECIDED);
});

test.each([
  [
    'the state of a node',
    ({ on, run, assert }) => on('+odown', () => assert(run.server('redis-2').offset === 0)),
  ],
  ['an event that no log has', ({ on, fail }) => on('writes-refused', () => fail('refused'))],
])('a check of %s cannot be told', (_, check) => {
  expect(answersOf(scenarioOf('8s'), check)).toEqual(UNKNOWN);
});

test('without the check, the outcomes are compared', () => {
  expect(answersOf(scenarioOf('8s'))).toEqual(DECIDED);
  expect(answersOf(scenarioOf('10ms'))).toEqual(UNKNOWN);
});

test('an entry that waits counts with its recorded time, and an event that did not come is named', () => {
  const waiting = (pause) =>
    parseScenario(
      `deployment: example:basic
duration: 30s
timeline: [{ at: 0s, pause: sentinel-1, for: 3s }, { at: 0s, pause: "@master", for: ${pause}, after: +tilt }]
expect: [{ failover: false }]`,
      'saved.yaml',
    );
  const verdictOn = verdictsOn(waiting('9s'), undefined);
  expect(verdictOn(simulate(prepareScenario(waiting('1s')), 2).document).answer).toBe('NOT REPRODUCED');
  expect(verdictOn(recordings[1])).toEqual({
    answer: 'CANNOT TELL',
    reason: expect.stringContaining('no node logged +tilt'),
  });
});
