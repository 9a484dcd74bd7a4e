/** An option that the shell does not know may be any text, so a refusal names it only if it has known words. */

import { OMITTED } from '../../../../util/text/shownWords.ts';

/** The words in the long options of GNU's tools, of `find`, and of `set -o` and `shopt`. */
const OPTION_WORDS: ReadonlySet<string> = new Set(
  `after all allexport amin archive atime backup before binary braceexpand bytes check checkwinsize cmin color context
  count ctime data date debug delimiter depth dereference dir directory emacs error exclude execdir executable execfail
  failglob file files filename follow force format from fstype functrace gid globstar group hashall help histappend
  histexpand history human huponexit ignore ignoreeof include interactive ipath keyword lastpipe line lines link links
  ls match matches max min mmin mode monitor mount mtime name newer no nocaseglob noclobber noexec notify null number ok
  only output owner parallel parents perm physical posix preserve printf privileged procs quiet readable recursive
  reference regex rewrite sandbox separator silent size sort status suffix target terminated text time type uid update
  user verbose version vi wholename with without writable xdev xpg_echo zero`.split(/\s+/),
);

export function shownOption(option: string): string {
  const words: string[] = option.replace(/^--?/, '').split('-');
  return /^[-+]?\w$/.test(option) || words.every((word) => OPTION_WORDS.has(word)) ? option : OMITTED;
}
