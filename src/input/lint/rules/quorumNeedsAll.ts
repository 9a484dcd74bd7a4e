import { majority } from '../../../../models/sentinel/quorum.ts';
import { areAllNodesKnown, groupOfMonitor, type Monitor, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const quorumNeedsAll: SimulatedRule = {
  id: 'quorum-needs-all',
  severity: 'warning',
  when: 'No Sentinel may be missing: the quorum, or the majority that elects a leader, is all of them.',
  costs: 'With one Sentinel down there is no failover any more.',
  fix: 'Three Sentinels and quorum 2.',
  source: 'sentinelGetLeader; S-ELECT-2',
  find: (context) =>
    !areAllNodesKnown(context, 'sentinel')
      ? []
      : context.monitorSets.flatMap(({ name, monitors }) => {
          const { length } = monitors;
          const needsAll = ({ master }: Monitor) => Math.max(master.quorum, majority(length)) === length;
          if (length < 2 || !monitors.every(needsAll)) return [];
          const [first] = monitors;
          const group = groupOfMonitor(context, first);
          const why =
            majority(length) === length
              ? `A leader needs the votes of ${length} of the ${length} Sentinels`
              : `Quorum ${first.master.quorum} asks for all ${length} Sentinels`;
          return [
            {
              at: first.at,
              message: `${why} of ${name}: with one of them down nobody takes over.`,
              fault: {
                outage: 'no-failover',
                group,
                nodes: [nameOf(first.sentinel), ...(group === undefined ? [] : [nameOf(group.master)])],
              },
            },
          ];
        }),
};
