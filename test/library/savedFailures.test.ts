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
