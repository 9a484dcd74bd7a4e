/** The processes of a container, each with a shell of its own. */

import type { IFileSystem } from 'just-bash/browser';
import { programText } from '../../../../domain/shown/shownPrograms.ts';
import { scriptCommand } from '../../../../util/text/shellCommand.ts';
import type { Invocation } from '../../container.ts';
import { DEFAULT_PATH } from '../../images/image.ts';
import { isInstalled } from '../../images/imagePrograms.ts';
import { baseName, type InvocationStep, resolveInvocation } from '../../programs.ts';
import { refusalOf } from '../common/refusals.ts';
import { readAll, type ShellStream, type Streams } from '../common/streams.ts';
import { PROGRAM_CAUSE, replaceUnknown, unknownText } from '../common/unknownText.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { ProcessOptions, ScriptHost, ShellProcess, Tool } from '../scriptHost.ts';
import { TOOLS, toolOf } from '../tools/toolTable.ts';
import { isBashBuiltin } from './builtins.ts';
import { type CommandUse, PLAIN_USE } from './commandUse.ts';
import { type Dialect, dialectOf, isLikeBash } from './dialects.ts';
import { ALL_OUTPUTS } from './inheritedOutputs.ts';
import { parseScript } from './parser.ts';
import { createProcessFileSystem } from './processFileSystem.ts';
import { type RunOptions, ScriptShell } from './scriptShell.ts';
import { addAttributes, arrayOf, type ShellState } from './shellState.ts';
import { onlyPrints, withKnownConfig } from './skippedCommands.ts';
import type { StatementObserver } from './statementObserver.ts';
import type { ParsedScript, Statement } from './syntax.ts';

const MAX_NESTED_PROCESSES = 64;
const MAX_OUTPUT_LENGTH = 8_000_000;
/** The built-in commands that are programs too. */
const ALSO_PROGRAM = /^(?:test|\[|kill|echo|printf|pwd|true|false|which)$/;

/** Adds the variables that a container runtime sets. */
function withDefaults(call: Invocation, { container }: ScriptHost): Invocation {
  const defaults = Object.entries({ HOME: '/root', HOSTNAME: container.hostname, PATH: DEFAULT_PATH });
  return { ...call, environment: new Map([...defaults, ...call.environment]) };
}

function initialState({ call: { environment, folder }, host, pid }: ShellProcess): ShellState {
  const env = new Map(environment).set('PWD', folder);
  const attributes = new Map<string, string>();
  for (const name of env.keys()) attributes.set(name, 'x');
  env
    .set('PATH', env.get('PATH') ?? DEFAULT_PATH)
    .set('IFS', ' \t\n')
    .set('OPTIND', '1')
    .set('$', `${pid}`);
  return {
    env,
    attributes,
    arrays: new Map(),
    hidden: null,
    functions: new Map(),
    options: new Set(),
    cwd: folder,
    umask: '0022',
    status: 0,
    inCondition: false,
    loops: 0,
    startS: Math.floor(host.elapsedUs / 1e6),
  };
}

class BashProcess implements ShellProcess {
  readonly host: ScriptHost;
  readonly call: Invocation;
  readonly parent: BashProcess | null;
  readonly dialect: Dialect;
  readonly isMain: boolean;
  readonly isJob: boolean;
  readonly isInBackground: boolean;
  readonly deadlineUs: number;
  readonly traps = new Map<string, string>();
  child: BashProcess | null = null;
  isReplaced = false;
  readonly pid: number;
  readonly jobs: number[] = [];
  readonly pendingSignals: string[] = [];
  streams: Streams;
  outputs = ALL_OUTPUTS;
  use: CommandUse;
  neededText: string | null = null;
  unknownStatus: string | null = null;
  killedBy: string | null = null;
  /** In the first process, the first thing that it or a descendant could not simulate. */
  refusal: string | null = null;
  readonly #depth: number;
  readonly #output = { stdout: '', stderr: '' };
  /** What the host has been told of, by this process or a related one. */
  readonly #reported: Set<string>;
  #fs: IFileSystem | undefined;

  constructor(host: ScriptHost, call: Invocation, parent: BashProcess | null, options: ProcessOptions = {}) {
    this.host = host;
    this.call = options.streams === undefined ? withDefaults(call, host) : call;
    this.parent = parent;
    this.dialect = options.dialect ?? 'bash';
    this.isMain = options.isMain ?? false;
    this.isJob = options.isJob ?? false;
    this.isInBackground = this.isJob || (parent?.isInBackground ?? false);
    this.deadlineUs = Math.min(
      parent?.deadlineUs ?? Infinity,
      host.elapsedUs + (options.timeoutUs ?? Infinity),
    );

    this.use = parent?.use ?? PLAIN_USE;
    this.#depth = parent === null ? 0 : parent.#depth + 1;
    this.#reported = parent === null ? new Set() : parent.#reported;
    this.pid = this.isMain ? 1 : 20 + this.#depth;
    this.streams = options.streams ?? {
      0: { text: call.input },
      1: this.#collect('stdout'),
      2: this.#collect('stderr'),
    };
  }

  #collect(name: 'stdout' | 'stderr'): ShellStream {
    const write = (written: string) => {
      const text = replaceUnknown(written, '…');
      if (this.#output[name].length < MAX_OUTPUT_LENGTH) this.#output[name] += text;
      if (this.#depth <= 1) this.host.log(text);
    };
    return { text: '', write };
  }

  get fs(): IFileSystem {
    this.#fs ??= createProcessFileSystem(this);
    return this.#fs;
  }

  get remainingUs(): number {
    return Math.max(0, this.deadlineUs - this.host.elapsedUs);
  }

  get fatalSignal(): string | null {
    if (this.remainingUs === 0) return 'TERM';
    return this.killedBy ?? (this.isJob ? null : (this.parent?.fatalSignal ?? null));
  }

  hasCommand(name: string): boolean {
    return ALSO_PROGRAM.test(name) || this.toolOf(name) !== undefined;
  }

  toolOf(name: string): Tool | undefined {
    return toolOf(this.host, name);
  }

  async runProgram(call: Invocation, streams?: Streams): Promise<ExecResult> {
    const { host } = this;
    return this.runStep(
      await host.withFiles(() => resolveInvocation(host.container, call, true)),
      call,
      streams,
    );
  }

  async runStep(
    step: Exclude<InvocationStep, { do: 'call' }>,
    call: Invocation,
    streams?: Streams,
  ): Promise<ExecResult> {
    const { host } = this;
    const isMain = this.isMain && this.isReplaced;
    if (step.do === 'serve')
      return host.serve(
        this,
        host.skipsCommands ? await withKnownConfig(this, step.call) : step.call,
        isMain,
      );
    if (step.do === 'script') {
      const dialect = dialectOf(step.shell, host.container);
      // Debian's dash does not replace itself with the last command of `-c`.
      const execsLast = step.isInline === true && dialect !== 'dash';
      const args = [step.name, ...step.call.words];
      // A script that comes from standard input has used it up.
      if (!step.isInline && step.text.endsWith(call.input)) readAll(streams?.[0]);
      return this.#runChild(step.call, { dialect, isMain, streams }, (child) =>
        child.run(step.text, args, { execsLast }),
      );
    }
    const { failure } = step;
    if (failure.why === 'ended') {
      const { path, statusInShell = failure.status } = step;
      const args = call.words.slice(call.words.indexOf(path ?? '') + 1);
      const words = [path?.includes('/') ? path : `./${path}`, ...args];
      const result = path === undefined ? null : await host.runMissing?.(this, { ...call, words });
      return result ?? execResult('', statusInShell, `${failure.message}\n`);
    }
    if (failure.why !== 'other-program') return this.#tooDeep();
    // A wrapper may call one of the shell's own commands, as in `gosu redis mkdir ...`.
    const inner = step.call ?? call;
    const name = baseName(failure.program);
    if (!this.hasCommand(name)) return this.missingProgram(failure.program, inner);
    return this.runWords({ ...inner, words: [name, ...inner.words.slice(1)] }, { isMain, streams });
  }

  runWords(call: Invocation, options: ProcessOptions): Promise<ExecResult> {
    return this.#runChild(call, options, async (child) => {
      const result = await child.run(scriptCommand(call.words), ['sh'], { execsLast: true });
      return child.remainingUs === 0 && child.deadlineUs < this.deadlineUs
        ? { ...result, exitCode: this.host.container.isAlpine ? 143 : 124 }
        : result;
    });
  }

  async refuse(what: string): Promise<void> {
    if (this.parent !== null) return this.parent.refuse(what);
    if (this.#reported.has(what)) return;
    if (this.host.skipsCommands) this.#reported.add(what);
    const reason = refusalOf(what);
    this.refusal ??= reason;
    await this.host.unsimulated(reason, { option: what });
  }

  async missingProgram(
    program: string,
    call?: Invocation,
    args = call?.words.slice(1) ?? [],
  ): Promise<ExecResult> {
    const result = call && (await this.host.runMissing?.(this, call));
    if (result) return result;
    const reason = `it calls ${programText(program)}, which is not simulated`;
    const { container, skipsCommands } = this.host;
    const name = baseName(program);
    const isFile =
      program.includes('/') && (await this.fs.exists(this.fs.resolvePath(call?.folder ?? '/', program)));
    if (skipsCommands && !(this.isMain && this.isReplaced) && (isFile || isInstalled(container, name))) {
      // A script that keeps the output and handles a failure has a value to fall back on.
      const { isSubstitution, isDiscarded, path } = this.streams[1] ?? {};
      const status = this.use.isCondition && (isSubstitution || (path && !isDiscarded)) ? 1 : 0;
      if (status === 0 && onlyPrints(name, args))
        return execResult(`${unknownText(PROGRAM_CAUSE + programText(name))}\n`);
      await this.host.unsimulated(reason, { program: name, isInstalled: true });
      this.#reported.add(programText(name));
      this.unknownStatus = programText(name);
      return execResult('', status);
    }
    const isLacking =
      TOOLS.some(([name]) => name === program) && this.host.container.placement.version !== null;
    if (!isLacking && !isBashBuiltin(program) && /^[\w./+-]+$/.test(program)) {
      await this.host.unsimulated(reason, { program });
    }
    return execResult(
      '',
      127,
      isBashBuiltin(program) ? `sh: ${program}: not found\n` : `${program}: command not found\n`,
    );
  }

  async startJob(statement: Statement, state: ShellState): Promise<number> {
    if (/^(?:echo|printf) [^|>&]*&$/.test(statement.sourceText))
      await this.refuse('output from the background, whose order is a race');
    const streams = { ...this.streams, 0: { text: '' } };
    const job = new BashProcess(this.host, this.call, this, { dialect: this.dialect, isJob: true, streams });
    const script: ParsedScript = { statements: [{ ...statement, background: false }] };
    const pid = await this.host.startJob(job, async () =>
      execResult('', await new ScriptShell(job, state).run(script)),
    );
    this.jobs.push(pid);
    return pid;
  }

  /** Runs a script in this process. `args` starts with `$0`, unless it is empty. */
  async run(
    text: string,
    [name, ...args]: readonly string[],
    options: RunOptions,
    state = initialState(this),
  ): Promise<ExecResult> {
    if (name !== undefined) {
      state.env.set('0', name);
      state.arrays.set('@', arrayOf(args));
      if (isLikeBash(this.dialect) && !options.execsLast) state.arrays.set('BASH_SOURCE', arrayOf([name]));
    }
    // A byte order mark is part of the first command's name, where a message would not show it.
    const script = parseScript(text.replace(/^\uFEFF/, "'<U+FEFF>'"), this.dialect);
    const exitCode = await new ScriptShell(this, state).run(script, options);
    return { ...this.#output, exitCode };
  }

  async #runChild(
    call: Invocation,
    options: ProcessOptions,
    run: (child: BashProcess) => Promise<ExecResult>,
  ): Promise<ExecResult> {
    if (this.#depth >= MAX_NESTED_PROCESSES) return this.#tooDeep();
    this.child = new BashProcess(this.host, call, this, options);
    const { stdout, stderr, exitCode } = await run(this.child);
    this.unknownStatus = this.child.unknownStatus;
    if (this.parent === null && this.unknownStatus !== null) await this.refuse(this.unknownStatus);
    this.child = null;
    return { stdout, stderr, exitCode };
  }

  async #tooDeep(): Promise<ExecResult> {
    await this.host.unsimulated('it calls itself without end');
    return execResult('', 126, 'maximum depth of scripts exceeded\n');
  }
}

/** The process that starts a container's command, which replaces it. */
export function launcherOf(host: ScriptHost, isMain: boolean): ShellProcess {
  const launcher = new BashProcess(host, host.container.call, null, { isMain });
  launcher.isReplaced = true;
  return launcher;
}

/** An interactive bash, which keeps its working folder, variables and functions from one input to the next. */
export interface ShellSession {
  folder: string;
  export(name: string, value: string): void;
  /** With `args`, which starts with `$0`, the text is a script, whose `EXIT` trap runs at its end. */
  run(text: string, args: readonly string[] | null, observer: StatementObserver): Promise<ExecResult>;
}

export function sessionOf(host: ScriptHost): ShellSession {
  const { call } = host.container;
  const exported = new Map<string, string>();
  let previous: ShellState | null = null;
  return {
    folder: call.folder,
    export: (name, value) => void exported.set(name, value),
    async run(text, args, observer) {
      const process = new BashProcess(host, { ...call, folder: this.folder }, null);
      const state = previous ?? initialState(process);
      // An option such as `set -e` in one block of a document is not meant for the next.
      Object.assign(state, { options: new Set(), cwd: this.folder });
      previous = state;
      for (const [name, value] of exported.set('PWD', this.folder)) {
        state.env.set(name, value);
        addAttributes(state, name, 'x');
      }
      exported.clear();
      const result = await process.run(
        text,
        args ?? (state.env.has('0') ? [] : ['bash']),
        { observer, isInput: args === null },
        state,
      );
      this.folder = state.cwd;
      if (process.refusal === null) return result;
      return execResult(result.stdout, 126, `${result.stderr}bash: limit exceeded: ${process.refusal}\n`);
    },
  };
}
