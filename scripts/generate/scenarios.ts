/** Regenerates the tables in docs/reference/scenarios.md: `npx tsx scripts/generate/scenarios.ts`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { withScenarioTables } from './scenarios/referenceTables.ts';

const PAGE = 'docs/reference/scenarios.md';
writeFileSync(PAGE, withScenarioTables(readFileSync(PAGE, 'utf8')));
