/**
 * Stryker configuration. Mutates a sample of models/: every 40th line, counted across the files in path
 * order. This leaves out mutants that span several lines. Each mutant runs against the model tests that
 * cover it, and against a few property runs. Change OFFSET for a different sample.
 */
import { readdirSync, readFileSync } from 'node:fs';

const SAMPLE_INTERVAL = 40;
const OFFSET = 39;

/** The sampled lines, in Stryker's `file:line-line` range format. */
function sampledLines() {
  const files = readdirSync('models', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => `models/${name.replaceAll('\\', '/')}`)
    .sort();
  const lines = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .trimEnd()
      .split('\n')
      .map((_, index) => `${file}:${index + 1}-${index + 1}`),
  );
  return lines.filter((_, index) => index % SAMPLE_INTERVAL === OFFSET);
}

export default {
  testRunner: 'vitest',
  vitest: { configFile: 'scripts/mutants/stryker/vitest.config.ts', related: false },
  coverageAnalysis: 'perTest',
  concurrency: 1,
  mutate: sampledLines(),
  reporters: ['progress-append-only', 'clear-text', 'json'],
  jsonReporter: { fileName: 'node_modules/.cache/stryker/report.json' },
  clearTextReporter: { allowColor: false, logTests: false, reportTests: false },
  tempDirName: 'node_modules/.cache/stryker/sandbox',
  incremental: false,
  timeoutMS: 30_000,
  thresholds: { high: 95, low: 85, break: 85 },
};
