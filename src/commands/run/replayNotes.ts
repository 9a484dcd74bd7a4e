/** The notes of a run report that need more than its run result. */

import { type RunNote, warning } from '../../cli/runScreen/runNote.ts';
import type { ReplayedRun } from '../../diagnosis/replay.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { ignoredSwitchesOf } from '../../explain/clientWaitFinding.ts';
import { evidenceOfRun } from '../../explain/evidence.ts';
import { stepSentence } from '../../explain/explanation.ts';
import { hasExtraMaster } from '../../simulation/run/clusterHealth.ts';
import { formatRoughTime, pluralize } from '../../util/text/format.ts';

export function replayNotesOf(
  prepared: PreparedRun,
  document: RunDocument,
  replay: () => ReplayedRun,
): RunNote[] {
  const { seed } = document;
  const hasSubscriber = prepared.scenario.clients.some(({ subscribe }) => subscribe);
  const switches = hasSubscriber ? ignoredSwitchesOf(evidenceOfRun(prepared, seed)) : [];
  const stranded = hasExtraMaster(document, prepared.scenario.deployment) ? replay().strandedWrites : 0;
  const strandedText = `The old master has ${pluralize(stranded, 'acknowledged write')} that the new one lacks, and discards them when it rejoins.`;
  return [
    ...(stranded === 0 ? [] : [warning(strandedText, 'R-LOSS-3')]),
    ...switches
      .slice(0, 1)
      .map((step) => warning(`At ${formatRoughTime(step.at!)}, ${stepSentence(step)}: ${step.because}.`)),
  ];
}
