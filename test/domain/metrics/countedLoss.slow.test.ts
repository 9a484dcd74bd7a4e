import fc from 'fast-check';
import { expect, test } from 'vitest';
import { harmText } from '../../../src/diagnosis/harmText.ts';
import { lostWritesClause, whoseLossText } from '../../../src/domain/metrics/countedLoss.ts';
import { lostWritesOf } from '../../../src/domain/metrics/runMetrics.ts';
import { buildClients } from '../../../src/experiment/arbitraries/workloads.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { summaryOf } from '../../../src/simulation/view/runSummary.ts';
import { APP, prepareTimeline, simulateTimeline } from '../../support/simulateTimeline.ts';

const client = (name, count, more = {}) => ({ name, acked: 900, gaps: [], lost: { count }, ...more });
const LOSS_ONLY = { measuresLossOnly: true };
const LOCAL = "local (an extra client on the master's host)";

test('the loss lies between that of any client and that of all, and a copy that only measures adds none', () => {
  const anyClient = fc
    .tuple(fc.nat(5), fc.record({ measuresLossOnly: fc.boolean(), initialMaster: fc.constantFrom('a', 'b') }))
    .map(([count, more]) => client('c', count, more));
  fc.assert(
    fc.property(fc.array(anyClient, { minLength: 1 }), (clients) => {
      const counts = clients.map(({ lost }) => lost.count);
      const lost = lostWritesOf(clients);
      expect(lost).toBeGreaterThanOrEqual(Math.max(...counts));
      expect(lost).toBeLessThanOrEqual(counts.reduce((a, b) => a + b));
      expect(lostWritesOf([...clients.map((each) => ({ ...each, ...LOSS_ONLY })), ...clients])).toBe(lost);
    }),
  );
});

test.each([
  ['1 acknowledged write was lost', [client('app', 1)]],
  ['7 acknowledged writes of app were lost', [client('local', 7, LOSS_ONLY), client('app', 7)]],
  [
    `8 acknowledged writes of ${LOCAL} were lost; app lost 7`,
    [client('app', 7), client('local', 8, LOSS_ONLY)],
  ],
  [
    `8 acknowledged writes of ${LOCAL} were lost; app lost none`,
    [client('app', 0), client('local', 8, LOSS_ONLY)],
  ],
  [
    `13 acknowledged writes of ${LOCAL} and b were lost; a lost 2`,
    [client('a', 2), client('local', 8, LOSS_ONLY), client('b', 5, { initialMaster: 'other' })],
  ],
  [
    '9 acknowledged writes of a and c were lost',
    [client('a', 4), client('b', 0), client('c', 5), client('local', 8, LOSS_ONLY)],
  ],
])('%s', (text, clients) => {
  expect(lostWritesClause(clients)).toBe(text);
});

test('the headline has the loss of the application, although the master-side client has lost more', () => {
  const run = simulateTimeline({
    clients: [
      { name: 'app', connect: 'r1', write: '200ms' },
      { name: 'local', at: 'r1', connect: 'r1', write: '100ms', ...LOSS_ONLY },
    ],
    timeline: [{ at: '0s', cut: [['r1'], ['r2', 'r3', 's1', 's2', 's3']], for: '10s' }],
    durationS: 45,
  });
  const [ofApp, ofLocal] = run.clients.map(({ lost }) => lost.count);
  expect(ofApp).toBeGreaterThan(0);
  expect(harmText(run, 0, undefined)).toContain(
    `${ofLocal} acknowledged writes of ${LOCAL} were lost; app lost ${ofApp}`,
  );
});

test('the losses of two masters add up', () => {
  const text = JSON.stringify({
    topology: {
      redis: { a: ['save ""'], b: ['save ""'] },
      sentinels: {
        s: [
          'sentinel resolve-hostnames yes',
          'sentinel monitor one a 6379 1',
          'sentinel monitor two b 6379 1',
        ],
      },
    },
    clients: [
      { name: 'app', connect: 'a', write: '100ms' },
      { name: 'local', connect: 'b', write: '100ms', ...LOSS_ONLY },
    ],
    timeline: [{ at: '2s', kill: ['a', 'b'], for: '1s' }],
    duration: '5s',
  });
  const { clients } = simulate({ scenario: parseScenario(text, 'two.yaml'), path: '' }, 1).document;
  const [ofApp, ofLocal] = clients.map(({ lost }) => lost.count);
  expect(Math.min(ofApp, ofLocal)).toBeGreaterThan(0);
  expect(lostWritesOf(clients)).toBe(ofApp + ofLocal);
});

test('a client beside a partitioned master fails a limit on loss, and other limits only by name', () => {
  const limits = [
    [{ lostWrites: { atMost: 0 } }, false],
    [{ downtime: { atMost: '20s' } }, true],
    [{ downtime: { atMost: '20s', client: 'local' } }, false],
    [{ refused: { kind: 'READONLY', atMost: '1s' } }, true],
    [{ refused: { kind: 'READONLY', atMost: '1s', client: 'local' } }, false],
  ];
  const run = simulateTimeline({
    clients: [APP, { name: 'local', at: 'r1', connect: 'r1', write: '100ms', ...LOSS_ONLY }],
    timeline: [{ at: '0s', isolate: 'r1', for: '15s' }],
    durationS: 50,
    settings: { expect: limits.map(([limit]) => limit) },
  });
  expect(run.expectations.map(({ held }) => held)).toEqual(limits.map(([, held]) => held));
});

test('writes resume in a random run, although its pinned client stays on the old master', () => {
  const prepared = prepareTimeline({ timeline: [{ at: '0s', kill: 'r1' }] });
  const load = { writeMs: 200, timeoutMs: 1000, rediscover: 'on-error', pinned: true };
  const clients = buildClients(prepared.scenario.deployment, load);
  const { document } = simulate({ ...prepared, scenario: { ...prepared.scenario, clients } }, 1);
  expect(document.clients[1].hasOpenOutage).toBe(true);
  expect(summaryOf(document).writesResumed).toBe(true);
});

test.each([
  ['neighbour', LOSS_ONLY, ' of the master-side client'],
  ['neighbour-orders', LOSS_ONLY, ' of the master-side client of orders'],
  ['neighbour', {}, ' of neighbour'],
])('the loss of %s with %o is that%s', (name, more, text) => {
  expect(whoseLossText([client('app', 0), client(name, 30, more)])).toBe(text);
});
