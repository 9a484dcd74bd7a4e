/** The screen of `explain`: the findings, then what they rest on and what to run next. */
import type { Explanation } from '../../../analysis/explain/explanation.ts';
import { explanationText, summaryLines } from '../../../cli/explanation/explanationText.ts';
import { fixRows } from '../../../cli/explanation/fixLines.ts';
import { coverageRows } from '../../../cli/explanation/logCoverageText.ts';
import { footerLines, labelledRow, nextRow } from '../../../cli/footer.ts';
import { SCREEN_LINES } from '../../../cli/screen.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { assumptionsOfRun } from '../../../experiment/assumptions.ts';
import { formatExactMs, formatMs, formatNumber } from '../../../util/text/format.ts';
import { sentinelsimCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';

/** What was explained: a run that was simulated just now, or one of the runs in a file. */
export type ExplainedInput =
  | {
      readonly prepared: PreparedRun;
      /** The target and load options, as arguments. */
      readonly targetArgs: readonly string[];
    }
  | {
      /** The number of runs from which the first was taken by default. 1 if there was no choice to make. */
      readonly runCount: number;
    };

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
  const { failedTries = 0, result = [] } = explanation;
  const rows = [
    ...labelledRow('Result', result),
    ...fixRows({ fixes: [], failedTries }).flatMap(({ lines }) => lines),
  ];
  const outcome = rows.length === 0 ? [] : ['', ...rows];
  if (isVerbose) {
    const text = explanationText(explanation, paint);
    const footer = [...scenarioRow(explanation), ...footerOf(explanation, input, text, true)];
    return [text, ...outcome, '', ...footer].join('\n');
  }
  const footer = footerOf(explanation, input, '');
  const lines = summaryLines(explanation, maxLines - outcome.length - footer.length - 1, paint);
  return [...lines, ...outcome, '', ...footer].join('\n');
}

function scenarioRow({ scenario, about, source, basis }: Explanation): string[] {
  const items = [scenario, about, basis === 'simulation' ? source : ''];
  return labelledRow(
    'Scenario',
    items.filter((item) => item !== ''),
  );
}

/** `text` is the report above the footer. The first rule ID in it serves as the example to look up. */
function footerOf(
  explanation: Explanation,
  input: ExplainedInput,
  text: string,
  isVerbose = false,
): string[] {
  const { seed, source, durationMs, fixes = [] } = explanation;
  const rule = /\[([RS]-[A-Z]+-\d+)\]/.exec(text)?.[1];
  const next = [
    ...(rule === undefined ? [] : [`sentinelsim explain --glossary ${rule} (look up a rule ID)`]),
    // The lab needs a Sentinel.
    ...('prepared' in input && input.prepared.scenario.deployment.sentinels.length === 0
      ? []
      : ['--lab (view in the browser)']),
  ];
  if (explanation.logs !== undefined) return [...coverageRows(explanation, isVerbose), ...nextRow(next)];
  if (explanation.replies !== undefined) return coverageRows(explanation, isVerbose);
  const seedItems = seed === null ? [] : [`seed ${seed}`];
  if ('runCount' in input) {
    const isFirstOfMany = input.runCount > 1;
    return [
      ...labelledRow('Assumes', [
        'only what the file records (nothing was simulated now)',
        ...(source === '' ? [] : [`source: ${source}`]),
        ...(isFirstOfMany ? [`first of ${formatNumber(input.runCount)} runs`] : []),
        ...seedItems,
        `${formatMs(durationMs)} run`,
      ]),
      ...nextRow([
        ...next,
        ...(isFirstOfMany && seed !== null ? ['--seed N (another run in the file)'] : []),
      ]),
    ];
  }
  const { prepared, targetArgs } = input;
  const hasTradeOff = fixes.some(({ tradeOff }) => tradeOff !== undefined);
  const explore = sentinelsimCommand('explore', targetArgs);
  return footerLines({
    assumptions: assumptionsOfRun(prepared),
    alsoAssumes: [
      ...seedItems,
      prepared.isDeployment ? 'built-in failover test' : `${formatExactMs(durationMs)} run`,
    ],
    next: [...next, ...(prepared.isDeployment && hasTradeOff ? [explore] : [])],
  });
}
