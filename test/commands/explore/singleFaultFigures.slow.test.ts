import { expect, test } from 'vitest';
import { studyOf } from '../../../src/commands/explore/defineStudy.ts';
import { measureSingleFaults } from '../../../src/commands/explore/yearly/singleFaultFigures.ts';
import { possibleTargetsOf } from '../../../src/experiment/faults/studyInjections.ts';

const figuresWith = (name: string, value: string | number) =>
  measureSingleFaults(studyOf('example:basic', { vary: { [name]: [value] } }).variants[0]!.scenario, 1);

test('the longest pause without a failover is down-after plus less than a ping period', () => {
  const { longestPauseMs } = figuresWith('down-after-milliseconds', '2s');
  expect(longestPauseMs).toBeGreaterThanOrEqual(2000);
  expect(longestPauseMs).toBeLessThan(3000);
});

test('without a reachable quorum, nothing fails over and nothing is lost', () => {
  expect(figuresWith('quorum', 4)).toMatchObject({ longestPauseMs: null, partitionLostWrites: 0 });
});

test('a partitioned master loses 10 writes a second until min-replicas-to-write stops it', () => {
  expect(figuresWith('min-replicas-to-write', 0).partitionLostWrites).toBeGreaterThanOrEqual(600);
  expect(figuresWith('min-replicas-max-lag', 3).partitionLostWrites).toBeLessThanOrEqual(50);
});

test('a zone outage hits a whole site', () => {
  const { faults, variants } = studyOf('example:basic', { vary: { sites: [2, 3] } });
  const zone = faults.find(({ name }) => name === 'zone')!;
  expect(
    variants.map(({ scenario }) => possibleTargetsOf(zone, 'master', scenario.deployment).flat(2).length),
  ).toEqual([4, 2, 2]);
});
