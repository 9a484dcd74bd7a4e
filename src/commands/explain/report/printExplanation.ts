import { type Output, printText } from '../../../cli/printing.ts';
import { SCREEN_LINES } from '../../../cli/screen.ts';
import type { Explanation } from '../../../explain/explanation.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { ExplainRequest } from '../arguments.ts';
import { type ExplainedInput, explainScreen } from './explainScreen.ts';
import { explanationJson } from './explanationJson.ts';

export function printExplanation(
  explanation: Explanation,
  input: ExplainedInput,
  { json, verbose }: ExplainRequest,
  output: Output,
  maxLines = SCREEN_LINES,
): void {
  const paint = createPaint(output.colour);

  const options = {
    maxLines: Math.max(maxLines, SCREEN_LINES / 2),
    isVerbose: verbose === true,
    paint,
  };
  printText(output, json ? explanationJson(explanation, input) : explainScreen(explanation, input, options));
}
