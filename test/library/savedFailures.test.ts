import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { defineCluster, loadScenario, parseScenario, simulate } from '../../src/index.ts';
import { assertProperty } from '../../src/properties.ts';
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

/** Two failovers, of which the first takes longer. */
function errorAfter(lastStep, check) {
  const property = fc.property(fc.constant(0), () => {
    const run = defineCluster({ downAfter: '1s', minReplicasToWrite: 0 }).start();
    run.inject({ crash: ['redis-1', '@sentinels'], for: '20s' });
    run.advance('1m');
    run.inject(lastStep);
    run.advance('5s');
    check(run);
  });
  return () => assertProperty(property, { out: temporaryFolder() });
}

test('a failed wait is explained by the state at its end, and not by an earlier outage', () => {
  const wait = (run) => run.waitFor('writes-refused', { within: '15s' });
  expect(errorAfter({ crash: '@replicas' }, wait)).toThrow(
    /\nState: At 80.0 s, the master \S+ has 0 replicas that answer, which meets min-replicas-to-write 0.*\nEarlier: /,
  );
});

test.each([
  ['the state', (run) => run.server('redis-1').keys, /\nState: .*\nCause: \S+ is paused \(since 60.0 s\)/],
  ['the figures', (run) => run.summary().downtimeMs, /failovers?\.\nCause: .*crash/],
])('a failed check of %s gets the Cause of what it has read', (_, read, text) => {
  expect(errorAfter({ pause: '@master' }, (run) => expect(read(run)).toBe(-1))).toThrow(text);
});

test('a saved run that refers to files with scripts has the settings of single nodes', () => {
  const nodes = { 'redis-2': { 'replica-priority': 0, appendonly: false } };
  const from = temporaryFolder();
  cpSync('examples/kubernetes', from, { recursive: true });
  const run = defineCluster({ from, downAfter: '2s', nodes }).start();
  run.inject({ crash: '@master', for: '1m' });
  run.advance('10s');
  const saved = parseScenario(run.toScenario());
  expect(run.toScenario()).toContain('redis-2.replica-priority');
  expect(simulate(saved, run.seed).document.events).toEqual(run.result().events);
});
