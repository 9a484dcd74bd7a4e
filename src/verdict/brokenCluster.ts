/** Words a failure that needs no fault. */

import { startFailuresOf } from '../domain/verdict/notChecked.ts';
import { type Clauses, clausesText } from '../util/text/clauses.ts';
import { withoutFullStop } from '../util/text/format.ts';
import { problemWithoutFaults } from './check/problemWithoutFaults.ts';
import type { SearchPlan } from './search/searchPlan.ts';

export const BROKEN_CLUSTER = 'the cluster is broken before any fault';

/** For a failed test: what is wrong without any fault. Null if nothing is. */
export function brokenClusterClauses({ space }: SearchPlan): Clauses | null {
  if (space.kind === 'clusters') return null;
  const { scenario } = space.base;
  const [failedStart] = startFailuresOf(scenario.deployment);
  if (failedStart !== undefined) return { main: withoutFullStop(failedStart.text) };
  const detail = problemWithoutFaults(scenario);
  return detail === null ? null : { main: BROKEN_CLUSTER, detail };
}

export function brokenClusterText(plan: SearchPlan): string | null {
  const clauses = brokenClusterClauses(plan);
  return clauses && clausesText(clauses);
}
