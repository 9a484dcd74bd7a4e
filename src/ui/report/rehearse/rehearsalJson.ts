/** Formats a rehearsal report as JSON. */

import type { RehearsalReport } from '../../../analysis/rehearse/rehearse.ts';
import { withRenamedKey } from '../withRenamedKey.ts';
import { rehearsalVerdictOf } from './rehearsalSummary.ts';

export function rehearsalJson(report: RehearsalReport): string {
  const { steps, checklist, claims } = report;
  return JSON.stringify({
    verdict: rehearsalVerdictOf(report),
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
