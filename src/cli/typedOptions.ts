/** The options that the user has typed, which a suggested command need not repeat. */
import { formatList } from '../util/text/format.ts';
import { shellCommand } from '../util/text/shellCommand.ts';

/** Options that take less room than this are repeated, so that the command can be pasted. */
const LONG_OPTIONS_LENGTH = 60;

let typedArgs: readonly string[] = [];

export function rememberTypedArgs(args: readonly string[]): void {
  typedArgs = args;
}

/** Names the flags in place of the typed options. A flag stays if the command lacks one of its values, and all stay with `--verbose`. */
export function withoutTypedOptions(command: string): string {
  if (typedArgs.includes('--verbose')) return command;
  const typed = typedArgs.flatMap((flag, index) => {
    const value = typedArgs[index + 1];
    if (!flag.startsWith('--') || value === undefined || value.startsWith('--')) return [];
    return { flag, text: ` ${shellCommand([flag, value])}` };
  });
  const isRepeated = ({ text }: { text: string }): boolean => `${command} `.includes(`${text} `);
  const repeated = typed.filter(({ flag }) => typed.every((each) => each.flag !== flag || isRepeated(each)));
  const rest = repeated.reduce((line, { text }) => line.replace(`${text} `, ' '), `${command} `);
  if (command.length - rest.length < LONG_OPTIONS_LENGTH) return command;
  return `${rest}(add your ${formatList([...new Set(repeated.map(({ flag }) => flag))])})`;
}
