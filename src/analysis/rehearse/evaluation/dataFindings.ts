/**
 * Detects lost data: keys that a runbook wrote and can no longer read, and backup restores that had no
 * effect.
 */
import type { CommandRecord } from '../../../experiment/host/dockerHost.ts';
import type { LineResult, StepRun } from '../runbookExecutor.ts';
import type { StepFinding } from './errorFindings.ts';
import { errorMessageOf } from './errorFindings.ts';

const WRITE_COMMANDS =
  /^(?:set|setex|setnx|getset|append|incr|incrby|decr|mset|lpush|rpush|sadd|zadd|zincrby|hset|hmset|hincrby|xadd|pfadd)$/i;
const READ_COMMANDS =
  /^(?:get|llen|scard|zcard|hlen|strlen|lrange|smembers|zscore|hget|hgetall|mget|lindex|exists|zrange|xlen|getrange)$/i;

/** Commands whose reply `0` means that the key is missing. For the others, it may be the value. */
const COUNTING_COMMANDS = /^(?:llen|scard|zcard|hlen|exists|xlen)$/i;

/**
 * Returns the Redis read or write command with its arguments, without the redis-cli options. Empty if there
 * is none.
 */
function dataCommandOf({ args }: CommandRecord): readonly string[] {
  const index = args.findIndex((arg) => WRITE_COMMANDS.test(arg) || READ_COMMANDS.test(arg));
  return index < 0 ? [] : args.slice(index);
}

/** Tracks the keys that the runbook has written and not deleted. */
export class WrittenKeys {
  readonly #keys = new Set<string>();

  /** Reports each read in the step that returns nothing for a key written earlier. */
  findMissing({ lineResults }: StepRun): StepFinding[] {
    return lineResults.flatMap((lineResult) =>
      lineResult.records.flatMap((record) => this.#checkCommand(lineResult, record)),
    );
  }

  #checkCommand({ line }: LineResult, record: CommandRecord): StepFinding[] {
    if (!/-cli$/.test(record.command) || errorMessageOf(record) !== null) return [];
    if (record.args.some((arg) => /^(?:flushall|flushdb)$/i.test(arg))) this.#keys.clear();
    const [name = '', key = ''] = dataCommandOf(record);
    const del = record.args.findIndex((arg) => /^(?:del|unlink)$/i.test(arg));
    if (del >= 0) for (const each of record.args.slice(del + 1)) this.#keys.delete(each);
    // A key that expires may be gone for that reason.
    if (/^setex$/i.test(name) || record.args.some((arg) => /^(?:ex|px|p?expire|lpop|rpop)$/i.test(arg)))
      for (const arg of record.args) this.#keys.delete(arg);
    else if (WRITE_COMMANDS.test(name)) this.#keys.add(key);
    if (!READ_COMMANDS.test(name) || !this.#keys.has(key)) return [];
    const answer = record.result.stdout.replace(/\(integer\)|[\s"]/g, '');
    const isEmpty =
      answer === '' ||
      (answer === '0' && COUNTING_COMMANDS.test(name)) ||
      answer === '(nil)' ||
      answer === '(emptyarray)';
    return isEmpty
      ? [
          {
            kind: 'data',
            line,
            record,
            what: `key ${key} was written earlier, but reading it returns ${answer === '' ? 'nothing' : answer}`,
          },
        ]
      : [];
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
