/**
 * Compares the simulation with a fixed sample of the recordings. The slow tier runs the same tests on all of
 * them.
 */
import { expect, test } from 'vitest';
import { SCENARIOS } from './compareScenario.ts';
import { LIBRARY_SCENARIOS, RECORDED_CLUSTERS } from './recordings.ts';
import { defineMeasureTests, defineOrderTests, defineOutageTests } from './scenarioTests.ts';
import { UNCOVERED, type UncoveredKind } from './uncovered.ts';

/** The client-library scenario that takes the least time to simulate. */
const CHEAPEST_LIBRARY_SCENARIO = 'clients-quiet';
/** Every twelfth scenario in alphabetical order, starting with the first, plus one with a client library. */
const SAMPLE = SCENARIOS.filter((name, index) => index % 12 === 0 || name === CHEAPEST_LIBRARY_SCENARIO);

defineMeasureTests(SAMPLE);
defineOrderTests(SAMPLE);
defineOutageTests([CHEAPEST_LIBRARY_SCENARIO]);

test('every uncovered result in docs/contributing/conformance.md has a kind and scenario that some test checks', () => {
  const checked: Readonly<Record<string, readonly string[]>> = {
    'leader sequence': SCENARIOS,
    'voter sequence': SCENARIOS,
    outage: LIBRARY_SCENARIOS,
    'study failover time': RECORDED_CLUSTERS,
  } satisfies Record<UncoveredKind, readonly string[]>;
  expect(UNCOVERED.filter(({ kind, scenario }) => !checked[kind]?.includes(scenario))).toEqual([]);
});
