/** The laws of a diagnosis, over the small incidents. */
import { expect, test } from 'vitest';
import { shareOf } from '../../support/share.ts';
import { LAWS, observe } from './laws.ts';
import { argsOf, SMALL_INCIDENTS } from './smallIncidents.ts';

async function violationsOf(incident) {
  const observed = observe(argsOf(incident));
  const results = {};
  for (const [name, law] of Object.entries(LAWS)) results[name] = await law(observed);
  return results;
}

test.each(shareOf(SMALL_INCIDENTS, 61))('$name', async (incident) => {
  expect(Object.values(await violationsOf(incident)).flatMap((each) => each ?? [])).toEqual([]);
});

test('a replica that misses the failover exercises every law', async () => {
  const results = await violationsOf({
    config: 'min-replicas',
    faults: ['crash r3 for 14s', 'crash r1 at 2s'],
  });
  expect(Object.values(results)).toEqual(Object.keys(LAWS).map(() => []));
});
