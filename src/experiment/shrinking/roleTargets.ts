/** Rewrites faults so that they name the role that their nodes have in this run. */

import { isEndedByStart } from '../../domain/scenario/actionTable.ts';
import {
  actionDurationUs,
  type Role,
  type Target,
  type TimelineEntry,
} from '../../domain/scenario/scenario.ts';
import { resolveTarget } from '../../simulation/run/nodeRoles.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import type { ArbitraryRun } from '../arbitraries/printableRun.ts';
import { timelineOf, withTimeline } from './failingRun.ts';
import {
  endingActionOf,
  isRepairEntry,
  namesOf,
  type TimelineEntries,
  withLength,
  withTargets,
} from './timelineEdits.ts';

/** A node that has two roles gets the first. */
const ROLES_BY_PREFERENCE: readonly Role[] = ['@master', '@selected', '@replicas', '@sentinels', '@leader'];

type NodesByRole = ReadonlyMap<Role, readonly string[]>;

/** The roles just before each entry. The entries must not wait for events. */
function rolesAtEntries({ prepared, seed }: ArbitraryRun): NodesByRole[] {
  const simulation = new Simulation(prepared, seed);
  return prepared.scenario.timeline.map(({ atUs }) => {
    if (atUs - 1 > simulation.nowUs) simulation.runTo(Math.min(atUs, simulation.endUs) - 1);
    const hasLeader = simulation.recorder.announcements.some(({ event }) => event === '+elected-leader');
    const roles = ROLES_BY_PREFERENCE.filter((role) => role !== '@leader' || hasLeader);
    return new Map(roles.map((role) => [role, resolveTarget(simulation, [role])]));
  });
}

function asRoles(target: Target, roles: NodesByRole): Target {
  let words = target;
  for (const [role, nodes] of roles)
    if (nodes.length > 0 && nodes.every((node) => words.includes(node)))
      words = [role, ...words.filter((word) => word !== role && !nodes.includes(word))];
  return words;
}

/** The role moves on during the fault, so a `start` by name becomes the `for` of the fault. */
export function withOwnEnd(
  timeline: TimelineEntries,
  index: number,
  fault: TimelineEntry,
  nodes: readonly string[],
): TimelineEntries {
  const { verb, atUs } = timeline[index]!;
  const repair = timeline
    .slice(index + 1)
    .find(
      (each) => each.verb.do === endingActionOf(fault) && nodes.every((node) => namesOf(each).includes(node)),
    );
  const canEnd = 'target' in verb && (isEndedByStart(verb.do) || 'forUs' in verb);
  const forUs = (repair?.atUs ?? atUs) - atUs;
  if (!canEnd || forUs === 0 || forUs >= (actionDurationUs(verb) ?? Infinity))
    return timeline.with(index, fault);
  const isOnlyForIt = namesOf(repair!).length === nodes.length;
  return timeline.with(index, withLength(fault, forUs)).filter((each) => each !== repair || !isOnlyForIt);
}

/** Names roles in one fault after the other, as long as `accepts` the result. Entries before time zero stay. */
export function withRoles(
  run: ArbitraryRun,
  accepts: (candidate: ArbitraryRun, current: ArbitraryRun) => boolean,
): ArbitraryRun {
  const roles = rolesAtEntries(run);
  let best = run;
  for (const [position, entry] of timelineOf(run).entries()) {
    if (entry.atUs < 0 || isRepairEntry(entry)) continue;
    const fault = withTargets(entry, (target) => asRoles(target, roles[position]!));
    const nodes = namesOf(entry).flatMap((name) => roles[position]!.get(name as Role) ?? name);
    const timeline = timelineOf(best);
    const edited = withOwnEnd(timeline, timeline.indexOf(entry), fault, nodes);
    if (!namesOf(fault).some((name) => name.startsWith('@'))) continue;
    const candidate = withTimeline(best, edited);
    if (accepts(candidate, best)) best = candidate;
  }
  return best;
}
