/** Checks that a Redis can hold the queue, because BullMQ would retry a refused command for ever. */

import type { Redis } from 'ioredis';
import { connectionErrorText } from '../../../domain/secrets/connectionError.ts';

/** The ACL rules that the queue's user needs. `+client|list` is optional. */
const ACL_RULES = '~bull:sentinelsim-* +@all -@admin -@dangerous +info +client|list';

/** Whether the server always refuses a command: by an ACL rule, or because it is renamed or disabled. */
export const isRefusal = ({ message }: Error) =>
  /NOPERM|unknown (sub)?command|can't (run|access)|ACL failure/i.test(message);

export const isLoginFailure = ({ message }: Error) => /^(WRONGPASS|NOAUTH)/.test(message);

/** The server's error, with a fix if its cause is known. */
export function withFix(error: Error): string {
  const message = connectionErrorText(error);
  if (isLoginFailure(error))
    return `${message}\nFix: put a valid login in the address: redis://user:password@host`;
  if (isRefusal(error)) return `${message}\nFix: give the queue's user these ACL rules: ${ACL_RULES}`;
  return message;
}

/** Tries one command of each kind that BullMQ sends, on a key of the queue that never exists. */
async function tryCommands(client: Redis, queueName: string): Promise<void> {
  const key = `bull:${queueName}:probe`;
  const script =
    "for _, name in ipairs({'DEL', 'HLEN', 'RPOP', 'ZCARD', 'SCARD', 'GET'}) do redis.call(name, KEYS[1]) end";
  await client.eval(script, 1, key);
  await client.xread('BLOCK', 1, 'STREAMS', key, '$');
}

/**
 * @param log gets a warning if the server may evict jobs
 * @throws the server's error if it refuses a command that the queue needs
 */
export async function checkRequirements(
  client: Redis,
  queueName: string,
  log: (text: string) => void,
): Promise<void> {
  const info = await client.info('memory');
  await tryCommands(client, queueName);
  const [, policy = 'noeviction'] = /^maxmemory_policy:(\S+)/m.exec(info) ?? [];
  if (policy === 'noeviction') return;
  log(`maxmemory-policy is ${policy}, so a full Redis may evict the queue's keys. Fix: use noeviction.`);
}
