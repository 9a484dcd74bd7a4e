import { nodesOnSameMachine } from '../../domain/deployment/addressResolution.ts';
import { quorumFix } from '../advice.ts';
import {
  groupOfMonitor,
  type LintContext,
  type Monitor,
  nameOf,
  sentinelOptionPosition,
} from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

/** Whether a Sentinel runs on another machine than the master, so that a partition can separate them. */
function isOnOtherMachine(context: LintContext, monitor: Monitor): boolean {
  const master = groupOfMonitor(context, monitor)?.master;
  return (
    master !== undefined &&
    !nodesOnSameMachine(nameOf(master), context.draft.wiring).includes(nameOf(monitor.sentinel))
  );
}

export const quorumOne: SimulatedRule = {
  id: 'quorum-one',
  severity: 'warning',
  when: 'The quorum is 1, with several Sentinels.',
  costs: 'One partitioned Sentinel can cause a false failover.',
  fix: 'Set the quorum to a majority of the Sentinels.',
  repairs: ['majority-quorum'],
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (context) =>
    context.monitorSets.flatMap(({ name, monitors }) => {
      const all = monitors.filter(({ master }) => master.quorum === 1);
      const offender = all.find((monitor) => isOnOtherMachine(context, monitor)) ?? all[0];
      if (offender === undefined || monitors.length < 2) return [];
      const message = `With quorum 1, a single Sentinel that cannot reach ${name} starts a failover, even if the master is healthy.`;
      const detail = `It still needs the votes of a majority.`;
      return [
        {
          at: sentinelOptionPosition(offender, 'quorum'),
          message,
          detail,
          ...quorumFix(context, offender, monitors),
          fault: {
            outage: 'one-sentinel-partitioned',
            group: groupOfMonitor(context, offender),
            nodes: [nameOf(offender.sentinel)],
          },
        },
      ];
    }),
};
