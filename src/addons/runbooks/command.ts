/** `sentinelsim rehearse`: runs a runbook or script against a simulated cluster and prints the result. */

import type { CommandHost } from '../../cli/command.ts';
import { EXIT_BAD_INPUT, exitStatusOf } from '../../cli/exitStatus.ts';
import { printText } from '../../cli/printing.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { writeReportPage } from '../../cli/writeReportPage.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import type { RehearseRequest } from './arguments.ts';
import type { RehearsalReport } from './rehearse.ts';
import { rehearseInThread } from './rehearseInThread.ts';
import { rehearsalHtml } from './report/rehearsalHtml.ts';
import { rehearsalJson } from './report/rehearsalJson.ts';
import { rehearsalMarkdown } from './report/rehearsalMarkdown.ts';
import { isUnjudged, rehearsalVerdictOf } from './report/rehearsalSummary.ts';
import { rehearsalText } from './report/rehearsalText.ts';

/** Runs the command and returns the exit status. */
export async function rehearseCommand(request: RehearseRequest, host: CommandHost): Promise<number> {
  return reportRehearsal(await runRehearsal(request), request, host);
}

/** Without a deployment argument, the first `--file` is the deployment. */
function loadOptionsOf({
  deployment,
  file = [],
  profile = [],
  set = [],
  hosts,
  change = [],
}: RehearseRequest): LoadOptions {
  return {
    file: deployment === undefined ? file.slice(1) : file,
    profile,
    set,
    change,
    ...(hosts && { hosts }),
  };
}

export function runRehearsal(request: RehearseRequest): Promise<RehearsalReport> {
  const { target: file, given, deployment = request.file?.[0] ?? null, seed } = request;
  return rehearseInThread({ file, deployment, loadOptions: loadOptionsOf(request), seed, scriptArgs: given });
}

/** Gives the result in the requested formats, and returns the exit status. */
export function reportRehearsal(
  rehearsal: RehearsalReport,
  request: RehearseRequest,
  { output }: CommandHost,
): number {
  const { json, md, quiet, verbose } = request;
  if (request.withSecrets && !md && request.html === undefined)
    reportIgnoredFlags(['--with-secrets'], 'without --md or --html');
  if (request.html !== undefined) writeReportPage(rehearsalHtml(rehearsal, request), request);
  if (json) printText(output, rehearsalJson(rehearsal));
  else if (md) printText(output, rehearsalMarkdown(rehearsal, request));
  else {
    // A step can fail because of the configuration, and only `check` names that cause.
    const command = rehearsal.startsAsWritten && rehearsalVerdictOf(rehearsal) !== 'FAIL' ? 'shell' : 'check';
    const nextCommand = suggestedCommand(command, {
      ...loadOptionsOf(request),
      file: rehearsal.files,
      target: rehearsal.path,
    });
    const detail = quiet ? 'quiet' : verbose ? 'verbose' : 'default';
    printText(output, rehearsalText(rehearsal, { detail, nextCommand, paint: createPaint(output.colour) }));
  }
  const verdict = rehearsalVerdictOf(rehearsal);
  return verdict !== 'FAIL' && isUnjudged(rehearsal) ? EXIT_BAD_INPUT : exitStatusOf(verdict, request);
}
