/** Compares the simulation with recordings of real clusters (Redis 7.0.15); see docs/fidelity.md. */
import { describe, expect, test } from 'vitest';
import { LEAST_SHARE, shareThatAgrees } from '../../src/analysis/compare/comparison.ts';
import { fisherExact } from '../../src/analysis/compare/exactTests.ts';
import { brokenOrder, type SentinelRole, sharedOrder } from './orders.ts';
import { compareScenario, recordedSequences, SCENARIOS, type ScenarioComparison, seedWith } from './suite.ts';

/** `npm run conformance` uses 200 seeds. */
const SEEDS = 100;
/** A recorded event sequence can be rare in the simulation, so more seeds are searched for it. */
const SEEDS_FOR_A_RARE_SEQUENCE = 3000;
/** Long enough for a slow machine. */
const TIMEOUT_MS = 600_000;

const cache = new Map<string, ScenarioComparison>();

function comparisonOf(name: string): ScenarioComparison {
  const known = cache.get(name) ?? compareScenario(name, SEEDS);
  cache.set(name, known);
  return known;
}

describe.each(SCENARIOS)('conformance with the recordings of %s', (name) => {
  test(
    'at least 97 % of the measures agree',
    () => {
      const { measures } = comparisonOf(name);
      const differing = measures
        .filter(({ agreement }) => !agreement.agrees)
        .map(({ subject, part }) => `${subject} ${part}`);
      expect(measures.length).toBeGreaterThan(15);
      expect(shareThatAgrees(measures), differing.join(', ')).toBeGreaterThanOrEqual(LEAST_SHARE);
    },
    TIMEOUT_MS,
  );
});

test('at least 98 % of the measures of all scenarios agree', () => {
  const measures = SCENARIOS.flatMap((name) => comparisonOf(name).measures);
  const agreeing = measures.filter(({ agreement }) => agreement.agrees);
  expect(agreeing.length / measures.length).toBeGreaterThanOrEqual(0.98);
});

test.each([
  ['a kill of the master', 'client client0 CLOSED', 10],
  ['a demotion', /^client (client1|pinned) CLOSED$/, 5],
])('%s interrupts a write as often as in the pooled recordings', (_cause, client, minHits) => {
  const interrupted = SCENARIOS.flatMap((name) =>
    comparisonOf(name).measures.filter(
      ({ subject, part }) => subject.match(client) !== null && part === 'count' && name !== 'master-term',
    ),
  );
  const sum = (side: 'recorded' | 'simulated') => ({
    hits: interrupted.reduce((total, each) => total + each[side].values.length, 0),
    runs: interrupted.reduce((total, each) => total + each[side].runs, 0),
  });
  const recorded = sum('recorded');
  const simulated = sum('simulated');
  expect(recorded.hits).toBeGreaterThan(minHits);
  expect(fisherExact(recorded.hits, recorded.runs, simulated.hits, simulated.runs)).toBeGreaterThan(0.01);
});

/** Seeds that produce the rarest sequences; searching for them takes minutes. */
const RARE: Readonly<Record<string, readonly number[]>> = {
  'master-shutdown-lagging': [415],
  'names-gone-1s': [521, 838, 857, 4177],
  'overtaken-failover': [509, 1247],
};

function* seedsFor(name: string): Generator<number> {
  yield* RARE[name] ?? [];
  for (let seed = SEEDS + 1; seed <= SEEDS_FOR_A_RARE_SEQUENCE; seed++) yield seed;
}

describe.each<SentinelRole>(['leader', 'voter'])('order of failover events on a %s', (role) => {
  const shared = sharedOrder(recordedSequences(role));

  test('all recordings share a partial order', () => {
    expect(shared.size).toBeGreaterThan(15);
  });

  test.each(SCENARIOS)(
    '%s: every recorded sequence occurs in the simulation, and no simulated one violates the shared order',
    (name) => {
      const { recordedSequences: recorded, simulatedSequences: simulated } = comparisonOf(name);
      const sequences = simulated.flatMap((run) => run[role]);
      const known = new Set(sequences.map((sequence) => sequence.join(' ')));
      const rare = recorded.flatMap((run) => run[role]).filter((sequence) => !known.has(sequence.join(' ')));
      expect(rare.filter((sequence) => seedWith(name, role, sequence, seedsFor(name)) === null)).toEqual([]);
      expect(sequences.flatMap((sequence) => brokenOrder(sequence, shared))).toEqual([]);
    },
  );
});
