import { majority } from '../../../../models/sentinel/quorum.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, isWhole, nameOf, type Watcher } from '../site.ts';

export const quorumNeedsAll: PlayedRule = {
  id: 'quorum-needs-all',
  severity: 'warning',
  when: 'No Sentinel may be missing: the quorum, or the majority that elects a leader, is all of them.',
  costs: 'With one Sentinel down there is no failover any more.',
  mend: 'Three Sentinels and quorum 2.',
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (site) =>
    !isWhole(site, 'sentinel')
      ? []
      : site.watches.flatMap(({ name, watchers }) => {
          const { length } = watchers;
          const isNeeded = ({ master }: Watcher) => Math.max(master.quorum, majority(length)) === length;
          if (length < 2 || !watchers.every(isNeeded)) return [];
          const [needy] = watchers;
          const group = groupOf(site, needy);
          const why =
            majority(length) === length
              ? `A leader needs the votes of ${length} of the ${length} Sentinels`
              : `Quorum ${needy.master.quorum} asks for all ${length} Sentinels`;
          return [
            {
              at: needy.at,
              message: `${why} of ${name}: with one of them down nobody takes over.`,
              fault: {
                outage: 'no-failover',
                group,
                nodes: [nameOf(needy.sentinel), ...(group === undefined ? [] : [nameOf(group.master)])],
              },
            },
          ];
        }),
};
