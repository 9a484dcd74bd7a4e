/**
 * Regenerates the table that compares alert rule collections in docs/alerts.md: `npx tsx scripts/generate/alerts.ts
 * 'Awesome=path/to/rules.yml' …`. Pass third-party collections as arguments; the project's own two are always
 * appended.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { withCollectionsTable } from './alerts/comparisonTable.ts';
import { evaluateCollections } from './alerts/evaluateCollections.ts';

const PAGE = 'docs/alerts.md';
const RUNS = 20;
const OWN_COLLECTIONS = [
  '[six-triggers.yml](../examples/alerts/six-triggers.yml)=examples/alerts/six-triggers.yml',
  '[redis-sentinel.yml](../examples/alerts/redis-sentinel.yml)=examples/alerts/redis-sentinel.yml',
];

const collections = evaluateCollections([...process.argv.slice(2), ...OWN_COLLECTIONS], RUNS);
writeFileSync(PAGE, withCollectionsTable(readFileSync(PAGE, 'utf8'), collections));
