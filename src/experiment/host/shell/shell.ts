/** An in-memory bash for the simulated host or a container, whose commands act on the simulated cluster. */
import {
  Bash,
  type CommandContext,
  defineCommand,
  getCommandNames,
  type IFileSystem,
} from 'just-bash/browser';
import { scriptCommand, scriptQuote } from '../../../util/text/shellCommand.ts';
import {
  type CommandCall,
  type CommandResult,
  errorResult,
  type ShellCommand,
  successResult,
} from './command.ts';
import { callOf, exportsOf } from './commandCall.ts';
import { Instrumenter, SCRIPT_VARIABLE, SECONDS_VARIABLE, SUPPORT_COMMANDS } from './instrumentScript.ts';
import {
  LINE_MARKER_COMMAND,
  type MarkedStatement,
  type MarkerPlan,
  markerText,
  splitAtMarkers,
  withLineMarkers,
  withoutMarkers,
} from './lineMarkers.ts';
import { loadStatements } from './loadStatements.ts';
import { type ShellHooks, supportCommands } from './supportCommands.ts';
import { type Script, type Statement, statementOf } from './syntaxNodes.ts';

/** Execution limits that stop runaway scripts. Real runbooks run dozens of commands, not thousands. */
const LIMITS = {
  maxCommandCount: 50_000,
  maxLoopIterations: 10_000,
  maxCallDepth: 60,
  maxExecDepth: 24,
  maxOutputSize: 4_000_000,
  maxStringLength: 4_000_000,
  // The CPU limit of a rehearsal ends a slow script; wall-clock time would depend on the machine's load.
  maxExecutionTimeMs: 600_000,
};
const MAX_SCRIPT_DEPTH = 8;

/** Default stdin, which answers yes to confirmation prompts. */
const CONFIRMATIONS = 'y\n'.repeat(20);

const LIBRARY_COMMANDS: ReadonlySet<string> = new Set(getCommandNames());
const TRANSIENT_VARIABLES =
  /^(?:SIM_(?:PIPED|FED|ASKED|RAN)$|TYPED$|OPTIND$|SHELLOPTS$|BASHOPTS$|IFS$|OLDPWD$|PWD$|_$|\W|\d)/;
/** Set by each marker, so that its absence shows a result with the initial variables. */
const RAN_VARIABLE = 'SIM_RAN';

export interface ShellOptions {
  readonly fs: IFileSystem;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly commands: Readonly<Record<string, ShellCommand>>;
  /** The set in which `fs` looks up program names. The shell adds its own commands to it. */
  readonly commandNames: Set<string>;
  readonly hooks?: ShellHooks;
}

/** The output of one executed statement. */
export interface LineOutput extends MarkedStatement {
  readonly stdout: string;
  readonly stderr: string;
}

export interface ScriptResult extends CommandResult {
  /** One entry for each call of `onLine`. */
  readonly lineOutputs: readonly LineOutput[];
}

export class Shell {
  readonly #options: ShellOptions;
  readonly #depth: number;
  readonly #bash: Bash;
  readonly #instrumenter = new Instrumenter();
  readonly #traps = new Map<string, string>();
  readonly #commandNames = new Set(LIBRARY_COMMANDS);
  readonly #exported = new Set<string>();
  /** The top-level input about to run. The plugin takes it, so that nested scripts get no line markers. */
  #input: { readonly text: string; readonly plan: MarkerPlan } | null = null;
  #marked: readonly MarkedStatement[] = [];
  #executed: MarkedStatement[] = [];
  /** The variables at the last marker. The library's result lacks them after `exit` or `set -e`. */
  #lastEnv: ReadonlyMap<string, string> = new Map();
  #isParsing = false;
  #env: Record<string, string>;
  #args: readonly string[] = [];
  #stdin = CONFIRMATIONS;
  cwd: string;
  /** Called when a top-level statement starts. */
  onLine: (statement: MarkedStatement, variables: ReadonlyMap<string, string>) => void = () => {};

  constructor(options: ShellOptions, depth = 0) {
    this.#options = options;
    this.#depth = depth;
    this.#env = { [SCRIPT_VARIABLE]: 'bash', ...options.env };
    this.cwd = options.cwd;
    const { fs, cwd, hooks } = options;
    this.#bash = new Bash({ fs, cwd, env: this.#env, executionLimits: LIMITS, defenseInDepth: false });
    const support = supportCommands({ hooks, traps: this.#traps, runChild: this.#runChild.bind(this) });
    for (const [name, command] of Object.entries({ ...support, ...options.commands }))
      this.#define(name, command);
    this.#register(LINE_MARKER_COMMAND, (args, context) => this.#mark(args, context));
    this.#register(SUPPORT_COMMANDS.load, async (args, context) => {
      const result = await loadStatements(args, context, {
        instrumenter: this.#instrumenter,
        hooks,
        parse: (text) => this.#parse(text),
      });
      this.#defineStandIns();
      return result;
    });
    this.#bash.registerTransformPlugin({
      name: 'instrument',
      transform: ({ ast }) => ({ ast: this.#transform(ast) }),
    });
  }

  #register(
    name: string,
    run: (args: string[], context: CommandContext) => CommandResult | Promise<CommandResult>,
  ) {
    this.#commandNames.add(name);
    this.#options.commandNames.add(name);
    this.#bash.registerCommand(
      defineCommand(name, async (args, context) => {
        const result = await run(args, context);
        this.#updateSeconds(context.env);
        return result;
      }),
    );
  }

  #define(name: string, command: ShellCommand): void {
    this.#register(name, (args, context) => command(callOf(args, context, LIBRARY_COMMANDS.has(name))));
  }

  /** Adds the simulated time since the last command to `$SECONDS`, which a script may have set meanwhile. */
  #updateSeconds(env: Map<string, string>): void {
    const nowS = Math.floor((this.#options.hooks?.nowMs() ?? 0) / 1000);
    const passedS = nowS - Number(env.get(`${SECONDS_VARIABLE}_AT`) ?? nowS);
    env.set(SECONDS_VARIABLE, String((Number(env.get(SECONDS_VARIABLE)) || 0) + passedS));
    env.set(`${SECONDS_VARIABLE}_AT`, String(nowS));
  }

  #mark([index, status]: readonly string[], { env }: CommandContext): CommandResult {
    const statement = this.#marked[Number(index)];
    if (statement === undefined) return successResult();
    env.set(RAN_VARIABLE, '1');
    this.#lastEnv = new Map(env);
    const text = markerText(this.#executed.push(statement) - 1);
    this.onLine(statement, this.#lastEnv);
    return { stdout: text, stderr: text, exitCode: Number(status) };
  }

  #parse(text: string): readonly Statement[] {
    this.#isParsing = true;
    try {
      return this.#bash.transform(text).ast.statements;
    } finally {
      this.#isParsing = false;
    }
  }

  #defineStandIns(): void {
    const { programNames, functions } = this.#instrumenter;
    for (const name of programNames) {
      const standIn =
        this.#commandNames.has(name) || functions.has(name) ? null : this.#options.hooks?.standInFor(name);
      if (standIn != null) this.#define(name, standIn);
    }
    programNames.clear();
  }

  #transform(ast: Script): Script {
    if (this.#isParsing) return ast;
    const input = this.#input;
    this.#input = null;
    let { statements } = ast;
    const preamble: Statement[] = [];
    if (input !== null) {
      const exported = [...this.#exported].filter((name) => name in this.#env);
      const setup = [`set -- ${scriptCommand(this.#args)}`, ...exported.map((name) => `export ${name}`)];
      const functions = [...this.#instrumenter.functions.values()].map((each) => statementOf([each]));
      preamble.push(...this.#parse(setup.join('\n')), ...functions);
      const { script, marked } = withLineMarkers(ast, input.text, input.plan);
      this.#marked = marked;
      statements = script.statements;
    }
    statements = [...preamble, ...this.#instrumenter.instrument(statements)];
    this.#defineStandIns();
    return { ...ast, statements };
  }

  async #runChild(
    path: string,
    text: string,
    { args, env, cwd, stdin }: CommandCall,
  ): Promise<CommandResult> {
    if (this.#depth >= MAX_SCRIPT_DEPTH)
      return errorResult(`bash: ${path}: maximum script depth exceeded`, 126);
    const child = new Shell({ ...this.#options, env, cwd }, this.#depth + 1);
    for (const name of Object.keys(env)) child.#exported.add(name);
    if (stdin !== '') child.#stdin = stdin;
    const { stdout, stderr, exitCode } = await child.runScript(path, text, args);
    return { stdout, stderr, exitCode };
  }

  /** Sets and exports a variable for later inputs. */
  export(name: string, value: string): void {
    this.#env[name] = value;
    this.#exported.add(name);
  }

  /** Runs input as in an interactive session: the working directory, variables and functions persist. */
  async runInput(input: string, plan: MarkerPlan = {}): Promise<ScriptResult> {
    const text = aliasesToFunctions(input);
    this.#input = { text, plan };
    this.#executed = [];
    this.#lastEnv = new Map();
    const result = await this.#run(text, {
      rawScript: true,
      env: this.#env,
      cwd: this.cwd,
      stdin: this.#stdin,
    });
    this.#input = null;
    const [stdouts, stderrs] = [splitAtMarkers(result.stdout), splitAtMarkers(result.stderr)];
    const lineOutputs = this.#executed.map((statement, index) => ({
      ...statement,
      stdout: stdouts.get(index) ?? '',
      stderr: stderrs.get(index) ?? '',
    }));
    const { PWD = this.cwd, ...env } =
      RAN_VARIABLE in result.env ? result.env : { ...result.env, ...Object.fromEntries(this.#lastEnv) };
    this.cwd = PWD;
    this.#env = Object.fromEntries(Object.entries(env).filter(([name]) => !TRANSIENT_VARIABLES.test(name)));
    for (const [, names = ''] of text.matchAll(/(?:^|[\s;&])export\s+(.*)/g))
      for (const [name] of names.matchAll(/(?<!\S)[A-Za-z_]\w*(?==|\s|$)/g)) this.#exported.add(name);
    return {
      lineOutputs,
      stdout: withoutMarkers(result.stdout),
      stderr: withoutMarkers(result.stderr),
      exitCode: result.exitCode,
    };
  }

  /** Runs a script file, then its `EXIT` trap. `onExit` is called between the two. */
  async runScript(
    path: string,
    text: string,
    args: readonly string[],
    plan: MarkerPlan = {},
    onExit: () => void = () => {},
  ): Promise<ScriptResult> {
    this.#args = args;
    this.#env[SCRIPT_VARIABLE] = path;
    const result = await this.runInput(text, plan);
    onExit();
    const handler = this.#traps.get('EXIT') ?? '';
    if (handler === '') return result;
    this.onLine = () => {};
    const cleanUp = await this.runInput(`(exit ${result.exitCode}); eval ${scriptQuote(handler)}`);
    return { ...result, stdout: result.stdout + cleanUp.stdout, stderr: result.stderr + cleanUp.stderr };
  }

  /** Runs a script. An exception in the interpreter becomes a failed result instead of aborting the caller. */
  async #run(text: string, options: Parameters<Bash['exec']>[1]): ReturnType<Bash['exec']> {
    try {
      return await this.#bash.exec(text, options);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      return { stdout: '', stderr: `bash: ${message}\n`, exitCode: 1, env: { ...this.#env, PWD: this.cwd } };
    }
  }

  /** Runs a command in a fresh environment, as `docker exec` does. */
  async runIsolated(
    text: string,
    stdin: string,
    env: Readonly<Record<string, string>>,
  ): Promise<CommandResult> {
    const all = { ...this.#options.env, ...env };
    const { stdout, stderr, exitCode } = await this.#run(exportsOf(all) + text, {
      rawScript: true,
      env: all,
      cwd: this.#options.cwd,
      ...(stdin === '' ? {} : { stdin }),
    });
    return { stdout, stderr, exitCode };
  }
}

/** Rewrites aliases such as `alias r='redis-cli -a pw'` as functions, which persist between inputs. */
function aliasesToFunctions(text: string): string {
  return text.replace(/^(\s*)alias\s+([\w-]+)=(['"])(.*)\3\s*$/gm, '$1$2() { $4 "$@"; }');
}
