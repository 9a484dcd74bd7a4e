import { expect, test } from 'vitest';
import { outcomesDiffer, sampleRuns } from '../../../src/experiment/runner/sampleRuns.ts';

async function seedsOf(groups, sizeFor, simulate = async (runs) => runs) {
  const samples = await sampleRuns(groups, { seeds: 4, pilotSeeds: 2, sizeFor, simulate });
  return [...samples.values()].map((runs) => runs.map(({ seedIndex }) => seedIndex).join(''));
}

test.each([
  ['pilot', ['01', '0', '1', '2']],
  ['shared', ['0123', '03', '1', '2']],
  ['full', ['0123', '0123', '0123', '0123']],
])('a %s sample runs every fault', async (size, expected) => {
  expect(await seedsOf([['a'], ['b', 'c', 'd']], () => size)).toEqual(expected);
});

test('mirror images that end differently get every seed, and no run is repeated', async () => {
  const simulated = [];
  const sizeFor = (runs) => (outcomesDiffer(runs, ({ fault }) => String(fault === 'd')) ? 'full' : 'pilot');
  const simulate = async (runs) => {
    simulated.push(...runs);
    return runs;
  };
  expect(await seedsOf([[...'ab'], [...'cd']], sizeFor, simulate)).toEqual(['0', '1', '0123', '0123']);
  expect(simulated).toHaveLength(10);
});

test('an interrupted sample ends with the runs so far', async () => {
  expect(
    await seedsOf(
      [['a'], ['b']],
      () => 'full',
      async (runs) => runs.slice(0, 3),
    ),
  ).toEqual(['01', '0']);
});
