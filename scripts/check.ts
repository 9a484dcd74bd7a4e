/** Regenerates the table of lint rules in docs/check.md: `npx tsx scripts/check.ts`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { withLintRulesTable } from './check/lintRulesTable.ts';

const PAGE = 'docs/check.md';
writeFileSync(PAGE, withLintRulesTable(readFileSync(PAGE, 'utf8')));
