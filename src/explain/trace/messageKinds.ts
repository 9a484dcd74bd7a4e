/** Classifies protocol messages for display and formats them as text. */

import {
  HELLO_CHANNEL,
  helloText,
  type Message,
  type Payload,
  type Reply,
  type Request,
} from '../../../models/commands.ts';
import { requestWords } from '../../../models/requestWords.ts';
import { toResp2 } from '../../domain/resp/respValue.ts';
import { valueJson } from '../../domain/runResult/replyJson.ts';
import { shownCommand } from '../../domain/shown/shownCommand.ts';
import { shownReply } from '../../domain/shown/shownReply.ts';
import { joinShown, OMITTED } from '../../util/text/shownWords.ts';

export const MESSAGE_KINDS = [
  'ping',
  'info',
  'hello',
  /** `SENTINEL is-master-down-by-addr` without a vote request. */
  'question',
  /** `SENTINEL is-master-down-by-addr` with a vote request. */
  'vote',
  /** `REPLICAOF`, including `REPLICAOF NO ONE`. */
  'order',
  'write',
  'read',
  /** `SENTINEL get-master-addr-by-name`. */
  'lookup',
  'psync',
  /** Part of a replication stream or of an RDB transfer. */
  'data',
  'ack',
  'other',
] as const;

export type MessageKind = (typeof MESSAGE_KINDS)[number];

const ONE_WAY: ReadonlySet<string> = new Set([
  'message',
  'subscribed',
  'unsubscribed',
  'stream',
  'newline',
  'rdb-begin',
  'rdb-end',
]);
const REPLIES: ReadonlySet<string> = new Set([
  'status',
  'error',
  'integer',
  'bulk',
  'array',
  'map',
  'nestedMap',
  'pairs',
  'set',
  'int64',
  'double',
  'bigNumber',
  'verbatim',
  'boolean',
  'info',
  'fullresync',
  'continue',
]);

export function isReply(message: Message): message is Reply {
  return REPLIES.has(message.kind);
}

/** Whether the message never gets a reply. */
export function isOneWay(message: Message): boolean {
  return ONE_WAY.has(message.kind) || (message.kind === 'REPLCONF' && message.option === 'ACK');
}

export function messageKindOf(message: Message): MessageKind {
  switch (message.kind) {
    case 'PING':
      return 'ping';
    case 'INFO':
      return 'info';
    case 'PUBLISH':
    case 'message':
      return message.channel === HELLO_CHANNEL ? 'hello' : 'other';
    case 'IS-MASTER-DOWN-BY-ADDR':
      return message.runId === '*' ? 'question' : 'vote';
    case 'REPLICAOF':
      return 'order';
    case 'SET':
    case 'DEL':
    case 'RPUSH':
    case 'WAIT':
      return 'write';
    case 'GET':
      return 'read';
    case 'SENTINEL':
      return /^get-master-addr/i.test(message.words[0] ?? '') ? 'lookup' : 'other';
    case 'PSYNC':
      return 'psync';
    case 'stream':
    case 'rdb-begin':
    case 'rdb-end':
      return 'data';
    case 'REPLCONF':
      return message.option === 'ACK' ? 'ack' : 'other';
    default:
      return 'other';
  }
}

/** Only Sentinel's own messages are shown: its hello, and its events, whose channels start with a sign. */
function payloadText(payload: Payload, channel = ''): string {
  if (typeof payload !== 'string') return helloText(payload);
  return /^[+-]/.test(channel) ? payload : OMITTED;
}

function itemText(command: { readonly kind: string } & Partial<Record<'key' | 'payload', unknown>>): string {
  if (command.kind === 'PUBLISH') return `PUBLISH ${payloadText(command.payload as Payload)}`;
  return command.key === undefined ? command.kind : `${command.kind} ${String(command.key)}`;
}

/** Formats a replication stream, with one entry for each series of writes that stand for the load. */
export function streamText({ items }: Extract<Message, { kind: 'stream' }>): string {
  const commands = items.map(({ command }) => command);
  return commands
    .filter(({ kind }, index) => kind !== 'BULK' || commands[index - 1]?.kind !== 'BULK')
    .map((command) => (command.kind === 'BULK' ? 'writes of other clients' : itemText(command)))
    .join(', ');
}

/** Formats a message roughly as a packet capture would show it, without values. A reply needs its `request`. */
export function messageText(message: Message, request?: Message): string {
  if (isReply(message)) return replyText(message, request);
  switch (message.kind) {
    case 'AUTH':
      return 'AUTH';
    case 'unsubscribed':
      return `unsubscribed from ${message.channel ?? 'nothing'}`;
    case 'subscribed':
      return `subscribed to ${message.channel}`;
    case 'message':
      return `message ${message.channel} ${payloadText(message.payload, message.channel)}`;
    case 'stream':
      return message.items.map(({ command }) => itemText(command)).join(', ');
    case 'newline':
      return 'a newline';
    case 'rdb-begin':
      return 'start of RDB transfer';
    case 'rdb-end':
      return 'end of RDB transfer';
    case 'PUBLISH':
      return `PUBLISH ${message.channel} ${payloadText(message.payload)}`;
    // Only a replica sends these.
    case 'PSYNC':
    case 'REPLCONF':
      return requestWords(message).join(' ');
    default:
      return joinShown(shownCommand(requestWords(message as Request)));
  }
}

function replyText(reply: Reply, request: Message | undefined): string {
  if (reply.kind === 'info') return 'INFO reply';
  const words: readonly string[] = request === undefined ? [] : requestWords(request as Request);
  const value = valueJson(shownReply(toResp2(reply), words));
  return typeof value === 'string' ? value : JSON.stringify(value);
}
