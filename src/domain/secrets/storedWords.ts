/** Applies the filter of saved runs to the text of the user's files: a value shows only if a saved run would hold it. */

import { looksRandom, wordsOf } from '../../util/text/randomTokens.ts';
import { MASK } from '../../util/text/shownWords.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { lowerWordsOf, redisWords } from './publicWords.ts';
import type { Redact } from './redactCommands.ts';
import { parsedPartOf, withStandIns } from './withoutSecrets.ts';

/** A `#` after a space and outside quotes. The group is the text before it. */
const COMMENT = /^((?:[^"']|"[^"]*"|'[^']*')*?)(?<!\S)#.*/;
/** An escape such as `\n`, the name of a variable, or else a key or value, which is the group. */
const TOKEN = /\\+[nrt]|\$+\{\w+(?::?[-?+])?|\$+[A-Z_][A-Z\d_]*\b|([^\s"'=:,;[\]{}()\\]+)/g;
const SMALL_VALUE = /^(?:[a-z]{1,2}|\d{1,3}|\d{1,5}(?:[kmg]i?b?|m?s|h))$/;
/** Words of paths and commands that a deployment without scripts does not store. */
const COMMON_WORD = /^(?:usr|etc|opt|tmp|var|lib|bin|dev|null|conf|cli|cmd|shell|modules|after|from|run)$/;

function valuesIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  return (value instanceof Map ? [...value] : Object.values(value)).flatMap(valuesIn);
}

function isKey(token: string, before: string, after: string): boolean {
  if (!/^[\w./-]+$/.test(token) || wordsOf(token).some(looksRandom)) return false;
  return /^["']?:(?:\s|$)/.test(after)
    ? /(?:^[\s-]*|[{,]\s*)["']?$/.test(before)
    : /^=[^=\s]/.test(after) && (/^[\s"'-]*$/.test(before) || /^[A-Z][A-Z\d_]*$/.test(token));
}

/** Returns a filter for one line. `names` is plain data with further values that are no secrets. */
export function storedWordFilter(deployments: readonly Deployment[], names: unknown): Redact {
  const stored = deployments.map((each) => withStandIns(parsedPartOf(each)));
  const words = new Set([...redisWords(), ...lowerWordsOf(valuesIn([stored, names]).join(' '))]);
  const isPublic = (word: string) => words.has(word) || SMALL_VALUE.test(word) || COMMON_WORD.test(word);
  return (line) =>
    line
      .replace(COMMENT, `$1# ${MASK}`)
      .replace(TOKEN, (all, token: string | undefined, at: number, text: string) => {
        if (token === undefined || lowerWordsOf(token).every(isPublic)) return all;
        const [before, after] = [text.slice(0, at), text.slice(at + token.length)];
        const isAnchor = /^[&*][a-z][\w-]*$/.test(token) && /(?:[:,-] +|\[)$/.test(before);
        return isAnchor || isKey(token, before, after) ? all : MASK;
      });
}
