/**
 * The error of a simulated server as an output may show it. Its words are ours, except where it repeats the command,
 * and where a Lua script has written it.
 */

import { NOT_SIMULATED_MARKER } from '../../../models/connection/notSimulated.ts';
import type { CommandNames } from '../../../models/renaming.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { isRedisWord } from './commandSyntax.ts';
import { shownCommand } from './shownCommand.ts';

export const ERROR_CODE =
  /^(?:ERR|NOAUTH|WRONGPASS|READONLY|NOREPLICAS|MASTERDOWN|LOADING|NOQUORUM|NOGOODSLAVE|NOGOODPRIMARY|INPROG|MISCONF|NOPERM|DENIED|WRONGTYPE|OOM|EXECABORT|NOPROTO|NOMASTERLINK|UNBLOCKED|BUSY|BUSYGROUP|UNKILLABLE|NOSCRIPT|NOGROUP|NOTBUSY)(?= )/;

/** A transaction may hold a script. */
export const RUNS_SCRIPT = /^(?:eval|fcall|function|script load|exec$)/i;
/** The errors that go on with arguments, and without quotes around each. */
const BEFORE_ARGUMENTS = /^.*?(?:with args beginning with:|Unsupported option|unknown argument:)(?= \S)/s;
/** A quote, unlike the apostrophe of `can't`. */
const QUOTED = /(?<!\w)'([^']*)'?/g;

/** `words` are the command that got the error. */
export function shownError(text: string, words: readonly string[], names: CommandNames = new Map()): string {
  const shown: string[] = shownCommand(words, names);
  const code: string = ERROR_CODE.exec(text)?.[0] ?? 'ERR';
  if (RUNS_SCRIPT.test(shown.slice(0, 2).join(' '))) {
    return text.includes(NOT_SIMULATED_MARKER)
      ? `ERR ${NOT_SIMULATED_MARKER} ${OMITTED}`
      : `${code} ${OMITTED}`;
  }
  const hidden: string[] = words.filter((word, index) => word !== shown[index]);
  // With a quote in an argument, nothing tells where its repetition ends.
  if (hidden.some((word) => word.includes("'"))) return text.replace(/(?<!\w)'.*/s, `'${OMITTED}'`);
  const isShown = (word: string): boolean =>
    !hidden.includes(word) && (shown.includes(word) || word.split('|').every(isRedisWord));
  const start: string | undefined = BEFORE_ARGUMENTS.exec(text)?.[0];
  return (start === undefined ? text : `${start} ${OMITTED}`).replace(QUOTED, (quoted, word: string) =>
    isShown(word) ? quoted : `'${OMITTED}'`,
  );
}
