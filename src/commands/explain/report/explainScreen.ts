/** The screen of `explain` for logs, replies and stored runs: the findings, then what they rest on and what to run next. */

import { explanationText, summaryLines } from '../../../cli/explanation/explanationText.ts';
import { coverageRows } from '../../../cli/explanation/logCoverageText.ts';
import { labelledRow, nextRow } from '../../../cli/footer.ts';
import { SCREEN_LINES } from '../../../cli/screen.ts';
import {
  distinctActions,
  ineffectiveActionText,
} from '../../../domain/runResult/actions/ineffectiveActions.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { Explanation } from '../../../explain/explanation.ts';
import { rankFindings } from '../../../explain/ranking.ts';
import { formatMs, formatNumber } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';

export interface ExplainedInput extends Pick<RunDocument, 'ineffectiveActions'> {
  /** The number of runs from which the first was taken by default. 1 if there was no choice to make. */
  readonly runCount: number;
  /** The checks that the stored run has failed, or what it has not checked. */
  readonly failures?: readonly string[] | undefined;
}

export interface ScreenOptions {
  readonly isVerbose: boolean;
  readonly paint: Paint;
  /** The lines that warnings leave. Default: a whole screen. */
  readonly maxLines?: number;
}

export function explainScreen(
  explanation: Explanation,
  input: ExplainedInput,
  { isVerbose, paint, maxLines = SCREEN_LINES }: ScreenOptions,
): string {
  const { ineffectiveActions = [], failures = [] } = input;
  const told = isVerbose ? ineffectiveActions : distinctActions(ineffectiveActions);
  const paragraphs = [...told.map(ineffectiveActionText), failures.join(' ')].filter((text) => text !== '');
  const head = paragraphs.flatMap((text) => [...wrap(text, PAGE_WIDTH), '']);
  if (isVerbose) {
    const text = explanationText(explanation, paint);
    const footer = [...scenarioRow(explanation), ...footerOf(explanation, input, true)];
    return [...head, text, '', ...footer].join('\n');
  }
  const footer = footerOf(explanation, input, false);
  const lines = summaryLines(explanation, maxLines - head.length - footer.length - 1, paint);
  return [...head, ...lines, '', ...footer].join('\n');
}

export function scenarioRow({ scenario, about, source, basis }: Explanation): string[] {
  const items = [scenario, about, basis === 'simulation' ? source : ''];
  return labelledRow(
    'Scenario',
    items.filter((item) => item !== ''),
  );
}

export const LAB_HINT = '--lab (view in the browser)';

/** The first rule ID of the verbose report serves as the example to look up. */
export function glossaryHints({ findings, durationMs }: Explanation): string[] {
  const steps = rankFindings(findings, durationMs).flatMap((finding) => finding.steps);
  const step = steps.find(({ rule }) => rule !== null);
  return step === undefined ? [] : [`sentinelsim explain --glossary ${step.rule} (look up a rule ID)`];
}

function footerOf(explanation: Explanation, input: ExplainedInput, isVerbose: boolean): string[] {
  const { seed, source, durationMs } = explanation;
  const next = isVerbose ? [...glossaryHints(explanation), LAB_HINT] : [LAB_HINT];
  if (explanation.logs !== undefined) return [...coverageRows(explanation, isVerbose), ...nextRow(next)];
  if (explanation.replies !== undefined) return coverageRows(explanation, isVerbose);
  const seedItems = seed === null ? [] : [`seed ${seed}`];

  const isFirstOfMany = input.runCount > 1;
  return [
    ...labelledRow('Assumes', [
      'only what the file records (nothing was simulated now)',
      ...(source === '' ? [] : [`source: ${source}`]),
      ...(isFirstOfMany ? [`first of ${formatNumber(input.runCount)} runs`] : []),
      ...seedItems,
      `${formatMs(durationMs)} run`,
    ]),
    ...nextRow([...next, ...(isFirstOfMany && seed !== null ? ['--seed N (another run in the file)'] : [])]),
  ];
}
