/** What became of the data that the document wrote, and of what it put back. */
import type { Act } from '../../../experiment/host/dockerHost.ts';
import type { Outcome, StepRun } from '../rehearsal.ts';
import type { Finding } from './errors.ts';
import { errorIn } from './errors.ts';

const WRITES =
  /^(?:set|setex|setnx|getset|append|incr|incrby|decr|mset|lpush|rpush|sadd|zadd|zincrby|hset|hmset|hincrby|xadd|pfadd)$/i;
const READS =
  /^(?:get|llen|scard|zcard|hlen|strlen|lrange|smembers|zscore|hget|hgetall|mget|lindex|exists|zrange|xlen|getrange)$/i;

/** The command itself, behind the options of redis-cli. */
function commandOf({ args }: Act): readonly string[] {
  const at = args.findIndex((word) => WRITES.test(word) || READS.test(word));
  return at < 0 ? [] : args.slice(at);
}

/** Keys that the document has written so far, and that nobody has removed. */
export class Written {
  readonly #keys = new Set<string>();

  /** Reads of a step that find nothing where something was written. */
  missing({ outcomes }: StepRun): Finding[] {
    return outcomes.flatMap((outcome) => outcome.acts.flatMap((act) => this.#look(outcome, act)));
  }

  #look({ line }: Outcome, act: Act): Finding[] {
    if (!/-cli$/.test(act.command) || errorIn(act) !== null) return [];
    if (act.args.some((word) => /^(?:flushall|flushdb)$/i.test(word))) this.#keys.clear();
    const [name = '', key = ''] = commandOf(act);
    const del = act.args.findIndex((word) => /^(?:del|unlink)$/i.test(word));
    if (del >= 0) for (const each of act.args.slice(del + 1)) this.#keys.delete(each);
    if (WRITES.test(name)) this.#keys.add(key);
    if (!READS.test(name) || !this.#keys.has(key)) return [];
    const answer = act.answer.stdout.replace(/\(integer\)|[\s"]/g, '');
    const isEmpty = answer === '' || answer === '0' || answer === '(nil)' || answer === '(emptyarray)';
    return isEmpty
      ? [{ kind: 'data', line, what: `${key} is gone: the answer is ${answer === '' ? 'empty' : answer}` }]
      : [];
  }
}

/** An RDB that was put back is of use where the server that reads it is, and stays, the master. */
export function lostRestorations({ restorations, outcomes, after }: StepRun): Finding[] {
  const line = outcomes.at(-1)?.line ?? 0;
  const masters = new Set(after.masters.values());
  const ignored = restorations.find(({ isIgnored }) => isIgnored);
  if (ignored !== undefined) {
    return [
      {
        kind: 'data',
        line,
        what: `${ignored.node} ignores the dump.rdb that was put back: with appendonly yes it loads its append-only file`,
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
      what: `${first!.node} is a replica: it takes the data of ${[...masters][0] ?? 'its master'}, not those that were put back`,
    },
  ];
}
