/**
 * Generates docs/clients.md from simulations: `npx tsx scripts/clients.ts`. With `--check` it exits with 1 if
 * the page is out of date.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { CONFIGURATIONS, PLAIN } from './clients/configurations.ts';
import { measure, measureAll } from './clients/measure.ts';
import { GUARD, GUARDED, type Guarded, pageText } from './clients/page.ts';

const PAGE = new URL('../docs/clients.md', import.meta.url);

const minReplicasResults = Object.fromEntries(
  GUARDED.map((fault) => [fault, measure(fault, PLAIN, [GUARD])]),
) as Guarded;
const text = pageText(measureAll(CONFIGURATIONS), minReplicasResults);

if (!process.argv.includes('--check')) {
  writeFileSync(PAGE, text);
} else if (readFileSync(PAGE, 'utf8') !== text) {
  process.stderr.write('docs/clients.md is out of date: npx tsx scripts/clients.ts\n');
  process.exitCode = 1;
}
