/** The per-scenario conformance tests. */
import { afterAll, describe, expect, test } from 'vitest';
import { agreeingShare, MIN_AGREEING_SHARE } from '../../src/commands/compare/compareRuns.ts';
import { compareOutages, mediansAgree } from './compareOutages.ts';
import { compareScenario, recordedSequences, type ScenarioComparison } from './compareScenario.ts';
import { orderViolations, type SentinelRole, sharedOrder } from './failoverOrder.ts';
import { readRuns, SEEDS, scenarioOf } from './recordings.ts';
import { formatUncoveredRow, formatUncoveredTime, listedRows } from './uncovered.ts';

/** Long enough for a slow machine. */
const TIMEOUT_MS = 600_000;

const cache = new Map<string, ScenarioComparison>();
// This module stays loaded for the later test files.
afterAll(() => cache.clear());

/** Compares a scenario with its recordings once, and caches the result. */
export function comparisonOf(name: string): ScenarioComparison {
  const known = cache.get(name) ?? compareScenario(name, SEEDS);
  cache.set(name, known);
  return known;
}

/** Defines tests that the measures of each scenario agree with its recordings. */
export function defineMeasureTests(names: readonly string[]): void {
  describe.each(names)('conformance with the recordings of %s', (name) => {
    test(
      'at least 97 % of the measures agree',
      () => {
        const { measures } = comparisonOf(name);
        const differing = measures
          .filter(({ agreement }) => !agreement.agrees)
          .map(({ subject, part }) => `${subject} ${part}`);
        expect(measures.length).toBeGreaterThan(15);
        expect(agreeingShare(measures), differing.join(', ')).toBeGreaterThanOrEqual(MIN_AGREEING_SHARE);
      },
      TIMEOUT_MS,
    );
  });
}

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

/** Defines tests of the order of failover events. The shared order always comes from all recordings. */
export function defineOrderTests(names: readonly string[]): void {
  describe.each<SentinelRole>(['leader', 'voter'])('order of failover events on a %s', (role) => {
    const shared = sharedOrder(recordedSequences(role));

    test('all recordings share a partial order', () => {
      expect(shared.size).toBeGreaterThan(15);
    });

    test.each(names)(
      '%s: docs/contributing/conformance.md lists exactly the uncovered sequences, and no seed violates the shared order',
      (name) => {
        expect(findUncoveredSequences(name, role).sort()).toEqual(listedRows(`${role} sequence`, name));
        const sequences = comparisonOf(name).simulatedSequences.flatMap((run) => run[role]);
        expect(sequences.flatMap((sequence) => orderViolations(sequence, shared))).toEqual([]);
      },
    );
  });
}

/** Defines tests of the outages and lost writes of applications with real client libraries. */
export function defineOutageTests(names: readonly string[]): void {
  test.each(names)(
    '%s: docs/contributing/conformance.md lists exactly the outages outside the simulated range, and the medians agree',
    (name) => {
      const compared = compareOutages(
        scenarioOf(name),
        readRuns(name),
        SEEDS,
        comparisonOf(name).simulatedOutages,
      );
      const uncovered = compared.flatMap(({ client, outside }) =>
        outside.map(({ waitMs }) =>
          formatUncoveredRow(name, 'outage', `${client}: ${formatUncoveredTime(waitMs)}`),
        ),
      );
      expect(uncovered.sort()).toEqual(listedRows('outage', name));
      expect(compared.filter((outage) => !mediansAgree(outage)).map(({ client }) => client)).toEqual([]);
    },
    TIMEOUT_MS,
  );
}
