/** Regenerates the table of lint rules in docs/reference/lint-rules.md: `npx tsx scripts/generate/check.ts`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { withLintRulesTable } from './check/lintRulesTable.ts';

const PAGE = 'docs/reference/lint-rules.md';
writeFileSync(PAGE, withLintRulesTable(readFileSync(PAGE, 'utf8')));
