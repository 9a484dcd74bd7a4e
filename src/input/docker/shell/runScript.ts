/** Runs the scripts of a container in an in-memory shell, up to the servers that they start. */
import {
  Bash,
  type CommandContext,
  type CustomCommand,
  defineCommand,
  type ExecResult,
  getCommandNames,
} from 'just-bash/browser';
import { quoted } from '../../../util/text/shellCommand.ts';
import {
  type Call,
  type Container,
  type Order,
  type Start,
  type StartedServer,
  serverOf,
} from '../container.ts';
import { follow, PROGRAM_NAMES, readsInput } from '../programs.ts';
import { isDaemon, startAlone } from '../startedConfig.ts';
import { BACKGROUND, FOREGROUND, GOES_ON, markBackground, WAIT } from './background.ts';
import { bashFiles, withOwnPath } from './bashFiles.ts';
import { finishBuild } from './build.ts';
import { COMMANDS, inAlpine, orderIn, result } from './commands.ts';
import { commandIn, TERMINALS } from './detached.ts';
import { canConnect, netcat } from './netcat.ts';
import { mendPatterns } from './patterns.ts';
import { askBeforeWriting, MAY_WRITE, mayWrite } from './redirections.ts';
import { type Asker, redisCli } from './redisCli.ts';
import type { Player, StartupScheduler } from './stage.ts';

/** A script that starts a server needs a few hundred. */
const LIMITS = { maxCommandCount: 10_000, maxLoopIterations: 500, maxCallDepth: 100 };
const ENDLESS = /too many|increase executionLimits|maximum .* exceeded|limit exceeded/i;

/** What looks after a server in the background does the same again and again, and so does who waits when all have started. */
const ROUNDS_MAX = 50;

/** A script that has slept for so long beside its servers only looks after them. */
const STARTED_AFTER_S = 60;
const UNITS_S: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

/** `sleep 5`, `sleep 1.5m`, `sleep infinity` */
function secondsOf(time: string): number {
  if (/^inf/.test(time)) return Infinity;
  const [, amount = '0', unit = ''] = /^([\d.]+)([smhd]?)$/.exec(time) ?? [];
  return Number(amount) * UNITS_S[unit]!;
}

/** The same day for every run, in Unix seconds. */
const TODAY_S = 1_735_689_600;

/** A script while it runs. */
interface Run {
  readonly container: Container;
  readonly stage: StartupScheduler;
  readonly player: Player;
  readonly servers: StartedServer[];
  readonly orders: Order[];
  readonly questions: Set<string>;
  /** How many `&` deep it is. */
  background: number;
  /** Of loops that may never end. */
  rounds: number;
  /** How long it has slept, in s. */
  sleptS: number;
  /** The script waits, for good. */
  readonly rest: () => Promise<ExecResult>;
  /** It waits for somebody who never comes. */
  isInVain: boolean;
}

function askerOf(run: Run): Asker {
  const { container, stage, player, background, rest } = run;
  const giveUp = () => {
    run.isInVain = true;
    return rest();
  };
  return { container, stage, player, isInBackground: background > 0, giveUp };
}

function callOf(words: readonly string[], context: CommandContext, { container }: Run): Call {
  const input = new TextDecoder().decode(
    Uint8Array.from(String(context.stdin ?? ''), (letter) => letter.charCodeAt(0)),
  );
  const environment = new Map(Object.entries(context.exportedEnv ?? {}));
  return { words, environment, folder: context.cwd, isRoot: container.call.isRoot, input };
}

function serve(run: Run, call: Call): Promise<ExecResult> | ExecResult {
  const server = serverOf(call, run.container.files);
  run.servers.push(server);
  run.stage.serve(run.player, server);
  return run.background > 0 || isDaemon(server) ? result() : run.rest();
}

function scriptOf(words: readonly string[]): string {
  return words.map(quoted).join(' ');
}

/** dash and busybox differ in what `echo "a\n"` prints. */
function scriptWords(
  shell: string,
  text: string,
  name: string,
  args: readonly string[],
  isAlpine: boolean,
): string {
  const isDash = shell !== 'bash' && !isAlpine;
  return scriptOf(['bash', '-c', `${isDash ? 'shopt -s xpg_echo\n' : ''}${text}`, name, ...args]);
}

async function program(run: Run, words: readonly string[], context: CommandContext): Promise<ExecResult> {
  const step = follow(run.container, callOf(words, context, run), true);
  if (step.do === 'serve') return serve(run, step.call);
  const { cwd } = context;
  if (step.do === 'script') {
    const { environment, folder, words: args } = step.call;
    const env = Object.fromEntries(environment);
    const text = scriptWords(step.shell, step.text, step.name, args, run.container.isAlpine);
    return context.exec!(text, { cwd: folder, env });
  }
  const { failure } = step;
  if (failure.why === 'ended') return result('', failure.status, `${failure.message}\n`);
  if (failure.why === 'endless') return result('', 1, 'calls itself\n');
  // `gosu redis mkdir ...`: a command of the shell after all.
  const rest = words.slice(words.indexOf(failure.program));
  return rest.length === words.length && rest[0] === words[0]
    ? result('', 127, `${failure.program}: not found\n`)
    : context.exec!(scriptOf(rest), { cwd });
}

/** What runs in a terminal of its own goes on beside the script. */
async function detach(run: Run, script: string, { cwd, exec }: CommandContext): Promise<ExecResult> {
  run.background++;
  await exec!(script, { cwd });
  run.background--;
  return result();
}

function commandsOf(run: Run): CustomCommand[] {
  const { container } = run;
  const define = (
    name: string,
    act: (args: string[], context: CommandContext) => ExecResult | Promise<ExecResult>,
  ) => defineCommand(name, async (args, context) => act(args, context));
  return [
    ...PROGRAM_NAMES.filter((name) => name !== 'bash' && name !== 'env').map((name) =>
      define(name, (args, context) => program(run, [name, ...args], context)),
    ),
    // The shell's own does all but read a script from its input.
    define('bash', (args, context) =>
      readsInput(args) ? program(run, ['bash', ...args], context) : context.origCommand!(args),
    ),
    define('tail', (args, context) =>
      args.some((word) => /^-[a-z]*[fF]|^--follow/.test(word)) ? run.rest() : context.origCommand!(args),
    ),
    define('sleep', async (times) => {
      const seconds = times.reduce((sum, time) => sum + secondsOf(time), 0);
      run.sleptS += seconds;
      const isWatching = run.servers.length > 0 && run.sleptS >= STARTED_AFTER_S;
      if (isWatching || run.sleptS === Infinity) return run.rest();
      if (run.stage.isOver && ++run.rounds > ROUNDS_MAX) return askerOf(run).giveUp();
      // What is in the background sleeps beside the others.
      if (run.background === 0) await run.stage.pass(seconds);
      return result();
    }),
    define('date', (args, context) => {
      const now = ['-d', `@${TODAY_S + Math.floor(run.stage.nowS)}`];
      return context.origCommand!(args.includes('-d') ? args : [...now, ...args]);
    }),
    define(MAY_WRITE, async (paths, context) => {
      for (const path of paths) {
        const [, host, port] = /^\/dev\/tcp\/([^/]+)\/(\d+)$/.exec(path) ?? [];
        if (host !== undefined && !(await canConnect(host, Number(port), askerOf(run)))) {
          return result('', 1, `connect: Connection refused\n${path}: Connection refused\n`);
        }
      }
      return mayWrite(container.files, paths, context);
    }),
    ...['redis-cli', 'valkey-cli'].map((name) =>
      define(name, async (args, context) => {
        run.questions.add([...args, context.exportedEnv?.REDISCLI_AUTH].join(' '));
        const answer = await redisCli(args, context, askerOf(run));
        const order = answer.exitCode === 0 ? orderIn(args) : null;
        if (order !== null) run.orders.push(order);
        return answer;
      }),
    ),
    ...(inAlpine(container) ? [define('nc', (args) => netcat(args, askerOf(run)))] : []),
    define(WAIT, () => (run.servers.length > 0 ? run.rest() : result())),
    define(BACKGROUND, () => {
      run.background++;
      return result();
    }),
    define(GOES_ON, () => result('', ++run.rounds > ROUNDS_MAX ? 1 : 0)),
    define(FOREGROUND, () => {
      run.background--;
      return result();
    }),
    ...TERMINALS.filter((name) => container.installed.includes(name)).map((name) =>
      define(name, (args, context) => detach(run, commandIn(name, args), context)),
    ),
    ...COMMANDS.filter(([, , has]) => has(container)).map(([name, act]) =>
      define(name, (args, context) => act(args, context, container)),
    ),
  ];
}

/** The shell gives up with the status of a file that cannot be executed, and may say nothing of it. */
function isCutShort({ exitCode, stderr }: ExecResult): boolean {
  return ENDLESS.test(stderr) || (exitCode === 126 && !/permission denied|cannot execute/i.test(stderr));
}

/** What the in-memory shell says of programs that it has elsewhere. */
const NOT_HERE = /command not available in browser environments.*/g;

function lastWords({ stderr, stdout }: ExecResult): string {
  const lines = `${stdout}\n${stderr.replace(NOT_HERE, 'command not found')}`
    .split('\n')
    .filter((line) => line.trim() !== '' && !ENDLESS.test(line));
  return [...new Set(lines)]
    .slice(-2)
    .join('; ')
    .replace(/\bbash: (line \d+: )?/g, '');
}

/** The program for whose sake a script ended, unless it is known that images of its kind lack it. */
function unknownIn({ exitCode, stderr }: ExecResult): { readonly unknown?: string } {
  const [, name] =
    exitCode === 127 ? (/([\w.+-]+): command not (?:found|available .*)\s*$/.exec(stderr) ?? []) : [];
  return name === undefined || name === 'nc' || COMMANDS.some(([known]) => known === name)
    ? {}
    : { unknown: name };
}

/** Starts a container whose call leads to a script, or whose image needs a shell for its build. */
export async function runScript(
  described: Container,
  player: Player,
  stage: StartupScheduler,
): Promise<Start> {
  const image = described.build.length > 0 ? await finishBuild(described) : described.files.image;
  const built: Container = { ...described, files: { ...described.files, image } };
  const step = follow(built, built.call);
  if (step.do === 'fail') return { servers: [], failure: step.failure };
  if (step.do === 'serve') {
    const start = startAlone(serverOf(step.call, built.files));
    for (const server of start.servers) stage.serve(player, server);
    return start;
  }
  // A script may install what it needs.
  const container: Container = { ...built, installed: `${built.installed}\n${step.text}` };
  const { folder, environment } = container.call;
  let rests = () => {};
  const resting = new Promise<null>((resolve) => {
    rests = () => resolve(null);
  });
  stage.begin(player);
  const run: Run = {
    container,
    stage,
    player,
    servers: [],
    orders: [],
    questions: new Set(),
    background: 0,
    rounds: 0,
    sleptS: 0,
    isInVain: false,
    rest: () => {
      rests();
      return new Promise(() => {});
    },
  };
  const commands = commandsOf(run);
  const names = new Set<string>([...getCommandNames(), ...commands.map(({ name }) => name)]);
  const bash = new Bash({
    fs: bashFiles(container.files, (name) => names.has(name)),
    cwd: folder,
    env: { HOME: '/root', HOSTNAME: container.hostname, ...withOwnPath(environment) },
    customCommands: commands,
    executionLimits: LIMITS,
    defenseInDepth: false,
  });
  const plugins = [mendPatterns, markBackground(bash), askBeforeWriting(bash)];
  for (const plugin of plugins) bash.registerTransformPlugin(plugin);
  const text = scriptWords(step.shell, step.text, step.name, step.call.words, container.isAlpine);
  const ended = await Promise.race([bash.exec(text, { rawScript: true }), resting]);
  const { servers, orders } = run;
  const questions = [...run.questions];
  const awaited = player.asked === null ? {} : { awaited: player.asked };
  const isEndless = ended === null ? run.isInVain : isCutShort(ended);
  if (isEndless && servers.length === 0) {
    const said = ended === null ? {} : { message: lastWords(ended) };
    return { servers, failure: { why: 'endless', ...said, ...awaited } };
  }
  if (isEndless || ended === null) return { servers, orders, questions, failure: null };
  const daemon = ended.exitCode === 0 ? servers.find(isDaemon) : undefined;
  if (daemon !== undefined) return startAlone(daemon);
  return {
    servers: [],
    orders,
    failure: {
      why: 'ended',
      status: ended.exitCode,
      message: lastWords(ended),
      ...unknownIn(ended),
      ...awaited,
    },
  };
}
