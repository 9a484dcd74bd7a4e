/**
 * The commands that a simulated application can repeat, with how to build each request and read its reply.
 */
import type { Message, Request } from '../commands.ts';
import type { Host } from '../process.ts';

export type TaskCommand = 'SET' | 'GET' | 'RPUSH' | 'BLPOP' | 'PUBLISH' | 'SUBSCRIBE';

export interface Task {
  readonly command: TaskCommand;
  /** The queue or channel name. Empty for SET and GET, which use the client's own keys. */
  readonly name: string;
  /** The server-side timeout of BLPOP; 0 blocks forever. Unused by other commands. */
  readonly timeoutMs: number;
}

/** The kind of data that a consuming client receives. */
export type ReceivedKind = 'read' | 'job' | 'message';

interface CommandDefinition {
  /** The kind of data that the command receives. Null for a write command. */
  readonly receives: ReceivedKind | null;
  request(task: Task, key: string): Request;
  /** Extracts the received value from a message. Null if the message carries none. */
  extractValue?(task: Task, message: Message): string | null;
}

const COMMANDS: Readonly<Record<TaskCommand, CommandDefinition>> = {
  SET: { receives: null, request: (_, key) => ({ kind: 'SET', key, value: key }) },
  GET: {
    receives: 'read',
    request: (_, key) => ({ kind: 'GET', key }),
    extractValue: (_, message) => (message.kind === 'bulk' ? (message.text ?? '') : null),
  },
  RPUSH: { receives: null, request: ({ name }, key) => ({ kind: 'RPUSH', key: name, values: [key] }) },
  BLPOP: {
    receives: 'job',
    request: ({ name, timeoutMs }) => ({ kind: 'BLPOP', keys: [name], timeoutMs }),
    extractValue(_, message) {
      const item = message.kind === 'array' ? message.items?.[1] : undefined;
      return item?.kind === 'bulk' ? item.text : null;
    },
  },
  PUBLISH: {
    receives: null,
    request: ({ name }, key) => ({ kind: 'PUBLISH', channel: name, payload: key }),
  },
  SUBSCRIBE: {
    receives: 'message',
    request: ({ name }) => ({ kind: 'SUBSCRIBE', channels: [name] }),
    extractValue: ({ name }, message) =>
      message.kind === 'message' && message.channel === name ? String(message.payload) : null,
  },
};

export const SET: Task = { command: 'SET', name: '', timeoutMs: 0 };

/** Builds the task's request. `key` identifies the write and is also the written value. */
export function requestOf(task: Task, key: string): Request {
  return COMMANDS[task.command].request(task, key);
}

export function receivedKindOf({ command }: Task): ReceivedKind | null {
  return COMMANDS[command].receives;
}

/** The data that a client has received, with arrival times. */
export interface Received {
  readonly wanted: ReceivedKind;
  readonly atUs: number[];
  /**
   * The payloads received through BLPOP or SUBSCRIBE, each of which names the sending client and its sequence
   * number.
   */
  readonly texts: string[];
}

export function createReceived(wanted: ReceivedKind | null): Received | null {
  return wanted === null ? null : { wanted, atUs: [], texts: [] };
}

/** Records the value in a message. Returns false if the message carries no value for this task. */
export function recordReceived(task: Task, received: Received, host: Host, message: Message): boolean {
  const text = COMMANDS[task.command].extractValue?.(task, message) ?? null;
  if (text === null) return false;
  received.atUs.push(host.nowUs);
  if (received.wanted !== 'read') received.texts.push(text);
  return true;
}

/** The delay before a consuming application (BLPOP, SUBSCRIBE) retries after an error. */
export const CONSUMER_RETRY_US = 100_000;
