/** Judges the thresholds of `explain --require`, and finds the reason for each figure. */

import { ineffectiveActionText } from '../../domain/runResult/actions/ineffectiveActions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Expectation } from '../../domain/scenario/scenario.ts';
import { thresholdNamed } from '../../domain/scenario/thresholdTable.ts';
import type { CheckStatus } from '../../domain/verdict/verdict.ts';
import type { RunWithThresholds } from '../../experiment/requirements/runThresholds.ts';
import { explainRun } from '../../explain/explain.ts';
import { rankFindings } from '../../explain/ranking.ts';
import { largestPartTexts } from '../../simulation/conditions/breakdown.ts';
import { runChecksOf } from '../../simulation/run/runChecks.ts';
import { simulate, withActualDuration } from '../../simulation/run/simulate.ts';
import { lintContextOf } from '../../verdict/check/loadLintContext.ts';

export interface IncidentThreshold {
  readonly text: string;
  readonly status: CheckStatus;
  readonly observed: string;
  /** Sentences that say where the figure comes from, or what the run lacks to measure it. */
  readonly reasons: readonly string[];
}

function reasonsFor(expectation: Expectation, prepared: PreparedRun, seed: number): string[] {
  const client = 'client' in expectation ? expectation.client : null;
  // The row After and the Cause say why.
  if (expectation.kind === 'check') return [];
  if (expectation.kind === 'downtime') return largestPartTexts(prepared, seed, client);
  const kinds = thresholdNamed(expectation.kind)?.causes ?? [];
  const { findings, durationMs } = explainRun(withActualDuration(prepared, seed), seed, lintContextOf);
  return rankFindings(findings, durationMs)
    .filter(({ kind, subject }) => kinds.includes(kind) && (client ?? subject) === subject)
    .slice(0, 1)
    .map(({ title }) => `${title}.`);
}

/** The thresholds in `texts`, without the other expectations of a scenario. */
export function judgeThresholds(
  { prepared, namedRuns }: RunWithThresholds,
  texts: readonly string[],
  seed: number,
): IncidentThreshold[] {
  const wanted = texts.map((text) => text.trim());
  return [prepared, ...namedRuns].flatMap((run) => {
    const { expect } = run.scenario;
    if (!expect.some(({ text }) => wanted.includes(text))) return [];
    const { document } = simulate(run, seed);
    const checks = runChecksOf(document, []);
    const withoutEffect = (document.ineffectiveActions ?? []).map(ineffectiveActionText);
    return checks.flatMap(({ text, status, observed, needs }, index) => {
      if (!wanted.includes(text)) return [];
      const reasons = needs ? [`The measurement needs ${needs}.`] : reasonsFor(expect[index]!, run, seed);
      return { text, status, observed, reasons: [...withoutEffect, ...reasons] };
    });
  });
}
