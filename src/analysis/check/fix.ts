/** Lines that mend findings, put into their files: comments and layout stay as they are. */

import type { Finding } from '../../input/lint/find.ts';
import type { Edit } from '../../input/lint/rule.ts';
import { valueChange } from '../../input/lint/values.ts';
import { readText } from '../../util/parsing/source.ts';

/** One place of a file: lines go, others come. */
export interface Change {
  /** From 1. */
  readonly line: number;
  readonly before: string;
  readonly after: readonly string[];
}

export interface ChangedFile {
  readonly file: string;
  readonly text: string;
  readonly changes: readonly Change[];
}

/** Null: the line is no longer what was read, or it stands within something else and is more than a value there. */
function changeOf(edit: Edit, texts: readonly string[]): Change | null {
  const { at, found, lines } = edit;
  const before = texts[at.line - 1];
  if (before === undefined) return null;
  if (before.trim() !== found) {
    const value = /\.ya?ml$/.test(at.file) ? valueChange(edit, texts) : null;
    return value === null ? null : { ...value, after: [value.after] };
  }
  const indent = before.slice(0, before.length - before.trimStart().length);
  return { line: at.line, before, after: lines.map((line) => indent + line) };
}

/** Of several edits of one line the first counts: another one comes with the next check. */
function changed(file: string, edits: readonly Edit[]): ChangedFile | null {
  const opened = readText(file);
  if ('error' in opened) return null;
  const end = opened.text.includes('\r\n') ? '\r\n' : '\n';
  const texts = opened.text.split(end);
  const changes = new Map<number, Change>();
  for (const edit of edits) {
    const change = changeOf(edit, texts);
    const isSame = change?.after.join('\n') === change?.before;
    if (change !== null && !isSame && !changes.has(change.line)) changes.set(change.line, change);
  }
  if (changes.size === 0) return null;
  const text = texts.flatMap((line, index) => changes.get(index + 1)?.after ?? [line]).join(end);
  return { file, text, changes: [...changes.values()].sort((a, b) => a.line - b.line) };
}

export function mended(findings: readonly Finding[]): readonly ChangedFile[] {
  const edits = findings.flatMap((finding) => finding.edits);
  return [...new Set(edits.map(({ at }) => at.file))]
    .map((file) =>
      changed(
        file,
        edits.filter(({ at }) => at.file === file),
      ),
    )
    .filter((file) => file !== null);
}
