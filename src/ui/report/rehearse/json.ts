/** Formats a rehearsal report as JSON. */
import type { Rehearsed } from '../../../analysis/rehearse/rehearse.ts';

export function rehearsedJson({ blocks, checklist, claims }: Rehearsed): string {
  return JSON.stringify({
    blocks: blocks.map(({ n, document, line, verdict, what }) => ({ n, document, line, verdict, what })),
    checklist,
    claims,
  });
}
