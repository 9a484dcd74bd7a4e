import { expect, test } from 'vitest';
import { faultsMeantBy, listAlertFaults } from '../../src/addons/alerts/faults.ts';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import { readFaults } from '../../src/commands/explore/shared/readFaults.ts';
import { FAULT_BY_WORD } from '../../src/domain/scenario/faultTable.ts';
import { withOnlyFaults } from '../../src/load/faultOptions.ts';
import { prepare } from '../../src/load/prepare.ts';
import { readYaml } from '../../src/util/parsing/yamlTree.ts';

// Only pods can have every fault.
const pods = prepare('example:kubernetes');
const alertFaults = listAlertFaults(pods.scenario.deployment, 1);

function ratesOf(yaml) {
  const problems = [];
  const { podFaults } = readFaults(readYaml(yaml, 'rates.yaml', problems), problems);
  expect(problems).toEqual([]);
  return podFaults.filter(({ basis }) => basis === 'yours');
}

test.each([...FAULT_BY_WORD])('every option takes %s', (word, { action, kinds, alerts, does }) => {
  expect(withOnlyFaults(pods.scenario, [`${word} @master`]).timeline[0].verb.do).toBe(action);
  const { space } = buildSearchPlan({ faults: word, property: [], require: [], seed: 1 }, pods);
  expect([word, ...kinds]).toContain(space.kinds[0]);
  expect(
    faultsMeantBy(
      word,
      alertFaults.filter(({ isHarmless }) => !isHarmless),
    ).map(({ name }) => name),
  ).toEqual(alerts);
  expect(ratesOf(`${word}: 3`).reduce((sum, { perYear }) => sum + perYear, 0)).toBeCloseTo(3);
  expect(ratesOf(`own: { does: ${word}, perYear: 1, length: 5s }`)).toMatchObject([{ mishap: does }]);
});

test('in a file of rates, down stands for both failures of a host, and reboot for one', () => {
  expect(ratesOf('down: 3').map(({ name }) => name)).toEqual(['reboot', 'lost']);
  expect(ratesOf('reboot: 3').map(({ name }) => name)).toEqual(['reboot']);
});

test('a fault between two sides defaults to all other nodes', () => {
  const [{ verb }] = prepare('example:basic', { fault: ['link-down redis-1,@sentinels'] }).scenario.timeline;
  expect(verb.groups[1]).toEqual(['redis-2', 'redis-3']);
});
