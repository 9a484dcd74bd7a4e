/**
 * The fault cases of a study: each fault once on the master and once on the other nodes, plus a permanent
 * master crash.
 */

import { type Part, victimsOf } from '../../experiment/faults/injections.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import type { Variant } from './study.ts';
import type { Trial } from './work.ts';

/**
 * The master crashes and does not come back. Most requirements limit the resulting write downtime. This case
 * has no yearly rate of its own, because other faults include it.
 */
export const DEATH: Trial = {
  name: 'death',
  mishap: 'death',
  per: 'master',
  part: 'master',
  length: { kind: 'uniform', fromMs: 3_600_000, toMs: 3_600_000 },
};

const TARGET_GROUPS: readonly Part[] = ['master', 'others'];

export function trialsOf(faults: readonly Fault[]): readonly Trial[] {
  const faultCases = faults.flatMap((fault) => TARGET_GROUPS.map((part): Trial => ({ ...fault, part })));
  return [DEATH, ...faultCases];
}

/** Occurrences per year of a fault case in a variant. */
export function yearlyRate(faultCase: Trial, faults: readonly Fault[], { scenario }: Variant): number {
  const fault = faults.find(({ name }) => name === faultCase.name);
  return fault === undefined
    ? 0
    : fault.perYear * victimsOf(faultCase, faultCase.part, scenario.deployment).length;
}

/** False if the fault case has no target, for example because the variant has only one machine. */
export function isPlayable(faultCase: Trial, { scenario }: Variant): boolean {
  return victimsOf(faultCase, faultCase.part, scenario.deployment).length > 0;
}
