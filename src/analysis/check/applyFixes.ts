/** Applies the edits of findings to the text of their files, preserving comments and layout. */

import type { Edit } from '../../input/lint/rule.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import { findValueChange } from '../../input/lint/yamlValueChange.ts';
import { readForEditing } from '../../util/parsing/readFiles.ts';

/** The replacement of one line by zero or more lines. */
export interface LineChange {
  /** 1-based line number. */
  readonly line: number;
  readonly before: string;
  readonly after: readonly string[];
}

export interface ChangedFile {
  readonly file: string;
  readonly text: string;
  /** `text` in the file's own encoding. */
  readonly bytes: Uint8Array;
  readonly changes: readonly LineChange[];
}

/**
 * Converts an edit to a line change. If the line is not exactly the expected directive, only the directive's
 * value can be replaced, and only in a YAML file. Null if the edit cannot be applied.
 */
function changeOf(edit: Edit, fileLines: readonly string[]): LineChange | null {
  const { at, original, lines } = edit;
  const before = fileLines[at.line - 1];
  if (before === undefined) return null;
  if (before.trim() !== original) {
    const value = /\.ya?ml$/.test(at.file) ? findValueChange(edit, fileLines) : null;
    return value === null ? null : { ...value, after: [value.after] };
  }
  const indent = before.slice(0, before.length - before.trimStart().length);
  return { line: at.line, before, after: lines.map((line) => indent + line) };
}

/** Combines two changes of one line, if the first keeps that line. Otherwise the next `check` offers the second again. */
function combine(first: LineChange, second: LineChange): LineChange {
  const added = second.after.filter((line) => line === second.before || !first.after.includes(line));
  return { ...first, after: first.after.flatMap((line) => (line === first.before ? added : line)) };
}

/** Applies edits to one file's text; null if nothing changes. */
function applyEdits(file: string, edits: readonly Edit[]): ChangedFile | null {
  const opened = readForEditing(file);
  if (opened === null) return null;
  // Each line keeps its own ending, since a file may mix them.
  const parts = opened.text.split(opened.text.includes('\n') ? /(\r?\n)/ : /(\r)/);
  const fileLines = parts.filter((_, index) => index % 2 === 0);
  const changes = new Map<number, LineChange>();
  for (const edit of edits) {
    const change = changeOf(edit, fileLines);
    const isSame = change?.after.join('\n') === change?.before;
    if (change === null || isSame) continue;
    const earlier = changes.get(change.line);
    changes.set(change.line, earlier === undefined ? change : combine(earlier, change));
  }
  if (changes.size === 0) return null;
  const text = fileLines
    .map((line, index) => {
      const after = changes.get(index + 1)?.after ?? [line];
      const ending = parts[2 * index + 1];
      return after.length === 0 ? '' : after.join(ending ?? parts[1] ?? '\n') + (ending ?? '');
    })
    .join('');
  return {
    file,
    text,
    bytes: opened.encode(text),
    changes: [...changes.values()].sort((a, b) => a.line - b.line),
  };
}

export function applyFixes(findings: readonly LintFinding[]): readonly ChangedFile[] {
  const edits = findings.flatMap((finding) => finding.edits);
  return [...new Set(edits.map(({ at }) => at.file))]
    .map((file) =>
      applyEdits(
        file,
        edits.filter(({ at }) => at.file === file),
      ),
    )
    .filter((file) => file !== null);
}
