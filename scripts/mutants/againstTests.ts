/**
 * Finds a test that catches a mutant which no property catches. Runs the most likely tests first and the
 * slowest last.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ruleCoverage } from '../rules/coverage.ts';
import { ROOT } from './applyMutant.ts';
import type { Mutant } from './mutant.ts';
import { NEVER_ENDS } from './outcome.ts';

const VITEST = `${ROOT}node_modules/vitest/vitest.mjs`;
const CONFIG = 'scripts/mutants/vitest.config.ts';
/** Timeout for one stage. A stage takes at most a minute on an idle machine. */
const STAGE_TIMEOUT_MS = 900_000;

const testsByRule = new Map(ruleCoverage(ROOT).rows.map(({ id, tests }) => [id, tests]));

/**
 * Integration tests, run after the mutated folder's own tests. Excludes tests that start a separate,
 * unmutated copy of the models.
 */
const INTEGRATION_TESTS = [
  'test/conformance/redis-suite',
  'test/engine',
  ...['evaluateExpectations', 'worldFork', 'actionDelays', 'lostWrites', 'timelineActions'].map(
    (name) => `test/simulation/run/${name}`,
  ),
  'test/examples/scenarios',
  'test/examples/surprises',
  'test/properties/tickFolding.slow.test.ts',
];
const SLOW_TESTS = ['test/commands/run/report', 'test/explain', 'test/conformance'];

/**
 * Test paths for each of four stages: the tests that name the mutant's rule or are named after the mutated
 * file; all tests of that file's folder; integration tests; slow tests.
 */
function stagesFor({ file, rule }: Mutant): string[][] {
  const folder = `test/models/${file.split('/')[1]}`;
  const mirrored = `${folder}/${basename(file, '.ts')}.test.ts`;
  const relatedTests = [mirrored, ...(testsByRule.get(rule) ?? [])].filter(
    (path) => path.startsWith(`${folder}/`) && existsSync(`${ROOT}${path}`),
  );
  return [[...new Set(relatedTests)], [folder], INTEGRATION_TESTS, SLOW_TESTS].filter(
    ({ length }) => length > 0,
  );
}

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly { readonly status: string; readonly fullName: string }[];
  }[];
}

/** The first failure in a Vitest report, as `file › title`. Null if there is none. */
function firstFailure({ testResults }: VitestReport): string | null {
  for (const { name, message, assertionResults } of testResults) {
    const file = name.replace(ROOT, '');
    const failed = assertionResults.find(({ status }) => status === 'failed');
    if (failed !== undefined) return `${file} › ${failed.fullName}`;
    if (assertionResults.length === 0 && message !== '') return `${file} › (does not load)`;
  }
  return null;
}

/** Runs these test files with the mutant applied and returns the first failure. Null if all pass. */
async function runTests(files: readonly string[], mutant: Mutant): Promise<string | null> {
  const folder = mkdtempSync(join(tmpdir(), 'mutant-'));
  const outputFile = join(folder, 'report.json');
  const args = ['run', '--config', CONFIG, '--bail', '1', '--reporter', 'json', '--outputFile', outputFile];
  const child = spawn(process.execPath, [VITEST, ...args, ...files], {
    cwd: ROOT,
    env: { ...process.env, MUTANT: mutant.id, SHARE: 'all' },
    stdio: 'ignore',
  });
  let finishedInTime = true;
  const timer = setTimeout(() => {
    finishedInTime = false;
    child.kill('SIGKILL');
  }, STAGE_TIMEOUT_MS);
  const status = await new Promise<number | null>((resolve) => child.on('close', resolve));
  clearTimeout(timer);
  const report = existsSync(outputFile)
    ? (JSON.parse(readFileSync(outputFile, 'utf8')) as VitestReport)
    : null;
  rmSync(folder, { recursive: true });
  if (!finishedInTime) return NEVER_ENDS;
  if (status === 0) return null;
  if (report === null)
    throw new Error(`vitest failed without a report with ${mutant.id} in ${files.join(', ')}`);
  return firstFailure(report) ?? '(vitest)';
}

/** The first test that catches the mutant. Null if none does. */
export async function caughtByTests(
  mutant: Mutant,
  stages = Number.POSITIVE_INFINITY,
): Promise<string | null> {
  for (const files of stagesFor(mutant).slice(0, stages)) {
    const failure = await runTests(files, mutant);
    if (failure !== null) return failure;
  }
  return null;
}
