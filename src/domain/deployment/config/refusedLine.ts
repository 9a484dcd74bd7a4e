/** A line that is refused may have a password anywhere, so only the words that we recognise are quoted. */

import { directiveNames } from '../../../../models/redis/config/directives.ts';
import { MODELLED } from '../../../../models/redis/config/directiveTable.ts';
import { UNMODELLED } from '../../../../models/redis/config/directiveTableUnmodelled.ts';
import { lazy } from '../../../util/memoize.ts';
import { intendedWord } from '../../../util/parsing/typoSuggestion.ts';
import { maskKnownPasswords } from '../../../util/text/knownPasswords.ts';
import { MASK } from '../../../util/text/shownWords.ts';
import type { ConfLine } from './confFile.ts';
import { SENTINEL_DIRECTIVES } from './sentinelGlobals.ts';

/** `#`, a small number with its unit, or IP addresses with a port or netmask. */
const NUMBER =
  /^(?:#|-?\d{1,5}(?:\.\d)?(?:[kmgt]i?b?|m?s)?|(?:\d{1,3}(?:\.\d{1,3}){3}(?:[:/]\d{1,5})?(?:,|$))+)$/i;

const configWords = lazy(
  () => new Set(`${JSON.stringify([MODELLED, UNMODELLED])} true false`.match(/[a-z]+/g)),
);

/** Whether it is a number, or is made of the words of directives and their values. */
function isRecognised(argument: string): boolean {
  const words = argument.toLowerCase().split(/["-]/);
  return NUMBER.test(argument) || words.every((word) => word === '' || configWords().has(word));
}

/** `masters` are the names that the file has declared. */
export function withoutValues({ text }: Pick<ConfLine, 'text'>, masters: readonly string[] = []): string {
  const names = [...directiveNames(), ...SENTINEL_DIRECTIVES, 'sentinel', 'yes', 'no'];
  // Even a word of Redis may be the password.
  const isLogin = /pass|auth|user|rename/i.test(text);
  return maskKnownPasswords(text).replace(/[^ \t=]+/g, (word, offset: number, line: string) => {
    if (names.includes(word.toLowerCase()) || masters.includes(word) || NUMBER.test(word)) return word;
    if (!/^(?:sentinel\s+)?$/i.test(line.slice(0, offset)))
      return !isLogin && isRecognised(word) ? word : MASK;
    const hasArguments = /^[a-z_.-]+[ \t=:]+[^\s=]/i.test(line.slice(offset));
    return hasArguments || intendedWord(word, names) !== null ? word : MASK;
  });
}

/** One argument of such a line. */
export const quotedArgument = (word: string): string => (isRecognised(word) ? word : MASK);
