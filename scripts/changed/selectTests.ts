/** Chooses the slow tests for a list of changed files. All paths are relative to the root of the repository. */

import { posix } from 'node:path';

export interface TestTree {
  /** Every file under `test`. */
  readonly files: readonly string[];
  /** Also the files that import it through other helpers. */
  importersOf(helper: string): readonly string[];
}

export interface Choice {
  /** A folder of `test`, a test file, or a helper. */
  readonly path: string;
  readonly slowTests: readonly string[];
  readonly changedFiles: string[];
}

export interface Selection {
  readonly choices: readonly Choice[];
  /** The changed files for which no slow test was chosen. */
  readonly unmatched: readonly string[];
}

/** The files whose tests are not at the mirrored path. The first match counts. */
const OTHER_PATHS: readonly (readonly [RegExp, string])[] = [
  [/^test\/deployments\//, 'test/load/deploymentFixtures.slow.test.ts'],
  [/^docs\/|^[^/]+\.md$|\/README\.md$/, 'test/docs'],
  [/^src\/(lint\/edit|lint\/repairs|diagnosis\/remedies)\//, 'test/diagnosis/repair'],
  [/^src\/labFiles\.ts$/, 'test/lab'],
  [/^src\/(main|start|worker)\.ts$/, 'test/cli'],
  [/^src\/[^/]+$|^[^/]+\.schema\.json$|^action\.yml$/, 'test/compatibility'],
  [/^scripts\/build\/|^package(-lock)?\.json$/, 'test/package'],
];

/** The code that the recordings of real clusters are compared with. */
const SIMULATOR_FILE = /^(models|src\/engine|src\/simulation)\/.*\.ts$/;
const RECORDINGS_FOLDER = 'test/conformance';

const isSlowTest = (file: string): boolean => file.endsWith('.slow.test.ts');

function filesAt(path: string, { files }: TestTree): string[] {
  return files.filter((file) => file === path || file.startsWith(`${path}/`));
}

/** The folder itself or its nearest parent that has tests, short of `test` as a whole. */
function nearestTestFolder(folder: string, tree: TestTree): string | undefined {
  if (folder === 'test') return undefined;
  if (filesAt(folder, tree).some((file) => file.endsWith('.test.ts'))) return folder;
  return nearestTestFolder(posix.dirname(folder), tree);
}

const isSharedHelper = (file: string): boolean => file.startsWith('test/support/') && !isSlowTest(file);

function mirrorOf(file: string, tree: TestTree): string | undefined {
  const other = OTHER_PATHS.find(([pattern]) => pattern.test(file));
  if (other !== undefined) return other[1];
  if (file.endsWith('.test.ts') || isSharedHelper(file)) return file;
  return nearestTestFolder(posix.dirname(`test/${file.replace(/^(src|test)\//, '')}`), tree);
}

function slowTestsAt(path: string, tree: TestTree): string[] {
  const files = isSharedHelper(path) ? tree.importersOf(path) : filesAt(path, tree);
  return files.filter(isSlowTest);
}

export function selectTests(changedFiles: readonly string[], tree: TestTree): Selection {
  const byPath = new Map<string, Choice>();
  for (const file of changedFiles) {
    const paths = [mirrorOf(file, tree)].filter((path) => path !== undefined);
    if (SIMULATOR_FILE.test(file)) paths.push(RECORDINGS_FOLDER);
    for (const path of paths) {
      if (!byPath.has(path)) byPath.set(path, { path, slowTests: slowTestsAt(path, tree), changedFiles: [] });
      byPath.get(path)!.changedFiles.push(file);
    }
  }
  const choices = [...byPath.values()].filter(({ slowTests }) => slowTests.length > 0);
  const matched = new Set(choices.flatMap((choice) => choice.changedFiles));
  return { choices, unmatched: changedFiles.filter((file) => !matched.has(file)) };
}

export const slowTestsOf = ({ choices }: Selection): string[] => [
  ...new Set(choices.flatMap(({ slowTests }) => slowTests)),
];
