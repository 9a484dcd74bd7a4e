/** A figure that grows with the length of the fault meets a threshold only because `test` has ended the fault. */

import { narrowId } from '../../domain/deployment/ids.ts';
import { clientsWithGrowingLoss } from '../../domain/metrics/growingLoss.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { RUN_RULES } from '../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { limitOf, type Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import { clientsAwaitingRepair } from '../../simulation/run/builtInChecks.ts';

/** The kind of a threshold, alone or followed by the name of a client. */
export function unboundedFiguresOf(run: RunDocument, scenario: Scenario): string[] {
  return [
    ...clientsWithGrowingLoss(run, scenario.deployment).flatMap(({ name }) => [
      'lostWrites',
      `lostWrites ${name}`,
    ]),
    ...clientsAwaitingRepair(run, scenario).flatMap(({ name, measuresLossOnly }) => [
      ...(measuresLossOnly ? [] : ['downtime']),
      `downtime ${name}`,
    ]),
  ];
}

/** False if the user has chosen the faults, and with them their length. */
export function limitsUnbounded(
  { expectation, faults, appliesToEveryRun }: Requirement,
  unbounded: readonly string[],
): boolean {
  if (faults || appliesToEveryRun || !('client' in expectation) || limitOf(expectation) === null)
    return false;
  const { kind, client } = expectation;
  return unbounded.includes(client === null ? kind : `${kind} ${client}`);
}

export function unboundedFailures(
  requirements: readonly Requirement[],
  unbounded: readonly string[],
): KnownFailure[] {
  return requirements
    .filter((each) => limitsUnbounded(each, unbounded))
    .map(({ text, expectation }) => ({
      source: 'run',
      code: RUN_RULES.unbounded,
      allow: narrowId(RUN_RULES.unbounded, expectation.kind === 'lostWrites' ? 'lost-writes' : 'downtime'),
      text:
        expectation.kind === 'lostWrites'
          ? `A longer partition breaks "${text}": lost writes are unbounded unless min-replicas-to-write stops the old master.`
          : `A longer fault breaks "${text}": that downtime is unbounded, because writes resume only with the repair.`,
    }));
}
