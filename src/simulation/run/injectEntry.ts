/** Adds a timeline entry that a program passes to a running simulation. */

import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import { changesMembership, isActionName } from '../../domain/scenario/actionTable.ts';
import { completeEntry } from '../../domain/scenario/faultSyntax.ts';
import { FAULT_BY_WORD } from '../../domain/scenario/faultTable.ts';
import { readInjectedEntry } from '../../domain/scenario/injectedEntry.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { isRecord, warnIfMeantAsSeconds } from '../../util/parsing/options.ts';
import { durationText } from '../../util/text/durations.ts';
import { formatList, formatMs } from '../../util/text/format.ts';
import { isPresent, resolveTarget } from './nodeRoles.ts';
import type { Simulation } from './simulation.ts';

const TWO_SIDED_FAULTS: readonly unknown[] = ['partition', 'link-down', 'packet-loss'];

/** A property test may draw zero nodes. */
export function hasNoTargets(entry: unknown): boolean {
  if (!isRecord(entry)) return false;
  const isEmpty = (value: unknown) => Array.isArray(value) && value.length === 0;
  const [name = '', ...others] = Object.keys(entry).filter((key) => !['at', 'for', 'from'].includes(key));
  if (others.length > 0 || name === 'redis-cli' || !(isActionName(name) || FAULT_BY_WORD.has(name)))
    return false;
  const value = entry[name];
  return (
    (name !== 'command' && isEmpty(value)) ||
    (TWO_SIDED_FAULTS.includes(FAULT_BY_WORD.get(name)?.name) && isEmpty(entry.from)) ||
    (Array.isArray(value) && value.some(isEmpty))
  );
}

function absentWith({ prepared: { scenario } }: Simulation, entry: TimelineEntry): string[] {
  return absentAtStart({
    ...scenario,
    timeline: [...scenario.timeline, entry].sort((a, b) => a.atUs - b.atUs),
  });
}

/** A replay would start without these nodes, so they must not have run. */
function assertWereAbsent(simulation: Simulation, entry: TimelineEntry, source: string): void {
  const running = absentWith(simulation, entry).filter(
    (node) =>
      isPresent(simulation.cluster, node) && !absentAtStart(simulation.prepared.scenario).includes(node),
  );
  if (running.length > 0)
    throw new RangeError(
      `${source}: the run has started with ${formatList(running)}. Inject remove-node first, or, with defineCluster, inject add-node with at before the run advances.`,
    );
}

/**
 * The entry takes effect at its `at`, or else in the next microsecond, but not before time zero.
 * Returns null for an empty list of targets, which does nothing.
 * @param source The function that messages name.
 * @param restart Replaces a simulation that is still at time zero by one that has started without these nodes.
 */
export function injectEntry(
  simulation: Simulation,
  value: unknown,
  source: string,
  clients: readonly string[] = simulation.cluster.scenario.clients.map(({ name }) => name),
  restart?: (absent: readonly string[]) => Simulation,
): Action | null {
  if (hasNoTargets(value)) return null;
  if (isRecord(value)) warnIfMeantAsSeconds(value.for, `${source}: for`);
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
  const own = { atUs: Math.max(atUs, nowUs + 1), verb };
  const current =
    restart && nowUs === 0 && changesMembership(verb.do) ? restart(absentWith(simulation, own)) : simulation;
  if (verb.do === 'add-node') assertWereAbsent(current, own, source);
  for (const entry of completeEntry(own, timeline.entries, names)) current.add(entry);
  return verb;
}
