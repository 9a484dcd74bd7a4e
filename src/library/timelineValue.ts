/** Lets `inject` take all that `--fault` does: its text, and its kinds as keys. */

import { pick } from 'es-toolkit';
import { isActionName } from '../domain/scenario/actionTable.ts';
import { FAULT_BY_WORD, isFaultName } from '../domain/scenario/faultTable.ts';
import { readFault } from '../load/faultText/readFault.ts';
import { hasNoTargets } from '../simulation/run/injectEntry.ts';
import type { Simulation } from '../simulation/run/simulation.ts';
import { isRecord } from '../util/parsing/options.ts';

const isOnlyWord = (key: string): boolean =>
  FAULT_BY_WORD.has(key) && !isActionName(key) && !isFaultName(key);

/** Null unless the entry has such a kind, such as `packet-loss`, and otherwise only the keys of any fault. */
function textOf({ at: _, for: __, from, ...named }: Record<string, unknown>): string | null {
  const [kind = '', ...others] = Object.keys(named);
  if (!isOnlyWord(kind) || others.length > 0) return null;
  const target = named[kind];
  const sides: unknown[] = Array.isArray(target) && target.some(Array.isArray) ? [...target] : [target];
  if (from !== undefined) sides.push(from);
  return `${kind} ${sides.map(String).join(' from ')}`;
}

/**
 * The entry in the notation of scenario files. Any other value stays as it is.
 * @throws InputError if a text is no fault.
 */
export function timelineValueOf(
  { cluster: { scenario } }: Simulation,
  given: unknown,
  source: string,
  clients: readonly string[] = scenario.clients.map(({ name }) => name),
): unknown {
  const context = { names: { deployment: scenario.deployment, clients }, source, initialRolesUntilUs: -1 };
  if (typeof given === 'string') return readFault(given, context);
  if (!isRecord(given) || hasNoTargets(given)) return given;
  const text = textOf(given);
  return text === null ? given : { ...readFault(text, context), ...pick(given, ['at', 'for']) };
}
