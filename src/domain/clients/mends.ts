/**
 * What can be set in a client library so that it leaves a master that is silent, by the names that its users know: the least first.
 * Which of them helps, only a run can tell.
 */
import type { TaskCommand } from '../../../models/client/tasks.ts';
import type { ClientPlan, LibraryPlan } from '../scenario/scenario.ts';
import { writtenOptions } from './writing.ts';

type Options = LibraryPlan['options'];

export const MENDS: Readonly<Record<string, readonly Options[]>> = {
  ioredis: [
    { failoverDetector: true },
    { socketTimeout: 2000 },
    { failoverDetector: true, socketTimeout: 2000 },
    { failoverDetector: true, connectTimeout: 1000, socketTimeout: 5000 },
  ],
  'node-redis': [
    { nodeClientOptions: { socket: { connectTimeout: 1000, socketTimeout: 2000 } } },
    {
      nodeClientOptions: { socket: { connectTimeout: 1000, socketTimeout: 2000 } },
      sentinelClientOptions: { socket: { connectTimeout: 1000 } },
    },
  ],
  'redis-py': [
    { sentinel: { socket_timeout: 1 } },
    { sentinel: { socket_timeout: 1, socket_connect_timeout: 0.5 } },
  ],
  lettuce: [
    { connect: 'MasterReplica' },
    {
      connect: 'MasterReplica',
      timeout: '2s',
      clientOptions: { socketOptions: { connectTimeout: '1s' } },
    },
  ],
  redisson: [{ connectTimeout: 1000 }],
  'go-redis': [{ DialTimeout: '1s' }, { DialTimeout: '1s', ReadTimeout: '1s' }],
};

/** Where it is not the first: the place of what docs/clients.md advises. */
const ADVISED: Readonly<Record<string, number>> = { ioredis: 3, lettuce: 1 };

/** One answer for everybody who asks what to set. */
export function advisedFor(library: string): Options {
  return MENDS[library]![ADVISED[library] ?? 0]!;
}

/** What is advised, then the others: it may not help here. */
function advisedFirst(library: string): readonly Options[] {
  const all = MENDS[library];
  if (all === undefined) return [];
  const first = advisedFor(library);
  return [first, ...all.filter((options) => options !== first)];
}

/** As they come, these may stay with a master whose machine is gone until the kernel gives it up: docs/clients.md has the figures. */
export const STAYING: readonly string[] = ['redis-py', 'lettuce', 'ioredis'];

const nameOf = ({ like }: LibraryPlan) => like.split('@')[0]!;

export function isStaying(library: LibraryPlan): boolean {
  return STAYING.includes(nameOf(library));
}

/** What is tried instead where a command does not just write. */
const FOR_COMMAND: Readonly<Record<string, Partial<Record<TaskCommand, readonly Options[]>>>> = {
  ioredis: { GET: [{ connectTimeout: 1000 }] },
  // Less than a worker or a subscriber has to wait at quiet times would only disturb it.
  'redis-py': {
    BLPOP: [{ sentinel: { socket_timeout: 10 } }],
    SUBSCRIBE: [{ sentinel: { socket_timeout: 10 } }],
  },
  jedis: { BLPOP: [{ clientConfig: { blockingSocketTimeoutMillis: 10_000 } }] },
};

/** The same client with each change that may end its waits. */
export function mendsOf(client: ClientPlan): { readonly text: string; readonly client: ClientPlan }[] {
  const { library, readsUs, task } = client;
  if (library === undefined) return mendsOfPlain(client);
  const name = nameOf(library);
  const command = readsUs === null ? (task?.command ?? 'SET') : 'GET';
  const mends = FOR_COMMAND[name]?.[command] ?? advisedFirst(name);
  return mends.map((options) => ({
    text: writtenOptions(name, options).join(', '),
    client: { ...client, library: { ...library, options: merged(library.options, options) } },
  }));
}

/** It waits for a reply a second longer than BLPOP may block, and for ever where that may block for ever. */
function mendsOfPlain(client: ClientPlan): { readonly text: string; readonly client: ClientPlan }[] {
  const { task, timeoutUs } = client;
  if (task?.command === 'BLPOP' && task.timeoutMs === 0) {
    const text = 'BLPOP with a time-out of 5 s, and one for its reply';
    return [{ text, client: { ...client, timeoutUs: 1_000_000, task: { ...task, timeoutMs: 5000 } } }];
  }
  const text = 'a time-out of 1 s for replies';
  return timeoutUs === null ? [{ text, client: { ...client, timeoutUs: 1_000_000 } }] : [];
}

const isGroup = (value: unknown): value is Options =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Options with others over them, group by group. */
export function merged(options: Options, others: Options): Options {
  const entries = Object.entries(others).map(([name, value]) => {
    const before = options[name];
    return [name, isGroup(before) && isGroup(value) ? merged(before, value) : value];
  });
  return { ...options, ...Object.fromEntries(entries) };
}
