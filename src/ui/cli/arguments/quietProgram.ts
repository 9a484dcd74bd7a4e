/** A commander program that neither prints nor exits. */
import { Command, CommanderError } from 'commander';
import { list } from '../../../util/text/numbers.ts';
import { UsageError } from '../usageError.ts';

export interface QuietProgram {
  /** Commands that are added to it are as quiet. */
  readonly program: Command;
  /**
   * Parses the words after the program's name, and runs the action that they ask for.
   * @returns the text of the help or the version when they ask for it.
   * @throws UsageError for what cannot be understood, with `help` as the command that tells more.
   */
  readonly parse: (words: readonly string[], help: string) => string;
}

/** An option that others have is told with their names: one of a similar name would be a bad guess. */
function withOwners(complaint: string, { commands }: Command): string {
  const [, option] = /^error: unknown option '(--[\w-]+)/.exec(complaint) ?? [];
  const owners = commands.filter(({ options }) => options.some(({ long }) => long === option));
  if (option === undefined || owners.length === 0) return complaint;
  const names = list(owners.map((command) => command.name()));
  return `error: no option ${option} here: it is one of ${names}`;
}

export function quietProgram(name: string): QuietProgram {
  let text = '';
  let complaint = '';
  const program = new Command(name).exitOverride().configureOutput({
    writeOut: (part) => {
      text += part;
    },
    writeErr: (part) => {
      complaint += part;
    },
  });
  const parse = (words: readonly string[], help: string) => {
    try {
      program.parse(words, { from: 'user' });
    } catch (error) {
      if (!(error instanceof CommanderError)) throw error;
      if (error.exitCode !== 0)
        throw new UsageError(`${withOwners(complaint.trimEnd(), program)}\nSee ${help}.`);
    }
    return text;
  };
  return { program, parse };
}
