import { majority } from '../../../models/sentinel/quorum.ts';
import { majorityLost } from '../../domain/causes/sentinelCauses.ts';
import { MIN_SENTINELS, sentinelPlacementAdvice } from '../../domain/deployment/placementAdvice.ts';
import { formatList } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { deploymentOf, groupOfMonitor, nameOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { type FailureUnit, lacksVotes, sitesAndHostsOf } from '../writeObstacles.ts';

export const majorityOnOneMachine: SimulatedRule = {
  id: 'majority-on-one-machine',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'Without one host or site, the remaining Sentinels lack the quorum or a majority.',
  costs: 'No failover happens while that host or site is down.',
  fix: 'Spread the Sentinels evenly over at least three hosts or sites.',
  leadsTo: majorityLost,
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (context) => {
    const units = sitesAndHostsOf(context);
    return context.monitorSets.flatMap(({ name, monitors }): SimulatedHit[] => {
      const sentinels = monitors.map(({ sentinel }) => nameOf(sentinel));
      const { length } = sentinels;
      const quorum = Math.min(...monitors.map(({ master }) => master.quorum));
      // Other rules report a quorum that needs every Sentinel.
      const needed = Math.max(majority(length), quorum < length ? quorum : 0);
      const sentinelsIn = ({ nodes }: FailureUnit) => sentinels.filter((each) => nodes.includes(each));
      const crowded = units.filter((unit) => length - sentinelsIn(unit).length < needed);
      const group = groupOfMonitor(context, monitors[0]);
      const master = group === undefined ? [] : [nameOf(group.master)];
      const unit = crowded.find(({ nodes }) => master.some((each) => nodes.includes(each))) ?? crowded[0];
      if (unit === undefined || length < MIN_SENTINELS) return [];
      const inside = sentinelsIn(unit);
      const left = length - inside.length;
      const shortfall = left < majority(length) ? 'not a majority' : `below the quorum of ${quorum}`;
      return [
        {
          at: monitors[sentinels.indexOf(inside[0]!)]!.sentinel.node.at,
          message: `If the ${unit.kind} ${unit.name} goes down with ${formatList(inside)}, ${name} cannot fail over${unit.condition ?? ''}.`,
          detail: `That leaves ${left} of ${length} Sentinels, which is ${shortfall}.`,
          fix: sentinelPlacementAdvice(deploymentOf(context), { sentinels, quorum })!,
          advice: adviseValue('quorum', quorum, Math.min(quorum, majority(length))),
          consequence: {
            explains: (obstacle) =>
              lacksVotes(obstacle) && crowded.some((each) => each.name === obstacle.lost.name),
          },
          fault: { outage: 'no-failover', group, nodes: [...new Set([...unit.nodes, ...master])] },
        },
      ];
    });
  },
};
