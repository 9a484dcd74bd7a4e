/**
 * `sentinelsim import`: converts Redis and Sentinel logs to a run result, and prints a summary and warnings.
 */

import type { CommandHost } from '../../../cli/command.ts';
import { printText, printToStderr, printWarnings } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { writeOutput } from '../../../util/files/outputFiles.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { readLogFiles } from '../logs/readFiles.ts';
import type { ImportRequest } from './arguments.ts';
import { importWarningLines, importWithOptions } from './importWithOptions.ts';
import { importSummaryText } from './report/importSummary.ts';

/** Runs the command and returns the exit status. */
export function importCommand(request: ImportRequest, { output }: CommandHost): number {
  const { imported, warnings } = importWithOptions(readLogFiles(request.logs), request);
  const text = JSON.stringify(imported.document);
  if (request.out !== undefined) writeOutput('--out', `${text}\n`);
  const warningLines = importWarningLines(warnings, request);
  const options = {
    out: request.out ?? null,
    offsetsMs: request.offset ?? new Map(),
    maxLines: request.verbose ? null : linesLeftAfter(warningLines),
    colour: output.colour,
  };
  printText(output, request.json ? text : importSummaryText(imported, options));
  printWarnings(output, warningLines);
  if (request.verbose) {
    for (const { at } of imported.unrecognised)
      printToStderr(output, escapeLine(`${at.file}:${at.line}: not recognised`));
  }
  return 0;
}
