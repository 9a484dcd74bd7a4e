import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { defineCluster, simulate } from '../../../src/index.ts';
import { assertAsyncProperty, assertProperty, runOf } from '../../../src/properties.ts';
import { forAllFaults, withCluster } from '../../../src/testing.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const cluster = defineCluster({ downAfter: '1s', failoverTimeout: '3s' });

/** The message and the saved files of a check that fails. */
async function failureOf(check) {
  const out = temporaryFolder();
  const { message } = await (async () => check({ seed: 1, out }))().then(
    () => expect.unreachable(),
    (error) => error,
  );
  const files = readdirSync(out).filter((name) => !name.startsWith('.'));
  // The checksum of a saved run depends on the name of its folder.
  const withoutFolder = (text) => text.replaceAll(out, '').replace(/# Checksum \w+/, '');
  return {
    message: withoutFolder(message),
    files: files.map((name) => withoutFolder(readFileSync(join(out, name), 'utf8'))),
  };
}

const delayed = (arbitrary, predicate) =>
  fc.asyncProperty(arbitrary, async (value) => {
    await setImmediate();
    return predicate(value);
  });

const ownRuns = (fault) => [
  fc.nat(3),
  (lost) => {
    const run = cluster.start({ seed: 7 });
    run.inject({ [fault]: ['redis-1', ...cluster.sentinels.slice(0, lost)] });
    run.advance('5s');
    expect(run.currentMaster()).not.toBe('redis-1');
  },
];

const drawnRuns = [
  runOf(cluster, { kinds: ['crash'], maxFaults: 3, untilMs: 3000, durationMs: 10_000 }),
  ({ prepared, seed }) => void expect(simulate(prepared, seed).document.failovers).toHaveLength(0),
];

test.each([
  ['starts its own runs', ownRuns('crash'), /\nState: /],
  ['takes a drawn run', drawnRuns, /It needs each of its faults/],
])(
  'a predicate that %s gets the report and the files of assertProperty',
  async (_, [values, holds], text) => {
    const failure = await failureOf((options) => assertAsyncProperty(delayed(values, holds), options));
    expect(failure).toEqual(
      await failureOf((options) => assertProperty(fc.property(values, holds), options)),
    );
    expect(failure.message).toMatch(text);
    expect(failure.files).toHaveLength(1);
  },
);

const withClient = (target, fault) =>
  fc.asyncProperty(fc.nat(3), (writes) =>
    withCluster(target, async (own) => {
      const { sentinels, masterName: name, password } = own;
      const redis = new Redis({ sentinels, name, password }).on('error', () => {});
      await redis.ping();
      own.inject({ [fault]: '@master', for: '20s' });
      await own.sleep('10s');
      if (writes > 1) throw new Error(`failed with password ${password}`);
    }),
  );

test('properties that run at the same time keep their runs apart', async () => {
  const properties = ['crash', 'pause'].flatMap((fault) => [
    delayed(...ownRuns(fault)),
    withClient(cluster, fault),
  ]);
  const check = (property) => failureOf((options) => assertAsyncProperty(property, options));
  const together = await Promise.all(properties.map(check));
  for (const [index, property] of properties.entries())
    expect(together[index]).toEqual(await check(property));
  expect(together.map(({ files }) => files.length)).toEqual([1, 1, 1, 1]);
});

test('a run with a real client is saved without its password', async () => {
  const { message, files } = await failureOf((options) =>
    assertAsyncProperty(withClient('example:redis-ha', 'crash'), options),
  );
  expect(message).toMatch(/redis-master crashes.*Counterexample: \[2\].*sentinelsim lab /s);
  expect(JSON.parse(files[0]).failovers).toHaveLength(1);
  expect(message + files[0]).not.toContain('odoo19_redis_pass');
});

test('the runs of withCluster count for mustReach', async () => {
  const property = fc.asyncProperty(fc.nat(), (seed) =>
    withCluster(cluster, { seed, timeline: [{ crash: '@master' }] }, ({ sleep }) => sleep('5s')),
  );
  const check = (mustReach) => assertAsyncProperty(property, { seed: 1, numRuns: 2, maxRuns: 3, mustReach });
  expect(await check(['failover'])).toMatchObject({ runs: 2, reached: { failover: 2 } });
  await expect(check(['tilt'])).rejects.toThrow('INCONCLUSIVE after 3 runs');
});

test('no property passes without waiting for its predicate or its simulation', async () => {
  const simulations = [];
  const forget = () => void simulations.push(withCluster(cluster, ({ sleep }) => sleep('1s')));
  expect(() => assertProperty(delayed(fc.nat(), forget))).toThrow('assertAsyncProperty');
  expect(() => assertProperty(fc.property(fc.nat(), async () => true))).toThrow('assertAsyncProperty');
  expect(() => assertProperty(fc.property(fc.nat(), forget))).toThrow('assertAsyncProperty');
  await expect(assertAsyncProperty(delayed(fc.nat(), forget))).rejects.toThrow('await or return withCluster');
  await expect(assertAsyncProperty(fc.property(fc.nat(), forget))).rejects.toThrow('fc.asyncProperty');
  const forgetSearch = () => void simulations.push(forAllFaults(cluster, { numRuns: 1 }, () => true));
  await expect(assertAsyncProperty(delayed(fc.nat(), forgetSearch))).rejects.toThrow('forAllFaults');
  await Promise.all(simulations);
});
