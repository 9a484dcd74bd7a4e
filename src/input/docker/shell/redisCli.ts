/** redis-cli in a script of a container: it asks the servers that have started by then. */
import type { CommandContext, ExecResult } from 'just-bash/browser';
import { logIn, needsNoAuth } from '../../../../models/acl/access.ts';
import { errorReply, OK, PONG, type Reply } from '../../../../models/commands.ts';
import { isFrom } from '../../../domain/deployment/versions.ts';
import { type CliOptions, parseCli } from '../../../domain/redis-cli/cliOptions.ts';
import { linesOf } from '../../../domain/redis-cli/cliOrder.ts';
import { answerText } from '../../../domain/redis-cli/replyText.ts';
import type { Awaited, Container } from '../container.ts';
import { answerOf } from './answers.ts';
import type { Running } from './running.ts';
import type { Player, StartupScheduler } from './stage.ts';

/** Who asks, and how. */
export interface Asker {
  readonly container: Container;
  readonly stage: StartupScheduler;
  readonly player: Player;
  /** It runs beside a server that starts after it here, as the shell knows no `&`. */
  readonly isInBackground: boolean;
  /** Ends a script that would ask for ever. */
  readonly giveUp: () => Promise<ExecResult>;
}

/** How a connection is made changes nothing of what is answered. */
function withoutTls(args: readonly string[]): readonly string[] {
  const withValue = /^--(?:cacert|cacertdir|cert|key|sni|tls-ciphers|tls-ciphersuites)$/;
  return args.filter(
    (word, at) =>
      !/^--(?:tls|insecure)$/.test(word) && !withValue.test(word) && !withValue.test(args[at - 1] ?? ''),
  );
}

/** `-t 1` came with 7.2. */
function withoutTimeout(args: readonly string[], { site }: Container): readonly string[] {
  const at = args.indexOf('-t');
  const isOption = (at !== -1 && args.slice(0, at).some((word) => word.startsWith('-'))) || at === 0;
  return isOption && isFrom(site.version ?? undefined, '7.2') ? args.toSpliced(at, 2) : args;
}

/** What every server says in time. */
function usual([name = '']: readonly string[]): Reply {
  if (/^ping$/i.test(name)) return PONG;
  return /^info$/i.test(name) ? { kind: 'bulk', text: 'role:master\r\nloading:0\r\n' } : OK;
}

/** Whether there is somebody who answers; `null` stands for one of whom nothing else is known. */
export function isAnswered(found: Running | Awaited | null): found is Running | null {
  return found === null || 'config' in found;
}

/** Says who it is, as far as it does; the refusal, if there is one. */
function greet({ config }: Running, { user, password }: CliOptions): string {
  if (password === null) return '';
  const answer = logIn(config, { kind: 'AUTH', user, password });
  return 'refusal' in answer && answer.refusal.kind === 'error' ? answer.refusal.text : '';
}

const NOAUTH = errorReply('NOAUTH Authentication required.');

export async function redisCli(
  args: readonly string[],
  context: CommandContext,
  asker: Asker,
): Promise<ExecResult> {
  const { container, stage, player } = asker;
  const plain = withoutTimeout(withoutTls(args), container);
  const parsed = parseCli(plain, context.exportedEnv?.REDISCLI_AUTH);
  if ('problem' in parsed) return { stdout: '', stderr: `${parsed.problem}\n`, exitCode: 1 };
  if ('unsimulated' in parsed) return { stdout: '', stderr: '', exitCode: 0 };
  const { options } = parsed;
  const { host, port } = options;
  if (options.tool === 'version') return { stdout: 'redis-cli 7.0.15\n', stderr: '', exitCode: 0 };
  const stdin = String(context.stdin ?? '');
  const commands =
    parsed.words.length > 0
      ? [options.lastFromInput ? [...parsed.words, stdin] : parsed.words]
      : linesOf(stdin).flatMap(({ words }) => (words === null ? [] : [words]));
  player.hasAsked = true;
  const found = await stage.ask(container, host, port);
  const format = options.format ?? 'raw';
  const print = (answer: (words: readonly string[]) => Reply) =>
    commands.map((words) => answerText(answer(words), words, format)).join('');
  const isLater = asker.isInBackground && !isAnswered(found) && found.why !== 'unknown';
  if (found === null || isLater) return { stdout: print(usual), stderr: '', exitCode: 0 };
  if (!isAnswered(found)) {
    player.asked = found;
    if (stage.isPointless(player, host, port)) return asker.giveUp();
    const reason =
      found.why === 'unknown' || found.why === 'not-started'
        ? 'Name or service not known'
        : 'Connection refused';
    return { stdout: '', stderr: `Could not connect to Redis at ${host}:${port}: ${reason}\n`, exitCode: 1 };
  }
  const refusal = greet(found, options);
  const isWelcome = needsNoAuth(found.config) || (options.password !== null && refusal === '');
  const stdout = print((words) => (isWelcome ? answerOf(found, words, stage) : NOAUTH));
  const what = stdout.trim().split('\n')[0]!;
  player.asked = { host, port, container: found.container.site.name, why: 'answers', what };
  if (stage.isPointless(player, host, port)) return asker.giveUp();
  return { stdout, stderr: refusal === '' ? '' : `AUTH failed: ${refusal}\n`, exitCode: 0 };
}
