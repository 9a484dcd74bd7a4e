/** Terminals without anybody in front of them, in which people leave servers running: tmux, screen. */
import { quoted } from '../../../util/text/shellCommand.ts';

/** Options that are followed by a value. */
const WITH_VALUE: Readonly<Record<string, RegExp>> = {
  tmux: /^-[a-z]*[scnteFxyLSf]$/,
  screen: /^-[a-zA-Z]*[SctTeshp]$/,
};

export const TERMINALS = Object.keys(WITH_VALUE);

/** What `tmux new -d -s name "redis-server ..."` runs in the terminal; empty: a shell that nobody types into. */
export function commandIn(terminal: string, args: readonly string[]): string {
  const words = args.filter(
    (word, at) => !word.startsWith('-') && !WITH_VALUE[terminal]!.test(args[at - 1] ?? ''),
  );
  const own = terminal === 'tmux' ? words.slice(1) : words;
  return own.length === 1 ? own[0]! : own.map(quoted).join(' ');
}
