/** Test helper that checks the property catalogue on random runs. */
import fc from 'fast-check';
import { expect } from 'vitest';
import { checkRun } from '../../properties/runner/checkRun.ts';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import type { ArbitraryRun } from '../../src/experiment/arbitraries/printableRun.ts';

const properties = catalogue.filter(({ holds }) => holds);

/**
 * Asserts that no property is violated, prints the simulation speed, and returns the number of runs that
 * exercised each property.
 */
export function countWitnesses(
  runs: fc.Arbitrary<ArbitraryRun>,
  numRuns: number,
): ReadonlyMap<string, number> {
  const counts = new Map(properties.map(({ name }) => [name, 0]));
  let simulatedMs = 0;
  const before = process.cpuUsage();
  fc.assert(
    fc.property(runs, ({ prepared, seed }) => {
      const run = checkRun(prepared, seed, properties);
      simulatedMs += run.simulatedMs;
      for (const { property, verdict } of run.judgements) {
        expect(verdict.violation, property.name).toBeNull();
        if (verdict.witnessed) counts.set(property.name, counts.get(property.name)! + 1);
      }
    }),
    { numRuns },
  );
  const { user, system } = process.cpuUsage(before);
  const speed = Math.round((simulatedMs / 60_000) * (1e6 / (user + system)));
  process.stdout.write(`${numRuns} runs, ${speed} minutes of cluster time a second and core\n`);
  return counts;
}
