/** A rehearsal starts without keys, as a document expects. So a second play, with keys, shows whether it loses data. */

import { missingKeysText } from '../../domain/metrics/lostDataset.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { changesCluster } from './leftoverState.ts';
import type { Runbook } from './parser/runbook.ts';
import { type PlayEnd, playRunbook, type RunbookPlay, type Stage } from './playRunbook.ts';
import type { StepRun } from './stepRun.ts';

const removesCluster = ({ isRestarted, lineResults }: StepRun): boolean =>
  isRestarted ||
  lineResults.some(({ records }) =>
    records.some(({ isCleanUp, leftData }) => isCleanUp && !leftData?.length),
  );

/** A document that removes the whole cluster with its volumes does not mean to keep its data. */
const mayLoseData = ({ runs, stateGaps }: PlayEnd): boolean =>
  stateGaps.length === 0 && runs.some(changesCluster) && !runs.some(removesCluster);

/** A clause. Undefined if the master ends with all earlier keys. */
export async function lostDataOf(
  runbook: Runbook,
  play: RunbookPlay,
  stage: Stage,
): Promise<string | undefined> {
  if (!play.ends.some(mayLoseData)) return undefined;
  const { ends } = await playRunbook(runbook, stage.withKeys());
  for (const { host } of ends.filter(mayLoseData)) {
    const { scenario } = host.runtime.simulation.cluster;
    host.runtime.advance(1000 * recoveryMs(scenario, 'failoverAndRepair'));
    const missing = missingKeysText(host.runtime.simulation.said, keysAtTimeZeroOf(scenario));
    if (missing !== null) return missing;
  }
  return undefined;
}
