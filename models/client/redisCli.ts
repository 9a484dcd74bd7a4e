/**
 * The model of redis-cli: one connection, over which each command is sent after the previous one is answered.
 */
import { UNKNOWN_COMMAND, unknownCommand } from '../commandErrors.ts';
import type { Message } from '../commands.ts';
import { parseOutsideRequest } from '../parseRequest.ts';
import type { CloseReason, ConnectFailure, ConnectionId, Host, Transport } from '../process.ts';
import { authenticate } from './authenticate.ts';

export interface CliRequest {
  readonly host: string;
  readonly port: number;
  readonly transport?: Transport | undefined;
  /** Null for the default user. */
  readonly user: string | null;
  readonly password: string | null;
  /** The database to SELECT; 0 sends no SELECT. */
  readonly database: number;
  readonly commands: readonly (readonly string[])[];
  /** How many times each command is sent; -1 repeats until interrupted. */
  readonly repeat: number;
  /** The pause after each reply. */
  readonly intervalUs: number;
  /** The timeout: the user presses Ctrl-C after this time. */
  readonly patienceUs: number;
}

/** One command and its replies. A subscription has many replies. */
export interface CliExchange {
  readonly words: readonly string[];
  readonly sentUs: number;
  /** The time of the first reply. Null if there is none yet. */
  answeredUs: number | null;
  readonly answers: Message[];
}

export interface CliCall {
  readonly order: CliRequest;
  readonly connection: ConnectionId | null;
  /** The number of outstanding replies to AUTH and SELECT. `greeted` holds those that have arrived. */
  greetings: number;
  readonly greeted: Message[];
  readonly exchanges: CliExchange[];
  /** When the next command is sent. Infinity while a reply is awaited. */
  nextUs: number;
  readonly giveUpUs: number;
  /** Why the call ended. Null while it is running. */
  ended: CliEnd | null;
}

export type CliEnd = 'done' | 'interrupted' | ConnectFailure | CloseReason;

function createCall(request: CliRequest, connection: ConnectionId | null, giveUpUs: number): CliCall {
  return {
    order: request,
    connection,
    greetings: 0,
    greeted: [],
    exchanges: [],
    nextUs: Number.POSITIVE_INFINITY,
    giveUpUs,
    ended: null,
  };
}

/** Returns a call that failed before it had a connection. */
export function failedCall(request: CliRequest, reason: ConnectFailure): CliCall {
  return { ...createCall(request, null, 0), ended: reason };
}

/** Starts redis-cli. The returned call collects the replies as the simulation runs. */
export function callCli(host: Host, request: CliRequest): CliCall {
  const address = host.resolve(request.host);
  if (address === null) return failedCall(request, 'unresolvable');
  return createCall(
    request,
    host.connect(address, request.port, null, request.transport),
    host.nowUs + request.patienceUs,
  );
}

/**
 * Sends AUTH and SELECT if needed, otherwise the first command. Called once the connection is established.
 */
export function onCliConnected(call: CliCall, host: Host): void {
  const { user, password, database } = call.order;
  call.greetings = authenticate(host, call.connection!, password, user);
  if (database > 0) {
    host.send(call.connection!, { kind: 'UNKNOWN', words: ['SELECT', String(database)] });
    call.greetings++;
  }
  if (call.greetings === 0) sendNext(call, host);
}

function sendNext(call: CliCall, host: Host): void {
  const { commands, repeat } = call.order;
  const sent = call.exchanges.length;
  const words = repeat < 0 ? commands[0] : commands[Math.floor(sent / repeat)];
  call.nextUs = Number.POSITIVE_INFINITY;
  if (words === undefined) {
    endCall(call, host, 'done');
    return;
  }
  call.exchanges.push({ words, sentUs: host.nowUs, answeredUs: null, answers: [] });
  host.send(call.connection!, parseOutsideRequest(words));
}

function endCall(call: CliCall, host: Host, reason: CliEnd): void {
  call.ended = reason;
  host.close(call.connection!);
}

/** Commands after which redis-cli keeps reading replies. */
const STREAMING_COMMANDS = /^([ps]?subscribe|monitor)$/i;

/**
 * Rewrites an "unknown command" error to quote the arguments as the user typed them, because the server sees
 * only the parsed request.
 */
function withTypedArgs(message: Message, words: readonly string[]): Message {
  const isUnknown = message.kind === 'error' && message.text.startsWith(UNKNOWN_COMMAND);
  return isUnknown ? unknownCommand({ kind: 'UNKNOWN', words }) : message;
}

export function onCliReply(call: CliCall, host: Host, message: Message): void {
  if (call.greetings > 0) {
    call.greeted.push(message);
    if (--call.greetings === 0) sendNext(call, host);
    return;
  }
  const exchange = call.exchanges.at(-1)!;
  exchange.answeredUs ??= host.nowUs;
  exchange.answers.push(withTypedArgs(message, exchange.words));
  if (STREAMING_COMMANDS.test(exchange.words[0] ?? '') && message.kind !== 'error') return;
  if (call.order.intervalUs > 0) call.nextUs = host.nowUs + call.order.intervalUs;
  else sendNext(call, host);
}

/** Returns the time of the call's next command or timeout. */
export function cliDueUs({ nextUs, giveUpUs }: CliCall): number {
  return Math.min(nextUs, giveUpUs);
}

export function wakeCli(call: CliCall, host: Host): void {
  if (call.giveUpUs <= host.nowUs) endCall(call, host, 'interrupted');
  else if (call.nextUs <= host.nowUs) sendNext(call, host);
}
