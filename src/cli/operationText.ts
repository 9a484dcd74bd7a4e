/** The results of the routine operations, for `test`, `survive` and `check --fix`. */

import type { OperationAdvice } from '../analysis/repair/adviseOnOperations.ts';
import { durationCell } from '../analysis/verdict/measuredValues.ts';
import { briefTradeOff } from '../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { operationText, platformOf } from '../domain/scenario/operations.ts';
import type { OperationResult, OperationResults } from '../experiment/runner/operationRuns.ts';
import { repairSentence } from '../input/lint/repairs/repair.ts';
import { groupBy } from '../util/sorted.ts';
import { capitalize, capitalizeWord } from '../util/text/format.ts';
import { placeText } from './positionText.ts';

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
    const name = capitalize(
      operationText(operation, platformOf(deployment)).replace(/^(?:a|the) /, ''),
    ).replace('Docker', 'docker');
    const worse = own.find(({ failure }) => failure !== null) ?? own.find(({ runs }) => runs === 0);
    if (worse === undefined) return { mark: '✓', name, text: plannedDowntimeText(own) };
    const text = `${worse.isAfterFailover ? 'after a failover, ' : ''}${worse.failure?.text ?? 'not checked'}`;
    return { mark: worse.failure === null ? '·' : '✗', name, text };
  });
}

export function operationAdviceTexts({
  remedies,
  isTried,
}: OperationAdvice): Record<'cause' | 'fix', string> {
  if (remedies.length === 0) return { cause: 'None was found.', fix: 'None was found.' };
  const lead = isTried ? '' : 'None was confirmed by a replay. Likely: ';
  const moves = remedies.flatMap(({ move }) => move ?? []);
  const ideal = remedies[0]?.ideal;
  const fix = [
    ...remedies.map(repairSentence),
    ...(moves.length === 0 ? [] : [briefTradeOff(...moves)]),
    ...(remedies.some(({ steps }) => steps?.includes('recreate')) ? ['Back up the data first.'] : []),
    !isTried
      ? '(Not tried.)'
      : ideal
        ? `(Not tried, but ${ideal.condition}, it survives every operation.)`
        : 'Tried: it survives every operation.',
  ];
  return {
    cause: capitalizeWord(`${lead}${remedies.map(({ cause, at }) => cause + placeText(at)).join('; ')}.`),
    fix: fix.join(' '),
  };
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
