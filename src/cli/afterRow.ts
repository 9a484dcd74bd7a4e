/** The row `After`: the roles that a run leaves, and what the next crash would cost. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import type { NextCrash } from '../domain/runResult/nextCrash.ts';
import { afterText } from '../domain/runResult/nextCrashText.ts';
import { masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { rowLines } from './causeAndFix.ts';

/** With `hasHint`, a spoilt failover gets the option that shows it. */
export function afterLines(
  next: NextCrash | null | undefined,
  deployment: Deployment,
  hasHint = true,
): string[] {
  if (!next) return [];
  const text = afterText(next, masterGroupsOf(deployment).length > 1);
  if (!next.isSpoilt || !hasHint) return rowLines('After', { text });
  const { master, atMs } = next.trial!;
  return rowLines('After', { text, options: ['--fault', `crash ${master} at ${atMs / 1000}s`] });
}
