/** A shell splits an unquoted password such as `abc;def`, and takes the rest for a command, variable or file. */
import { isName } from '../../util/text/knownPasswords.ts';
import { isPlainSetting } from './publicWords.ts';

const SEPARATOR = /[\s;&|<>$]/;
/** Captures a word, but no option, and no variable such as that of `abc$HOSTNAME`. */
const WORD = /\s-[\w-]+|\$\{?[A-Z_]+\b|(\w{3,})/g;

/** The words after the first place where a shell may split a password. */
export function laterWordsOf(password: string): string[] {
  const at = password.search(SEPARATOR);
  if (at < 0) return [];
  return [...password.slice(at).matchAll(WORD)]
    .flatMap(([, word]) => word ?? [])
    .filter((word) => !isName(word) && !isPlainSetting(word));
}
