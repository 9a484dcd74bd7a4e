/**
 * Runs a container's start script in an in-memory shell (just-bash) and records the servers that it starts.
 */

import {
  Bash,
  type CommandContext,
  type CustomCommand,
  defineCommand,
  type ExecResult,
  getCommandNames,
} from 'just-bash/browser';
import { decodeVerbatim } from '../../util/parsing/decodeText.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';
import {
  type Container,
  type Invocation,
  type ReplicaofCommand,
  type StartedServer,
  type StartResult,
  startedServerOf,
} from '../container.ts';
import { PROGRAM_NAMES, readsScriptFromStdin, resolveInvocation } from '../programs.ts';
import { describeScriptEncoding } from '../scriptEncoding.ts';
import { isDaemon, startAsMainProcess } from '../startedConfig.ts';
import {
  BACKGROUND_BEGIN,
  BACKGROUND_END,
  BACKGROUND_LOOP_GUARD,
  backgroundJobsPlugin,
  WAIT_FOR_SERVERS,
} from './backgroundJobs.ts';
import { createBashFileSystem, withShellPath } from './bashFileSystem.ts';
import { COMMANDS, execResult, hasNetworkTools, parseReplicaofCommand } from './commands.ts';
import { finishBuild } from './finishBuild.ts';
import { globNegationPlugin } from './globNegation.ts';
import { canConnect, netcat } from './netcat.ts';
import { checkWriteTargets, WRITE_CHECK_COMMAND, writeCheckPlugin } from './redirections.ts';
import { redisCli, type ScriptClient } from './redisCli.ts';
import type { ContainerState, StartupScheduler } from './startupScheduler.ts';
import { MULTIPLEXERS, sessionCommandOf } from './terminalMultiplexers.ts';

/** Execution limits. A typical start script needs a few hundred commands. */
const LIMITS = { maxCommandCount: 10_000, maxLoopIterations: 500, maxCallDepth: 100 };
const LIMIT_EXCEEDED = /too many|increase executionLimits|maximum .* exceeded|limit exceeded/i;

/**
 * Iteration limit for loops that may never end: loops in background jobs, and loops that still sleep after
 * all containers have started.
 */
const MAX_LOOP_ROUNDS = 50;

/**
 * A script that has started a server and slept this many seconds in total is assumed to only supervise it.
 */
const SUPERVISING_AFTER_S = 60;
const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** Parses a `sleep` argument such as `5`, `1.5m` or `infinity`. */
function parseSleepSeconds(time: string): number {
  if (/^inf/.test(time)) return Infinity;
  const [, amount = '0', unit = ''] = /^([\d.]+)([smhd]?)$/.exec(time) ?? [];
  return Number(amount) * SECONDS_PER_UNIT[unit]!;
}

/** The fixed start time of every run, in Unix seconds. */
const START_TIME_S = 1_735_689_600;

/** The state of a running script. */
interface ScriptRun {
  readonly container: Container;
  readonly scheduler: StartupScheduler;
  readonly state: ContainerState;
  readonly servers: StartedServer[];
  readonly orders: ReplicaofCommand[];
  readonly questions: Set<string>;
  /** The nesting depth of `&` background jobs. */
  background: number;
  /** Iterations so far of loops that may never end. */
  rounds: number;
  /** Total time slept, in seconds. */
  sleptS: number;
  /** Blocks the script permanently; the returned promise never resolves. */
  readonly blockForever: () => Promise<ExecResult>;
  /** Whether the script was stopped while waiting for something that will never happen. */
  gaveUp: boolean;
}

function clientOf(run: ScriptRun): ScriptClient {
  const { container, scheduler, state, background, blockForever } = run;
  const giveUp = () => {
    run.gaveUp = true;
    return blockForever();
  };
  return { container, scheduler, state, isInBackground: background > 0, giveUp };
}

function invocationOf(
  words: readonly string[],
  context: CommandContext,
  { container }: ScriptRun,
): Invocation {
  const input = decodeVerbatim(
    Uint8Array.from(String(context.stdin ?? ''), (letter) => letter.charCodeAt(0)),
  );
  const environment = new Map(Object.entries(context.exportedEnv ?? {}));
  return { words, environment, folder: context.cwd, isRoot: container.call.isRoot, input };
}

function startServer(run: ScriptRun, call: Invocation): Promise<ExecResult> | ExecResult {
  const server = startedServerOf(call, run.container.files);
  run.servers.push(server);
  run.scheduler.addServer(run.state, server);
  return run.background > 0 || isDaemon(server) ? execResult() : run.blockForever();
}

function quoteCommand(words: readonly string[]): string {
  return scriptCommand(words);
}

/**
 * Builds the command that runs a script. Emulates dash, whose `echo` expands backslash escapes, unlike bash
 * and BusyBox.
 */
function bashCommandOf(
  shell: string,
  text: string,
  name: string,
  args: readonly string[],
  isAlpine: boolean,
): string {
  const isDash = shell !== 'bash' && !isAlpine;
  // The emulator would drop a leading byte order mark, which a real shell takes as part of the first command.
  const script = text.replace(/^\uFEFF/, "'<U+FEFF>'");
  return quoteCommand(['bash', '-c', `${isDash ? 'shopt -s xpg_echo\n' : ''}${script}`, name, ...args]);
}

async function runProgram(
  run: ScriptRun,
  words: readonly string[],
  context: CommandContext,
): Promise<ExecResult> {
  const step = resolveInvocation(run.container, invocationOf(words, context, run), true);
  if (step.do === 'serve') return startServer(run, step.call);
  const { cwd } = context;
  if (step.do === 'script') {
    const { environment, folder, words: args } = step.call;
    const env = Object.fromEntries(environment);
    const text = bashCommandOf(step.shell, step.text, step.name, args, run.container.isAlpine);
    return context.exec!(text, { cwd: folder, env });
  }
  const { failure } = step;
  if (failure.why === 'ended') return execResult('', failure.status, `${failure.message}\n`);
  if (failure.why === 'endless') return execResult('', 1, 'calls itself\n');
  // A wrapper may call one of the shell's own commands, as in `gosu redis mkdir ...`.
  const innerCommand = words.slice(words.indexOf(failure.program));
  return innerCommand.length === words.length && innerCommand[0] === words[0]
    ? execResult('', 127, `${failure.program}: not found\n`)
    : context.exec!(quoteCommand(innerCommand), { cwd });
}

/** Runs the command of a tmux or screen session as a background job. */
async function detach(run: ScriptRun, script: string, { cwd, exec }: CommandContext): Promise<ExecResult> {
  run.background++;
  await exec!(script, { cwd });
  run.background--;
  return execResult();
}

function commandsOf(run: ScriptRun): CustomCommand[] {
  const { container } = run;
  const define = (
    name: string,
    handler: (args: string[], context: CommandContext) => ExecResult | Promise<ExecResult>,
  ) => defineCommand(name, async (args, context) => handler(args, context));
  return [
    ...PROGRAM_NAMES.filter((name) => name !== 'bash' && name !== 'env').map((name) =>
      define(name, (args, context) => runProgram(run, [name, ...args], context)),
    ),
    // The shell's own `bash` handles everything except a script on standard input.
    define('bash', (args, context) =>
      readsScriptFromStdin(args) ? runProgram(run, ['bash', ...args], context) : context.origCommand!(args),
    ),
    define('tail', (args, context) =>
      args.some((word) => /^-[a-z]*[fF]|^--follow/.test(word))
        ? run.blockForever()
        : context.origCommand!(args),
    ),
    define('sleep', async (times) => {
      const seconds = times.reduce((sum, time) => sum + parseSleepSeconds(time), 0);
      run.sleptS += seconds;
      const isSupervising = run.servers.length > 0 && run.sleptS >= SUPERVISING_AFTER_S;
      if (isSupervising || run.sleptS === Infinity) return run.blockForever();
      if (run.scheduler.isFinished && ++run.rounds > MAX_LOOP_ROUNDS) return clientOf(run).giveUp();
      // A background job sleeps concurrently, so it does not advance the script's clock.
      if (run.background === 0) await run.scheduler.sleep(seconds);
      return execResult();
    }),
    define('date', (args, context) => {
      const now = ['-d', `@${START_TIME_S + Math.floor(run.scheduler.nowS)}`];
      return context.origCommand!(args.includes('-d') ? args : [...now, ...args]);
    }),
    define(WRITE_CHECK_COMMAND, async (paths, context) => {
      for (const path of paths) {
        const [, host, port] = /^\/dev\/tcp\/([^/]+)\/(\d+)$/.exec(path) ?? [];
        if (host !== undefined && !(await canConnect(host, Number(port), clientOf(run)))) {
          return execResult('', 1, `connect: Connection refused\n${path}: Connection refused\n`);
        }
      }
      return checkWriteTargets(container.files, paths, context);
    }),
    ...['redis-cli', 'valkey-cli'].map((name) =>
      define(name, async (args, context) => {
        run.questions.add([...args, context.exportedEnv?.REDISCLI_AUTH].join(' '));
        const reply = await redisCli(args, context, clientOf(run));
        const replicaof = reply.exitCode === 0 ? parseReplicaofCommand(args) : null;
        if (replicaof !== null) run.orders.push(replicaof);
        return reply;
      }),
    ),
    ...(hasNetworkTools(container) ? [define('nc', (args) => netcat(args, clientOf(run)))] : []),
    define(WAIT_FOR_SERVERS, () => (run.servers.length > 0 ? run.blockForever() : execResult())),
    define(BACKGROUND_BEGIN, () => {
      run.background++;
      return execResult();
    }),
    define(BACKGROUND_LOOP_GUARD, () => execResult('', ++run.rounds > MAX_LOOP_ROUNDS ? 1 : 0)),
    define(BACKGROUND_END, () => {
      run.background--;
      return execResult();
    }),
    ...MULTIPLEXERS.filter((name) => container.installed.includes(name)).map((name) =>
      define(name, (args, context) => detach(run, sessionCommandOf(name, args), context)),
    ),
    ...COMMANDS.filter(([, , isAvailable]) => isAvailable(container)).map(([name, handler]) =>
      define(name, (args, context) => handler(args, context, container)),
    ),
  ];
}

/**
 * Whether the shell hit an execution limit. It then exits with status 126, like a non-executable file, and
 * may print no message.
 */
function hitExecutionLimit({ exitCode, stderr }: ExecResult): boolean {
  return (
    LIMIT_EXCEEDED.test(stderr) || (exitCode === 126 && !/permission denied|cannot execute/i.test(stderr))
  );
}

/**
 * Matches the message that just-bash's browser build, which is used here, prints for a command that only its
 * Node build has.
 */
const UNAVAILABLE_COMMAND = /command not available in browser environments.*/g;

function lastOutput({ stderr, stdout }: ExecResult): string {
  const lines = `${stdout}\n${stderr.replace(UNAVAILABLE_COMMAND, 'command not found')}`
    .split('\n')
    .filter((line) => line.trim() !== '' && !LIMIT_EXCEEDED.test(line));
  return [...new Set(lines)]
    .slice(-2)
    .join('; ')
    .replace(/\bbash: (line \d+: )?/g, '');
}

/**
 * The program whose absence made a script exit, if the real image might have it. Emulated tools such as `nc`
 * do not count: they are left out only if the image is known to lack them.
 */
function unknownProgramOf({ exitCode, stderr }: ExecResult): { readonly unknown?: string } {
  const [, name] =
    exitCode === 127
      ? (/(?<![^ -~\n])(?<![\w.+-])([\w.+-]+): command not (?:found|available .*)\s*$/.exec(stderr) ?? [])
      : [];
  return name === undefined || name === 'nc' || COMMANDS.some(([known]) => known === name)
    ? {}
    : { unknown: name };
}

/** Starts a container whose command is a script, or whose image needs a shell for its build. */
export async function runStartScript(
  unbuilt: Container,
  state: ContainerState,
  scheduler: StartupScheduler,
): Promise<StartResult> {
  const image = unbuilt.build.length > 0 ? await finishBuild(unbuilt) : unbuilt.files.image;
  const built: Container = { ...unbuilt, files: { ...unbuilt.files, image } };
  const step = resolveInvocation(built, built.call);
  if (step.do === 'fail') return { servers: [], failure: step.failure };
  if (step.do === 'serve') {
    const start = startAsMainProcess(startedServerOf(step.call, built.files));
    for (const server of start.servers) scheduler.addServer(state, server);
    return start;
  }
  // Search the script for installed packages too, since it may install some itself.
  const container: Container = { ...built, installed: `${built.installed}\n${step.text}` };
  const { folder, environment } = container.call;
  let signalBlocked = () => {};
  const blocked = new Promise<null>((resolve) => {
    signalBlocked = () => resolve(null);
  });
  scheduler.resetForRun(state);
  const run: ScriptRun = {
    container,
    scheduler,
    state,
    servers: [],
    orders: [],
    questions: new Set(),
    background: 0,
    rounds: 0,
    sleptS: 0,
    gaveUp: false,
    blockForever: () => {
      signalBlocked();
      return new Promise(() => {});
    },
  };
  const commands = commandsOf(run);
  const names = new Set<string>([...getCommandNames(), ...commands.map(({ name }) => name)]);
  const bash = new Bash({
    fs: createBashFileSystem(container.files, (name) => names.has(name)),
    cwd: folder,
    env: { HOME: '/root', HOSTNAME: container.hostname, ...withShellPath(environment) },
    customCommands: commands,
    executionLimits: LIMITS,
    defenseInDepth: false,
  });
  const plugins = [globNegationPlugin, backgroundJobsPlugin(bash), writeCheckPlugin(bash)];
  for (const plugin of plugins) bash.registerTransformPlugin(plugin);
  const text = bashCommandOf(step.shell, step.text, step.name, step.call.words, container.isAlpine);
  const exit = await Promise.race([bash.exec(text, { rawScript: true }), blocked]);
  const { servers, orders } = run;
  const questions = [...run.questions];
  const awaited = state.lastQuery === null ? {} : { awaited: state.lastQuery };
  const isEndless = exit === null ? run.gaveUp : hitExecutionLimit(exit);
  if (isEndless && servers.length === 0) {
    const output = exit === null ? {} : { message: lastOutput(exit) };
    return { servers, failure: { why: 'endless', ...output, ...awaited } };
  }
  if (isEndless || exit === null)
    return { servers, replicaofCommands: orders, queries: questions, failure: null };
  const daemon = exit.exitCode === 0 ? servers.find(isDaemon) : undefined;
  if (daemon !== undefined) return startAsMainProcess(daemon);
  const cause = describeScriptEncoding(step.text);
  return {
    servers: [],
    replicaofCommands: orders,
    failure: {
      why: 'ended',
      status: exit.exitCode,
      message:
        cause === null ? lastOutput(exit) : `${lastOutput(exit).replace(/\p{C}/gu, '')} (${cause})`.trim(),
      ...(cause === null ? unknownProgramOf(exit) : {}),
      ...awaited,
    },
  };
}
