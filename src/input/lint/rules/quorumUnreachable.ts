import { spellCount } from '../../../util/text/format.ts';
import {
  areAllNodesKnown,
  groupOfMonitor,
  type LintContext,
  type Monitor,
  type MonitorSet,
  nameOf,
} from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

/** Groups Sentinels by the master that they actually monitor: they may use one name for different masters. */
function splitByMaster(context: LintContext, { monitors }: MonitorSet): readonly (readonly Monitor[])[] {
  const groups = new Set(monitors.flatMap((monitor) => groupOfMonitor(context, monitor) ?? []));
  if (groups.size < 2) return [monitors];
  return [...groups].map((group) => monitors.filter((monitor) => group.monitors.includes(monitor)));
}

function hitOf(
  context: LintContext,
  { name, monitors }: MonitorSet,
  peers: readonly Monitor[],
): SimulatedHit | null {
  const [offender, ...others] = peers.filter(({ master }) => master.quorum > peers.length);
  if (offender === undefined) return null;
  const group = groupOfMonitor(context, offender);
  const isAll = others.length + 1 === peers.length;
  const isOneOfSeveral = peers.length < monitors.length && group !== undefined;
  const masterName = isOneOfSeveral ? nameOf(group.master) : name;
  const countText = `${spellCount(peers.length)} ${peers.length === 1 ? 'Sentinel watches' : 'Sentinels watch'} ${masterName}`;
  const mismatchNote = isOneOfSeveral ? `, and the others mean another server by ${name}` : '';
  const effect = isAll
    ? 'when the master dies, nobody takes over'
    : `${nameOf(offender.sentinel)} never starts a failover`;
  return {
    at: offender.at,
    severity: isAll ? 'error' : 'warning',
    message: `Quorum ${offender.master.quorum} is out of reach, as ${countText}${mismatchNote}: ${effect}.`,
    fault: { outage: 'no-failover', group },
  };
}

export const quorumUnreachable: SimulatedRule = {
  id: 'quorum-unreachable',
  severity: 'error',
  when: 'The quorum is greater than the number of Sentinels that watch the master.',
  costs: 'The master dies, one Sentinel after the other sees it, and nothing follows.',
  fix: 'Three Sentinels and quorum 2.',
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (context) =>
    !areAllNodesKnown(context, 'sentinel')
      ? []
      : context.monitorSets.flatMap((monitorSet) =>
          splitByMaster(context, monitorSet).flatMap((peers) => hitOf(context, monitorSet, peers) ?? []),
        ),
};
