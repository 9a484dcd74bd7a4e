/** The output of `explain --json`. */

import { withRenamedKey } from '../../../cli/withRenamedKey.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { Explanation } from '../../../explain/explanation.ts';

export function explanationJson(
  explanation: Explanation,
  ofRun: Pick<RunDocument, 'ineffectiveActions' | 'unsimulatedCommands' | 'nextCrash' | 'followUp'> = {},
): string {
  const findings = explanation.findings.map((finding) => ({
    ...finding,
    lasting: finding.lasting && withRenamedKey(finding.lasting, 'fix', 'mend'),
    // The schema had this key before `ahead`, and programs still read it.
    nextAttemptAt: finding.ahead?.moments.attempt ?? null,
  }));
  return JSON.stringify({ ...explanation, findings, ...ofRun });
}
