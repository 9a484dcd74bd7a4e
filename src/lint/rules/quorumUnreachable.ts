import { tooFewSentinels } from '../../domain/causes/sentinelCauses.ts';
import { spellCount } from '../../util/text/format.ts';
import { quorumFix } from '../advice.ts';
import {
  areAllNodesKnown,
  groupOfMonitor,
  type LintContext,
  type MonitorSet,
  nameOf,
  namesSeveralMasters,
  sentinelOptionPosition,
} from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { lacksVotes } from '../writeObstacles.ts';

function hitOf(context: LintContext, { name, monitors: peers }: MonitorSet): SimulatedHit | null {
  const [offender, ...others] = peers.filter(({ master }) => master.quorum > peers.length);
  if (offender === undefined) return null;
  const group = groupOfMonitor(context, offender);
  const isAll = others.length + 1 === peers.length;
  const isOneOfSeveral = namesSeveralMasters(context, name) && group !== undefined;
  const masterName = isOneOfSeveral ? nameOf(group.master) : name;
  const countText = `only ${spellCount(peers.length)} ${peers.length === 1 ? 'Sentinel monitors' : 'Sentinels monitor'} ${masterName}`;
  const mismatchNote = isOneOfSeveral ? ` (the others use the name ${name} for another server)` : '';
  const effect = isAll ? 'No failover is possible' : `${nameOf(offender.sentinel)} never starts a failover`;
  return {
    at: sentinelOptionPosition(offender, 'quorum'),
    consequence: isAll ? 'stops-writes' : { explains: lacksVotes },
    message: `The quorum is ${offender.master.quorum}, but ${countText}${mismatchNote}.`,
    detail: `${effect}.`,
    ...quorumFix(context, offender, peers),
    fault: { outage: 'no-failover', group },
  };
}

export const quorumUnreachable: SimulatedRule = {
  id: 'quorum-unreachable',
  severity: 'warning',
  when: 'The quorum exceeds the number of Sentinels.',
  costs: 'No failover is possible.',
  cause: tooFewSentinels,
  repairs: ['majority-quorum'],
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (context) =>
    !areAllNodesKnown(context, 'sentinel')
      ? []
      : context.monitorSets.flatMap((monitorSet) => hitOf(context, monitorSet) ?? []),
};
