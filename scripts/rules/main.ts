/**
 * `npm run rules`: lists the files that implement each protocol rule and the tests that cover it. Exits with
 * 1 if either is missing.
 */
import { fileURLToPath } from 'node:url';
import { ruleCoverage } from './coverage.ts';
import { renderCoverage } from './coverageTable.ts';

const coverage = ruleCoverage(fileURLToPath(new URL('../..', import.meta.url)));
process.stdout.write(`${renderCoverage(coverage)}\n`);
process.exitCode = coverage.problems.length > 0 ? 1 : 0;
