/**
 * `sentinelsim explain`: explains a run result, a scenario or a deployment, or prints the glossary of events.
 */

import { explainDocument, explainRun } from '../../../analysis/explain/explain.ts';
import type { Explanation } from '../../../analysis/explain/explanation.ts';
import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { readRunDocument } from '../../../input/runResults/readRunDocument.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH } from '../../../util/text/wrap.ts';
import { isRunDocument } from '../../lab/runResultInput.ts';
import { eventDescription, eventNames, glossaryText } from '../../report/explain/eventGlossary.ts';
import { explanationText } from '../../report/explain/explanationText.ts';
import type { ExplainRequest } from '../arguments/explainArguments.ts';
import { type Output, printText, printToStderr } from '../printing.ts';
import { UsageError } from '../usageError.ts';

const DEFAULT_SEED = 1;

/** Runs the command and returns the exit status. */
export function explainCommand(
  request: ExplainRequest,
  prepare: (path: string, options: LoadOptions) => PreparedRun,
  output: Output,
): number {
  const { target, glossary } = request;
  if (target === undefined) {
    printGlossary(typeof glossary === 'string' ? glossary : '', request.json, output);
    return 0;
  }
  const explanation = isRunDocument(target)
    ? explainFile(target, request.seed ?? null, output)
    : explainRun(prepare(target, request), request.seed ?? DEFAULT_SEED);
  if (request.json) printText(output, JSON.stringify(explanation));
  else printText(output, explanationText(explanation, createPaint(output.colour)));
  return 0;
}

function explainFile(file: string, seed: number | null, output: Output): Explanation {
  const { run, of } = readRunDocument(file, seed);
  if (of > 1 && seed === null) {
    printToStderr(output, `${file} holds ${of} runs; this is the first. --seed chooses another.`);
  }
  return explainDocument(run);
}

function printGlossary(word: string, json: true | undefined, output: Output): void {
  const paint = createPaint(output.colour);
  const text = glossaryText(PAGE_WIDTH, word, paint.bold);
  if (text === '') {
    const hint = typoSuggestion(
      word,
      eventNames().map((name) => name.replace(/^[+-]/, '')),
    );
    throw new UsageError(`error: no event has to do with ${word}${hint === '' ? '' : `; ${hint}`}`);
  }
  if (json) {
    const shown = eventNames().filter((name) => text.includes(`  ${name} `));
    printText(
      output,
      JSON.stringify(Object.fromEntries(shown.map((name) => [name, eventDescription(name)]))),
    );
  } else printText(output, text);
}
