/** Formats a rehearsal report as JSON. */

import { withRenamedKey } from '../../../cli/withRenamedKey.ts';
import { verdictFields } from '../../../domain/verdict/verdict.ts';
import type { RehearsalReport } from '../rehearse.ts';
import { rehearsalVerdictOf } from './rehearsalSummary.ts';

export function rehearsalJson(report: RehearsalReport): string {
  const { steps, checklist, claims } = report;
  return JSON.stringify({
    ...verdictFields(rehearsalVerdictOf(report), report.knownFailures),
    ...report.afterRun,
    blocks: steps.map(({ n, document, line, verdict, what, leftBy }) => ({
      n,
      document,
      line,
      verdict,
      what,
      reason: verdict === 'skip' ? what : undefined,
      leftBy,
    })),
    checklist: checklist.map((item) => withRenamedKey(item, 'holds', 'isSo')),
    claims: claims.map((claim) => withRenamedKey(claim, 'holds', 'isSo')),
  });
}
