/**
 * The redis-cli program: from its arguments and input to its output and exit status. It yields each connection
 * that it opens, and the caller supplies what came back.
 */

import type { CliCall, CliEnd } from '../../../models/client/redisCli.ts';
import type { Reply } from '../../../models/commands.ts';
import type { ServerVersion } from '../deployment/versions/serverVersion.ts';
import { replyAsText } from '../resp/byteStrings.ts';
import { type CliLine, parseCliInput } from './cliInvocation.ts';
import { type CliOptions, parseCli } from './cliOptions.ts';
import { formatCliReply, formatLatencies } from './replyText.ts';

type Words = readonly string[];

export interface CliContext {
  readonly env: Readonly<Record<string, string>>;
  /** Null if it is unknown. The options of every release are then accepted. */
  readonly version: ServerVersion | null;
  /** True if stdout is a terminal. */
  readonly tty: boolean;
  /** Called only if redis-cli reads its standard input, which a loop around it may need. */
  readInput(): string;
}

export interface CliConnection {
  readonly options: CliOptions;
  /** The command of the arguments. If it is empty, `lines` has the commands. */
  readonly words: Words;
  readonly lines: readonly CliLine[];
  /** Set if redis-cli closes the connection after this time. */
  readonly durationUs?: number;
}

export interface CliOutcome {
  /** Those to `setUpCommands` come first. */
  readonly replies: readonly Reply[];
  readonly failure: Exclude<CliEnd, 'done'> | null;
  readonly latenciesUs?: readonly number[];
}

export interface CliResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  /** The option that is not simulated, if the command was not run for that reason. */
  readonly unsimulated?: string;
}

type CliRun<Result = CliResult> = Generator<CliConnection, Result, CliOutcome>;

const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";
const CONNECT_ERRORS = {
  refused: 'Connection refused',
  'timed-out': 'Connection timed out',
  unreachable: 'No route to host',
  unresolvable: 'Name or service not known',
};
const INTERRUPTED_STATUS = 130;
/** A `SCAN` count that returns all keys in one reply. */
const ALL_KEYS = '1000000000';

export function unsimulatedResult(option: string): CliResult {
  const stderr = `sentinelsim does not simulate redis-cli ${option}\n`;
  return { stdout: '', stderr, exitCode: 1, unsimulated: option };
}

export function setUpCommands({ user, password, database }: CliOptions): Words[] {
  return [
    ...(password === null ? [] : [['AUTH', ...(user === null ? [] : [user]), password]]),
    ...(database === 0 ? [] : [['SELECT', String(database)]]),
  ];
}

/** What the model of the connection has received. */
export function outcomeOfCall({ greeted, exchanges, ended }: CliCall): CliOutcome {
  const replies = exchanges.flatMap(({ words, answers }) => answers.map((each) => replyAsText(each, words)));
  return {
    replies: [...greeted, ...replies] as Reply[],
    failure: ended === 'done' ? null : (ended ?? 'interrupted'),
    latenciesUs: exchanges.flatMap(({ sentUs, answeredUs }) =>
      answeredUs === null ? [] : answeredUs - sentUs,
    ),
  };
}

function failureText(failure: CliOutcome['failure'], { host, port }: CliOptions): string {
  if (failure === null || failure === 'interrupted') return '';
  if (failure === 'closed') return 'Error: Server closed the connection\n';
  if (failure === 'reset') return 'Error: Connection reset by peer\n';
  return `Could not connect to Redis at ${host}:${port}: ${CONNECT_ERRORS[failure]}\n`;
}

/** The outcome has only the replies to the user's commands. */
function* connect(connection: CliConnection): CliRun<CliOutcome & Omit<CliResult, 'stdout'>> {
  const { options, words, lines } = connection;
  const outcome = yield connection;
  const setUp = setUpCommands(options);
  const replies = outcome.replies.slice(setUp.length);
  const [refusal = ''] = setUp.flatMap((command, index) => {
    const reply = outcome.replies[index];
    const name = command[0] === 'AUTH' ? 'AUTH' : command.join(' ');
    return reply?.kind === 'error' ? `${name} failed: ${reply.text}\n` : [];
  });
  const [unanswered = ''] = lines.filter((line) => line.words !== null)[replies.length]?.words ?? words;
  const isShutDown = outcome.failure === 'closed' && /^shutdown$/i.test(unanswered);
  const failure = isShutDown ? null : outcome.failure;
  const exitCode = failure === 'interrupted' ? INTERRUPTED_STATUS : Number(failure !== null);
  return { ...outcome, replies, stderr: refusal + failureText(failure, options), exitCode };
}

/** An error reply is printed like any other, and the status is 0 unless `-e` is given. */
function* runCommand(options: CliOptions, words: Words): CliRun {
  const { replies, stderr, exitCode } = yield* connect({ options, words, lines: [] });
  let stdout = '';
  for (const reply of replies) {
    if (reply.kind === 'error' && options.failsOnError)
      return { stdout, stderr: `${stderr}${reply.text}\n`, exitCode: 1 };
    stdout += formatCliReply(reply, words, options);
  }
  return { stdout, stderr, exitCode };
}

/** Neither `-e` nor `-r` applies to lines of input. After a lost connection, the next line connects again. */
function* runLines(given: CliOptions, input: string): CliRun {
  const options = { ...given, repeat: 1 };
  const lines = parseCliInput(input);
  let [stdout, stderr] = ['', ''];
  // redis-cli connects and logs in before it reads the first line.
  for (let isFirst = true; isFirst || lines.length > 0; isFirst = false) {
    const outcome = yield* connect({ options, words: [], lines: [...lines] });
    const replies = [...outcome.replies];
    stderr += outcome.stderr;
    if (isFirst && outcome.failure !== null && outcome.failure in CONNECT_ERRORS) continue;
    while (lines.length > 0) {
      const { words } = lines.shift()!;
      if (words === null) stdout += 'Invalid argument(s)\n';
      else if (replies.length === 0) break;
      else stdout += formatCliReply(replies.shift()!, words, options);
    }
    // A subscription has more replies than commands.
    for (const reply of replies) stdout += formatCliReply(reply, [], options);
    if (outcome.failure === 'interrupted') break;
  }
  return { stdout, stderr, exitCode: 0 };
}

function* scan(options: CliOptions): CliRun {
  const { pattern, format } = options;
  const words = ['SCAN', '0', ...(pattern === null ? [] : ['MATCH', pattern]), 'COUNT', ALL_KEYS];
  const once = { ...options, repeat: 1 };
  const { replies, stderr, exitCode } = yield* connect({ options: once, words, lines: [] });
  const [reply] = replies;
  if (stderr !== '') return { stdout: '', stderr, exitCode: 1 };
  if (reply?.kind === 'error') return { stdout: '', stderr: `SCAN error: ${reply.text}\n`, exitCode: 1 };
  const list = reply?.kind === 'array' ? reply.items?.[1] : undefined;
  const keys = list?.kind === 'array' ? (list.items ?? []) : [];
  const style = { format: format === 'standard' ? format : 'raw' } as const;
  return { stdout: keys.map((key) => formatCliReply(key, words, style)).join(''), stderr, exitCode };
}

function* measureLatency(options: CliOptions): CliRun {
  const {
    latenciesUs = [],
    stderr,
    exitCode,
  } = yield* connect({
    options: { ...options, repeat: -1, intervalUs: 10_000 },
    words: ['PING'],
    lines: [],
    durationUs: options.intervalUs || 1_000_000,
  });
  if (stderr !== '') return { stdout: '', stderr, exitCode: 1 };
  if (latenciesUs.length === 0) return { stdout: '', stderr, exitCode };
  return { stdout: formatLatencies(latenciesUs, options.format), stderr, exitCode: 0 };
}

function* runMode(options: CliOptions, words: Words, { version, readInput }: CliContext): CliRun {
  const { mode, protocol, format, lastFromInput } = options;
  if (mode === 'version') {
    const stdout = `${version?.product ?? 'redis'}-cli ${version?.version.join('.') || '7.0.15'}\n`;
    return { stdout, stderr: '', exitCode: 0 };
  }
  if (mode === 'scan') return yield* scan(options);
  if (mode === 'latency') return yield* measureLatency(options);
  if (mode !== null) return unsimulatedResult(`--${mode}`);
  if (protocol === 3 && format !== 'json') return unsimulatedResult('-3');
  if (words.length === 0) return yield* runLines(options, readInput());
  return yield* runCommand(options, lastFromInput ? [...words, readInput()] : words);
}

export function* redisCli(args: Words, context: CliContext): CliRun {
  const { env, version, tty } = context;
  const valkeyPassword = version?.product === 'valkey' ? env.VALKEYCLI_AUTH : undefined;
  const parsed = parseCli(args, valkeyPassword ?? env.REDISCLI_AUTH, version);
  if ('problem' in parsed) return { stdout: '', stderr: `${parsed.problem}\n`, exitCode: 1 };
  if ('unsimulated' in parsed) return unsimulatedResult(parsed.unsimulated);
  const { options, words } = parsed;
  options.format ??= tty ? 'standard' : 'raw';
  const result = yield* runMode(options, words, context);
  const warning = options.hasPasswordArg && options.warnsOfPassword ? PASSWORD_WARNING : '';
  return { ...result, stderr: warning + result.stderr };
}
