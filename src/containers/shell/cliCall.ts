/** redis-cli in a container: the query that its arguments stand for, and what it prints. Needs no shell. */
import type { ExecResult } from 'just-bash/browser';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions.ts';
import { parseCliInput } from '../../domain/redis-cli/cliInvocation.ts';
import { type CliOptions, parseCli } from '../../domain/redis-cli/cliOptions.ts';
import { formatCliReply } from '../../domain/redis-cli/replyText.ts';
import { execResult } from './execResult.ts';
import type { Query, QueryOutcome } from './scriptHost.ts';

export type CliCall =
  | {
      readonly query: Query;
      /** True if the lines of a reply are printed as they are. */
      readonly isRaw: boolean;
      readonly resultOf: (outcome: QueryOutcome) => ExecResult;
    }
  | { readonly result: ExecResult }
  | { readonly unsimulated: string };

/** Drops the options for TLS and the address family, which do not affect the replies. */
function withoutTransport(args: readonly string[]): readonly string[] {
  const withValue = /^--(?:cacert|cacertdir|cert|key|sni|tls-ciphers|tls-ciphersuites)$/;
  return args.filter(
    (word, index) =>
      !/^--(?:tls|insecure)$/.test(word) && !withValue.test(word) && !withValue.test(args[index - 1] ?? ''),
  );
}

/** Takes out `-t <seconds>`, which limits connecting, if the image's redis-cli has it (7.2 and later). */
function splitTimeout(
  args: readonly string[],
  version: ServerVersion | null,
): [readonly string[], number | null] {
  const index = args.indexOf('-t');
  const isOption = index === 0 || (index > 0 && args[0]!.startsWith('-'));
  if (!isOption || !isVersionAtLeast(version ?? undefined, '7.2')) return [args, null];
  return [args.toSpliced(index, 2), Math.round(Number(args[index + 1]) * 1e6) || null];
}

const CONNECT_ERRORS = {
  unresolvable: 'Name or service not known',
  refused: 'Connection refused',
  unreachable: 'No route to host',
  'timed-out': 'Connection timed out',
};
const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";
const MAX_REPEATS = 1000;

function setUpCommands({ user, password, database }: CliOptions): string[][] {
  return [
    ...(password === null ? [] : [['AUTH', ...(user === null ? [] : [user]), password]]),
    ...(database === 0 ? [] : [['SELECT', String(database)]]),
  ];
}

/** An error reply is printed like any other, and the status is 0 unless `-e` is given. */
function resultOf(
  options: CliOptions,
  query: Query,
  isFromInput: boolean,
  outcome: QueryOutcome,
): ExecResult {
  const { replies, failure } = outcome;
  const setUp = setUpCommands(options).length;
  let stdout = '';
  let stderr = options.hasPasswordArg && options.warnsOfPassword ? PASSWORD_WARNING : '';
  for (const [index, reply] of replies.entries()) {
    const words = query.commands[index]!;
    if (index < setUp) stderr += reply.kind === 'error' ? `${words[0]} failed: ${reply.text}\n` : '';
    else if (reply.kind === 'error' && options.failsOnError)
      return execResult(stdout, 1, `${stderr}${reply.text}\n`);
    else stdout += formatCliReply(reply, words, options.format ?? 'raw');
  }
  const isShutDown = failure === 'closed' && /^shutdown$/i.test(query.commands[replies.length]?.[0] ?? '');
  if (failure === null || isShutDown) return execResult(stdout, 0, stderr);
  stderr +=
    failure === 'closed'
      ? 'Error: Server closed the connection\n'
      : `Could not connect to Redis at ${query.host}:${query.port}: ${CONNECT_ERRORS[failure]}\n`;
  return execResult(stdout, isFromInput ? 0 : 1, stderr);
}

/** `readInput` is called only if redis-cli reads its standard input, which a loop around it may need. */
export function parseCliCall(
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
  version: ServerVersion | null,
  readInput: () => string,
): CliCall {
  const [rest, connectTimeoutUs] = splitTimeout(withoutTransport(args), version);
  const valkeyPassword = version?.product === 'valkey' ? environment.VALKEYCLI_AUTH : undefined;
  const parsed = parseCli(rest, valkeyPassword ?? environment.REDISCLI_AUTH);
  if ('problem' in parsed) return { result: execResult('', 1, `${parsed.problem}\n`) };
  if ('unsimulated' in parsed) return parsed;
  const { options, words } = parsed;
  const { host, port, mode, repeat } = options;
  if (mode === 'version')
    return { result: execResult(`redis-cli ${version?.version.join('.') || '7.0.15'}\n`) };
  if (mode !== null) return { unsimulated: `--${mode}` };
  if (repeat < 0 || repeat > MAX_REPEATS || (repeat > 1 && options.intervalUs > 0))
    return { unsimulated: '-r' };
  const own =
    words.length > 0
      ? Array.from({ length: repeat }, () => (options.lastFromInput ? [...words, readInput()] : words))
      : parseCliInput(readInput()).flatMap((line) => (line.words === null ? [] : [line.words]));
  const query = {
    host,
    port,
    commands: [...setUpCommands(options), ...own],
    connectTimeoutUs,
    timeoutUs: null,
  };
  const isRaw = (options.format ?? 'raw') === 'raw';
  return { query, isRaw, resultOf: (outcome) => resultOf(options, query, words.length === 0, outcome) };
}
