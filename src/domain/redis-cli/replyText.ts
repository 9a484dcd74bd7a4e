/** Formats replies as redis-cli 7.0.15 prints them. */
import type { Message, Reply } from '../../../models/commands.ts';
import { helloText } from '../../../models/commands.ts';
import { renderInfo } from '../../../models/redis/index.ts';
import { quoteRedisString } from '../../util/text/redisCliQuoting.ts';
import type { CliFormat } from './cliOptions.ts';

/** A value of the Redis protocol (RESP). */
type Resp =
  | { readonly kind: 'status' | 'error' | 'text'; readonly text: string }
  | { readonly kind: 'integer'; readonly value: number }
  | { readonly kind: 'nil' }
  | { readonly kind: 'array'; readonly items: readonly Resp[] };

const text = (value: string): Resp => ({ kind: 'text', text: value });

function replyToResp(reply: Reply): Resp {
  switch (reply.kind) {
    case 'status':
    case 'error':
    case 'integer':
      return reply;
    case 'bulk':
      return reply.text === null ? { kind: 'nil' } : text(reply.text);
    case 'array':
      return reply.items === null ? { kind: 'nil' } : { kind: 'array', items: reply.items.map(replyToResp) };
    case 'map':
      return { kind: 'array', items: reply.fields.map((field) => text(String(field))) };
    case 'info':
      return text(renderInfo(reply.info, reply.sections));
    case 'fullresync':
      return { kind: 'status', text: `FULLRESYNC ${reply.replId} ${reply.offset}` };
    case 'continue':
      return { kind: 'status', text: `CONTINUE ${reply.replId}` };
  }
}

function messageToResp(message: Message): Resp {
  switch (message.kind) {
    case 'subscribed':
      return {
        kind: 'array',
        items: [text('subscribe'), text(message.channel), { kind: 'integer', value: message.count }],
      };
    case 'message': {
      const { channel, payload, pattern } = message;
      const prefix = pattern === undefined ? ['message', channel] : ['pmessage', pattern, channel];
      const payloadText = typeof payload === 'string' ? payload : helloText(payload);
      return { kind: 'array', items: [...prefix, payloadText].map(text) };
    }
    default:
      return replyToResp(message as Reply);
  }
}

/** Commands whose replies are human-readable text, which is printed verbatim in every format. */
const VERBATIM_COMMANDS =
  /^(info|lolwut|debug htstats|debug htstats-key|memory (malloc-stats|doctor)|cluster (nodes|info)|client (list|info)|latency (graph|doctor))$/i;

/** Commands whose replies are maps in RESP3, the protocol version that `--json` uses. */
const MAP_COMMANDS =
  /^(config get|hgetall|memory stats|sentinel (master|masters|replicas|slaves|sentinels|debug|config))$/i;

const matchesCommand = (names: RegExp, args: readonly string[]) =>
  names.test(args[0] ?? '') || names.test(args.slice(0, 2).join(' '));

/** Formats the reply to the command `args` as redis-cli prints it. */
export function formatCliReply(message: Message, args: readonly string[], format: CliFormat): string {
  const reply = messageToResp(message);
  if (matchesCommand(VERBATIM_COMMANDS, args)) return rawText(reply);
  switch (format) {
    case 'standard':
      return standardText(reply, '');
    case 'raw':
      return `${rawText(reply)}\n`;
    case 'csv':
      return `${csvText(reply)}\n`;
    case 'json':
      return `${jsonText(reply, matchesCommand(MAP_COMMANDS, args))}\n`;
  }
}

function standardText(reply: Resp, indent: string): string {
  switch (reply.kind) {
    case 'status':
      return `${reply.text}\n`;
    case 'error':
      return `(error) ${reply.text}\n`;
    case 'text':
      return `${quoteRedisString(reply.text)}\n`;
    case 'integer':
      return `(integer) ${reply.value}\n`;
    case 'nil':
      return '(nil)\n';
    case 'array': {
      const { items } = reply;
      if (items.length === 0) return '(empty array)\n';
      const digits = String(items.length).length;
      const childIndent = `${indent}${' '.repeat(digits + 2)}`;
      return items
        .map((item, index) => {
          const number = `${String(index + 1).padStart(digits)}) `;
          return `${index === 0 ? '' : indent}${number}${standardText(item, childIndent)}`;
        })
        .join('');
    }
  }
}

function rawText(reply: Resp): string {
  switch (reply.kind) {
    case 'error':
      return `${reply.text}\n`;
    case 'status':
    case 'text':
      return reply.text;
    case 'integer':
      return String(reply.value);
    case 'nil':
      return '';
    case 'array':
      return reply.items.map(rawText).join('\n');
  }
}

function csvText(reply: Resp): string {
  switch (reply.kind) {
    case 'error':
      return `ERROR,${quoteRedisString(reply.text)}`;
    case 'status':
    case 'text':
      return quoteRedisString(reply.text);
    case 'integer':
      return String(reply.value);
    case 'nil':
      return 'NULL';
    case 'array':
      return reply.items.map(csvText).join(',');
  }
}

function jsonText(reply: Resp, isMap: boolean): string {
  switch (reply.kind) {
    case 'error':
      return `error:${JSON.stringify(reply.text)}`;
    case 'status':
    case 'text':
      return JSON.stringify(reply.text);
    case 'integer':
      return String(reply.value);
    case 'nil':
      return 'null';
    case 'array': {
      const { items } = reply;
      // In a list of maps, each item is formatted as a map.
      if (!isMap || items[0]?.kind === 'array') {
        return `[${items.map((item) => jsonText(item, isMap)).join(',')}]`;
      }
      const pairs: string[] = [];
      for (let index = 0; index + 1 < items.length; index += 2) {
        pairs.push(`${jsonText(items[index]!, false)}:${jsonText(items[index + 1]!, false)}`);
      }
      return `{${pairs.join(',')}}`;
    }
  }
}
