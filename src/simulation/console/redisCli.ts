/** redis-cli, run as typed on a machine of a simulated cluster, with the texts and exit statuses of the real one. */
import type { CliCall, CliEnd, Exchange } from '../../../models/client/redisCli.ts';
import type { Message } from '../../../models/commands.ts';
import { HOST_NETWORK } from '../../../models/network/membership.ts';
import { type CliOptions, type Format, parseCli } from '../../domain/redis-cli/cliOptions.ts';
import { type CliLine, linesOf, plainOptions } from '../../domain/redis-cli/cliOrder.ts';
import { answerText } from '../../domain/redis-cli/replyText.ts';
import { PATIENCE_US } from '../../domain/scenario/actionSyntax.ts';
import type { Simulation } from '../run/simulation.ts';
import { toolWork } from './cliTools.ts';

export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  /** Set where nothing was done: what of redis-cli is not simulated. */
  readonly unsimulated?: string;
}

/** A cluster in which somebody types, whose time goes on while he waits. */
export type Stage = Pick<Simulation, 'do' | 'step'>;

/** Around a command that is typed. */
export interface Terminal {
  readonly stdin: string;
  /** The output goes to a person's screen. */
  readonly tty: boolean;
  readonly env: Readonly<Record<string, string>>;
  /** After so long Ctrl-C is pressed; a minute when this is left out. */
  readonly patienceMs?: number;
}

/**
 * Runs `redis-cli ARGS` as typed in the container of `from` (a node's name; undefined: on the host), at the play's present instant.
 * Simulated time passes as long as the command takes. Never touches anything real.
 */
export function redisCli(
  play: Stage,
  from: string | undefined,
  args: readonly string[],
  terminal: Terminal,
): Answer {
  const { REDISCLI_AUTH } = terminal.env;
  const parsed = parseCli(args, REDISCLI_AUTH);
  if ('problem' in parsed) return { stdout: '', stderr: `${parsed.problem}\n`, exitCode: 1 };
  if ('unsimulated' in parsed) return unsimulated(parsed.unsimulated);
  const { options } = parsed;
  if (options.tool === 'version') return { stdout: 'redis-cli 7.0.15\n', stderr: '', exitCode: 0 };
  const work = options.tool === null ? null : toolWork(options.tool, options);
  if (work === undefined) return unsimulated(`--${options.tool}`);
  const words = options.lastFromInput ? [...parsed.words, terminal.stdin] : parsed.words;
  const session: Session = {
    play,
    at: from ?? HOST_NETWORK,
    options,
    format: options.format ?? (terminal.tty ? 'standard' : 'raw'),
    patienceUs: terminal.patienceMs === undefined ? PATIENCE_US : terminal.patienceMs * 1000,
  };
  const warned = options.isPasswordShown && options.warnsOfPassword ? PASSWORD_WARNING : '';
  if (work !== null) {
    const patienceUs = work.lastsUs ?? session.patienceUs;
    const made = call({ ...session, patienceUs, options: { ...options, ...work.options } }, work.words, '');
    const failed = work.lastsUs !== null && made.ended === 'interrupted' ? null : failureOf(made, options);
    return failed ?? { stdout: work.tell(made, session.format), stderr: warned, exitCode: 0 };
  }
  const answer = words.length > 0 ? oneCommand(session, words) : lines(session, linesOf(terminal.stdin));
  return { ...answer, stderr: warned + answer.stderr };
}

const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

function unsimulated(option: string): Answer {
  const stderr = `sentinelsim does not simulate redis-cli ${option}\n`;
  return { stdout: '', stderr, exitCode: 1, unsimulated: option };
}

/** A tool that gets no connection, or loses it. */
function failureOf({ ended }: CliCall, options: CliOptions): Answer | null {
  return ended === 'done'
    ? null
    : { stdout: '', stderr: endText(ended, options), exitCode: exitStatus(ended) };
}

interface Session {
  readonly play: Stage;
  readonly at: string;
  readonly options: CliOptions;
  readonly format: Format;
  readonly patienceUs: number;
}

/** Types it, and waits until it is over. */
function call({ play, at, options, patienceUs }: Session, words: readonly string[], input: string): CliCall {
  const typed = { words: [...plainOptions(options), ...words], input, patienceUs };
  const made = play.do({ do: 'redis-cli', target: [at], ...typed })?.call;
  if (made === undefined) throw new RangeError('the run is over');
  while (made.ended === null && play.step());
  return made;
}

function oneCommand(session: Session, words: readonly string[]): Answer {
  const { options, format } = session;
  const made = call(session, words, '');
  const answers = made.exchanges.flatMap((exchange) => exchange.answers);
  const ended = isShutdown(made) ? 'done' : made.ended;
  const stderr = greetingText(made) + endText(ended, options);
  const exitCode = exitStatus(ended);
  const failed = options.failsOnError ? answers.findIndex(({ kind }) => kind === 'error') : -1;
  const shown = failed < 0 ? answers : answers.slice(0, failed);
  const stdout = shown.map((answer) => answerText(answer, words, format)).join('');
  if (failed < 0) return { stdout, stderr, exitCode };
  return { stdout, stderr: `${stderr}${errorText(answers[failed]!)}\n`, exitCode: 1 };
}

/** A command on each line. Where the server has gone, the next line connects anew. */
function lines(session: Session, all: readonly CliLine[]): Answer {
  const { options, format } = session;
  let stdout = '';
  let stderr = '';
  for (let rest = all; rest.length > 0; ) {
    const made = call(session, [], rest.map(({ text }) => text).join('\n'));
    stderr += greetingText(made) + (isShutdown(made) ? '' : endText(made.ended, options));
    const exchanges: Exchange[] = [...made.exchanges];
    let done = 0;
    for (const { words } of rest) {
      if (words !== null && exchanges.length === 0) break;
      done++;
      const answers = words === null ? null : exchanges.shift()!.answers;
      stdout +=
        answers?.map((answer) => answerText(answer, words!, format)).join('') ?? 'Invalid argument(s)\n';
    }
    rest = made.ended === 'interrupted' ? [] : rest.slice(Math.max(done, 1));
  }
  return { stdout, stderr, exitCode: 0 };
}

/** A server that ends as it was told is no failure. */
function isShutdown({ ended, exchanges }: CliCall): boolean {
  const last = exchanges.at(-1);
  return ended === 'closed' && last?.answers.length === 0 && /^shutdown$/i.test(last.words[0]!);
}

function errorText(answer: Message): string {
  return answer.kind === 'error' ? answer.text : '';
}

function greetingText({ greeted, order }: CliCall): string {
  return greeted
    .map((answer, index) => {
      if (answer.kind !== 'error') return '';
      const isLogin = index === 0 && order.password !== null;
      return `${isLogin ? 'AUTH' : `SELECT ${order.database}`} failed: ${answer.text}\n`;
    })
    .join('');
}

const FAILURES: Readonly<Partial<Record<CliEnd, string>>> = {
  refused: 'Connection refused',
  'timed-out': 'Connection timed out',
  unreachable: 'No route to host',
  unresolvable: 'Name or service not known',
};

function endText(ended: CliCall['ended'], { host, port }: CliOptions): string {
  if (ended === null || ended === 'done') return '';
  if (ended === 'interrupted') return '';
  const failure = FAILURES[ended];
  if (failure !== undefined) return `Could not connect to Redis at ${host}:${port}: ${failure}\n`;
  return ended === 'reset' ? 'Error: Connection reset by peer\n' : 'Error: Server closed the connection\n';
}

const INTERRUPTED = 130;

function exitStatus(ended: CliCall['ended']): number {
  if (ended === 'done') return 0;
  return ended === 'interrupted' ? INTERRUPTED : 1;
}
