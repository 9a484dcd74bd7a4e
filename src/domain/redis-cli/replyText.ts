/** Formats replies as redis-cli 7.0.15 prints them. */
import { sum } from 'es-toolkit';
import type { Message, Push, Reply } from '../../../models/commands.ts';
import { quoteRedisString } from '../../util/text/redisCliQuoting.ts';
import { type Resp2Value as Resp, toResp2 } from '../resp/respValue.ts';
import type { CliOptions } from './cliOptions.ts';

/** Commands whose replies are human-readable text, which is printed verbatim in every format. */
const VERBATIM_COMMANDS =
  /^(info|lolwut|debug htstats|debug htstats-key|memory (malloc-stats|doctor)|cluster (nodes|info)|client (list|info)|latency (graph|doctor))$/i;

/** Commands whose replies are maps in RESP3, the protocol version that `--json` uses. */
const MAP_COMMANDS =
  /^(config get|hgetall|memory stats|sentinel (master|masters|replicas|slaves|sentinels|debug|config))$/i;

const matchesCommand = (names: RegExp, args: readonly string[]) =>
  names.test(args[0] ?? '') || names.test(args.slice(0, 2).join(' '));

type ReplyStyle = Partial<Pick<CliOptions, 'format' | 'protocol' | 'itemDelimiter' | 'replyDelimiter'>>;

/** Formats the reply to the command `args` as redis-cli prints it. */
export function formatCliReply(
  message: Message,
  args: readonly string[],
  { format, protocol, itemDelimiter = '\n', replyDelimiter = '\n' }: ReplyStyle = {},
): string {
  const reply = toResp2(message as Reply | Push);
  if (matchesCommand(VERBATIM_COMMANDS, args)) return rawText(reply, itemDelimiter);
  switch (format ?? 'raw') {
    case 'standard':
      return standardText(reply, '');
    case 'raw':
      return rawText(reply, itemDelimiter) + replyDelimiter;
    case 'csv':
      return `${csvText(reply)}\n`;
    case 'json':
      return `${jsonText(reply, protocol !== 2 && matchesCommand(MAP_COMMANDS, args))}\n`;
  }
}

export function formatLatencies(latenciesUs: readonly number[], format: CliOptions['format']): string {
  const latenciesMs = latenciesUs.map((us) => Math.floor(us / 1000));
  const count = latenciesMs.length;
  const avg = (sum(latenciesMs) / count).toFixed(2);
  const [min, max] = [Math.min(...latenciesMs), Math.max(...latenciesMs)];
  if (format === 'standard') return `min: ${min}, max: ${max}, avg: ${avg} (${count} samples)\n`;
  if (format === 'json') return `{"min": ${min}, "max": ${max}, "avg": ${avg}, "count": ${count}}\n`;
  return `${[min, max, avg, count].join(format === 'csv' ? ',' : ' ')}\n`;
}

function standardText(reply: Resp, indent: string): string {
  switch (reply.kind) {
    case 'status':
      return `${reply.text}\n`;
    case 'error':
      return `(error) ${reply.text}\n`;
    case 'bulk':
      return `${quoteRedisString(reply.text)}\n`;
    case 'integer':
      return `(integer) ${reply.text}\n`;
    case 'null':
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

function rawText(reply: Resp, delimiter: string): string {
  switch (reply.kind) {
    case 'error':
      return `${reply.text}\n`;
    case 'status':
    case 'bulk':
      return reply.text;
    case 'integer':
      return reply.text;
    case 'null':
      return '';
    case 'array':
      return reply.items.map((item) => rawText(item, delimiter)).join(delimiter);
  }
}

function csvText(reply: Resp): string {
  switch (reply.kind) {
    case 'error':
      return `ERROR,${quoteRedisString(reply.text)}`;
    case 'status':
    case 'bulk':
      return quoteRedisString(reply.text);
    case 'integer':
      return reply.text;
    case 'null':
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
    case 'bulk':
      return JSON.stringify(reply.text);
    case 'integer':
      return reply.text;
    case 'null':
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
