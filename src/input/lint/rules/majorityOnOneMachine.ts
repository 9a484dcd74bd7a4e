import { majority } from '../../../../models/sentinel/quorum.ts';
import { formatList, spellCount } from '../../../util/text/format.ts';
import { groupOfMonitor, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const majorityOnOneMachine: SimulatedRule = {
  id: 'majority-on-one-machine',
  severity: 'warning',
  when: 'So many Sentinels are on one machine that the others have no majority without it.',
  costs: 'When that machine fails, nobody takes over.',
  fix: 'One Sentinel a machine, on three machines.',
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (context) => {
    const { monitorSets, boxes, draft } = context;
    return monitorSets.flatMap(({ name, monitors }) => {
      const sentinelNames = monitors.map(({ sentinel }) => nameOf(sentinel));
      const machines = boxes.size > 0 ? [...boxes] : [...draft.wiring.shared];
      const isSpread = machines.some(([, nodes]) => sentinelNames.some((each) => !nodes.includes(each)));
      const crowded = machines.find(
        ([, nodes]) =>
          sentinelNames.length - sentinelNames.filter((each) => nodes.includes(each)).length <
          majority(sentinelNames.length),
      );
      if (crowded === undefined || !isSpread || sentinelNames.length < 3) return [];
      const [machine, nodes] = crowded;
      const colocated = sentinelNames.filter((each) => nodes.includes(each));
      const first = monitors.find(({ sentinel }) => colocated.includes(nameOf(sentinel)))!;
      const message = `${formatList(colocated)} are on ${machine}: when that machine fails, the other ${spellCount(sentinelNames.length - colocated.length)} of ${sentinelNames.length} Sentinels have no majority, and nobody replaces ${name}.`;
      const group = groupOfMonitor(context, first);
      const lost = [...new Set([...nodes, ...(group === undefined ? [] : [nameOf(group.master)])])];
      return [{ at: first.sentinel.node.at, message, fault: { outage: 'no-failover', group, nodes: lost } }];
    });
  },
};
