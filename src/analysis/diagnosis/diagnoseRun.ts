/** What `run` and `explain` both find out about one run. */

import { lookUp } from '../../../models/lookUp.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { hasTimeline, type PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import { lazy } from '../../util/memoize.ts';
import { lintContextOf } from '../check/loadLintContext.ts';
import { problemWithoutFaults } from '../check/problemWithoutFaults.ts';
import { explainRun, whyNoFailover } from '../explain/explain.ts';
import type { Explanation, NoFailover } from '../explain/explanation.ts';
import type { FigureName } from '../explain/figures.ts';
import { FIGURE_BY_THRESHOLD } from '../explain/figures.ts';
import type { PodRestart } from '../pods/podRestarts.ts';
import { adviseOnRun, type RunAdvice } from './adviseOnRun.ts';
import type { Reload } from './fixes/fix.ts';
import { type LikelyCause, likelyCauseOfRun } from './likelyCause.ts';
import { type OtherEndings, otherEndingsOf } from './otherEndings.ts';
import { outlookAfterDuration } from './outlook.ts';
import { type Replay, replay } from './replay.ts';
import { withReplayedFix } from './replayFileFix.ts';

export interface RunDiagnosis {
  /** Why no replica was promoted. */
  readonly noFailover: readonly NoFailover[];
  /** A defect that fits the failure, unless `noFailover` proves one. */
  readonly likelyCause: LikelyCause | null;
  /** What is wrong even without a fault. Only looked for after a failure. */
  readonly problemWithoutFaults: string | null;
  /** Set if the stated duration ends the run during a write outage that would end later. */
  readonly outlook: string | null;
  /** These take replays, so each is computed on its first call. */
  original(): Replay;
  explanation(): Explanation;
  advice(): RunAdvice;
  /** Null without a fault or a timeline. */
  otherEndings(): OtherEndings | null;
}

function missedFiguresOf({ scenario }: PreparedRun, { expectations }: RunDocument): FigureName[] {
  return scenario.expect
    .filter(({ text }) =>
      expectations.some(({ expect, held, needs }) => expect === text && !held && needs === undefined),
    )
    .flatMap(({ kind }) => lookUp(FIGURE_BY_THRESHOLD, kind) ?? []);
}

/** Whether every tested master was replaced or, without a failover test, whether any replica was promoted. */
export function hasFailover({ document, tests }: RunResult): boolean {
  if (tests.length > 0) return tests.every(({ heir }) => heir !== null);
  return promotionsOf(document).length > 0;
}

function noFailoverReasons(
  prepared: PreparedRun,
  result: RunResult,
  explanation: () => Explanation,
): NoFailover[] {
  const endsWithoutWrites = hasTimeline(prepared) && writeDowntimeOf(result.document)?.isOpen;
  if (hasFailover(result) && !endsWithoutWrites) return [];
  if (prepared.scenario.deployment.sentinels.length > 0) return whyNoFailover(explanation());
  const because = 'there is no Sentinel';
  return [{ master: '', text: `No failover: ${because}.`, because, lasting: null }];
}

function mayBeBroken({ scenario, reading }: PreparedRun, result: RunResult): boolean {
  if (result.tests.some(({ steps }) => steps.some(({ verdict }) => verdict === false))) return true;
  if (!reading?.fault?.length) return false;
  return !hasFailover(result) || worstOutcomeOf(result.document, scenario.deployment) !== undefined;
}

export function diagnoseRun(
  prepared: PreparedRun,
  result: RunResult,
  reload: Reload,
  podRestarts: readonly PodRestart[] = [],
): RunDiagnosis {
  const { document } = result;
  const original = lazy(() => replay(prepared, document.seed));
  const explanation = lazy(() =>
    explainRun(
      prepared.isDeployment ? prepared : original().withActualDuration,
      document.seed,
      lintContextOf,
    ),
  );
  const noFailover = noFailoverReasons(prepared, result, explanation).map(({ lasting, ...reason }) => ({
    ...reason,
    lasting: lasting && withReplayedFix(lasting, original(), reload),
  }));
  const blocker = noFailover.find(({ lasting }) => lasting)?.lasting;
  const fitting = blocker ? null : likelyCauseOfRun(prepared, result, podRestarts);
  const likelyCause = fitting && withReplayedFix(fitting, original(), reload);
  const input = { defect: blocker ?? likelyCause ?? undefined, missed: missedFiguresOf(prepared, document) };
  return {
    noFailover,
    likelyCause,
    problemWithoutFaults: mayBeBroken(prepared, result) ? problemWithoutFaults(prepared.scenario) : null,
    outlook: outlookAfterDuration(prepared, document),
    original,
    explanation,
    otherEndings: () => (hasTimeline(prepared) ? otherEndingsOf(original()) : null),
    advice: lazy(() => adviseOnRun(original(), reload, input)),
  };
}
