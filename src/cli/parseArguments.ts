import { type AlertsRequest, registerAlerts } from '../commands/alerts/arguments.ts';
import { type CheckRequest, registerCheck } from '../commands/check/arguments.ts';
import { type CompareRequest, registerCompare } from '../commands/compare/arguments.ts';
import { type ExplainRequest, registerExplain } from '../commands/explain/arguments.ts';
import { type ImportRequest, registerImport } from '../commands/explain/import/arguments.ts';
import { registerSnapshot, type SnapshotRequest } from '../commands/explain/snapshot/arguments.ts';
import { type ExploreRequest, registerExplore } from '../commands/explore/arguments.ts';
import { registerWorker, type WorkerRequest } from '../commands/explore/worker/arguments.ts';
import { type LabRequest, registerLab } from '../commands/lab/arguments.ts';
import {
  type RehearseRequest,
  registerRehearse,
  splitScriptArguments,
} from '../commands/rehearse/arguments.ts';
import { registerShell, type ShellRequest } from '../commands/rehearse/shell/arguments.ts';
import { type RunRequest, registerRun } from '../commands/run/arguments.ts';
import { registerServe, type ServeRequest } from '../commands/serve/arguments.ts';
import { registerSurvive, type SurviveRequest } from '../commands/survive/arguments.ts';
import { registerTest, type TestRequest } from '../commands/test/arguments.ts';
import { isClusterUrl, parseClusterUrl } from '../input/snapshot/connectionOptions.ts';
import { rememberPasswordsIn } from '../util/text/knownPasswords.ts';
import { scriptCommand } from '../util/text/shellCommand.ts';
import { VERSION } from '../util/version.ts';
import { helpOverview, optionsWithAliasesLast } from './options/helpOverview.ts';
import { watchOverriddenFlags } from './options/overriddenFlags.ts';
import { createQuietProgram, type QuietProgram } from './options/quietProgram.ts';

/** A request to print the help or the version and exit. */
export interface TextRequest {
  readonly command: 'text';
  readonly text: string;
}

export type Request =
  | RunRequest
  | CheckRequest
  | CompareRequest
  | ImportRequest
  | ExplainRequest
  | LabRequest
  | ShellRequest
  | ServeRequest
  | TestRequest
  | SurviveRequest
  | ExploreRequest
  | AlertsRequest
  | WorkerRequest
  | RehearseRequest
  | SnapshotRequest
  | TextRequest;

/** Defines all commands. `accept` receives the parsed request; `given` holds the arguments of a rehearsed script. */
export function defineCommands(accept: (request: Request) => void, given: readonly string[]): QuietProgram {
  const quiet = createQuietProgram('sentinelsim');
  const { program } = quiet;
  program
    .description('Simulate how a Redis Sentinel deployment fails over, without starting it.')
    .version(VERSION, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand(false)
    .configureHelp({ visibleOptions: optionsWithAliasesLast });
  registerRun(program, accept);
  registerCheck(program, accept);
  registerCompare(program, accept);
  registerExplain(program, accept);
  registerImport(program, accept);
  registerTest(program, accept);
  registerSurvive(program, accept);
  registerLab(program, accept);
  registerShell(program, accept);
  registerServe(program, accept);
  registerExplore(program, accept);
  registerAlerts(program, accept);
  registerWorker(program, accept);
  registerRehearse(program, given, accept);
  registerSnapshot(program, accept);
  // A command inherits the help layout when it is added, so this must come last.
  program.configureHelp({ formatHelp: helpOverview });
  return quiet;
}

/**
 * Parses the arguments after the program name.
 * @throws UsageError if they are invalid.
 */
export function parseArguments(argv: readonly string[]): Request {
  rememberPasswordsIn(scriptCommand(argv));
  for (const arg of argv) rememberPasswordsIn(arg);
  // Parsing a URL remembers its password, which an error about the arguments could quote.
  for (const url of argv.filter(isClusterUrl)) parseClusterUrl(url);
  const { own: args, given } = splitScriptArguments(argv);
  let request: Request | null = null;
  const { program, parse } = defineCommands((parsed) => {
    request = parsed;
  }, given);
  if (args.length === 0) return { command: 'text', text: program.helpInformation() };
  for (const command of program.commands) watchOverriddenFlags(command);
  const isCommand = program.commands.some((each) => each.name() === args[0]);
  const text = parse(args, isCommand ? `sentinelsim ${args[0]} --help` : 'sentinelsim --help');
  return request ?? { command: 'text', text };
}
