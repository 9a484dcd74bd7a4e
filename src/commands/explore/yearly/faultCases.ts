/**
 * Splits each fault of a study into two cases, one that hits the master and one that hits the other nodes,
 * and adds a case for a permanent master crash.
 */

import { possibleTargetsOf, type TargetGroup } from '../../../experiment/faults/studyInjections.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import type { FaultCase } from '../jobs/runJob.ts';
import type { Variant } from '../shared/studyDefinition.ts';

/**
 * The master crashes and does not come back. Requirements that are not yearly are checked against this case.
 * It has no yearly rate, because the other faults already include master crashes.
 */
export const PERMANENT_CRASH: FaultCase = {
  name: 'death',
  mishap: 'death',
  per: 'master',
  part: 'master',
  length: { kind: 'uniform', fromMs: 3_600_000, toMs: 3_600_000 },
};

const TARGET_GROUPS: readonly TargetGroup[] = ['master', 'others'];

export function faultCasesOf(faults: readonly YearlyFault[]): readonly FaultCase[] {
  const faultCases = faults.flatMap((fault) => TARGET_GROUPS.map((part): FaultCase => ({ ...fault, part })));
  return [PERMANENT_CRASH, ...faultCases];
}

/** Occurrences per year of a fault case in a variant. */
export function yearlyRate(
  faultCase: FaultCase,
  faults: readonly YearlyFault[],
  { scenario }: Variant,
): number {
  const fault = faults.find(({ name }) => name === faultCase.name);
  return fault === undefined
    ? 0
    : fault.perYear * possibleTargetsOf(faultCase, faultCase.part, scenario.deployment).length;
}

/** False if the fault case has no target, for example because the variant has only one machine. */
export function hasTargets(faultCase: FaultCase, { scenario }: Variant): boolean {
  return possibleTargetsOf(faultCase, faultCase.part, scenario.deployment).length > 0;
}
