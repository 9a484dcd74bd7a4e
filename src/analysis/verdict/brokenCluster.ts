/** Words a failure that needs no fault. */

import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import { problemWithoutFaults } from '../check/problemWithoutFaults.ts';
import type { SearchPlan } from '../search/searchPlan.ts';

export const BROKEN_CLUSTER = 'the cluster is broken before any fault';

/** For a failed test: what is wrong without any fault, as a clause. Null if nothing is. */
export function brokenClusterText({ space }: SearchPlan): string | null {
  if (space.kind === 'clusters') return null;
  const { scenario } = space.base;
  const [failedStart] = startFailuresOf(scenario.deployment);
  if (failedStart !== undefined) return failedStart.text.slice(0, -1);
  const problem = problemWithoutFaults(scenario);
  return problem && `${BROKEN_CLUSTER}: ${problem}`;
}
