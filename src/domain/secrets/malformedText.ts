/** In a malformed command or config line, nothing tells which word is the password. */

import { isName, maskPasswords, withoutEchoedArguments } from '../../util/text/knownPasswords.ts';
import { AUTH_PASS, DIRECTIVE, VARIABLE } from '../../util/text/passwordSyntax.ts';
import { MASK } from '../../util/text/shownWords.ts';
import { supportsName } from '../deployment/versions/versionSupport.ts';
import { isPlainSetting } from './publicWords.ts';

const BEFORE_PASSWORD = new RegExp(
  String.raw`(?:${DIRECTIVE}|${AUTH_PASS}|${VARIABLE}|\b(?:auth2?|acl|setuser|user|login|rename-command|-a))\b|[\s"'](?=[><]\S)`,
  'i',
);
const TOKEN = /[^\s"'`,:=[\]{}]+/g;
/** A word, a duration, a target of a fault, or an ACL rule for commands or for all keys. */
const PLAIN_FORM = /^(?:[+-]?@?[\w|.-]+|[~&]\*|\**)$/;
const OTHER_WORDS = /^(?:at|for|on|off|(?:sentinel)?(?:user|password))$/i;

function isPublic(token: string): boolean {
  if (/^[+-]/.test(token) && supportsName(undefined, 'acl', token.slice(1).toLowerCase()) !== null)
    return true;
  return PLAIN_FORM.test(token) && (OTHER_WORDS.test(token) || isPlainSetting(token) || isName(token));
}

/** The words of a malformed text that may be a password, or a part of one. */
export function possiblePasswordsIn(text: string): string[] {
  const lead = BEFORE_PASSWORD.exec(text);
  const tokens = lead === null ? null : text.slice(lead.index + lead[0].length).match(TOKEN);
  return (tokens ?? []).filter((token) => !isPublic(token)).map((token) => token.replace(/^[><]/, ''));
}

export function maskWords(text: string, words: readonly string[]): string {
  return text.replace(TOKEN, (token) => {
    const word = words.find((each) => token.replace(/^[><]|[;?.]$/g, '') === each || token.endsWith(each));
    return word === undefined ? token : token.replace(word, MASK);
  });
}

/** Redis quotes a config line that it refuses. */
const REFUSED_LINE = /(?<=>>> ').*/;
/** Redis quotes a word of an ACL rule that it refuses. */
const REFUSED_RULE =
  /(?<=(?:user declaration|applying operation|ACL rule|SETUSER modifier) ').*?(?='(?::| for ))/;

function maskRefusedLine(line: string): string {
  // A lone word may be the end of the previous line.
  const isLoneWord = !/\S\s+\S/.test(line);
  return maskWords(line, possiblePasswordsIn(isLoneWord ? `auth ${line}` : line));
}

/** Masks a line of a real log or reply. */
export function maskLogLine(text: string): string {
  return maskPasswords(withoutEchoedArguments(text))
    .replace(REFUSED_LINE, maskRefusedLine)
    .replace(REFUSED_RULE, (rule) => maskWords(rule, possiblePasswordsIn(`auth ${rule}`)));
}
