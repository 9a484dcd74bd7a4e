/** Compares the simulation with all recordings of real clusters; see docs/contributing/conformance.md. */
import { expect, test } from 'vitest';
import { fisherExact } from '../../src/commands/compare/exactTests.ts';
import { SCENARIOS } from './compareScenario.ts';
import { LIBRARY_SCENARIOS, RECORDED_CLUSTERS } from './recordings.ts';
import { comparisonOf, defineMeasureTests, defineOrderTests, defineOutageTests } from './scenarioTests.ts';
import { UNCOVERED, type UncoveredKind } from './uncovered.ts';

defineMeasureTests(SCENARIOS);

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

defineOrderTests(SCENARIOS);
defineOutageTests(LIBRARY_SCENARIOS);

test('every uncovered result in docs/contributing/conformance.md has a kind and scenario that some test checks', () => {
  const checked: Readonly<Record<string, readonly string[]>> = {
    'leader sequence': SCENARIOS,
    'voter sequence': SCENARIOS,
    outage: LIBRARY_SCENARIOS,
    'study failover time': RECORDED_CLUSTERS,
  } satisfies Record<UncoveredKind, readonly string[]>;
  expect(UNCOVERED.filter(({ kind, scenario }) => !checked[kind]?.includes(scenario))).toEqual([]);
});
