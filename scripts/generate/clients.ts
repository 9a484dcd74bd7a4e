/**
 * Generates docs/reference/clients.md from simulations: `npx tsx scripts/generate/clients.ts`. With `--check` it exits with 1 if
 * the page is out of date.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { CONFIGURATIONS, DEFAULT_CONFIGURATIONS } from './clients/configurations.ts';
import { measureAll, measureClients } from './clients/measure.ts';
import {
  MIN_REPLICAS_FAULTS,
  MIN_REPLICAS_SETTING,
  type MinReplicasResults,
  pageText,
} from './clients/page.ts';

const PAGE = new URL('../../docs/reference/clients.md', import.meta.url);
/** From this heading on, the page is kept as it is. test/docs/waitingPage.slow.test.ts writes the table there. */
const KEPT_HEADING = '\n## Blocking clients and subscribers\n';

tuneV8ForManyRuns();
const minReplicasResults = Object.fromEntries(
  MIN_REPLICAS_FAULTS.map((fault) => [
    fault,
    measureClients(fault, DEFAULT_CONFIGURATIONS, [MIN_REPLICAS_SETTING]),
  ]),
) as MinReplicasResults;
const page = readFileSync(PAGE, 'utf8');
if (!page.includes(KEPT_HEADING)) throw new Error(`The page lacks "${KEPT_HEADING.trim()}"`);
const text =
  pageText(measureAll(CONFIGURATIONS), minReplicasResults) + page.slice(page.indexOf(KEPT_HEADING));

if (!process.argv.includes('--check')) {
  writeFileSync(PAGE, text);
} else if (page !== text) {
  process.stderr.write('docs/reference/clients.md is out of date: npx tsx scripts/generate/clients.ts\n');
  process.exitCode = 1;
}
