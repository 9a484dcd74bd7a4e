/** The results of the routine operations, for `test`, `survive` and `check --fix`. */

import { causeText } from '../diagnosis/causeText.ts';
import { defectsFixText, instructionsOf } from '../diagnosis/defects/defect.ts';
import type { OperationAdvice } from '../diagnosis/repair/adviseOnOperations.ts';
import { briefTradeOff } from '../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { operationTitle, platformOf } from '../domain/scenario/operations.ts';
import type { OperationResult, OperationResults } from '../experiment/runner/operationRuns.ts';
import { groupBy } from '../util/sorted.ts';
import { formatList, joinSentences } from '../util/text/format.ts';
import { durationCell } from '../verdict/measuredValues.ts';
import { asSentence } from './causeAndFix.ts';

export interface OperationRow {
  readonly mark: '✓' | '✗' | '·';
  readonly name: string;
  readonly text: string;
}

export const plannedDowntimeText = (results: readonly OperationResult[]): string =>
  `writes resumed after ${durationCell(Math.max(...results.map(({ downtimeMs }) => downtimeMs)))} in the slowest run`;

/** One for each operation, with the worse of its results before and after a failover. */
export function operationRowsOf({ results }: OperationResults, deployment: Deployment): OperationRow[] {
  return [...groupBy(results, ({ operation }) => operation)].map(([operation, own]) => {
    const name = operationTitle(operation, platformOf(deployment));
    const worse = own.find(({ failure }) => failure !== null) ?? own.find(({ runs }) => runs === 0);
    if (worse === undefined) return { mark: '✓', name, text: plannedDowntimeText(own) };
    const text = `${worse.isAfterFailover ? 'after a failover, ' : ''}${worse.failure?.text ?? 'not checked'}`;
    return { mark: worse.failure === null ? '·' : '✗', name, text };
  });
}

function operationFixText({ cause, defects }: OperationAdvice): string {
  if (defects.length === 0) return asSentence(defectsFixText(cause) || 'None was found');
  const moves = defects.flatMap(({ move }) => move ?? []);
  const conditions = defects.flatMap(({ condition }) => condition ?? []);
  return [
    asSentence(instructionsOf(defects)),
    ...(moves.length === 0 ? [] : [briefTradeOff(...moves)]),
    ...(defects.some(({ steps }) => steps?.includes('recreate')) ? ['Back up the data first.'] : []),
    `${['Tried', formatList(conditions)].join(' ').trim()}: it survives every operation.`,
  ].join(' ');
}

/** `state` is told if the run gives no reason. */
export function operationAdviceTexts(
  advice: OperationAdvice,
  state?: string,
): Record<'cause' | 'fix', string> {
  const { cause, defects } = advice;
  // A rare race can escape the replays of one run.
  const known = cause.defects.length === 0 ? { ...cause, defects } : cause;
  const end = cause.reasons.length === 0 && state !== undefined ? `in the end, ${state}` : undefined;
  const text = joinSentences([causeText(known), end]);
  return { cause: asSentence(text || 'None was found'), fix: operationFixText(advice) };
}

export function operationsJson({ results }: OperationResults): object[] {
  return results.map(({ operation, isAfterFailover, runs, downtimeMs, failure }) => ({
    operation,
    isAfterFailover,
    runs,
    isSurvived: runs === 0 ? null : failure === null,
    downtimeMs: runs === 0 || failure !== null ? null : downtimeMs,
    outcome: failure?.outcome ?? null,
    why: failure && `${failure.text}: ${failure.state}`,
  }));
}
