/** Formats a rehearsal report as JSON. */
import type { Rehearsed } from '../../../analysis/rehearse/rehearse.ts';

export function rehearsedJson({ steps, checklist, claims }: Rehearsed): string {
  return JSON.stringify({
    blocks: steps.map(({ n, document, line, verdict, what }) => ({ n, document, line, verdict, what })),
    checklist,
    claims,
  });
}
