import { VERSION } from '../util/version.ts';
import type { Command, CommandRequest } from './command.ts';
import { helpOverview, optionsWithAliasesLast } from './options/helpOverview.ts';
import { watchOverriddenFlags } from './options/overriddenFlags.ts';
import { createQuietProgram, type QuietProgram } from './options/quietProgram.ts';
import { urlOptions } from './options/urlOptions.ts';

/** A request to print the help or the version and exit. */
export interface TextRequest {
  readonly command: 'text';
  readonly text: string;
}

/** `accept` receives the parsed request. */
export function defineCommands(
  commands: readonly Command[],
  accept: (request: CommandRequest) => void = () => {},
  scriptArguments: readonly string[] = [],
): QuietProgram {
  const quiet = createQuietProgram('sentinelsim');
  const { program } = quiet;
  program
    .description('Simulate how a Redis Sentinel deployment fails over, without starting it.')
    .version(VERSION, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand(false)
    .configureHelp({ visibleOptions: optionsWithAliasesLast });
  for (const command of commands) {
    command.register(program, accept, scriptArguments);
    const registered = program.commands.at(-1)!;
    if (command.takesUrl) for (const option of urlOptions()) registered.addOption(option.hideHelp());
    watchOverriddenFlags(registered, command.flagOverrides ?? []);
  }
  const primary = commands.filter(({ isPrimary }) => isPrimary).map(({ name }) => name);
  // A command inherits the help layout when it is added, so this must come last.
  program.configureHelp({ formatHelp: (root, help) => helpOverview(root, help, primary) });
  return quiet;
}

/**
 * Parses the arguments after the program name.
 * @throws UsageError if they are invalid.
 */
export function parseCommandLine(
  commands: readonly Command[],
  argv: readonly string[],
): CommandRequest | TextRequest {
  const command = commands.find(({ name }) => name === argv[0]);
  const end = command?.takesScriptArguments && argv.includes('--') ? argv.indexOf('--') : argv.length;
  const args = argv.slice(0, end);
  let request: CommandRequest | null = null;
  const { program, parse } = defineCommands(
    commands,
    (parsed) => {
      request = parsed;
    },
    argv.slice(end + 1),
  );
  if (args.length === 0) return { command: 'text', text: program.helpInformation() };
  const text = parse(args, command ? `sentinelsim ${args[0]} --help` : 'sentinelsim --help');
  return request ?? { command: 'text', text };
}
