import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { assertProperty } from '../../properties/index.ts';
import { defineCluster, loadScenario, simulate } from '../../src/index.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const failsOverWithout = (maxLost) =>
  fc.property(fc.nat(maxLost), (lost) => {
    const cluster = defineCluster({ downAfter: '1s' });
    const run = cluster.start({ seed: 7 });
    run.inject({ crash: ['redis-1', ...cluster.sentinels.slice(0, lost)] });
    run.advance('5s');
    return run.summary().failovers === 1;
  });

test('assertProperty saves the shrunk failure of a fast-check property', () => {
  const out = temporaryFolder();
  expect(() => assertProperty(failsOverWithout(3), { seed: 1, out })).toThrow(
    /Counterexample: \[2\].*npx sentinelsim lab /s,
  );
  const scenario = loadScenario(join(out, readdirSync(out).find((name) => name.endsWith('.yaml'))!));
  expect(scenario).toMatchObject({
    seed: 7,
    timeline: [{ verb: { target: ['redis-1', 'sentinel-1', 'sentinel-2'] } }],
  });
  expect(simulate(scenario, 7).document.failovers).toEqual([]);
});

test('Git ignores the default folder', () => {
  const original = process.cwd();
  onTestFinished(() => process.chdir(original));
  process.chdir(temporaryFolder());
  expect(() => assertProperty(failsOverWithout(3), { seed: 1 })).toThrow('sentinelsim lab found');
  expect(readFileSync('found/.gitignore', 'utf8')).toBe('*\n');
});

test('it counts the situations of the runs that the property starts', () => {
  const check = (mustReach) =>
    assertProperty(failsOverWithout(1), { seed: 1, numRuns: 2, maxRuns: 3, mustReach });
  expect(check(['failover']).reached.failover).toBe(2);
  expect(() => check(['tilt'])).toThrow(/INCONCLUSIVE.*No run reached tilt/);
});

test.each([
  [
    { crash: ['redis-1', '@sentinels'] },
    /Run: The downtime is .*\nCause: .*Sentinel.*lostWrites is NaN.*none runs.*Down at the end: redis-1/s,
  ],
  [
    { partition: 'redis-1' },
    /Run: .*1 failover.\nCause: .*lostWrites is NaN.*masters are redis-1 and redis-/s,
  ],
  [{ crash: 'redis-1' }, /Cause: .*down-after-milliseconds 1000.*NaN. Down at the end: redis-1/s],
])('a failed expect after %j comes with the harm, its cause, and the reason for NaN', (fault, text) => {
  const property = fc.property(fc.constant(fault), () => {
    const run = defineCluster({ downAfter: '1s' }).start();
    run.inject(fault);
    run.advance('5s');
    expect(run.summary().lostWrites + run.server('redis-1').keys).toBeGreaterThan(0);
  });
  expect(() => assertProperty(property, { out: temporaryFolder() })).toThrow(text);
});
