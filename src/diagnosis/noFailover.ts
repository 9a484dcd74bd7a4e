/** Why no replica was promoted, from the views of the Sentinels. */

import { promotionsOf } from '../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import { hasTimeline } from '../domain/scenario/preparedRun.ts';
import { explainRun, whyNoFailover } from '../explain/explain.ts';
import type { Explanation, NoFailover, PermanentProblem } from '../explain/explanation.ts';
import type { RunResult } from '../simulation/run/simulate.ts';
import { memoize } from '../util/memoize.ts';
import { filesOf } from '../verdict/filesOf.ts';
import type { ReplayedRun } from './replay.ts';

/** The explanation of a run. Simulates the run again. */
export const explanationOfRun = memoize(
  ({ prepared, withActualDuration, document }: ReplayedRun): Explanation =>
    explainRun(prepared.isDeployment ? prepared : withActualDuration, document.seed, () => filesOf(prepared)),
);

/** Whether every tested master was replaced or, without a failover test, whether any replica was promoted. */
export function hasFailover({ document, tests }: Pick<RunResult, 'document' | 'tests'>): boolean {
  if (tests.length > 0) return tests.every(({ heir }) => heir !== null);
  return promotionsOf(document).length > 0;
}

export const noFailoverReasonsOf = memoize((run: ReplayedRun): NoFailover[] => {
  const { prepared, document } = run;
  const endsWithoutWrites = hasTimeline(prepared) && writeDowntimeOf(document)?.isOpen;
  if (hasFailover(run) && !endsWithoutWrites) return [];
  if (prepared.scenario.deployment.sentinels.length > 0) return whyNoFailover(explanationOfRun(run));
  const because = 'there is no Sentinel';
  return [{ master: '', text: `No failover: ${because}.`, because, lasting: null }];
});

/** The defect that prevents every failover. */
export function blockerOfRun(run: ReplayedRun): PermanentProblem | undefined {
  return noFailoverReasonsOf(run).flatMap(({ lasting }) => lasting ?? [])[0];
}
