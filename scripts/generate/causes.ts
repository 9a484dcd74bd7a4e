/** Regenerates the tables of known causes in docs/reference/causes.md: `npx tsx scripts/generate/causes.ts`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { withCausesTable } from './causes/causesTable.ts';

const PAGE = 'docs/reference/causes.md';
writeFileSync(PAGE, withCausesTable(readFileSync(PAGE, 'utf8')));
