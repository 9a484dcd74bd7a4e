/** Recognises `command | grep word`, in which only some lines of the command's output can matter. */
import { memoize } from '../../../../util/memoize.ts';
import { type CommandNode, literalOf, type Pipeline } from './syntax.ts';

/** The text that a line must contain to affect a command, with `|` between alternatives. Null unless the command is such a `grep`. */
function greppedTextOf(command: CommandNode | undefined): string | null {
  if (command?.type !== 'SimpleCommand') return null;
  const [name, ...args] = command.words.map(literalOf);
  const operands = args.filter((word) => !/^-[cqE]+$/.test(word ?? ''));
  if (name !== 'grep' || operands.length !== 1) return null;
  const pattern = operands[0] ?? '';
  const alternatives = args.some((word) => /^-\w*E/.test(word ?? '')) ? pattern.split('|') : [pattern];
  const texts = alternatives.map((each) => /^\^?(\w[\w:=-]*)$/.exec(each)?.[1]);
  return texts.includes(undefined) ? null : texts.join('|');
}

/** The text that a line from the first command of a pipeline must contain to matter. Null if any line may. */
export const neededTextOf = memoize(({ commands: [first, second] }: Pipeline): string | null =>
  first!.redirections.every(({ fd }) => fd === 2) ? greppedTextOf(second) : null,
);
