/** The Cause of a failed test, which is that of its worst failing run. */

import type { RunCause } from '../diagnosis/cause.ts';
import { causeOf } from '../diagnosis/cause.ts';
import { startDefectOf } from '../diagnosis/defects/fittingDefects.ts';
import type { Replay } from '../diagnosis/replay.ts';
import { replay } from '../diagnosis/replay.ts';
import type { Revision } from '../remedies/revision.ts';
import { figureOfCheck } from '../search/checkAdvice.ts';
import type { RecordedSearch } from '../search/recordedSearch.ts';
import { failedWorstFirst } from '../verdict/faultSummary.ts';

export interface TestCause {
  /** Undefined if a node cannot start, or no run has failed. */
  readonly run: Replay | undefined;
  readonly cause: RunCause;
}

const UNKNOWN: RunCause = { harm: undefined, trigger: undefined, reasons: [], defects: [] };

/** `revision` is what was tested. */
export function causeOfTest({ summary }: RecordedSearch, revision: Revision): TestCause {
  const start = startDefectOf(revision);
  const worst = failedWorstFirst(summary.findings).find(({ counterexample }) => counterexample);
  if (start.defects.length > 0 || worst === undefined)
    return { run: undefined, cause: { ...UNKNOWN, ...start } };
  const { prepared, seed } = worst.counterexample!;
  const run = replay(prepared, seed);
  const missed = [figureOfCheck(worst.check) ?? []].flat();
  const cause = causeOf(run, { missed, ...(revision.prepared() && { revision }) });
  return { run, cause: cause.harm?.needsFix || cause.defects.length > 0 ? cause : UNKNOWN };
}
