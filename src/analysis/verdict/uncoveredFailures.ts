/** Keeps a run that meets the thresholds of `--require` from passing plainly if it ends without its data or without writes. */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';

/** A second master or a lagging replica is left out, because a fault that never ends leaves one in any cluster. */
export function uncoveredFailures(document: RunDocument, scenario: Scenario): KnownFailure[] {
  const { outcome } = worstOutcomeOf(document, scenario.deployment, keysAtTimeZeroOf(scenario)) ?? {};
  if (outcome !== 'writes-stop' && (outcome !== 'data-lost' || allowsDataLoss(scenario.deployment)))
    return [];
  const what = outcome === 'writes-stop' ? 'the outage' : 'the loss of data';
  const text = `No threshold covers ${what} with seed ${document.seed}.`;
  return [{ source: 'run', code: outcome, outcome, text }];
}
