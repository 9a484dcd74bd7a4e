/** The Cause and the Fix of a finding, as every command prints them. */

import { withExampleNames } from '../util/text/exampleNames.ts';
import { capitalizeWord } from '../util/text/format.ts';
import { shellCommand } from '../util/text/shellCommand.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../util/text/wrap.ts';
import { LABEL_WIDTH } from './footer.ts';

export interface FixInstruction {
  readonly text: string;
  /** The arguments that apply it. */
  readonly options?: readonly string[];
  /** What it makes worse. */
  readonly cost?: string | undefined;
}

/** Texts are clauses or sentences. What is absent or empty is not printed. */
export interface CauseAndFix {
  /** What the advice is about, unless the headline says that. */
  readonly finding?: string | undefined;
  readonly cause?: string | undefined;
  /** The part of `cause` that names a line of the files. It has no row of its own. */
  readonly defect?: string | undefined;
  /** The part of `cause` that tells of one run. */
  readonly runCause?: string | undefined;
  /** The defect, if the finding states it and `cause` therefore does not. It has no row. */
  readonly statedDefect?: string;
  /** Set if a whole test has passed with the fix. */
  readonly isTried?: boolean;
  /** The findings of `check` that might be the cause, and that no replay could try. */
  readonly untried?: string | undefined;
  /** What prevents the next incident. */
  readonly fixes?: readonly FixInstruction[];
  /** What an operator can do during this one. */
  readonly now?: readonly FixInstruction[];
  /** The command that repeats the run. */
  readonly replay?: string | undefined;
}

export const asSentence = (clause: string): string => capitalizeWord(clause).replace(/(?<!\.\)?)$/, '.');

export function rowLines(label: string, { text, options = [] }: FixInstruction): string[] {
  if (label === 'Replay') return withLabelColumn(label, [text], LABEL_WIDTH);
  const width = PAGE_WIDTH - LABEL_WIDTH;
  // The line breaks must not depend on where the package is installed.
  const lines = wrapKeepingUnits(withExampleNames(text), width);
  if (options.length === 0) return withLabelColumn(label, lines, LABEL_WIDTH);
  // The options are never wrapped, so that they can be copied.
  const hint = `Try ${shellCommand(options)}`;
  const last = `${lines.at(-1)} ${hint}`;
  return withLabelColumn(label, last.length <= width ? lines.with(-1, last) : [...lines, hint], LABEL_WIDTH);
}

type LabelledInstruction = FixInstruction & { readonly label: string };

export function causeAndFixRows({
  finding,
  cause,
  untried,
  fixes = [],
  now = [],
  replay,
}: CauseAndFix): LabelledInstruction[] {
  const rowOf = (
    label: string,
    text: string | undefined,
    options: LabelledInstruction['options'] = [],
  ): LabelledInstruction[] => (text ? [{ label, text: asSentence(text), options }] : []);
  return [
    ...rowOf('Finding', finding),
    ...rowOf('Cause', cause),
    ...fixes.flatMap(({ text, options, cost }) => [...rowOf('Fix', text, options), ...rowOf('Cost', cost)]),
    ...now.flatMap(({ text, options }) => rowOf('Now', text, options)),
    ...rowOf('Untried', untried),
    ...(replay ? [{ label: 'Replay', text: replay }] : []),
  ];
}

export const causeAndFixLines = (advice: CauseAndFix): string[] =>
  causeAndFixRows(advice).flatMap((row) => rowLines(row.label, row));

/** Without a column or wrapping, for JUnit, Markdown and annotations. */
export const causeAndFixTexts = (advice: CauseAndFix = {}): string[] =>
  causeAndFixRows(advice).map(({ label, text }) => `${label}: ${text}`);
