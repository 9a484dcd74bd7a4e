/** The Cause and the Fix of a finding, as every command prints them. */

import { capitalizeWord } from '../util/text/format.ts';
import { shellCommand } from '../util/text/shellCommand.ts';
import { PAGE_WIDTH, withLabelColumn, wrapKeepingUnits } from '../util/text/wrap.ts';
import { LABEL_WIDTH } from './footer.ts';

export interface Instruction {
  readonly text: string;
  /** The arguments that apply it. */
  readonly options?: readonly string[];
}

/** Texts are clauses or sentences. What is absent or empty is not printed. */
export interface CauseAndFix {
  /** What the advice is about, unless the headline says that. */
  readonly finding?: string | undefined;
  readonly cause?: string | undefined;
  /** A second harm, with its reason. */
  readonly also?: string | undefined;
  /** What prevents the next incident. */
  readonly fixes?: readonly Instruction[];
  /** What an operator can do during this one. */
  readonly now?: readonly Instruction[];
}

export const asSentence = (clause: string): string => capitalizeWord(clause).replace(/\.?$/, '.');

function rowLines(label: string, { text, options = [] }: Instruction): string[] {
  const width = PAGE_WIDTH - LABEL_WIDTH;
  const lines = wrapKeepingUnits(asSentence(text), width);
  if (options.length === 0) return withLabelColumn(label, lines, LABEL_WIDTH);
  // The options are never wrapped, so that they can be copied.
  const hint = `Try ${shellCommand(options)}`;
  const last = `${lines.at(-1)} ${hint}`;
  return withLabelColumn(label, last.length <= width ? lines.with(-1, last) : [...lines, hint], LABEL_WIDTH);
}

export function causeAndFixLines({ finding, cause, also, fixes = [], now = [] }: CauseAndFix): string[] {
  const textLines = (label: string, text: string | undefined): string[] =>
    text ? rowLines(label, { text }) : [];
  return [
    ...textLines('Finding', finding),
    ...textLines('Cause', cause),
    ...fixes.flatMap((each) => rowLines('Fix', each)),
    ...now.flatMap((each) => rowLines('Now', each)),
    ...textLines('Also', also),
  ];
}
