/** What is played of a study: each fault on the master and on others, and the master's death by itself. */

import { type Part, victimsOf } from '../../experiment/faults/injections.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import type { Variant } from './study.ts';
import type { Trial } from './work.ts';

/**
 * The master dies and does not come back: how long the application waits for another is what most requirements are about. In a
 * year this happens as part of other faults.
 */
export const DEATH: Trial = {
  name: 'death',
  mishap: 'death',
  per: 'master',
  part: 'master',
  length: { kind: 'uniform', fromMs: 3_600_000, toMs: 3_600_000 },
};

const PARTS: readonly Part[] = ['master', 'others'];

export function trialsOf(faults: readonly Fault[]): readonly Trial[] {
  const trials = faults.flatMap((fault) => PARTS.map((part): Trial => ({ ...fault, part })));
  return [DEATH, ...trials];
}

/** How often a year it happens to a variant. */
export function yearlyRate(trial: Trial, faults: readonly Fault[], { scenario }: Variant): number {
  const fault = faults.find(({ name }) => name === trial.name);
  return fault === undefined ? 0 : fault.perYear * victimsOf(trial, trial.part, scenario.deployment).length;
}

/** Some trials hit nobody: there may be no other machine. */
export function isPlayable(trial: Trial, { scenario }: Variant): boolean {
  return victimsOf(trial, trial.part, scenario.deployment).length > 0;
}
