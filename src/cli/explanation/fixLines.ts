/** The cause and the fixes of an incident on the screens of `run` and `explain`. */

import type { TriedFix } from '../../analysis/explain/explanation.ts';
import type { FoundFixes } from '../../analysis/explain/fixes/findFixes.ts';
import { triedFixText } from '../../analysis/explain/fixes/fixText.ts';
import { capitalizeWord, pluralize } from '../../util/text/format.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../../util/text/wrap.ts';
import { LABEL_WIDTH } from '../footer.ts';

/** A labelled sentence about a finding. */
export interface Note {
  readonly label: 'Cause:' | 'Follows:' | 'Fix:' | 'Now:' | 'No fix' | 'Outlook:' | 'Unknown:';
  readonly text: string;
  /** Set for a replayed fix: the arguments that apply it. */
  readonly options?: readonly string[];
}

export const fixNote = (fix: TriedFix): Note => ({
  label: fix.isImmediate ? 'Now:' : 'Fix:',
  text: `${capitalizeWord(triedFixText(fix))}.`,
  options: fix.options,
});

export function noteLines({ text, options = [] }: Omit<Note, 'label'>, width: number): string[] {
  const lines = wrapKeepingUnits(text, width);
  if (options.length === 0) return lines;
  // The options are never wrapped, so that they can be copied.
  const hint = `Try ${shellCommand(options)}`;
  const last = `${lines.at(-1)} ${hint}`;
  return last.length <= width ? lines.with(-1, last) : [...lines, hint];
}

/** The rows of the cause and of each fix. `isFirst` marks the first with its label. */
export function fixRows({ cause, fixes, failedTries }: FoundFixes): { lines: string[]; isFirst: boolean }[] {
  const noteOf = (label: Note['label'], text?: string | false): Note[] =>
    text ? [{ label, text: `${text}.` }] : [];
  const tries = pluralize(failedTries, 'change was', 'changes were');
  return [
    ...noteOf('Cause:', cause?.text),
    ...noteOf('Fix:', cause?.fix),
    ...fixes.map(fixNote),
    ...noteOf('No fix', failedTries > 0 && `${tries} replayed, and none clearly helps`),
  ].map((note, index, all) => ({
    lines: withLabelColumn(note.label, noteLines(note, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH),
    isFirst: all[index - 1]?.label !== note.label,
  }));
}
