/** The row `After`: the roles that a run leaves, and what further faults would cost. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import type { AfterRun } from '../domain/runResult/followUp.ts';
import { afterOptions, afterText } from '../domain/runResult/followUpText.ts';
import { masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { rowLines } from './causeAndFix.ts';

/** With `hasHint`, a fault that got worse has the options that show it. */
export function afterLines(after: AfterRun, deployment: Deployment, hasHint = true): string[] {
  if (after.nextCrash === undefined) return [];
  const text = afterText(after, masterGroupsOf(deployment).length > 1);
  return rowLines('After', { text, options: hasHint ? afterOptions(after) : [] });
}
