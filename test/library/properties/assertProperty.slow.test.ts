import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SITUATIONS } from '../../../src/domain/metrics/situations.ts';
import { defineCluster, prepare, simulate } from '../../../src/index.ts';
import { assertProperty, catalogue, checkRun, defineProperty, runOf } from '../../../src/properties.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const cluster = defineCluster({ downAfter: '1s', failoverTimeout: '3s' });
const quorum = defineProperty({
  name: 'quorum',
  check: ({ on, assert }) => on('+odown', ({ reports }) => assert(reports >= 2)),
});

test('fails without evidence, and rejects an unknown situation', () => {
  const quiet = runOf(cluster, { maxFaults: 0 });
  expect(() => assertProperty(quorum, quiet, { numRuns: 2, maxRuns: 3, mustReach: ['tilt'] })).toThrow(
    /after 3 runs .*quorum was never exercised.*No run reached tilt/,
  );
  expect(() => assertProperty(quorum, quiet, { mustReach: ['split-vot'] })).toThrow('split-vote');
  expect(() => assertProperty('odown-withn', quiet)).toThrow('odown-within');
  expect(() => assertProperty([], quiet)).toThrow(TypeError);
});

test('the catalogue holds under faults at events', () => {
  const properties = catalogue.filter(({ holds }) => holds);
  for (const { prepared, seed } of fc.sample(runOf(cluster, { minFaults: 2 }), { seed: 1, numRuns: 30 }))
    expect(
      checkRun(prepared, seed, properties).judgements.flatMap(({ verdict }) => verdict.violation ?? []),
    ).toEqual([]);
});

test('pauses outlast a down-after of 30 s, and the counts are returned', () => {
  const runs = runOf(defineCluster({ downAfter: '30s' }), { kinds: ['pause'], minFaults: 2 });
  const evidence = assertProperty([quorum], runs, { seed: 1, numRuns: 10, mustReach: ['second-election'] });
  expect(evidence).toMatchObject({ runs: 10, exercised: { quorum: evidence.reached.odown } });
});

test('a leader crashes in the millisecond of its election', () => {
  const runs = fc.sample(runOf(cluster, { kinds: ['kill'], minFaults: 2, maxFaults: 2 }), {
    seed: 1,
    numRuns: 20,
  });
  const hits = ({ failovers, actions }) =>
    failovers.some(
      ({ leader, electedAt }) =>
        electedAt !== null &&
        actions.some(({ t, args }) => args[0] === leader && Math.abs(t - electedAt) < 1),
    );
  expect(runs.some(({ prepared, seed }) => hits(simulate(prepared, seed).document))).toBe(true);
});

test('a counterexample is shrunk and saved, and run replays its violation without options', async () => {
  const out = temporaryFolder();
  const property = catalogue.find(({ name }) => name === 'no-lost-write');
  const file = join(out, 'counterexample-no-lost-write.yaml');
  expect(() => assertProperty(property, runOf(cluster, { kinds: ['isolate'] }), { seed: 1, out })).toThrow(
    `lab ${file}`,
  );
  const { seed, timeline, violationAtUs } = prepare(file).scenario;
  expect(timeline.length).toBeLessThanOrEqual(2);
  expect(violationAtUs).toBeGreaterThan(timeline[0].atUs);
  const replay = async (...args) => JSON.parse((await runCli(['run', file, '--json', ...args])).out);
  expect(await replay()).toMatchObject({
    seed,
    verdict: 'FAIL',
    expectations: [{ expect: 'no-lost-write' }],
  });
  expect((await replay('--seed', '1')).seed).toBe(1);
});

test('a search whose faults all end before SDOWN is inconclusive', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'short.yaml'), 'deployment: example:basic\nduration: 4s\n');
  const { status, out } = await runCli(
    ['test', 'short.yaml', '--faults', 'pause', '--runs', '8', '--workers', '1'],
    { cwd },
  );
  expect(out).toMatch(/^INCONCLUSIVE .*no fault of the master outlasted/);
  expect(status).toBe(1);
});

test('the built-in checks do not pass on a timeline that is cut short', async () => {
  const cwd = temporaryFolder();
  const timeline = [
    { at: '0s', crash: 'redis-3', for: '1s' },
    { at: '30s', crash: ['redis-1', '@sentinels'] },
  ];
  writeFileSync(
    join(cwd, 'short.yaml'),
    JSON.stringify({ deployment: 'example:basic', duration: '20s', timeline }),
  );
  const { status, out } = await runCli(['test', 'short.yaml', '--runs', '1', '--workers', '1'], { cwd });
  expect(out).toMatch(/^INCONCLUSIVE +The run ends before its last action/);
  expect(status).toBe(1);
});

test('the manual defines every situation', () => {
  const page = readFileSync('docs/reference/properties.md', 'utf8');
  for (const [name, { meaning }] of Object.entries(SITUATIONS))
    expect(page).toContain(`| \`${name}\` | ${meaning} |`);
});

const pauses = runOf(cluster, {
  kinds: ['pause'],
  minFaults: 1,
  maxFaults: 1,
  durationMs: 6000,
  untilMs: 1000,
  atEvents: false,
});
const timelineOf = ({ prepared }) => prepared.scenario.timeline;

test('a predicate is shrunk only to runs that fail at the same place', () => {
  const property = fc.property(pauses, (run) => expect(timelineOf(run)[0].atUs).toBeLessThan(0));
  expect(() => assertProperty(property, { seed: 1, out: temporaryFolder() })).toThrow(
    /found fails with: expected .*\nIt needs each of its faults/,
  );
});

test('a predicate that returns false is shrunk too', () => {
  const property = fc.property(pauses, (run) => timelineOf(run).length === 0);
  expect(() => assertProperty(property, { seed: 1, out: temporaryFolder() })).toThrow(
    'It needs each of its faults',
  );
});

test('a fault is saved no longer than its generator draws it', () => {
  const out = temporaryFolder();
  const calm = defineProperty({ name: 'calm', check: ({ on, fail }) => on('+odown', () => fail('ODOWN')) });
  const short = pauses.filter((run) =>
    timelineOf(run).every(({ verb }) => verb.forUs > 1e6 && verb.forUs <= 2e6),
  );
  expect(() => assertProperty(calm, short, { seed: 1, out })).toThrow('calm is violated');
  const [{ verb }] = prepare(join(out, 'counterexample-calm.yaml')).scenario.timeline;
  expect(verb.forUs).toBeLessThanOrEqual(2e6);
});

test('a failure that needs no fault is reported as such, and keeps the fault that was drawn', () => {
  const failsOver = defineProperty({
    name: 'fails-over',
    check: ({ atEnd, assert }) => atEnd(({ summary }) => assert(summary.failovers > 0)),
  });
  expect(() => assertProperty(failsOver, pauses, { seed: 1, out: temporaryFolder() })).toThrow(
    /It also fails without any fault.*pause: /s,
  );
});

test("the message and the file of a failure lack a password that the user's error quotes", () => {
  const runs = runOf(
    defineCluster({ settings: { requirepass: 'qvz', masterauth: 'qvz', 'auth-pass': 'qvz' } }),
    {
      maxFaults: 1,
      durationMs: 2000,
      untilMs: 1000,
    },
  );
  const options = { seed: 1, out: temporaryFolder() };
  const own = defineProperty({ name: 'own', check: ({ atEnd, fail }) => atEnd(() => fail('login qvz')) });
  const predicate = fc.property(runs, () => expect.fail('login qvz'));
  for (const check of [() => assertProperty(own, runs, options), () => assertProperty(predicate, options)]) {
    expect(check).toThrow('login ******');
    expect(check).not.toThrow('qvz');
  }
});
