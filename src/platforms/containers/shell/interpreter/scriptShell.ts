/** Runs a script: statements, pipelines, subshells, traps and `set -e`. */

import {
  BadExpression,
  Jump,
  NotSimulated,
  reasonOf,
  refuse,
  ShellCommandError,
  ShellError,
} from '../common/shellErrors.ts';
import { type ShellStream, type Streams, writeTo } from '../common/streams.ts';
import { unknownText } from '../common/unknownText.ts';
import type { ShellProcess } from '../scriptHost.ts';
import { statusOfSignal } from '../tools/signals.ts';
import { isEndlessWriter, PLAIN_USE, useOf } from './commandUse.ts';
import { runCompound } from './compoundCommands.ts';
import { type Dialect, isLikeBash } from './dialects.ts';
import { neededTextOf } from './grepPipes.ts';
import { outputsOfPipeline, outputsOfSubstitution } from './inheritedOutputs.ts';
import { parseScript } from './parser.ts';
import { redirect } from './redirections.ts';
import type { Shell } from './shell.ts';
import { arrayOf, copyState, exportedOf, type ShellState } from './shellState.ts';
import { runNamed, runSimple } from './simpleCommands.ts';
import { givesUp, hasNoEffect } from './skippedCommands.ts';
import type { StatementObserver } from './statementObserver.ts';
import type { Block, CommandNode, ParsedScript, Pipeline, Statement } from './syntax.ts';

export interface RunOptions {
  /** True for the text of `sh -c`, except in dash. */
  readonly execsLast?: boolean;
  readonly observer?: StatementObserver;
  /** True for one input of a session, after which the shell does not exit. */
  readonly isInput?: boolean;
}

const MAX_NESTED_COMMANDS = 300;
/** The descriptors of `<(…)` are reused in turn, so that a loop does not pile them up. */
const FIRST_PROCESS_FD = 63;
const PROCESS_FDS = 32;
/** The other commands only pass on the status of a command inside them, to which `set -e` has been applied. */
const HAS_OWN_STATUS = /Command$|^Subshell$/;
const SUCCESS = arrayOf(['0']);

/** The last command of a script, if it is simple and nothing follows it. */
function lastCommandOf({ statements }: ParsedScript): Extract<CommandNode, { type: 'SimpleCommand' }> | null {
  const statement = statements.at(-1);
  const pipeline = statement?.background === false ? statement.pipelines.at(-1) : undefined;
  const [command, piped] = pipeline?.negated === false ? pipeline.commands : [];
  return command?.type === 'SimpleCommand' && !piped ? command : null;
}

export class ScriptShell implements Shell {
  readonly process: ShellProcess;
  readonly state: ShellState;
  readonly dialect: Dialect;
  readonly isBash: boolean;
  readonly ctx: Shell['ctx'];
  traps: Map<string, string>;
  line = 0;
  lastCommand: CommandNode | null = null;
  statusBeforeTrap: number | null = null;
  substitutionStatus = 0;
  keepsRedirections = false;
  #observer: StatementObserver | undefined;
  #depth = 0;
  #processes = 0;
  /** At some errors, bash runs the trap of a subshell in that subshell's children too. */
  #mayInheritTrap = false;
  #isInline = false;
  /** The `neededText` of the command that starts next. */
  #grepped: string | null = null;
  /** The commands in `>(…)`, which run when their input is complete. */
  readonly #readers: (() => Promise<number>)[] = [];

  constructor(process: ShellProcess, state: ShellState) {
    this.process = process;
    this.state = state;
    this.dialect = process.dialect;
    this.isBash = isLikeBash(process.dialect);
    this.traps = process.traps;
    this.ctx = { state, executeScript: (script) => this.#substitute(script) };
    process.host.watch?.(this);
  }

  get isSubshell(): boolean {
    return this.traps !== this.process.traps;
  }

  buildExportedEnv(): Record<string, string> {
    return Object.fromEntries(exportedOf(this.state));
  }

  run(script: ParsedScript, { execsLast, observer, isInput }: RunOptions = {}): Promise<number> {
    const last = execsLast ? lastCommandOf(script) : null;
    this.lastCommand = last?.redirections.length === 0 ? last : null;
    this.#observer = observer;
    this.#isInline = execsLast === true;
    observer?.begin(script);
    return this.#untilExit(() =>
      this.#runScript(script).finally(() => {
        observer?.end();
        if (isInput) this.traps.clear();
      }),
    );
  }

  evaluate(text: string): Promise<number> {
    return this.#runScript(parseScript(text, this.dialect));
  }

  async #runScript({ statements, error }: ParsedScript): Promise<number> {
    let status = 0;
    let skipsLine = false;
    for (const statement of statements) {
      try {
        if (!skipsLine) status = await this.executeStatement(statement);
      } catch (jump) {
        if (!(jump instanceof Jump) || jump.kind !== 'next-line' || this.isSubshell) throw jump;
        status = this.state.status = jump.value;
        skipsLine = true;
      }
      skipsLine &&= !statement.endsLine;
    }
    if (error === undefined) return status;
    return this.#fail(
      error instanceof ShellError && this.isBash ? new ShellCommandError(error.message, 2) : error,
    );
  }

  async #untilExit(run: () => Promise<number>): Promise<number> {
    const statusOf = (jump: unknown) => {
      if (!(jump instanceof Jump)) throw jump;
      this.process.streams = { ...this.process.streams, ...jump.streams };
      return jump.value;
    };
    const readers = this.#readers.length;
    let status = await run().catch(statusOf);
    if (this.traps.has('EXIT') && this.process.fatalSignal === null)
      status = await this.#runTrap('EXIT', status).catch(statusOf);
    for (const read of this.#readers.splice(readers)) await read();
    return status & 255;
  }

  async #runTrap(signal: string, status: number): Promise<number> {
    const { state, statusBeforeTrap } = this;
    const { inCondition } = state;
    state.status = this.statusBeforeTrap = status;
    state.inCondition = false;
    try {
      await this.evaluate(this.traps.get(signal) ?? '');
      return status;
    } finally {
      this.statusBeforeTrap = statusBeforeTrap;
      Object.assign(state, { status, inCondition });
    }
  }

  async inSubshell(run: () => Promise<number>, own?: Streams): Promise<number> {
    const { state, process, traps } = this;
    const { streams } = process;
    const outer = { ...state };
    this.#mayInheritTrap = this.isSubshell && traps.has('EXIT');
    Object.assign(state, copyState(state));
    this.traps = new Map(
      state.options.has('errtrace') ? [...traps].filter(([signal]) => signal === 'ERR') : [],
    );
    process.streams = { ...streams, ...own };
    try {
      return await this.#untilExit(run);
    } finally {
      Object.assign(state, outer);
      this.traps = traps;
      this.#mayInheritTrap = false;
      process.streams = streams;
    }
  }

  async #substitute(script: ParsedScript): Promise<{ stdout: string }> {
    const { process, state, dialect } = this;
    const { outputs, use } = process;
    const output = { text: '', isSubstitution: true };
    process.outputs = outputsOfSubstitution(outputs, script, dialect);
    process.use = { ...PLAIN_USE, isPiped: true };
    const run = () => {
      if (dialect === 'dash') state.inCondition = false;
      else if (dialect !== 'unknown' && state.options.has('errexit') && !state.options.has('inherit_errexit'))
        state.options = new Set([...state.options].filter((option) => option !== 'errexit'));
      const last = lastCommandOf(script);
      // bash reads `$(< file)` as `$(cat < file)`.
      if (
        this.isBash &&
        script.statements.length === 1 &&
        last?.words.length === 0 &&
        last.redirections[0]?.operator === '<'
      )
        return this.executeCommand({ ...last, words: [[{ type: 'Literal', value: 'cat' }]] });
      return this.#runScript(script);
    };
    this.substitutionStatus = await this.inSubshell(run, { 1: output });
    if (this.isBash) state.status = this.substitutionStatus;
    Object.assign(process, { outputs, use });
    return { stdout: output.text };
  }

  async substituteProcess(body: ParsedScript, isInput: boolean): Promise<string> {
    const { process } = this;
    const { streams } = process;
    const { status } = this.state;
    const pipe = { text: isInput ? (await this.ctx.executeScript(body)).stdout : '' };
    this.state.status = status;
    if (!isInput)
      this.#readers.push(() => this.inSubshell(() => this.#runScript(body), { ...streams, 0: pipe }));
    const fd = FIRST_PROCESS_FD + (this.#processes++ % PROCESS_FDS);
    process.streams = { ...streams, [fd]: pipe };
    return `/dev/fd/${fd}`;
  }

  async runBlock(block: Block): Promise<number> {
    let status = 0;
    for (const statement of block) status = await this.executeStatement(statement);
    return status;
  }

  executeStatement = (statement: Statement): Promise<number> => {
    const run = () => this.#runStatement(statement);
    if (!this.#observer) return run();
    return this.#observer.observe(statement, this.state.env, this.process.streams, run).then((status) => {
      this.state.status = status;
      return status;
    });
  };

  async #runStatement(statement: Statement): Promise<number> {
    const { state, process } = this;
    const { pipelines, operators } = statement;
    if (this.statusBeforeTrap === null) this.line = statement.line;
    if (process.fatalSignal !== null) throw new Jump('exit', statusOfSignal(process.fatalSignal));
    if (statement.background) {
      state.env.set('!', String(await process.startJob(statement, copyState(state))));
      state.status = 0;
      return 0;
    }
    for (const [index, pipeline] of pipelines.entries()) {
      if (index > 0 && (state.status === 0) !== (operators[index - 1] === '&&')) continue;
      if (index > 0 && process.unknownStatus !== null && givesUp(pipeline)) {
        state.status = 0;
        continue;
      }
      const { commands, negated } = pipeline;
      const { inCondition } = state;
      const { outputs } = process;
      const isPipe = commands.length > 1;
      const trapsErrors = this.traps.has('ERR');
      state.inCondition ||= negated || index < operators.length;
      process.outputs = outputsOfPipeline(outputs, commands);
      try {
        const status = await (isPipe ? this.#runPipe(pipeline) : this.executeCommand(commands[0]!));
        const isOwn = isPipe || HAS_OWN_STATUS.test(commands[0]!.type);
        if (isOwn && !isPipe && this.isBash)
          state.arrays.set('PIPESTATUS', status === 0 ? SUCCESS : arrayOf([`${status}`]));
        state.status = negated ? Number(status === 0) : status;
        if (process.unknownStatus !== null) {
          const rest = pipelines.slice(index + 1);
          const isHandled = operators.at(-1) === '||' && rest.length > 0;
          if (!rest.every((each) => hasNoEffect(each, process))) await process.refuse(process.unknownStatus);
          else if (isHandled) process.unknownStatus = null;
          else if (!state.inCondition && (trapsErrors || state.options.has('errexit')))
            await process.refuse(process.unknownStatus);
        }
        if (process.traps.size > 0) await this.#runSignalTraps();
        if (status !== 0 && isOwn && !state.inCondition)
          await this.#onFailure(status, trapsErrors ? statement.sourceText : null);
      } finally {
        state.inCondition = inCondition;
        process.outputs = outputs;
      }
    }
    return state.status;
  }

  async #runSignalTraps(): Promise<void> {
    const { process, traps, state } = this;
    if (this.isSubshell || this.statusBeforeTrap !== null) return;
    if (process.isMain && traps.get('TERM') && (await process.host.takeTerm()))
      process.pendingSignals.push('TERM');
    for (const signal of process.pendingSignals.splice(0)) await this.#runTrap(signal, state.status);
  }

  /** `command` is null if no `ERR` trap was set when it started. */
  async #onFailure(status: number, command: string | null): Promise<void> {
    if (command !== null && this.statusBeforeTrap === null) {
      if (this.isBash) this.state.env.set('BASH_COMMAND', command);
      await this.#runTrap('ERR', status);
    }
    if (this.state.options.has('errexit')) throw new Jump('exit', status, this.state.hidden === null);
  }

  async #runPipe(pipeline: Pipeline): Promise<number> {
    const { state, process } = this;
    const statuses: number[] = [];
    let input = process.streams[0];
    const unknown: (string | null)[] = [];
    for (const command of pipeline.commands) {
      const output = command === pipeline.commands.at(-1) ? process.streams[1] : { text: '' };

      this.#grepped = statuses.length === 0 && !state.functions.has('grep') ? neededTextOf(pipeline) : null;
      statuses.push(await this.inSubshell(() => this.executeCommand(command), { 0: input, 1: output }));
      // An endless writer ends when its reader does.
      if (command !== pipeline.commands.at(-1) && isEndlessWriter(command))
        statuses.splice(-1, 1, statusOfSignal('PIPE'));
      input = output;
      unknown.push(process.unknownStatus);
    }
    if (state.options.has('pipefail')) process.unknownStatus = unknown.find(Boolean) ?? null;
    if (this.isBash)
      state.arrays.set(
        'PIPESTATUS',
        arrayOf(statuses.map((status, at) => (unknown[at] ? unknownText(unknown[at]) : `${status}`))),
      );
    return state.options.has('pipefail') ? (statuses.findLast(Boolean) ?? 0) : statuses.at(-1)!;
  }

  executeCommand = async (command: CommandNode): Promise<number> => {
    const { process } = this;
    const { neededText, use } = process;
    const readers = this.#readers.length;
    const replaced: Record<number, ShellStream | undefined> = {};
    const redirectAll = async () => {
      for (const redirection of command.redirections) await redirect(this, redirection, replaced);
    };
    process.use = useOf(command, use);
    process.neededText = this.#grepped;
    this.#grepped = null;
    try {
      if (++this.#depth > MAX_NESTED_COMMANDS) refuse(`more than ${MAX_NESTED_COMMANDS} nested commands`);
      if (command.type === 'SimpleCommand') return await runSimple(this, command, redirectAll);
      if (command.redirections.length > 0) await redirectAll();
      return await runCompound(this, command);
    } catch (error) {
      if (error instanceof Jump) {
        if (error.keepsRedirections && this.isBash) error.streams ??= process.streams;
        throw error;
      }
      const status = await this.#fail(error);
      if (
        status !== 0 &&
        !HAS_OWN_STATUS.test(command.type) &&
        !this.state.inCondition &&
        this.dialect !== 'ash'
      )
        await this.#onFailure(status, '');
      return status;
    } finally {
      this.#depth--;
      process.neededText = neededText;
      process.use = use;
      if (this.keepsRedirections) this.keepsRedirections = false;
      else {
        if (command.redirections.length > 0) process.streams = { ...process.streams, ...replaced };
        if (this.#readers.length > readers) for (const read of this.#readers.splice(readers)) await read();
      }
    }
  };

  runCommand: Shell['runCommand'] = (name, args, skipsFunctions) =>
    runNamed(this, name, args, skipsFunctions);

  /** Reports why a command has ended early. Returns its status, if the script goes on. */
  async #fail(error: unknown): Promise<number> {
    const { streams } = this.process;
    if (error instanceof NotSimulated || error instanceof RangeError) {
      const option = error instanceof NotSimulated ? error.message : 'more memory than the shell has';
      await this.process.refuse(option);
      if (!this.process.host.skipsCommands) return 2;
      this.process.unknownStatus = option;
      return 0;
    }
    const message =
      error instanceof ShellCommandError || error instanceof ShellError ? error.message : reasonOf(error);
    await writeTo(streams[2], `${this.isBash ? 'bash' : 'sh'}: ${message}\n`);
    if (!(error instanceof ShellError)) return error instanceof ShellCommandError ? error.status : 1;
    if (this.dialect === 'ash' && this.statusBeforeTrap !== null)
      await this.process.refuse('an error in a trap of ash');
    if (!this.isBash) throw new Jump('exit', 2);
    const exits = error.endsBash || (this.state.options.has('errexit') && !(error instanceof BadExpression));
    if (this.#mayInheritTrap)
      await this.process.refuse("an error in a pipeline under a subshell's EXIT trap");
    const endsInlineText =
      error.endsBash && this.#isInline && !this.isSubshell && !this.state.options.has('errexit');
    throw new Jump(
      exits ? 'exit' : 'next-line',
      endsInlineText ? 127 : 1,
      exits && this.state.options.has('errexit') && this.state.hidden === null,
    );
  }
}
