import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { forAllFaults, withCluster } from '../../src/testing.ts';
import { writeFiles } from '../support/inputFiles.ts';

const IMPORTS = `import { forAllFaults, withCluster } from 'sentinelsim/testing';
import fc from 'fast-check';
import { assertAsyncProperty } from 'sentinelsim/properties';
import { explore, studyOf } from 'sentinelsim/study';
import { defineCluster } from 'sentinelsim';
let kept;`;

const CALLS = {
  withCluster: "withCluster((cluster) => cluster.sleep('10m'))",
  forAllFaults: "forAllFaults((cluster) => cluster.sleep('10m'))",
  assertAsyncProperty: 'assertAsyncProperty(fc.asyncProperty(fc.nat(), () => new Promise(() => {})))',
  explore: "await explore(studyOf('example:basic'))",
};

const RUNNERS = { vitest: [resolve('node_modules/vitest/vitest.mjs'), 'run'], 'node:test': ['--test'] };

function runTests(runner, ...bodies) {
  const tests = bodies.map((body) => `test('slip', async () => { ${body} });`);
  const cwd = writeFiles({
    'slip.test.mjs': [`import { test } from '${runner}';`, IMPORTS, ...tests].join('\n'),
  });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(resolve('.'), join(cwd, 'node_modules/sentinelsim'));
  for (const name of ['vitest', 'fast-check'])
    symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name));
  const { status, stdout, stderr } = spawnSync(process.execPath, [...RUNNERS[runner], 'slip.test.mjs'], {
    cwd,
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
}

test.each(Object.entries(CALLS))(
  'a test that drops the result of %s fails',
  { tags: 'long' },
  (name, call) => {
    const { status, output } = runTests('vitest', `const result = ${call};`);
    expect(output).toContain(`${name}() was not`);
    expect(status).toBe(1);
  },
);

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

test('a dropped result is noticed while V8 optimises a function that has seen it', () => {
  const program = `import { withCluster } from './dist/src/testing.js';
    for (let round = 0; round < 10; round++)
      await withCluster((cluster) => {
        const source = \`return (n) => { let sum = \${round}; while (n--) sum += n; return dropped && sum; }\`;
        const hot = new Function('dropped', source)(cluster.sleep('1s'));
        for (let call = 0; call < 3000; call++) hot(50);
      }).catch((error) => console.log(error.message));`;
  const flags = ['--concurrent-recompilation-delay=50', '--input-type=module', '--eval'];
  const { stdout } = spawnSync(process.execPath, [...flags, program], { encoding: 'utf8' });
  expect(stdout.match(/was not awaited/g)).toHaveLength(10);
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

describe.each(Object.keys(RUNNERS))('under %s', (runner) => {
  test.each([
    ['withCluster() was not awaited', `kept = ${CALLS.withCluster};`],
    ['cluster.sleep() was not awaited', "await withCluster((cluster) => { kept = cluster.sleep('1s'); });"],
    ['redis-1 rejected the command', "defineCluster().start().inject({ command: ['redis-1', 'AUHT'] });"],
  ])('the end of the tests tells that %s', { tags: 'long' }, (text, body) => {
    expect(runTests(runner, body)).toMatchObject({ status: 1, output: expect.stringContaining(text) });
  });

  test('a later test may await a result, and code that its body stops may hold one', { tags: 'long' }, () => {
    const paced = `await withCluster(async (cluster) => {
      globalThis.cluster = cluster;
      (async () => { const pace = cluster.sleep('1s'); await cluster.sleep('1h'); await pace; })();
      await cluster.sleep('2s');
    });`;
    expect(runTests(runner, `kept = ${CALLS.withCluster};`, paced, 'await kept;').status).toBe(0);
  });
});
