/**
 * Saves a counterexample of each false belief, for `npm run record -- FILE --properties scripts/record/falseBeliefs.ts`.
 * Usage: `npx tsx scripts/verify/falseBeliefs.ts FOLDER [SEED]`
 */

import { defineCluster } from '../../src/index.ts';
import { assertProperty, runOf } from '../../src/properties.ts';
import { falseBeliefs } from '../record/falseBeliefs.ts';
import { isRecordableNetwork } from '../record/unrecordable.ts';

const [out = 'found', seed = '1'] = process.argv.slice(2);

for (const belief of falseBeliefs) {
  const runs = runOf(defineCluster(), belief.faults).filter(({ prepared }) =>
    isRecordableNetwork(prepared.scenario),
  );
  try {
    assertProperty(belief, runs, { seed: Number(seed), numRuns: 1000, out });
    process.stdout.write(`${belief.name}: no counterexample\n`);
    process.exitCode = 1;
  } catch (error) {
    process.stdout.write(`${(error as Error).message.split('\n').slice(0, 2).join('\n  ')}\n`);
  }
}
