/** What a test's connections have done, for its result and for the report of a test that does not finish. */

import type { Push, Reply, Request } from '../../../../../models/commands.ts';
import { flagsOf } from '../../../../../models/redis/syntax/requestFlags.ts';
import { MIN_GAP_US } from '../../../../domain/runResult/measureClient.ts';
import { isRedisWord } from '../../../../domain/shown/commandSyntax.ts';
import { OMITTED } from '../../../../util/text/shownWords.ts';

/** One connection of the code under test. Times are in ms after time zero. */
export interface ApplicationConnection {
  /** The simulated host that opened it. */
  readonly host: string;
  /** The `host:port` that the code asked for. */
  readonly to: string;
  /** Null if no node has that address. */
  readonly node: string | null;
  /** True if the code asked for TLS. The connection is not encrypted, and no certificate is checked. */
  readonly tls: boolean;
  readonly openedAt: number;
  /** Null if it was never established. */
  connectedAt: number | null;
  closedAt: number | null;
  /** The socket's error, if the network or the server caused one. */
  error: string | null;
  commands: number;
}

export function commandName(request: Request): string {
  if (request.kind !== 'UNKNOWN' && request.kind !== 'RENAMED') return request.kind;
  const [name = ''] = request.words;
  return isRedisWord(name) ? name.toUpperCase() : OMITTED;
}

const mayWrite = (request: Request): boolean =>
  flagsOf(request).write || /^(?:EVAL|EVALSHA|FCALL)$/.test(commandName(request));

/** Null unless the message confirms a change of subscriptions. RESP2 confirms UNSUBSCRIBE with an array. */
function subscriptionCountIn(message: Reply | Push, isSubscribed: boolean): number | null {
  if (message.kind === 'subscribed' || message.kind === 'unsubscribed') return message.count;
  const [name, , count] = (isSubscribed && message.kind === 'array' ? message.items : null) ?? [];
  const isConfirmation = name?.kind === 'bulk' && name.text?.endsWith('unsubscribe');
  return isConfirmation && count?.kind === 'integer' ? count.value : null;
}

interface LoggedCommand {
  readonly name: string;
  readonly sentUs: number;
}

/** The errors that come from the state of a server, not from the command. */
const SERVER_STATE_ERROR = /^(READONLY|LOADING|NOREPLICAS|MASTERDOWN|MISCONF|OOM|UNBLOCKED)\b/;

export class ConnectionLog {
  readonly record: ApplicationConnection;
  /** Commands without a reply, oldest first. Only their names, because arguments may be passwords. */
  readonly unanswered: LoggedCommand[] = [];
  /** The first command that got each error, such as `READONLY`. */
  readonly errorReplies = new Map<string, LoggedCommand>();
  /** When a reply was an error or late, or the other side ended the connection. */
  readonly failedAtUs: number[] = [];
  /** When a reply last was no error. */
  servedAtUs = -Infinity;
  /** Whether it has sent a command that can change data. */
  hasTriedToWrite = false;
  #hasQuit = false;
  isSubscribed = false;
  /** The last sign that the client is set up wrongly, such as a wrong password or master name. */
  refusal: string | null = null;
  /** What has arrived, but has not yet been passed to the socket. */
  unread = '';

  constructor(opening: Pick<ApplicationConnection, 'host' | 'to' | 'node' | 'tls' | 'openedAt'>) {
    this.record = { ...opening, connectedAt: null, closedAt: null, error: null, commands: 0 };
  }

  get isWaiting(): boolean {
    return this.record.closedAt === null && (this.unanswered.length > 0 || this.unread !== '');
  }

  sent(request: Request, sentUs: number): void {
    this.unanswered.push({ name: commandName(request), sentUs });
    this.record.commands++;
    this.hasTriedToWrite ||= mayWrite(request);
    this.#hasQuit ||= commandName(request) === 'QUIT';
  }

  closedByPeer(nowUs: number): void {
    if (!this.#hasQuit) this.failedAtUs.push(nowUs);
  }

  received(message: Reply | Push, nowUs: number): void {
    if (message.kind === 'message') return;
    const count = subscriptionCountIn(message, this.isSubscribed);
    if (count !== null) {
      this.isSubscribed = count > 0;
      // One command gets a confirmation for each channel.
      if (!this.unanswered[0]?.name.endsWith('SUBSCRIBE')) return;
    }
    const sent = this.unanswered.shift();
    const command = sent?.name;
    // Errors of CLIENT and HELLO do not count: clients send them on connecting, and old servers refuse them.
    const isRefused = message.kind === 'error' && command !== 'CLIENT' && command !== 'HELLO';
    if (isRefused || nowUs - (sent?.sentUs ?? nowUs) > MIN_GAP_US) this.failedAtUs.push(nowUs);
    if (message.kind !== 'error') this.servedAtUs = nowUs;
    const code = message.kind === 'error' ? SERVER_STATE_ERROR.exec(message.text)?.[0] : undefined;
    if (sent !== undefined && code !== undefined && !this.errorReplies.has(code))
      this.errorReplies.set(code, sent);
    if (message.kind === 'error' && /^(NOAUTH|WRONGPASS|NOPERM|ERR No such master)/.test(message.text))
      this.refusal = message.text;
    else if (command === 'SENTINEL' && message.kind === 'array' && message.items === null)
      this.refusal = 'it knows no master of that name; see cluster.masterName';
  }
}
