/** What `run` and `explain` both find out about one run. */

import type { AfterRun } from '../domain/runResult/followUp.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { hasTimeline, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { afterRunOf } from '../experiment/followUps/afterRun.ts';
import type { Explanation, NoFailover, PermanentProblem } from '../explain/explanation.ts';
import type { FigureName } from '../explain/figures.ts';
import { notSimulated } from '../explain/fixText.ts';
import { runChecksOf } from '../simulation/run/runChecks.ts';
import { worstOutcomeOf } from '../simulation/run/runOutcome.ts';
import type { RunResult } from '../simulation/run/simulate.ts';
import { lazy } from '../util/memoize.ts';
import { isSameLine } from '../util/parsing/diagnostic.ts';
import { withoutFullStop } from '../util/text/format.ts';
import { problemWithoutFaults } from '../verdict/check/problemWithoutFaults.ts';
import type { PodRestart } from '../verdict/pods/podRestarts.ts';
import { figureOfExpectation } from '../verdict/search/checkAdvice.ts';
import { independentFailuresOfRun } from '../verdict/unknownValues.ts';
import { adviseOnRun, type RunAdvice } from './adviseOnRun.ts';
import { diagnoseCause, type RunCause } from './cause.ts';
import { defectsFixText, isEditReplayed } from './defects/defect.ts';
import type { Reload } from './fixes/fix.ts';
import { explanationOfRun, hasFailover, noFailoverReasonsOf } from './noFailover.ts';
import { type OtherEndings, otherEndingsOf } from './otherEndings.ts';
import { outlookAfterDuration } from './outlook.ts';
import { type ReplayedRun, replay } from './replay.ts';

export interface RunDiagnosis extends AfterRun {
  /** Why no replica was promoted. */
  readonly noFailover: readonly NoFailover[];

  /** What is wrong even without a fault. Searched for only after a failure. */
  readonly problemWithoutFaults: string | null;
  /** A remark on a write outage that still lasts when the run ends, from `outlookAfterDuration`. */
  readonly outlook: string | null;
  /** The functions below run simulations, so their results are computed only on demand. */
  original(): ReplayedRun;
  explanation(): Explanation;
  cause(): RunCause;
  advice(): RunAdvice;
  /** How other seeds end. Null if the run has no timeline, or they end alike. */
  otherEndings(): OtherEndings | null;
}

/**
 * The figures whose thresholds the run misses. If some thresholds fail for every value of the unknown
 * directives, only those count, since they decide the verdict.
 */
function missedFiguresOf(prepared: PreparedRun, document: RunDocument): FigureName[] {
  const failed = runChecksOf(document, []).filter(({ status }) => status === 'failed');
  const independent = independentFailuresOfRun({ prepared, namedRuns: [] }, document.seed, failed);
  const texts = independent?.length ? independent : failed.map(({ text }) => text);
  return prepared.scenario.expect
    .filter(({ text }) => texts.includes(text))
    .flatMap((each) => figureOfExpectation(each) ?? []);
}

function mayBeBroken({ scenario, reading }: PreparedRun, result: RunResult): boolean {
  if (result.tests.some(({ steps }) => steps.some(({ verdict }) => verdict === false))) return true;
  if (!reading?.fault?.length) return false;
  return !hasFailover(result) || worstOutcomeOf(result.document, scenario.deployment) !== undefined;
}

/**
 * Gives the problem the fix of the Cause, if a defect is at the same line. Otherwise marks its fix as not
 * simulated.
 */
function withFixOf(cause: RunCause, problem: PermanentProblem): PermanentProblem {
  const isOwn = cause.defects.some(({ at }) => at !== undefined && isSameLine(at, problem.at));
  if (!isOwn) return { ...problem, fix: `${notSimulated(withoutFullStop(problem.fix))}.` };
  const fix = `${defectsFixText(cause)}.`;
  return isEditReplayed(cause) ? { ...problem, fix, isFixConfirmed: true } : { ...problem, fix };
}

export function diagnoseRun(
  prepared: PreparedRun,
  result: RunResult,
  reload: Reload,
  podRestarts: readonly PodRestart[] = [],
): RunDiagnosis {
  const { document } = result;
  const original = lazy(() => replay(prepared, document.seed));
  const emptiedMasters = podRestarts.flatMap(({ master, runs }) =>
    runs.some((run) => run.hasLostData) ? master : [],
  );
  const cause = lazy(() =>
    diagnoseCause(original(), { emptiedMasters, missed: missedFiguresOf(prepared, document) }),
  );
  return {
    noFailover: noFailoverReasonsOf(original()).map(({ lasting, ...reason }) => ({
      ...reason,
      lasting: lasting && withFixOf(cause(), lasting),
    })),
    problemWithoutFaults: mayBeBroken(prepared, result) ? problemWithoutFaults(prepared.scenario) : null,
    outlook: outlookAfterDuration(prepared, document),
    get nextCrash() {
      return afterRunOf(prepared, document.seed).nextCrash;
    },
    get followUp() {
      return afterRunOf(prepared, document.seed).followUp;
    },
    original,
    explanation: () => explanationOfRun(original()),
    otherEndings: () => (hasTimeline(prepared) ? otherEndingsOf(original()) : null),
    cause,
    advice: lazy(() => adviseOnRun(original(), cause(), reload)),
  };
}
