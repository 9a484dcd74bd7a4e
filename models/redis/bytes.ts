/** Lengths of commands in a replication stream, computed without building their text (R-OFF-1). */
import type { Hello, Payload, StreamCommand, StreamItem } from '../commands.ts';

/** Decimal digits of a non-negative integer. */
export function digits(value: number): number {
  let count = 1;
  for (let rest = value; rest >= 10; rest = Math.floor(rest / 10)) count++;
  return count;
}

/** The length of a bulk string in RESP: `$<len>\r\n<arg>\r\n`. */
function bulkBytes(length: number): number {
  return 5 + digits(length) + length;
}

/** Length of {@link helloText}: eight tokens and seven commas. */
export function helloBytes(hello: Hello): number {
  return (
    7 +
    hello.sentinelIp.length +
    digits(hello.sentinelPort) +
    hello.sentinelRunId.length +
    digits(hello.currentEpoch) +
    hello.masterName.length +
    hello.masterIp.length +
    digits(hello.masterPort) +
    digits(hello.masterConfigEpoch)
  );
}

function payloadBytes(payload: Payload): number {
  return typeof payload === 'string' ? payload.length : helloBytes(payload);
}

/** The length of the array header `*3` and the word SET. */
const SET_FIXED_BYTES = 4 + bulkBytes(3);
const PUBLISH_FIXED_BYTES = 4 + bulkBytes(7);
export const MULTI_BYTES = 15;
export const EXEC_BYTES = 14;

function keysBytes(word: number, keys: readonly string[]): number {
  let bytes = 3 + digits(keys.length + 1) + bulkBytes(word);
  for (const key of keys) bytes += bulkBytes(key.length);
  return bytes;
}

function wordsBytes(words: readonly string[]): number {
  return words.reduce((bytes, word) => bytes + bulkBytes(word.length), 3 + digits(words.length));
}

export function streamItem(command: StreamCommand): StreamItem {
  return { command, bytes: commandBytes(command) };
}

export function commandBytes(command: StreamCommand): number {
  switch (command.kind) {
    case 'SET':
      return SET_FIXED_BYTES + bulkBytes(command.key.length) + bulkBytes(command.value.length);
    case 'PUBLISH':
      return (
        PUBLISH_FIXED_BYTES +
        (command.sharded ? 1 : 0) +
        bulkBytes(command.channel.length) +
        bulkBytes(payloadBytes(command.payload))
      );
    case 'DEL':
      return keysBytes(3, command.keys);
    case 'RPUSH':
      return keysBytes(5, [command.key, ...command.values]);
    case 'LPOP':
      return keysBytes(4, [command.key]);
    case 'WORDS':
      return wordsBytes(command.words);
    case 'EVICT':
      return command.count * keysBytes(3, ['key:123456']);
    case 'BULK':
      return command.bytes;
    case 'FLUSHALL':
      return 18;
    case 'SELECT':
      return 23;
    case 'PING':
      return 14;
    case 'GETACK':
      return 37;
    case 'DEBUG POPULATE':
      return 4 + bulkBytes(5) + bulkBytes(8) + bulkBytes(digits(command.keys));
  }
}

export function bulkItem(bytes: number): StreamItem {
  return streamItem({ kind: 'BULK', bytes });
}

export function selectItem(database: number): StreamItem {
  return { command: { kind: 'SELECT' }, bytes: wordsBytes(['SELECT', String(database)]) };
}

export const PING_ITEM: StreamItem = streamItem({ kind: 'PING' });
export const GETACK_ITEM: StreamItem = streamItem({ kind: 'GETACK' });
