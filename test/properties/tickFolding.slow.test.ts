import fc from 'fast-check';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { shortRunOf } from '../support/shortRuns.ts';

const { deployment } = prepare('examples/redis-ha').scenario;

test('1 master, 2 replicas, 3 sentinels: skipping idle ticks gives the same run as simulating every tick, under random faults', () => {
  fc.assert(
    fc.property(shortRunOf(deployment), ({ prepared, seed }) => {
      const folded = simulate(prepared, seed, { literalTicks: false });
      const literal = simulate(prepared, seed, { literalTicks: true });
      expect(folded.document).toEqual(literal.document);
      expect(folded.handledEvents).toBeLessThan(literal.handledEvents);
    }),
    { numRuns: 100 },
  );
});
