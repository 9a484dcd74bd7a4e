/** Emulates redis-cli in a container's start script. It queries the servers that have started so far. */
import type { CommandContext, ExecResult } from 'just-bash/browser';
import { logIn, needsNoAuth } from '../../../models/acl/access.ts';
import { errorReply, OK, PONG, type Reply } from '../../../models/commands.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions.ts';
import { parseCliInput } from '../../domain/redis-cli/cliInvocation.ts';
import { type CliOptions, parseCli } from '../../domain/redis-cli/cliOptions.ts';
import { formatCliReply } from '../../domain/redis-cli/replyText.ts';
import type { AwaitedServer, Container } from '../container.ts';
import type { RunningServer } from './runningServer.ts';
import { replyOf } from './serverReplies.ts';
import type { ContainerState, StartupScheduler } from './startupScheduler.ts';

/** The start script that opens a connection: its container and its execution state. */
export interface ScriptClient {
  readonly container: Container;
  readonly scheduler: StartupScheduler;
  readonly state: ContainerState;
  /**
   * Whether the caller is a background job. The in-memory shell runs such a job before the rest of the
   * script, so the server that it connects to may not have started yet.
   */
  readonly isInBackground: boolean;
  /** Ends a script that would retry forever. */
  readonly giveUp: () => Promise<ExecResult>;
}

/** Drops the TLS options, which do not affect the replies. */
function withoutTls(args: readonly string[]): readonly string[] {
  const withValue = /^--(?:cacert|cacertdir|cert|key|sni|tls-ciphers|tls-ciphersuites)$/;
  return args.filter(
    (word, index) =>
      !/^--(?:tls|insecure)$/.test(word) && !withValue.test(word) && !withValue.test(args[index - 1] ?? ''),
  );
}

/** Drops the `-t <seconds>` option if the image's redis-cli supports it (7.2 and later). */
function withoutTimeout(args: readonly string[], { placement }: Container): readonly string[] {
  const index = args.indexOf('-t');
  const isOption = (index !== -1 && args.slice(0, index).some((word) => word.startsWith('-'))) || index === 0;
  return isOption && isVersionAtLeast(placement.version ?? undefined, '7.2')
    ? args.toSpliced(index, 2)
    : args;
}

/** The reply that any healthy server eventually gives; used if the actual server is not known. */
function genericReply([name = '']: readonly string[]): Reply {
  if (/^ping$/i.test(name)) return PONG;
  return /^info$/i.test(name) ? { kind: 'bulk', text: 'role:master\r\nloading:0\r\n' } : OK;
}

/** Whether a connection succeeds. Null stands for a server that is not modelled and is assumed to answer. */
export function isReachable(target: RunningServer | AwaitedServer | null): target is RunningServer | null {
  return target === null || 'config' in target;
}

/** Sends AUTH if a password is given. Returns the error message, or an empty string if there is none. */
function authenticate({ config }: RunningServer, { user, password }: CliOptions): string {
  if (password === null) return '';
  const answer = logIn(config, { kind: 'AUTH', user, password });
  return 'refusal' in answer && answer.refusal.kind === 'error' ? answer.refusal.text : '';
}

const NOAUTH = errorReply('NOAUTH Authentication required.');

export async function redisCli(
  args: readonly string[],
  context: CommandContext,
  client: ScriptClient,
): Promise<ExecResult> {
  const { container, scheduler, state } = client;
  const cliArgs = withoutTimeout(withoutTls(args), container);
  const parsed = parseCli(cliArgs, context.exportedEnv?.REDISCLI_AUTH);
  if ('problem' in parsed) return { stdout: '', stderr: `${parsed.problem}\n`, exitCode: 1 };
  if ('unsimulated' in parsed) return { stdout: '', stderr: '', exitCode: 0 };
  const { options } = parsed;
  const { host, port } = options;
  if (options.mode === 'version') return { stdout: 'redis-cli 7.0.15\n', stderr: '', exitCode: 0 };
  const stdin = String(context.stdin ?? '');
  const commands =
    parsed.words.length > 0
      ? [options.lastFromInput ? [...parsed.words, stdin] : parsed.words]
      : parseCliInput(stdin).flatMap(({ words }) => (words === null ? [] : [words]));
  state.hasUsedCli = true;
  const target = await scheduler.connect(container, host, port);
  const format = options.format ?? 'raw';
  const print = (answer: (words: readonly string[]) => Reply) =>
    commands.map((words) => formatCliReply(answer(words), words, format)).join('');
  const startsLater = client.isInBackground && !isReachable(target) && target.why !== 'unknown';
  if (target === null || startsLater) return { stdout: print(genericReply), stderr: '', exitCode: 0 };
  if (!isReachable(target)) {
    state.lastQuery = target;
    if (scheduler.shouldGiveUp(state, host, port)) return client.giveUp();
    const reason =
      target.why === 'unknown' || target.why === 'not-started'
        ? 'Name or service not known'
        : 'Connection refused';
    return { stdout: '', stderr: `Could not connect to Redis at ${host}:${port}: ${reason}\n`, exitCode: 1 };
  }
  const authError = authenticate(target, options);
  const isAuthenticated = needsNoAuth(target.config) || (options.password !== null && authError === '');
  const stdout = print((words) => (isAuthenticated ? replyOf(target, words, scheduler) : NOAUTH));
  const firstLine = stdout.trim().split('\n')[0]!;
  state.lastQuery = {
    host,
    port,
    container: target.container.placement.name,
    why: 'answers',
    detail: firstLine,
  };
  if (scheduler.shouldGiveUp(state, host, port)) return client.giveUp();
  return { stdout, stderr: authError === '' ? '' : `AUTH failed: ${authError}\n`, exitCode: 0 };
}
