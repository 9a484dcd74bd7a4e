/** Compares the simulation with all recordings of real clusters; see docs/contributing/conformance.md. */

import { describe, expect, test } from 'vitest';
import { agreeingShare, MIN_AGREEING_SHARE } from '../../src/addons/compare/compareRuns.ts';
import { fisherExact } from '../../src/addons/compare/exactTests.ts';
import { measureId } from '../../src/addons/compare/measures.ts';
import { memoizeText } from '../../src/util/memoize.ts';
import { shareOf } from '../support/share.ts';
import { compareOutages, mediansAgree } from './compareOutages.ts';
import { compareScenario, recordedSequences, SCENARIOS, type ScenarioComparison } from './compareScenario.ts';
import { orderViolations, type SentinelRole, sharedOrder } from './failoverOrder.ts';
import { LIBRARY_SCENARIOS, RECORDED_CLUSTERS, readRuns, SEEDS, scenarioOf } from './recordings.ts';
import {
  formatUncoveredRow,
  formatUncoveredTime,
  listedRows,
  UNCOVERED,
  type UncoveredKind,
} from './uncovered.ts';

/** The scenarios that always get all seeds. Only these show which recorded results no seed covers. */
const FULLY_COMPARED = shareOf(SCENARIOS, 12);
const FIRST_SEEDS = 20;

/** A small sample can differ by chance, so only the comparison with all seeds may fail a scenario. */
function compareInTwoStages(name: string): ScenarioComparison {
  const first = FULLY_COMPARED.includes(name) ? null : compareScenario(name, FIRST_SEEDS);
  return first && agreeingShare(first.measures) >= MIN_AGREEING_SHARE ? first : compareScenario(name, SEEDS);
}

const comparisonOf = memoizeText(compareInTwoStages);

describe.each(SCENARIOS)('conformance with the recordings of %s', (name) => {
  test('at least 97 % of the measures agree', () => {
    const { measures } = comparisonOf(name);
    const differing = measures.filter(({ agreement }) => !agreement.agrees).map(measureId);
    expect(measures.length).toBeGreaterThan(15);
    expect(agreeingShare(measures), differing.join(', ')).toBeGreaterThanOrEqual(MIN_AGREEING_SHARE);
  });
});

/** Returns a table row for each recorded sequence of a role that no seed produces. */
function findUncoveredSequences(name: string, role: SentinelRole): string[] {
  const { recordedSequences: recorded, simulatedSequences: simulated } = comparisonOf(name);
  const covered = new Set(simulated.flatMap((run) => run[role]).map((sequence) => sequence.join(' ')));
  return recorded.flatMap((run, index) =>
    run[role]
      .map((sequence) => sequence.join(' '))
      .filter((events) => !covered.has(events))
      .map((events) => formatUncoveredRow(name, `${role} sequence`, `recording ${index + 1}: \`${events}\``)),
  );
}

describe.each<SentinelRole>(['leader', 'voter'])('order of failover events on a %s', (role) => {
  const shared = sharedOrder(recordedSequences(role));

  test('all recordings share a partial order', () => {
    expect(shared.size).toBeGreaterThan(15);
  });

  test.each(SCENARIOS)(
    '%s: docs/contributing/conformance.md lists exactly the uncovered sequences, and no seed violates the shared order',
    (name) => {
      if (FULLY_COMPARED.includes(name))
        expect(findUncoveredSequences(name, role).sort()).toEqual(listedRows(`${role} sequence`, name));
      const sequences = comparisonOf(name).simulatedSequences.flatMap((run) => run[role]);
      expect(sequences.flatMap((sequence) => orderViolations(sequence, shared))).toEqual([]);
    },
  );
});

const outagesOf = (name: string, seeds: number) =>
  compareOutages(scenarioOf(name), readRuns(name), seeds, comparisonOf(name).simulatedOutages);
const allOutagesOf = memoizeText((name: string) => outagesOf(name, SEEDS));

test.each(LIBRARY_SCENARIOS)('%s: the medians of the outages agree', (name) => {
  const first = FULLY_COMPARED.includes(name) ? null : outagesOf(name, FIRST_SEEDS);
  const compared = first?.every(mediansAgree) ? first : allOutagesOf(name);
  expect(compared.filter((outage) => !mediansAgree(outage)).map(({ client }) => client)).toEqual([]);
});

test.each(LIBRARY_SCENARIOS.filter((name) => FULLY_COMPARED.includes(name)))(
  '%s: docs/contributing/conformance.md lists exactly the outages outside the simulated range',
  (name) => {
    const uncovered = allOutagesOf(name).flatMap(({ client, outside }) =>
      outside.map(({ waitMs }) =>
        formatUncoveredRow(name, 'outage', `${client}: ${formatUncoveredTime(waitMs)}`),
      ),
    );
    expect(uncovered.sort()).toEqual(listedRows('outage', name));
  },
);

test('at least 98 % of the measures of all scenarios agree', () => {
  const measures = SCENARIOS.flatMap((name) => comparisonOf(name).measures);
  const agreeing = measures.filter(({ agreement }) => agreement.agrees);
  expect(agreeing.length / measures.length).toBeGreaterThanOrEqual(0.98);
});

test.each([
  ['a kill of the master', ['client0'], 10],
  ['a demotion', ['client1', 'pinned'], 5],
])('%s interrupts a write as often as in the pooled recordings', (_cause, clients, minHits) => {
  const interrupted = SCENARIOS.flatMap((name) =>
    comparisonOf(name).measures.filter(
      ({ subject, part }) =>
        clients.includes(subject.name) &&
        subject.error === 'CLOSED' &&
        part === 'count' &&
        name !== 'master-term',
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

test('every uncovered result in docs/contributing/conformance.md has a kind and scenario that some test checks', () => {
  const checked: Readonly<Record<string, readonly string[]>> = {
    'leader sequence': SCENARIOS,
    'voter sequence': SCENARIOS,
    outage: LIBRARY_SCENARIOS,
    'study failover time': RECORDED_CLUSTERS,
  } satisfies Record<UncoveredKind, readonly string[]>;
  expect(UNCOVERED.filter(({ kind, scenario }) => !checked[kind]?.includes(scenario))).toEqual([]);
});
