import { expect, test } from 'vitest';
import { promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { catalogue, checkRun } from '../../../src/properties.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { prepareTimeline } from '../../support/simulateTimeline.ts';

const prepared = (plan) => prepareTimeline({ downAfterMs: 2000, clients: [], ...plan });
const run = (plan, seed = 1) => simulate(prepared(plan), seed).document;
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

test.each([
  ['valkey:9.1.0', true],
  ['valkey:9.0.3', false],
])('on %s, old reports let one Sentinel replace a healthy master: %s (S-ASK-2)', (server, isReplaced) => {
  const timeline = [
    { at: '0s', kill: 'r1' },
    { at: '30s', cut: [['s2'], ['@master']], for: '8s' },
  ];
  expect(SEEDS.some((seed) => promotionsOf(run({ server, timeline, durationS: 45 }, seed)).length > 1)).toBe(
    isReplaced,
  );
});

test('a property that the real version violates says so', () => {
  const plan = {
    server: 'valkey:9.1.0',
    durationS: 45,
    timeline: [
      { at: '0s', kill: 'r1' },
      { at: '30s', kill: '@master' },
    ],
  };
  const properties = catalogue.filter(({ name }) => name === 'odown-needs-quorum');
  const violations = SEEDS.flatMap(
    (seed) => checkRun(prepared(plan), seed, properties).judgements[0].verdict.violation ?? [],
  );
  expect(violations[0]).toContain('Real Valkey 9.1.0 violates odown-needs-quorum');
});

test.each([
  ['redis:6.2.14', 3],
  ['redis:7.0.15', 2],
])('on %s, a Sentinel has %i peers after one got a new ID (S-HELLO-7)', (server, peers) => {
  const sentinel = [`sentinel known-sentinel mymaster s1 26379 ${'a'.repeat(40)}`];
  expect(
    run({ server, sentinel, timeline: [], durationS: 1 }).final.find(({ node }) => node === 's2').sentinels,
  ).toBe(peers);
});

test.each([
  ['redis:6.2.6', false],
  ['redis:6.2.7', true],
])('on %s, Sentinel looks a hostname up when it reconnects: %s (S-LINK-4)', (server, looksUp) => {
  const { events } = run({
    server,
    durationS: 2,
    downAfterMs: 10_000,
    timeline: [
      { at: '0s', kill: ['r1', 'r2', 'r3', 's2', 's3'] },
      { at: '100ms', names: { unresolvable: 'r1' } },
    ],
  });
  expect(events.some(({ event }) => event === 'resolve-failed')).toBe(looksUp);
});

test.each([
  ['redis:6.2.14', false],
  ['redis:7.0.15', true],
])('on %s, SENTINEL SET auth-pass takes effect at once: %s', (server, reconnects) => {
  const { events } = run({
    server,
    durationS: 5,
    redis: ['requirepass right-one', 'masterauth right-one'],
    sentinel: ['sentinel auth-pass mymaster right-one'],
    timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'SET', 'mymaster', 'auth-pass', 'wrong-one'] }],
  });
  expect(events.some(({ event }) => event === '+sdown')).toBe(reconnects);
});
