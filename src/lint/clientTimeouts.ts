/** Reads an application's Redis command timeout from its environment variables. */

import type { ComposeService } from '../input/compose/composeProject.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { child, entriesOf } from '../util/parsing/yamlTree.ts';

const REDIS_TIMEOUT_VARIABLE = /(?:REDIS|VALKEY|SENTINEL).*TIME_?OUT/i;
/**
 * Timeouts that are not command timeouts: those of locks, sessions, idle connections and the Sentinels
 * themselves.
 */
const OTHER_TIMEOUT_VARIABLE = /FAILOVER|IDLE|LOCK|SESSION|TTL|EXPIR|POOL|BLOCK|CACHE_TIMEOUT/i;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000 };

/**
 * Parses a timeout. Without a unit in the value or the name, values below 100 are seconds and values from
 * 1000 on are milliseconds; anything between is ambiguous and gives null.
 */
function parseTimeoutMs(name: string, text: string): number | null {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m)?$/.exec(text.trim()) ?? [];
  if (amount === undefined) return null;
  const value = Number(amount);
  if (unit !== '') return value * UNIT_MS[unit]!;
  if (/_MS$|MILLI/i.test(name) || value >= 1000) return value;
  return /_SEC(?:ONDS|S)?$/i.test(name) || value < 100 ? 1000 * value : null;
}

/** Returns the longest command timeout that a service's variables set. Null if there is none. */
export function findClientTimeout({
  environment,
  yaml,
  at,
}: ComposeService): { readonly ms: number; readonly at: Position } | null {
  const declared = new Map(entriesOf(child(yaml, 'environment')));
  const all = [...environment].flatMap(([name, text]) => {
    const ms =
      REDIS_TIMEOUT_VARIABLE.test(name) && !OTHER_TIMEOUT_VARIABLE.test(name)
        ? parseTimeoutMs(name, text)
        : null;
    return ms === null ? [] : [{ ms, at: declared.get(name)?.keyAt ?? child(yaml, 'env_file')?.at ?? at }];
  });
  return all.sort((a, b) => b.ms - a.ms)[0] ?? null;
}
