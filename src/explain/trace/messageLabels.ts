/** The short labels of messages and their replies in the diagram. They hold no key, value or password. */
import type { Hello, Message } from '../../../models/commands.ts';
import { pluralize } from '../../util/text/format.ts';
import type { Exchange } from './exchangeLog.ts';
import { messageKindOf } from './messageKinds.ts';

/** The names by which a lesson refers to messages. */
export const MESSAGE_TOPICS = [
  'PING',
  'INFO',
  'hello',
  'new-master',
  'is-master-down',
  'vote',
  'promotion',
  'REPLICAOF',
  'lookup',
  'ROLE',
  '+switch-master',
  'write',
  'WAIT',
  'stream',
  'PSYNC',
  'snapshot',
  'operator',
] as const;

export type MessageTopic = (typeof MESSAGE_TOPICS)[number];

export interface MessageLabel {
  readonly topic: MessageTopic;
  readonly text: string;
  /** Empty if there is no reply, or it says nothing. */
  readonly answer: string;
  /** The Sentinel whose hello a server passes on. */
  readonly origin?: string;
}

type NameOf = (host: string, port: number) => string;

const textOf = (item?: Message): string => (item?.kind === 'bulk' ? (item.text ?? '') : '');
const itemsOf = (answer: Message | null): readonly Message[] =>
  answer?.kind === 'array' ? (answer.items ?? []) : [];

function answerText({ message, answer }: Exchange, nameOf: NameOf): string {
  if (answer === null) return '';
  if (answer.kind === 'error') return `error ${answer.text.split(' ')[0]}`;
  if (answer.kind === 'status') return answer.text === 'QUEUED' ? '' : answer.text;
  if (answer.kind === 'fullresync') return 'full resync';
  if (answer.kind === 'continue') return 'partial resync';
  if (answer.kind === 'info') {
    const { replica, slaves } = answer.info;
    if (replica !== null) return `replica of ${nameOf(replica.master_host, replica.master_port)}`;
    if (slaves.length === 0) return 'I am master';
    return `my replicas: ${slaves.map(({ ip, port }) => nameOf(ip, port)).join(', ')}`;
  }
  if (message.kind === 'WAIT' && answer.kind === 'integer') return `on ${pluralize(answer.value, 'replica')}`;
  const [first, second] = itemsOf(answer);
  if (first === undefined) return '';
  if (message.kind === 'ROLE') return textOf(first);
  if (message.kind !== 'IS-MASTER-DOWN-BY-ADDR')
    return `it is ${nameOf(textOf(first), Number(textOf(second)))}`;
  if (message.runId !== '*') return textOf(second) === message.runId ? 'my vote' : 'no vote';
  return first.kind === 'integer' && first.value === 1 ? 'yes' : 'no';
}

function requestLabel(message: Message, nameOf: NameOf): readonly [MessageTopic, string] | null {
  switch (message.kind) {
    case 'PING':
    case 'INFO':
    case 'ROLE':
      return [message.kind, message.kind];
    case 'IS-MASTER-DOWN-BY-ADDR':
      if (message.runId === '*') return ['is-master-down', `is ${nameOf(message.ip, message.port)} down?`];
      return ['vote', `vote for me, epoch ${message.epoch}`];
    case 'REPLICAOF':
      if (message.to === null) return ['promotion', 'REPLICAOF NO ONE'];
      return ['REPLICAOF', `REPLICAOF ${nameOf(message.to.host, message.to.port)}`];
    case 'WAIT':
      return ['WAIT', `WAIT for ${message.replicas}`];
    case 'PSYNC':
      return ['PSYNC', 'PSYNC: catch me up'];
    case 'stream':
      if (message.items.every(({ command }) => /^(?:PING|PUBLISH|GETACK|SELECT)$/.test(command.kind)))
        return null;
      return ['stream', 'copy of writes'];
    case 'rdb-begin':
      return ['snapshot', 'copy of all data'];
    case 'message':
      return message.channel === '+switch-master' ? [message.channel, message.channel] : null;
  }
  if (message.kind === 'SENTINEL' && /^(?:reset|failover)$/i.test(message.words[0] ?? ''))
    return ['operator', `SENTINEL ${message.words[0]!.toUpperCase()}`];
  const kind = messageKindOf(message);
  if (kind === 'lookup') return [kind, 'who is master?'];
  return kind === 'write' ? [kind, kind] : null;
}

export const helloOf = (message: Message): Hello | null =>
  'payload' in message && typeof message.payload === 'object' ? message.payload : null;

export function labelOf(exchange: Exchange, nameOf: NameOf, bringsNewMaster: boolean): MessageLabel | null {
  const hello = helloOf(exchange.message);
  if (hello === null) {
    const request = requestLabel(exchange.message, nameOf);
    return request && { topic: request[0], text: request[1], answer: answerText(exchange, nameOf) };
  }
  const topic = bringsNewMaster ? 'new-master' : 'hello';
  const content = `${nameOf(hello.masterIp, hello.masterPort)}, epoch ${hello.masterConfigEpoch}`;
  if (exchange.message.kind === 'PUBLISH') return { topic, text: `hello: ${content}`, answer: '' };
  const origin = nameOf(hello.sentinelIp, hello.sentinelPort);
  return { topic, text: bringsNewMaster ? `hello: ${content}` : `hello of ${origin}`, answer: '', origin };
}
