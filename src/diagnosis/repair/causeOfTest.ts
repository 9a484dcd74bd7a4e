/** The diagnosis of a failed test. It takes a few replays, and nothing in it depends on the search for a Fix. */

import { uniqBy } from 'es-toolkit';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { FigureName } from '../../explain/figures.ts';
import { type DowntimePart, largestPartOfRun } from '../../simulation/conditions/breakdown.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { lazy } from '../../util/memoize.ts';
import { failedWorstFirst } from '../../verdict/faultSummary.ts';
import { figureOfCheck } from '../../verdict/search/checkAdvice.ts';
import type { RecordedSearch } from '../../verdict/search/recordedSearch.ts';
import type { Counterexample } from '../../verdict/search/searchTasks.ts';
import type { RunCause } from '../cause.ts';
import { diagnoseCause } from '../cause.ts';
import { causeText } from '../causeText.ts';
import { cureOf, type Defect, defectOfFinding } from '../defects/defect.ts';
import { findDefects } from '../defects/findDefects.ts';
import { startDefectOf } from '../defects/provenDefects.ts';
import { harmOfMissed, harmsOf } from '../harms.ts';
import type { Revision } from '../remedies/revision.ts';
import type { ReplayedRun } from '../replay.ts';
import { replay } from '../replay.ts';
import { revisionOfTest } from './revisionOfTest.ts';
import { startErrorsOf } from './startErrors.ts';
import { failedChecksOf } from './trials.ts';

export interface TestCause {
  /** Undefined if a node cannot start, or no run has failed. */
  readonly run: ReplayedRun | undefined;
  /** That of the worst failing run. */
  readonly cause: RunCause;
}

/** What the row of the Cause needs. */
export interface FirstDiagnosis extends TestCause {
  /** Those of `TestDiagnosis`. They may be left out if `cause` has a text of its own. */
  readonly otherDefects: readonly Defect[];
  /** True if a built-in check fails, for which replays can show a cause. */
  readonly seeksCause: boolean;
}

export interface TestDiagnosis extends FirstDiagnosis {
  /** The defects behind the other failed checks, or the other errors with which a node exits. They may repeat. */
  readonly otherDefects: readonly Defect[];
  /** The largest part of the outage, if only thresholds have failed, and one is on the downtime. */
  readonly downtimeCause: DowntimePart | null;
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
  const cause = diagnoseCause(run, { missed, ...(revision.prepared() && { revision }) });
  return { run, cause: cause.harm?.needsFix || cause.defects.length > 0 ? cause : UNKNOWN };
}

function defectsBehind(
  { prepared, seed }: Counterexample,
  missed: FigureName,
  revision: Revision,
): readonly Defect[] {
  const run = replay(prepared, seed);
  const harms = harmsOf(run, [missed]);
  const harm = harms.find(({ figure }) => figure === harmOfMissed(missed, run)) ?? harms[0];
  const found = findDefects(run, harm, revision.prepared() ? { revision } : {});
  // What only the state of this run shows may follow from the defects of the worst.
  return cureOf(found) ? found.defects : [];
}

async function otherDefectsOf(
  { summary }: RecordedSearch,
  revision: Revision,
  worst: TestCause,
): Promise<Defect[]> {
  if (worst.run === undefined)
    return startErrorsOf(revision)
      .filter(({ repairs }) => repairs.length > 0)
      .map(defectOfFinding);
  const failures = failedWorstFirst(summary.findings).flatMap(({ check, counterexample }) =>
    counterexample ? { ...counterexample, missed: figureOfCheck(check) } : [],
  );
  const defects: Defect[] = [];
  for (const { missed, ...run } of uniqBy(failures, ({ index, missed }) => `${index} ${missed}`).slice(1))
    if (missed !== undefined)
      defects.push(...(await interruptibly(() => defectsBehind(run, missed, revision))));
  // While a defect stays that no replay removes, a change that is no finding of `check` may only hide it.
  const stays = worst.cause.defects.some(
    ({ rule, repairs = [] }) => rule !== undefined && repairs.length === 0,
  );
  return stays && worst.cause.evidence === 'proven'
    ? defects.filter(({ rule }) => rule !== undefined)
    : defects;
}

function downtimeCauseIn({ summary }: RecordedSearch): DowntimePart | null {
  const failed = summary.findings.filter(({ verdict }) => verdict === 'falsified');
  const run = failed.find(({ check }) => check.requirement?.expectation.kind === 'downtime')?.counterexample;
  return run && failed.every(({ check }) => check.requirement !== null)
    ? (largestPartOfRun(run.prepared, run.seed) ?? null)
    : null;
}

/** `onCause` is called as soon as the Cause is known. */
export async function diagnoseTest(
  prepared: PreparedRun,
  test: RecordedSearch,
  onCause?: (diagnosis: FirstDiagnosis) => void,
): Promise<TestDiagnosis> {
  const revision = revisionOfTest(prepared, 'memory');
  const worst = await interruptibly(() => causeOfTest(test, revision));
  const findOthers = lazy(() => otherDefectsOf(test, revision, worst));
  const first = {
    ...worst,
    otherDefects: causeText(worst.cause) === undefined ? await findOthers() : [],
    seeksCause: failedChecksOf(test).some((name) => test.plan.questions.includes(name)),
  };
  onCause?.(first);
  return {
    ...first,
    otherDefects: await findOthers(),
    downtimeCause: downtimeCauseIn(test),
  };
}

/** The Cause alone. */
export const diagnoseWorstRun = (prepared: PreparedRun, test: RecordedSearch): Promise<TestCause> =>
  interruptibly(() => causeOfTest(test, revisionOfTest(prepared, 'memory')));
