/** Adds a timeline entry that a program passes to a running simulation. */
import { withRejoin } from '../../domain/scenario/faultSyntax.ts';
import { readInjectedEntry } from '../../domain/scenario/injectedEntry.ts';
import type { Action, Target } from '../../domain/scenario/scenario.ts';
import { durationText } from '../../util/text/durations.ts';
import { formatMs } from '../../util/text/format.ts';
import { resolveTarget } from './nodeRoles.ts';
import type { Simulation } from './simulation.ts';

/**
 * The entry takes effect at its `at`, or else in the next microsecond, but not before time zero.
 * @param source The function that messages name.
 */
export function injectEntry(
  simulation: Simulation,
  value: unknown,
  source: string,
  clients: readonly string[] = simulation.cluster.scenario.clients.map(({ name }) => name),
): Action {
  const { nowUs, cluster, timeline } = simulation;
  const isNow = (value as { at?: unknown } | null)?.at === undefined;
  const names = {
    deployment: cluster.scenario.deployment,
    clients,
    ...(isNow && { resolveRoles: (target: Target) => resolveTarget(simulation, target) }),
  };
  const { atUs, verb } = readInjectedEntry(value, names, source);
  if (atUs !== 0 && atUs < nowUs)
    throw new RangeError(
      `${source}: at: ${durationText(atUs)} has passed; it counts from time zero, and it is now ${formatMs(nowUs / 1000)}. Leave it out to act now.`,
    );
  for (const entry of withRejoin({ atUs: Math.max(atUs, nowUs + 1), verb }, timeline.entries, names))
    simulation.add(entry);
  return verb;
}
