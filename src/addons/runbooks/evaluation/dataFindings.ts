/**
 * Detects lost data: keys that a runbook wrote and can no longer read, and backup restores that had no
 * effect.
 */
import type { Resp2Value } from '../../../domain/resp/respValue.ts';
import type { SentCliCommand } from '../host/commandEffects.ts';
import type { StepRun } from '../stepRun.ts';
import type { StepFinding } from './errorFindings.ts';

const WRITE_COMMANDS =
  /^(?:set|setnx|getset|append|incr|incrby|decr|mset|lpush|rpush|sadd|zadd|zincrby|hset|hmset|hincrby|xadd|pfadd)$/i;
const READ_COMMANDS =
  /^(?:get|llen|scard|zcard|hlen|strlen|lrange|smembers|zscore|hget|hgetall|mget|lindex|exists|zrange|xlen|getrange)$/i;

/** Commands whose reply `0` means that the key is missing. For the others, it may be the value. */
const COUNTING_COMMANDS = /^(?:llen|scard|zcard|hlen|exists|xlen)$/i;

/** Commands that name a key without changing it. Any other may delete it, or let it expire. */
const INSPECTING_COMMANDS =
  /^(?:p?ttl|type|object|memory|dump|watch|keys|scan|debug|sismember|hexists|hkeys)$/i;

function isMissing(name: string, reply: Resp2Value): boolean {
  if (reply.kind === 'array') return reply.items.every(({ kind }) => kind === 'null');
  return reply.kind === 'null' || (reply.text === '0' && COUNTING_COMMANDS.test(name));
}

/** Tracks the keys that the runbook has written and not deleted. */
export class WrittenKeys {
  /** Each with its database. */
  readonly #keys = new Set<string>();

  /** Reports each read in the step that returns nothing for a key written earlier. */
  findMissing({ lineResults }: StepRun): StepFinding[] {
    return lineResults.flatMap(({ line, records }) =>
      records.flatMap((record) =>
        record.exchanges.flatMap((exchange): StepFinding[] => {
          const what = this.#follow(exchange);
          return what === null ? [] : [{ kind: 'data', line, record, what }];
        }),
      ),
    );
  }

  #follow({ words: [name = '', ...args], database, reply }: SentCliCommand): string | null {
    if (reply === null || reply.kind === 'error' || INSPECTING_COMMANDS.test(name)) return null;
    const [key = ''] = args;
    const idOf = (each: string) => `${database} ${each}`;
    if (READ_COMMANDS.test(name)) {
      return this.#keys.has(idOf(key)) && isMissing(name, reply)
        ? `key ${key} was written earlier, but reading it returns ${reply.kind === 'integer' ? '0' : 'nothing'}`
        : null;
    }
    if (/^(?:flushall|flushdb|swapdb|discard)$/i.test(name)) this.#keys.clear();
    const expires = /^set$/i.test(name) && args.slice(2).some((arg) => /^[ep]x(?:at)?$/i.test(arg));
    if (WRITE_COMMANDS.test(name) && !expires && reply.kind !== 'null') this.#keys.add(idOf(key));
    else for (const arg of args) this.#keys.delete(idOf(arg));
    return null;
  }
}

/**
 * Reports a restored RDB file that has no effect, because the server loads its AOF instead or does not end up
 * as master.
 */
export function findFailedRestores({ restorations, lineResults, after }: StepRun): StepFinding[] {
  const line = lineResults.at(-1)?.line ?? 0;
  const masters = new Set(after.masters.values());
  const ignored = restorations.find(({ isIgnored }) => isIgnored);
  if (ignored !== undefined) {
    return [
      {
        kind: 'data',
        line,
        what: `${ignored.node} ignores the restored dump.rdb, because appendonly yes makes it load the AOF`,
      },
    ];
  }
  const restored = restorations.filter(({ node }) => masters.has(node));
  if (restorations.length === 0 || restored.length > 0) return [];
  const [first] = restorations;
  return [
    {
      kind: 'data',
      line,
      what: `${first!.node} is a replica, so a resync from ${[...masters][0] ?? 'its master'} overwrites the restored data`,
    },
  ];
}
