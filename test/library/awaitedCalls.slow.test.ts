import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { forAllFaults, withCluster } from '../../src/testing.ts';
import { writeFiles } from '../support/inputFiles.ts';

const IMPORTS = `import { forAllFaults, withCluster } from 'sentinelsim/testing';
import fc from 'fast-check';
import { assertAsyncProperty } from 'sentinelsim/properties';
import { explore, studyOf } from 'sentinelsim/study';
import { test } from 'vitest';`;

const CALLS = {
  withCluster: "withCluster((cluster) => cluster.sleep('10m'))",
  forAllFaults: "forAllFaults((cluster) => cluster.sleep('10m'))",
  assertAsyncProperty: 'assertAsyncProperty(fc.asyncProperty(fc.nat(), () => new Promise(() => {})))',
  explore: "await explore(studyOf('example:basic'))",
};

function runVitest(body) {
  const cwd = writeFiles({ 'slip.test.mjs': `${IMPORTS}\ntest('slip', async () => { ${body} });` });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(resolve('.'), join(cwd, 'node_modules/sentinelsim'));
  for (const name of ['vitest', 'fast-check'])
    symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name));
  return spawnSync(process.execPath, [resolve('node_modules/vitest/vitest.mjs'), 'run'], {
    cwd,
    encoding: 'utf8',
  });
}

test.each(Object.entries(CALLS))('a test that drops the result of %s fails', (name, call) => {
  const { status, stderr } = runVitest(`const result = ${call};`);
  expect(stderr).toContain(`${name}() was not`);
  expect(status).toBe(1);
});

test.each(
  Object.entries({
    'cluster.sleep': (cluster) => cluster.sleep('1s'),
    'cluster.waitFor': (cluster) => cluster.waitFor('+sdown'),
    'cluster.load': (cluster) => cluster.load(() => 1),
    'cluster.outside': (cluster) => cluster.outside(() => 1),
    withCluster: () => withCluster(() => 1),
    forAllFaults: () => forAllFaults({ numRuns: 1 }, () => true),
  }),
)('a body that drops the result of %s fails', async (name, call) => {
  const text = `${name}() was not awaited`;
  await expect(withCluster((cluster) => void call(cluster))).rejects.toThrow(text);
  const waitsForOtherWork = (cluster) => {
    call(cluster);
    return cluster.sleep('2s');
  };
  await expect(withCluster(waitsForOtherWork)).rejects.toThrow(text);
});

test('a result may be awaited later, or lose a race', async () => {
  const promoted = withCluster(async (cluster) => {
    const switched = cluster.waitFor('+switch-master');
    const pacedLoop = async () => {
      const pace = cluster.sleep('1s');
      await cluster.sleep('1h');
      await pace;
    };
    pacedLoop();
    cluster.inject({ crash: '@master' });
    await Promise.race([cluster.sleep('1s'), cluster.sleep('1h')]);
    return (await switched).to;
  });
  await setTimeout(50);
  expect(await promoted).toMatch(/^r[23]$/);
});
