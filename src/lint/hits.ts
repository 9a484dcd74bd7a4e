/**
 * Helpers for the violations (hits) that lint rules report: create them from load diagnostics, deduplicate
 * them, and locate text in the deployment's files.
 */

import { uniqBy } from 'es-toolkit';
import type { Diagnostic, Position } from '../util/parsing/diagnostic.ts';
import { readText } from '../util/parsing/readFiles.ts';
import { capitalize, capitalizeAdvice } from '../util/text/format.ts';
import type { FindingFault } from './findingFault.ts';
import type { LintContext } from './lintContext.ts';
import type { Hit, SimulatedHit } from './rule.ts';

/**
 * A message is capitalized only if it starts with one of these words. Any other first word may be a name,
 * which must keep its case.
 */
const STARTS_WITH_COMMON_WORD = /^(?:the|this|there|no|nothing|as|a|invalid|unknown) /;

function toSentence(text: string): string {
  const capitalized = STARTS_WITH_COMMON_WORD.test(text) ? capitalize(text) : text;
  return capitalized.endsWith('.') ? capitalized : `${capitalized}.`;
}

/**
 * Returns the diagnostics from loading that belong to a rule, as hits. Errors without a rule id belong to
 * `does-not-start`.
 */
export function hitsFromDiagnostics(
  { problems }: LintContext,
  rule: string,
): readonly (Hit & Pick<Diagnostic, 'code'>)[] {
  return problems
    .filter((problem) => (problem.rule ?? (problem.severity === 'error' ? 'does-not-start' : '')) === rule)
    .map(({ at, message, found, hint, severity, code }) => ({
      ...(code && { code }),
      at,
      severity: code === 'never-starts' ? 'error' : severity,
      message: toSentence(message),
      ...(rule === 'bad-directive' && found !== '' && { detail: `The line is "${found}".` }),
      ...(hint === '' ? {} : { fix: capitalizeAdvice(hint) }),
    }));
}

/** Attaches the same fault to every hit. */
export function attachFault(hits: readonly Hit[], fault: FindingFault | null): readonly SimulatedHit[] {
  return hits.map((hit) => ({ ...hit, fault }));
}

/** Keeps only the first hit of each source line, since several nodes may share a line. */
export function oncePerLine<Each extends Hit>(hits: readonly Each[]): readonly Each[] {
  return uniqBy(hits, ({ at: { file, line } }) => `${file}:${line}`);
}

function userFilesOf({ compose, draft }: LintContext, at: Position): readonly string[] {
  return [...new Set([at.file, ...(compose === null ? [draft.file] : compose.files)])];
}

/** Returns the first position of a word in the user's files. Null if it does not occur. */
export function findWordPosition(context: LintContext, word: string, at: Position): Position | null {
  const pattern = new RegExp(`(?<!\\w)${word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?!\\w)`);
  for (const file of userFilesOf(context, at)) {
    const opened = readText(file);
    if ('error' in opened) continue;
    const match = pattern.exec(opened.text);
    if (match === null) continue;
    const before = opened.text.slice(0, match.index).split('\n');
    return { file, line: before.length, column: before.at(-1)!.length + 1 };
  }
  return null;
}

/** Whether a text occurs literally in the user's files, as opposed to being computed by a start script. */
export function appearsInFiles(context: LintContext, text: string, at: Position): boolean {
  return findWordPosition(context, text, at) !== null;
}
