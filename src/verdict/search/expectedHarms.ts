/** A scenario whose `expect` asks for a harm has accepted that harm. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import type { BadOutcome } from '../../domain/verdict/outcomes.ts';

function harmsOf(expectation: Expectation): BadOutcome[] {
  switch (expectation.kind) {
    case 'lostWrites':
      return expectation.atLeast ? ['data-lost'] : [];
    case 'keys':
      return expectation.atMost !== null && !expectation.atLeast ? ['data-lost'] : [];
    case 'downtime':
    case 'refused':
      return expectation.atLeastUs ? ['writes-stop'] : [];
    case 'fullResyncs':
      return (expectation.atLeast ?? 0) > 1 ? ['never-in-sync'] : [];
    default:
      return [];
  }
}

function asksForNoFailover(expectation: Expectation): boolean {
  if (expectation.kind === 'failover') return !expectation.happens;
  return expectation.kind === 'failovers' && expectation.atMost === 0;
}

/** With `hasThresholds`, "no failover" may be a limit of `--require`, which asks for no harm. */
export function expectedHarmsOf(
  { final }: RunDocument,
  { expect }: Scenario,
  hasThresholds: boolean,
): BadOutcome[] {
  const harms = expect.flatMap(harmsOf);
  const hasMaster = final.some((view) => 'role' in view && view.role === 'master');
  if (hasMaster) return harms;
  if (!hasThresholds && expect.some(asksForNoFailover)) harms.push('writes-stop');
  // Without a master, no replica can be in sync.
  return harms.includes('writes-stop') ? [...harms, 'never-in-sync'] : harms;
}
