/** The reference prints the preconditions that a property declares, so a check must ask no other. */
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { catalogue, evaluateRun, runOf } from '../../src/properties.ts';

test('each property asks only the preconditions that it declares', () => {
  const spies = [...new Set(catalogue.flatMap(({ preconditions = [] }) => preconditions))].flatMap((each) =>
    ['holds', 'sinceMs'].filter((key) => key in each).map((key) => ({ each, spy: vi.spyOn(each, key) })),
  );
  const cluster = defineCluster({ downAfter: '1s', failoverTimeout: '3s' });
  const runs = fc.sample(runOf(cluster, { minFaults: 4, durationMs: 20_000 }), { seed: 1, numRuns: 3 });
  const undeclared = catalogue.flatMap((property) => {
    vi.clearAllMocks();
    for (const { prepared, seed } of runs) evaluateRun(prepared, seed, [property]);
    const asked = spies.filter(({ spy }) => spy.mock.calls.length > 0).map(({ each }) => each);
    expect(asked.length > 0 || !property.assumptions.some((text) => text.includes('can follow'))).toBe(true);
    return asked
      .filter((each) => !property.preconditions?.includes(each))
      .map(({ name }) => `${property.name}: ${name}`);
  });
  vi.restoreAllMocks();
  expect(undeclared).toEqual([]);
});
