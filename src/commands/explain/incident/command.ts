/** `sentinelsim explain` on the logs and replies of a real cluster. */
import { diagnoseIncident } from '../../../analysis/incidents/diagnose.ts';
import type { RuleFinding } from '../../../analysis/incidents/diagnosis/fact.ts';
import { type Output, printWarnings } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { UsageError } from '../../../cli/usageError.ts';
import type { Snapshot } from '../../../domain/liveState/snapshot.ts';
import type { LogFile } from '../../../input/logs/textLines.ts';
import { separateReplies } from '../../../input/replies/pastedReplies.ts';
import { explainableRun, runDocumentSchema } from '../../../input/runResults/explainableRun.ts';
import { formatList } from '../../../util/text/format.ts';
import type { ExplainRequest } from '../arguments.ts';
import { quotedDeploymentFindings } from '../deploymentFindings.ts';
import { inMemoryRunResult } from '../explainInput.ts';
import { importWarningLines, importWithOptions } from '../importWithOptions.ts';
import type { ExplainOutcome } from '../incidentReader.ts';
import { printExplanation } from '../report/printExplanation.ts';

export interface Evidence {
  readonly files: readonly LogFile[];
  /** The named files that hold something else. */
  readonly skipped: readonly string[];
  readonly snapshot?: Snapshot;
  /** What `check` finds in a deployment among the targets. */
  readonly ruleFindings?: readonly RuleFinding[] | undefined;
}

export function explainIncident(
  { files, skipped, snapshot, ruleFindings = quotedDeploymentFindings(files) }: Evidence,
  request: ExplainRequest,
  output: Output,
): ExplainOutcome {
  const { state: pasted, logs, unread } = separateReplies(files, snapshot !== undefined);
  const states = [pasted ?? [], snapshot ?? []].flat();
  const unused = [...skipped, ...unread];
  const skippedLines =
    unused.length === 0 ? [] : [`warning: no log or reply was found in ${formatList(unused)}`];
  if (logs.length === 0) {
    if (request.lab) throw new UsageError('error: --lab needs logs. Replies show only one moment.');
    printExplanation(
      diagnoseIncident({ states, ruleFindings }),
      { runCount: 1 },
      request,
      output,
      linesLeftAfter(skippedLines),
    );
    printWarnings(output, skippedLines);
    return { labTarget: null };
  }
  const { imported, warnings } = importWithOptions(logs, request);
  const { document } = imported;
  // A last line that begins with "Fix:" would read as the fix of the incident.
  const inline = warnings.map((each) =>
    each.hint.startsWith('--') ? { ...each, message: `${each.message}. Pass ${each.hint}`, hint: '' } : each,
  );
  const warningLines = [...skippedLines, ...importWarningLines(inline, request)];
  const explanation = diagnoseIncident({
    run: explainableRun(runDocumentSchema.parse(document)),
    states,
    ruleFindings,
  });
  printExplanation(explanation, { runCount: 1 }, request, output, linesLeftAfter(warningLines));
  printWarnings(output, warningLines);
  return { labTarget: request.lab ? inMemoryRunResult(JSON.stringify(document)) : null };
}
