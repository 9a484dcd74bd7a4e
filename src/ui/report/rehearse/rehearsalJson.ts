/** Formats a rehearsal report as JSON. */
import type { RehearsalReport } from '../../../analysis/rehearse/rehearse.ts';

export function rehearsalJson({ steps, checklist, claims }: RehearsalReport): string {
  return JSON.stringify({
    blocks: steps.map(({ n, document, line, verdict, what, leftBy }) => ({
      n,
      document,
      line,
      verdict,
      what,
      reason: verdict === 'skip' ? what : undefined,
      leftBy,
    })),
    checklist,
    claims,
  });
}
