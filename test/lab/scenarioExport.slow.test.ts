import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type PreparedRun, prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { scenarioText } from '../../src/lab/filesBundle.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

const FOLDER = 'test/deployments';
/** Excludes deployments that are expected to fail or that need a subfolder as the target. */
const isLoadable = (folder: string) =>
  !/^(error|folder):/m.test(readFileSync(join(folder, 'expected.yaml'), 'utf8'));
const deployments = readdirSync(FOLDER)
  .map((name) => join(FOLDER, name))
  .filter(isLoadable);

/** Exports the run as a scenario file of the working folder, and loads that again. */
function exportAndReload(run: PreparedRun): PreparedRun {
  return prepareScenario(parseScenario(scenarioText(run, 1), 'saved.yaml'));
}

/**
 * Serializes the run result without `unmodelled`: an exported scenario omits those settings, so it cannot
 * report them.
 */
function resultJson(run: PreparedRun): string {
  const { unmodelled: _, ...document } = simulate(run, 2).document;
  return JSON.stringify(document);
}

describe('a scenario exported from the lab gives a byte-identical run on the command line', () => {
  test.each(['examples/redis-ha', ...deployments])('%s', (path) => {
    const { prepared } = createLabInput(prepare(path), 1);
    expect(resultJson(exportAndReload(prepared)) === resultJson(prepared)).toBe(true);
  });
});

test('an exported scenario lists the nodes with their directives and their containers', () => {
  const text = scenarioText(createLabInput(prepare('examples/redis-ha'), 1).prepared, 1);
  expect(text).toContain('- replicaof redis-master 6379\n');
  expect(text).toContain('- sentinel down-after-milliseconds mymaster 5000\n');
  expect(text).toMatch(/containers:\n(.*\n)+?.*image: redis:7[,\n ]/);
  expect(text).toContain('- requirepass secret-1\n');
  expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThan(140);
});
