import { nodesOnSameMachine } from '../../../domain/deployment/addressResolution.ts';
import { groupOfMonitor, type LintContext, type Monitor, nameOf } from '../lintContext.ts';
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
  when: 'Quorum 1 with several Sentinels.',
  costs: 'One Sentinel that cannot reach a healthy master is enough to have it replaced.',
  fix: 'Quorum 2.',
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (context) =>
    context.monitorSets.flatMap(({ name, monitors }) => {
      const all = monitors.filter(({ master }) => master.quorum === 1);
      const offender = all.find((monitor) => isOnOtherMachine(context, monitor)) ?? all[0];
      if (offender === undefined || monitors.length < 2) return [];
      const message = `Quorum 1: a single Sentinel with a bad connection has ${name} replaced, healthy or not, if most of the others give it their votes.`;
      return [
        {
          at: offender.at,
          message,
          fault: {
            outage: 'one-blind',
            group: groupOfMonitor(context, offender),
            nodes: [nameOf(offender.sentinel)],
          },
        },
      ];
    }),
};
