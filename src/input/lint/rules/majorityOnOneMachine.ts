import { majority } from '../../../../models/sentinel/quorum.ts';
import { inWords, list } from '../../../util/text/numbers.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, nameOf } from '../site.ts';

export const majorityOnOneMachine: PlayedRule = {
  id: 'majority-on-one-machine',
  severity: 'warning',
  when: 'So many Sentinels are on one machine that the others have no majority without it.',
  costs: 'When that machine fails, nobody takes over.',
  mend: 'One Sentinel a machine, on three machines.',
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (site) => {
    const { watches, boxes, draft } = site;
    return watches.flatMap(({ name, watchers }) => {
      const own = watchers.map(({ sentinel }) => nameOf(sentinel));
      const machines = boxes.size > 0 ? [...boxes] : [...draft.wiring.shared];
      const isSpread = machines.some(([, nodes]) => own.some((each) => !nodes.includes(each)));
      const crowded = machines.find(
        ([, nodes]) => own.length - own.filter((each) => nodes.includes(each)).length < majority(own.length),
      );
      if (crowded === undefined || !isSpread || own.length < 3) return [];
      const [machine, nodes] = crowded;
      const there = own.filter((each) => nodes.includes(each));
      const first = watchers.find(({ sentinel }) => there.includes(nameOf(sentinel)))!;
      const message = `${list(there)} are on ${machine}: when that machine fails, the other ${inWords(own.length - there.length)} of ${own.length} Sentinels have no majority, and nobody replaces ${name}.`;
      const group = groupOf(site, first);
      const lost = [...new Set([...nodes, ...(group === undefined ? [] : [nameOf(group.master)])])];
      return [{ at: first.sentinel.node.at, message, fault: { outage: 'no-failover', group, nodes: lost } }];
    });
  },
};
