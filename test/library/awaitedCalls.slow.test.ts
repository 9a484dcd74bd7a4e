import { spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { createSentinel } from '@redis/client';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { errorsOfFile } from '../../src/library/awaitedCalls.ts';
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

function testFile(runner, ...bodies) {
  const tests = bodies.map((body) => `test('slip', async () => { ${body} });`);
  return [`import { test } from '${runner}';`, IMPORTS, ...tests].join('\n');
}

const runTests = (runner, ...bodies) =>
  runFiles(RUNNERS[runner], { 'slip.test.mjs': testFile(runner, ...bodies) });

function runFiles(args, files) {
  const cwd = writeFiles(files);
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(resolve('.'), join(cwd, 'node_modules/sentinelsim'));
  for (const name of ['vitest', 'fast-check'])
    symlinkSync(resolve('node_modules', name), join(cwd, 'node_modules', name));
  const { status, stdout, stderr } = spawnSync(process.execPath, [...args, ...Object.keys(files)], {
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
    'cluster.app': (cluster) => cluster.app('worker', () => cluster.sleep('1s').then(() => 1)),
  }),
)('a body that ends before %s fails', async (name, call) => {
  await expect(withCluster((cluster) => void call(cluster))).rejects.toThrow(`${name}() was not awaited`);
});

test.each(
  Object.entries({
    'cluster.sleep': (cluster) => cluster.sleep('1s'),
    'cluster.load': (cluster) => cluster.load(() => 1),
    'cluster.outside': (cluster) => cluster.outside(() => 1),
    withCluster: () => withCluster(() => 1),
    forAllFaults: () => forAllFaults({ numRuns: 1 }, () => true),
  }),
)('a result of %s that has ended in a body must be awaited after it', async (name, call) => {
  let kept: Promise<unknown>;
  await withCluster(async (cluster) => {
    kept = call(cluster);
    const redis = new Redis({ sentinels: cluster.sentinels, name: cluster.masterName });
    await cluster.sleep('2s');
    await redis.set('key', 'value');
    redis.disconnect();
  });
  expect(errorsOfFile().map(({ message }) => message)).toEqual([expect.stringContaining(name)]);
  await kept;
  expect(errorsOfFile()).toEqual([]);
});

/** Starts a loop that the end of the body stops during `work`. */
async function paced(cluster, work) {
  for (;;) {
    const pace = cluster.sleep('100ms');
    await work();
    await pace;
  }
}

const WORK = {
  'the cluster': (cluster) => cluster.sleep('1h'),
  'a timer': () => setTimeout(700),
  'an event': () => once(new EventEmitter(), 'job'),
  'a reply': (_, redis) => redis.blpop('jobs', 0),
  'a connection': (_, redis) =>
    redis
      .duplicate({ name: 'other' })
      .on('error', () => {})
      .get('key'),
};

describe.each(Object.entries(WORK))('with a loop that waits for %s', (_, work) => {
  const runWith = (end) =>
    withCluster(async (cluster) => {
      const redis = new Redis({ sentinels: cluster.sentinels, name: cluster.masterName });
      paced(cluster, () => work(cluster, redis)).catch(() => {});
      await cluster.sleep('2s');
      end(cluster);
    });

  test('its results count as awaited', async () => {
    await runWith(() => {});
    expect(errorsOfFile()).toEqual([]);
  });

  test('those of the body do not', () =>
    expect(runWith((cluster) => cluster.sleep('1s'))).rejects.toThrow('was not awaited'));
});

const LATER_WORK = {
  'a client with loops of its own': ({ masterName, sentinels }) =>
    createSentinel({ name: masterName, sentinelRootNodes: sentinels }).connect(),
  'a loop': async (cluster) => {
    await cluster.sleep('1s');
    paced(cluster, () => setTimeout(700));
    await cluster.sleep('1s');
  },
  'the loser of a race': async (cluster) => {
    await cluster.sleep('1s');
    await Promise.race([cluster.sleep('1s'), cluster.sleep('1h')]);
  },
};

test.each(Object.entries(LATER_WORK))('%s does not hide an earlier call', async (_, start) => {
  const body = async (cluster) => {
    cluster.waitFor('+switch-master');
    await start(cluster);
    start(cluster);
  };
  await expect(withCluster(body)).rejects.toThrow('cluster.waitFor() was not awaited');
});

test('nor does the work of a timer', async () => {
  const body = async (cluster) => {
    setInterval(() => cluster.sleep('1h').then(() => {}), 100);
    cluster.waitFor('+switch-master');
    await cluster.sleep('1s');
  };
  await expect(withCluster(body)).rejects.toThrow('cluster.waitFor() was not awaited');
});

test('a stopped function keeps its calls across each await', async () => {
  await withCluster(async (cluster) => {
    const stopped = async () => {
      const first = cluster.sleep('1s');
      await null;
      const second = cluster.sleep('1h');
      await setTimeout(100);
      await cluster.outside(() => setTimeout(1));
      for await (const ms of [100, 3_600_000]) await setTimeout(ms);
      await Promise.all([first, second]);
    };
    stopped();
    await cluster.sleep('2s');
  });
  expect(errorsOfFile()).toEqual([]);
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
    [
      'cluster.load() was not awaited',
      "await withCluster((c) => { c.load(() => 1); return c.sleep('1s'); });",
    ],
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

test('each file is checked if Vitest loads the library only once', { tags: 'long' }, () => {
  const file = testFile('vitest', 'withCluster(() => 1);');
  const config = 'export default { test: { server: { deps: { external: [/dist/] } } } };';
  const args = [...RUNNERS.vitest, '--no-isolate', '--maxWorkers', '1'];
  const { output } = runFiles(args, { 'a.test.mjs': file, 'b.test.mjs': file, 'vitest.config.mjs': config });
  expect(stripVTControlCharacters(output)).toMatch(/Test Files +2 failed/);
});

test('under Jest, a call is among the errors of the file until it is awaited', () => {
  const program = `const { unhandledErrors } = (globalThis[Symbol('JEST_STATE_SYMBOL')] = { unhandledErrors: [] });
    const { withCluster } = await import('./dist/src/testing.js');
    const result = withCluster(() => 1);
    console.log(unhandledErrors.length);
    await result;
    console.log(unhandledErrors.length);`;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  });
  expect(stripVTControlCharacters(stdout)).toBe('1\n0\n');
});
