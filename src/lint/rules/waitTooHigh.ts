import { pluralize } from '../../util/text/format.ts';
import { areAllNodesKnown, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const waitTooHigh: SimulatedRule = {
  id: 'wait-too-high',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'The stated `wait` is at least the number of replicas.',
  costs: 'No write is confirmed while a server is down.',
  fix: 'Run more replicas than WAIT needs, or lower wait, which can lose more writes.',
  source: 'waitCommand',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { waitReplicas: awaited = 0, library } = context.draft.conditions ?? {};
      const left = group.replicas.length - 1;
      if (left < 0 || awaited <= left) return [];
      const isNeverMet = awaited > group.replicas.length;
      const shortage = isNeverMet
        ? `${nameOf(group.master)} has ${group.replicas.length}`
        : `the loss of a server leaves ${left}`;
      return {
        at: context.workloadPlaces?.get('wait') ?? group.master.node.at,
        // A simulated library sends no WAIT, so this cannot be why its writes stop.
        ...(library === undefined && areAllNodesKnown(context, 'redis') && { consequence: 'stops-writes' }),
        message: `WAIT ${awaited} needs ${pluralize(awaited, 'replica')}, but ${shortage}.`,
        detail: isNeverMet ? 'No write is ever confirmed.' : 'No write is confirmed while it is down.',
        fix: `Add ${pluralize(awaited - left, 'replica')}, or lower wait to ${left}, which can lose more writes.`,
        fault: { outage: 'crash', group, nodes: group.replicas.slice(0, 1).map(nameOf) },
      };
    }),
};
