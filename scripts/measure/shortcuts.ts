/** Lists what the shortcuts of an analysis change: `npx tsx scripts/measure/shortcuts.ts test|turns|survive|waits|alerts <deployment>...` */

import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { prepare } from '../../src/load/prepare.ts';
import { InputError } from '../../src/util/parsing/diagnostic.ts';
import {
  compareAlerts,
  compareSurvive,
  compareTest,
  compareTurns,
  compareWaits,
} from './shortcuts/differences.ts';

const [analysis = '', ...paths] = process.argv.slice(2);
const compare = {
  test: compareTest,
  turns: compareTurns,
  waits: compareWaits,
  survive: compareSurvive,
  alerts: compareAlerts,
}[analysis];
if (compare === undefined)
  throw new Error('expected test, turns, survive, waits or alerts, and then deployments');

tuneV8ForManyRuns();
for (const path of paths) {
  try {
    const { differences, share } = await compare(prepare(path));
    const head = `${path}: ${differences.length} differences, ${Math.round(100 * share)} % of the work`;
    process.stdout.write(`${[head, ...differences].join('\n  ')}\n`);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    process.stdout.write(`${path}: refused\n`);
  }
}
