import { expect, test } from 'vitest';
import { buildSearchPlan } from '../../../src/cli/testPlan.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { generateRun } from '../../../src/verdict/search/generateRuns.ts';

test.each([
  [3, true],
  [4, false],
])('with a quorum of %i of 3, random faults include SENTINEL SET: %s', (quorum, expected) => {
  const prepared = prepare('examples/basic', { change: [{ name: 'quorum', value: String(quorum) }] });
  const plan = buildSearchPlan(
    { property: [], require: [], seed: 1, faults: 'set,save', maxFaults: 5 },
    prepared,
  );
  const timelines = [0, 1, 2, 3, 4].map((index) => generateRun(plan, index).prepared.scenario.timeline);
  expect(JSON.stringify(timelines).includes('"SENTINEL","SET"')).toBe(expected);
});
