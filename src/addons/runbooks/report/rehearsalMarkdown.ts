/**
 * Formats a rehearsal report as the annotated runbook: checkboxes filled in and a result under each executed
 * step.
 */

import { escapeMarkdown } from '../../../util/text/escapes.ts';
import type { RehearsalReport } from '../rehearse.ts';
import {
  assumptionsSentence,
  endSentences,
  failedSteps,
  headlineNotes,
  headlineText,
  plainStatement,
  stepResultText,
  symbolOf,
} from './rehearsalSummary.ts';

/**
 * Returns the line number of the closing fence of the code block whose content starts at line `from`. Null if
 * the block is indented or part of a script.
 */
function findClosingFence(lines: readonly string[], from: number): number | null {
  const fence = /^\s*(`{3,}|~{3,})/.exec(lines[from - 2] ?? '')?.[1];
  if (fence === undefined) return null;
  const end = lines.findIndex((line, index) => index >= from - 1 && line.trim().startsWith(fence));
  return end < 0 ? null : end + 1;
}

export function rehearsalMarkdown(report: RehearsalReport): string {
  const lines = report.text.split('\n');
  const notes = new Map<number, string>();
  for (const step of report.steps) {
    const fenceLine = findClosingFence(lines, step.line);
    if (fenceLine === null || step.verdict === 'skip') continue;
    const indent = /^\s*/.exec(lines[fenceLine - 1]!)![0];
    notes.set(
      fenceLine,
      `\n${indent}> ${symbolOf(step.verdict === 'ok')} ${escapeMarkdown(stepResultText(step))}`,
    );
  }
  const itemsByLine = new Map(report.checklist.map((item) => [item.line, item]));
  const annotated = lines.map((line, index) => {
    const answer = itemsByLine.get(index + 1);
    const ticked =
      answer === undefined
        ? line
        : `${line.replace(/\[[ xX]\]/, answer.holds === true ? '[x]' : '[ ]')} (${symbolOf(answer.holds)} ${escapeMarkdown(answer.what)})`;
    return `${ticked}${notes.get(index + 1) ?? ''}`;
  });
  const failures = [
    ...failedSteps(report).map((step) => `Step ${step.n}: ${stepResultText(step)}`),
    ...report.claims.map((claim) => `False claim: "${plainStatement(claim)}" (${claim.what})`),
  ];
  const summary = [
    escapeMarkdown([headlineText(report), ...headlineNotes(report), ...endSentences(report)].join(' ')),
    ...(failures.length === 0
      ? []
      : ['', ...failures.map((text) => `- ${symbolOf(false)} ${escapeMarkdown(text)}`)]),
    '',
    escapeMarkdown(assumptionsSentence(report)),
  ];
  return [...summary.map((line) => `> ${line}`.trimEnd()), '', ...annotated].join('\n');
}
