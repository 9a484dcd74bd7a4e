/** A commander program that neither prints nor exits. */

import { Command, CommanderError } from 'commander';
import { formatList } from '../../util/text/format.ts';
import { isShownValue, OMITTED } from '../../util/text/shownWords.ts';
import { PAGE_WIDTH } from '../../util/text/wrap.ts';
import { UsageError } from '../usageError.ts';

export interface QuietProgram {
  /** Subcommands added to this program inherit its output and exit handling. */
  readonly program: Command;
  /**
   * Parses the arguments after the program name and runs the matching action.
   * @returns the help or version text, if either was requested.
   * @throws UsageError for invalid arguments; its message points to the command in `help`.
   */
  readonly parse: (args: readonly string[], help: string) => string;
}

/** If an unknown option belongs to other commands, names them. A nearly equal option of this command is named too. */
function withOwningCommands(errorText: string, { commands }: Command): string {
  const [, option] = /^error: unknown option '(--[\w-]+|-\w)/.exec(errorText) ?? [];
  const owners = commands.filter(({ options }) =>
    options.some(({ long, short }) => option !== undefined && [long, short].includes(option)),
  );
  if (option === undefined || owners.length === 0) return errorText;
  const names = formatList(owners.map((command) => command.name()));
  const [, similar = ''] = /Did you mean (--[\w-]+)\?/.exec(errorText) ?? [];
  const hint = [`${option}s`, option.replace(/s$/, '')].includes(similar) ? `\nDid you mean ${similar}?` : '';
  return `error: this command has no ${option} option; it belongs to ${names}${hint}`;
}

/** commander quotes the argument that it refuses, which may be a password. */
function withoutArguments(errorText: string, args: readonly string[], { commands }: Command): string {
  const options = commands.flatMap((command) => command.options);
  const keywords = [
    ...commands.map((command) => command.name()),
    ...options.flatMap(({ long = '', argChoices = [] }) => [long, ...argChoices]),
  ];
  let text = errorText.replace(/(?<=but got \d+):.*/s, '.');
  for (const [index, arg] of args.entries())
    for (const value of [arg, arg.slice(arg.indexOf('=') + 1)]) {
      const word = value.startsWith('--') ? value.split('=')[0]! : value;
      const isShown = /^-\w$/.test(word) || isShownValue(word, keywords);
      text = text.replace(`'${value}'`, () => (isShown ? `'${word}'` : `'${OMITTED}' (word ${index + 1})`));
    }
  return text;
}

export function createQuietProgram(name: string): QuietProgram {
  let text = '';
  let errorText = '';
  const program = new Command(name).exitOverride().configureOutput({
    writeOut: (part) => {
      text += part;
    },
    writeErr: (part) => {
      errorText += part;
    },
    getOutHelpWidth: () => Math.min(process.stdout.columns || PAGE_WIDTH, PAGE_WIDTH),
  });
  const parse = (args: readonly string[], help: string) => {
    try {
      program.parse(args, { from: 'user' });
    } catch (error) {
      if (!(error instanceof CommanderError)) throw error;
      if (error.exitCode !== 0)
        throw new UsageError(
          `${withOwningCommands(withoutArguments(errorText.trimEnd(), args, program), program)}\nSee ${help}.`,
        );
    }
    return text;
  };
  return { program, parse };
}
