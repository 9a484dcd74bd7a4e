/** What the readers of files have said already, and what stands in those files. */
import { dirname, relative } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/source.ts';
import type { Fault } from './fault.ts';
import type { Hit, PlayedHit } from './rule.ts';
import type { LintContext } from './site.ts';

/** Names keep their letters. */
const BEGINS_WITH_NO_NAME = /^(?:the|this|there|no|nothing|as|a) /;

function sentence(text: string): string {
  const begun = BEGINS_WITH_NO_NAME.test(text) ? text[0]!.toUpperCase() + text.slice(1) : text;
  return begun.endsWith('.') ? begun : `${begun}.`;
}

/** Cases of a rule that were met while reading; an error that is no rule's own is one of `does-not-start`. */
export function saidOf({ problems }: LintContext, rule: string): readonly Hit[] {
  return problems
    .filter((problem) => (problem.rule ?? (problem.severity === 'error' ? 'does-not-start' : '')) === rule)
    .map(({ at, message, hint, severity }) => ({
      at,
      severity,
      message: sentence(message),
      ...(hint === '' ? {} : { mend: hint }),
    }));
}

/** All of them are about this outage. */
export function about(hits: readonly Hit[], fault: Fault | null): readonly PlayedHit[] {
  return hits.map((hit) => ({ ...hit, fault }));
}

/** Without what stands before and after it; empty: it cannot be read. */
export function lineAt({ file, line }: Position): string {
  const opened = readText(file);
  return 'text' in opened ? (opened.text.split(/\r?\n/)[line - 1]?.trim() ?? '') : '';
}

/** A line that several nodes share is told once, of the first of them. */
export function oncePerLine(hits: readonly Hit[]): readonly Hit[] {
  const seen = new Set<string>();
  return hits.filter(({ at: { file, line } }) => {
    const key = `${file}:${line}`;
    return !seen.has(key) && seen.add(key);
  });
}

/** What is the same in several places is told once, of the first of them. */
export function oncePerMessage(hits: readonly Hit[]): readonly Hit[] {
  const seen = new Map<string, Hit[]>();
  for (const hit of oncePerLine(hits)) seen.set(hit.message, [...(seen.get(hit.message) ?? []), hit]);
  return [...seen.values()].map(([first, ...others]) => {
    if (others.length === 0) return first!;
    const folder = dirname(first!.at.file);
    const places = others.map(({ at: { file, line } }) =>
      file === first!.at.file ? `:${line}` : `${relative(folder, file)}:${line}`,
    );
    return { ...first!, message: `${first!.message} So too at ${places.join(', ')}.` };
  });
}

function filesOf({ compose, draft }: LintContext, at: Position): readonly string[] {
  return [...new Set([at.file, ...(compose === null ? [draft.file] : compose.files)])];
}

/** Where a word stands in the files that somebody wrote; null: nowhere. */
export function placeOf(site: LintContext, word: string, at: Position): Position | null {
  const pattern = new RegExp(`(?<!\\w)${word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?!\\w)`);
  for (const file of filesOf(site, at)) {
    const opened = readText(file);
    if ('error' in opened) continue;
    const found = pattern.exec(opened.text);
    if (found === null) continue;
    const before = opened.text.slice(0, found.index).split('\n');
    return { file, line: before.length, column: before.at(-1)!.length + 1 };
  }
  return null;
}

/** Whether a text stands in the files that somebody wrote: a script may have found it out at the start. */
export function isWritten(site: LintContext, text: string, at: Position): boolean {
  return placeOf(site, text, at) !== null;
}
