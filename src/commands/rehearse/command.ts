/** `sentinelsim rehearse`: runs a runbook or script against a simulated cluster and prints the result. */

import type { CommandHost } from '../../cli/command.ts';
import { printText } from '../../cli/printing.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { writeReportPage } from '../../cli/writeReportPage.ts';
import { assertWritableFile } from '../../util/files/writeFiles.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import type { RehearseRequest } from './arguments.ts';
import { rehearseInThread } from './rehearseInThread.ts';
import { rehearsalHtml } from './report/rehearsalHtml.ts';
import { rehearsalJson } from './report/rehearsalJson.ts';
import { rehearsalMarkdown } from './report/rehearsalMarkdown.ts';
import { isUnjudged, rehearsalVerdictOf } from './report/rehearsalSummary.ts';
import { rehearsalText } from './report/rehearsalText.ts';

/** Runs the command and returns the exit status. */
export async function rehearseCommand(request: RehearseRequest, { output }: CommandHost): Promise<number> {
  const {
    target: file,
    given,
    deployment = request.file?.[0] ?? null,
    seed,
    json,
    md,
    quiet,
    verbose,
  } = request;
  const { file: files = [], profile = [], set = [], hosts, change = [] } = request;
  const options = {
    file: request.deployment === undefined ? files.slice(1) : files,
    profile,
    set,
    change,
    ...(hosts === undefined ? {} : { hosts }),
  };
  assertWritableFile(request.html, '--html');
  const rehearsal = await rehearseInThread({
    file,
    deployment,
    loadOptions: options,
    seed,
    scriptArgs: given,
  });
  if (request.html !== undefined) writeReportPage(request.html, rehearsalHtml(rehearsal), request);
  if (json) printText(output, rehearsalJson(rehearsal));
  else if (md) printText(output, rehearsalMarkdown(rehearsal));
  else {
    // A step can fail because of the configuration, and only `check` names that cause.
    const command = rehearsal.startsAsWritten && rehearsalVerdictOf(rehearsal) !== 'FAIL' ? 'shell' : 'check';
    const nextCommand = suggestedCommand(command, {
      ...options,
      file: rehearsal.files,
      target: rehearsal.path,
    });
    const detail = quiet ? 'quiet' : verbose ? 'verbose' : 'default';
    printText(output, rehearsalText(rehearsal, { detail, nextCommand, paint: createPaint(output.colour) }));
  }
  if (rehearsalVerdictOf(rehearsal) === 'FAIL') return 1;
  return isUnjudged(rehearsal) ? 2 : 0;
}
