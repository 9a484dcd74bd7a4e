import { isName, knownPasswords, maskKnownPasswords } from '../../util/text/knownPasswords.ts';
import { SECRET_NAME } from '../../util/text/passwordSyntax.ts';
import { MASK } from '../../util/text/shownWords.ts';
import { isPlainSetting, lowerWordsOf } from './publicWords.ts';
import { laterWordsOf } from './splitPasswords.ts';

/** An option, a path, a variable, a port or a duration. */
const SYNTAX = /^(?:--[a-z-]+|\.{0,2}\/[a-z][a-z\d_./-]*|\$+\w+|\d{1,6}[a-z]{0,2})$/;
const COMMON_WORD = /^(?:.{1,3}|alpine\d*|latest|always|unless|stopped|shell|conf|bitnamilegacy)$/;
/** In a line with a syntax error, nothing tells where such a value ends. */
const SECRET_VALUE = new RegExp(
  String.raw`^([\s"'-]*\w*(?:${SECRET_NAME.source})\w*\b["']?[ =:]+)(?![ =:]|"?\$\{\w+\}).+`,
  'i',
);

/**
 * A line of the user's files as a report may quote it. Any value in it may be a secret, so it loses its comment and
 * all words but keys, names of the deployment, words of Redis and those of `message`.
 */
export function quotedLine(line: string, message: string): string {
  const said = new Set(lowerWordsOf(message));
  return maskKnownPasswords(line)
    .replace(/(?:^|\s+)#.*/, '')
    .replace(SECRET_VALUE, `$1${MASK}`)
    .replace(/[^\s"'=:,;[\]{}()]+/g, (token, at: number, text: string) => {
      const isKey =
        /^(?:"?:(?:\s|$)|=[^=\s"'])/.test(text.slice(at + token.length)) || text.endsWith('${', at);
      const isPublic = lowerWordsOf(token).every(
        (word) => said.has(word) || isPlainSetting(word) || COMMON_WORD.test(word),
      );
      return isKey || isPublic || SYNTAX.test(token) || isName(token) ? token : MASK;
    });
}

/** For a user's command or its output, where even a password that is an ordinary word can stand anywhere. */
export function maskPasswordWords(text: string): string {
  const passwords = knownPasswords().filter((each) => !isName(each) && !isPlainSetting(each));
  const laterWords = passwords.flatMap(laterWordsOf);
  const isSecret = (word: string): boolean =>
    passwords.includes(word) || word.split(/\W/).some((part) => laterWords.includes(part));
  return maskKnownPasswords(text).replace(/[\w./-]*\w/g, (word) => (isSecret(word) ? MASK : word));
}
