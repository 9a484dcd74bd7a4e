/** How long an application waits for an answer of Redis, where a variable says it. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../compose/project.ts';

const OF_ANSWERS = /(?:REDIS|VALKEY|SENTINEL).*TIME_?OUT/i;
/** Of locks, sessions and idle connections, and of the Sentinels themselves. */
const OF_OTHERS = /FAILOVER|IDLE|LOCK|SESSION|TTL|EXPIR|POOL|BLOCK|CACHE_TIMEOUT/i;

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000 };

/** Without a unit a few are seconds, and thousands milliseconds; what lies between is not clear. */
function millisecondsOf(name: string, text: string): number | null {
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m)?$/.exec(text.trim()) ?? [];
  if (amount === undefined) return null;
  const value = Number(amount);
  if (unit !== '') return value * UNITS[unit]!;
  if (/_MS$|MILLI/i.test(name) || value >= 1000) return value;
  return /_SEC(?:ONDS|S)?$/i.test(name) || value < 100 ? 1000 * value : null;
}

/** The longest; null: none is known. */
export function timeoutOf({
  environment,
  yaml,
  at,
}: ComposeService): { readonly ms: number; readonly at: Position } | null {
  const written = new Map(entriesOf(child(yaml, 'environment')));
  const all = [...environment].flatMap(([name, text]) => {
    const ms = OF_ANSWERS.test(name) && !OF_OTHERS.test(name) ? millisecondsOf(name, text) : null;
    return ms === null ? [] : [{ ms, at: written.get(name)?.keyAt ?? child(yaml, 'env_file')?.at ?? at }];
  });
  return all.sort((a, b) => b.ms - a.ms)[0] ?? null;
}
