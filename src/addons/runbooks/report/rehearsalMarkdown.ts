/** Formats a rehearsal report as Markdown: the results by step, or with `--with-secrets` the annotated runbook. */

import { basename } from 'node:path';
import type { WithSecretsOption } from '../../../cli/options/withSecretsOption.ts';
import { SECRETS_NOTICE } from '../../../domain/secrets/secretsNotice.ts';
import { escapeLine, escapeMarkdown } from '../../../util/text/escapes.ts';
import type { RehearsalReport, StepReport } from '../rehearse.ts';
import {
  assumptionsSentence,
  endSentences,
  failedSteps,
  headlineNotes,
  headlineText,
  placeOfStep,
  stepResultText,
  symbolOf,
  VERDICT_SYMBOLS,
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

/** The runbook with its checkboxes filled in, and a result under each executed step. */
function annotatedLines(report: RehearsalReport): string[] {
  const lines = report.source.text.split('\n');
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
  return lines.map((line, index) => {
    const answer = itemsByLine.get(index + 1);
    const ticked =
      answer === undefined
        ? line
        : `${line.replace(/\[[ xX]\]/, answer.holds === true ? '[x]' : '[ ]')} (${symbolOf(answer.holds)} ${escapeMarkdown(answer.what)})`;
    return `${ticked}${notes.get(index + 1) ?? ''}`;
  });
}

function stepLines(step: StepReport): string[] {
  const commands: string[] = step.commands.map(({ line, text }) => `    ${line}: ${escapeLine(text)}`);
  return [
    `## Step ${step.n}: ${placeOfStep(step)}`,
    '',
    ...(commands.length === 0 ? [] : [...commands, '']),
    `${VERDICT_SYMBOLS[step.verdict]} ${escapeMarkdown(stepResultText(step))}`,
    '',
  ];
}

function resultLines({ file, steps, checklist }: RehearsalReport): string[] {
  const items: string[] = checklist.map(
    ({ line, text, holds, what }) =>
      `- [${holds ? 'x' : ' '}] Line ${line}, ${text} (${symbolOf(holds)} ${escapeMarkdown(what)})`,
  );
  return [
    `# ${escapeMarkdown(basename(file))}`,
    '',
    ...steps.flatMap(stepLines),
    ...(items.length === 0 ? [] : ['## Checklist', '', ...items]),
  ];
}

export function rehearsalMarkdown(report: RehearsalReport, { withSecrets }: WithSecretsOption = {}): string {
  const failures = [
    ...failedSteps(report).map((step) => `Step ${step.n}, ${stepResultText(step)}`),
    ...report.claims.map((claim) => `False claim, line ${claim.line}: ${claim.text} (${claim.what})`),
  ];
  const summary = [
    ...(withSecrets ? [SECRETS_NOTICE, ''] : []),
    escapeMarkdown([headlineText(report), ...headlineNotes(report), ...endSentences(report)].join(' ')),
    ...(failures.length === 0
      ? []
      : ['', ...failures.map((text) => `- ${symbolOf(false)} ${escapeMarkdown(text)}`)]),
    '',
    escapeMarkdown(assumptionsSentence(report)),
  ];
  const body: string[] = withSecrets ? annotatedLines(report) : resultLines(report);
  return [...summary.map((line) => `> ${line}`.trimEnd()), '', ...body].join('\n');
}
