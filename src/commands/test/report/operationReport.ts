/** What `test` says about the worst operation that the cluster has not survived. */

import type { OperationAdvice } from '../../../analysis/repair/adviseOnOperations.ts';
import { placeText } from '../../../cli/adviceText.ts';
import { operationsJson } from '../../../cli/operationText.ts';
import { fileText } from '../../../cli/positionText.ts';
import { labelledText } from '../../../cli/screen.ts';
import { briefTradeOff } from '../../../domain/deployment/tradeOffs.ts';
import type { OperationResults } from '../../../experiment/runner/operationRuns.ts';
import { repairSentence } from '../../../input/lint/repairs/repair.ts';

export interface OperationReport extends OperationResults {
  /** Set if a failure is reported. `replay` is null if its run could not be saved. */
  readonly failure?: OperationAdvice & { readonly state: string; readonly replay: string | null };
}

/** Pairs of a label and its text. */
export function operationAdviceRows(report?: OperationReport | null): (readonly [string, string])[] {
  if (report?.failure === undefined) return [];
  const { remedies, isTried, state } = report.failure;
  const moves = remedies.flatMap(({ move }) => move ?? []);
  const fix = [
    ...remedies.map(repairSentence),
    ...(moves.length === 0 ? [] : [briefTradeOff(...moves)]),
    ...(remedies.some(({ steps }) => steps?.includes('recreate')) ? ['Back up the data first.'] : []),
    isTried ? 'Tried: it survives every operation.' : '(Not tried.)',
  ];
  return [
    ['Cause', `${remedies.map(({ cause, at }) => cause + placeText(at)).join('; ')}. In the end, ${state}.`],
    ['Fix', fix.join(' ')],
  ];
}

export const operationAdviceLines = (report?: OperationReport | null): string[] =>
  operationAdviceRows(report).flatMap(([label, text]) => labelledText(label, text));

export function operationFields(report: OperationReport): object {
  const { failure } = report;
  const repairs = failure?.remedies.map(({ cause, text, at }) => ({
    cause,
    fix: text,
    file: fileText(at.file),
    line: at.line,
  }));
  return {
    operations: operationsJson(report),
    ...(failure && { operationAdvice: { repairs, isTried: failure.isTried, replay: failure.replay } }),
  };
}
