/** The document itself, with its boxes ticked and a remark under each step that is played. */
import type { Rehearsed } from '../../../analysis/rehearse/rehearse.ts';
import { distinctFindings, headline, signOf } from './order.ts';

/** The line that ends the fence of a block, from its first line on; null: the block is indented, or part of a script. */
function fenceAfter(lines: readonly string[], from: number): number | null {
  const fence = /^\s*(`{3,}|~{3,})/.exec(lines[from - 2] ?? '')?.[1];
  if (fence === undefined) return null;
  const end = lines.findIndex((line, index) => index >= from - 1 && line.trim().startsWith(fence));
  return end < 0 ? null : end + 1;
}

export function rehearsedMarkdown(rehearsed: Rehearsed): string {
  const lines = rehearsed.text.split('\n');
  const remarks = new Map<number, string>();
  for (const block of rehearsed.blocks) {
    const at = fenceAfter(lines, block.line);
    if (at === null || block.verdict === 'skip') continue;
    const indent = /^\s*/.exec(lines[at - 1]!)![0];
    const findings = distinctFindings(block).map(({ what }) => what);
    const text = (findings.length > 0 ? findings : [block.what]).join('; ');
    remarks.set(at, `\n${indent}> ${signOf(block.verdict === 'ok')} ${text}`);
  }
  const answers = new Map(rehearsed.checklist.map((item) => [item.line, item]));
  const written = lines.map((line, index) => {
    const answer = answers.get(index + 1);
    const ticked =
      answer === undefined
        ? line
        : `${line.replace(/\[[ xX]\]/, answer.isSo === true ? '[x]' : '[ ]')} (${signOf(answer.isSo)} ${answer.what})`;
    return `${ticked}${remarks.get(index + 1) ?? ''}`;
  });
  return [`> ${headline(rehearsed)}`, '', ...written].join('\n');
}
