/** `sentinelsim explain` on the logs and replies of a real cluster. */

import { type Output, printWarnings } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { UsageError } from '../../../cli/usageError.ts';
import type { ExplainRequest } from '../../../commands/explain/arguments.ts';
import { inMemoryRunResult } from '../../../commands/explain/explainInput.ts';
import type { ExplainOutcome } from '../../../commands/explain/incidentReader.ts';
import { printExplanation } from '../../../commands/explain/report/printExplanation.ts';
import type { LiveSnapshot } from '../../../domain/liveState/snapshot.ts';
import type { RuleFinding } from '../../../explain/replies/diagnosis/fact.ts';
import { explainableRun, runDocumentSchema } from '../../../input/runResults/explainableRun.ts';
import { formatList } from '../../../util/text/format.ts';
import { diagnoseIncident } from '../analysis/diagnose.ts';
import { importWarningLines, importWithOptions } from '../import/importWithOptions.ts';
import type { LogFile } from '../logs/textLines.ts';
import { separateReplies } from '../replies/pastedReplies.ts';
import { quotedDeploymentFindings } from './deploymentFindings.ts';

export interface GatheredEvidence {
  readonly files: readonly LogFile[];
  /** The named files that hold something else. */
  readonly skipped: readonly string[];
  readonly snapshot?: LiveSnapshot;
  /** What `check` finds in a deployment among the targets. */
  readonly ruleFindings?: readonly RuleFinding[] | undefined;
}

export function explainIncident(
  { files, skipped, snapshot, ruleFindings = quotedDeploymentFindings(files) }: GatheredEvidence,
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
    each.code === 'needs-option'
      ? { ...each, message: `${each.message}. Pass ${each.hint}`, hint: '' }
      : each,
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
