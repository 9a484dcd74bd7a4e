import { pluralize } from '../../../util/text/format.ts';
import { areAllNodesKnown, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const waitTooHigh: SimulatedRule = {
  id: 'wait-too-high',
  severity: 'warning',
  when: 'The stated `wait` is at least the number of replicas.',
  costs: 'No write is confirmed while a server is down.',
  fix: 'Run more replicas than WAIT needs, or lower wait, which can lose more writes.',
  source: 'waitCommand',
  find: (context) =>
    context.groups.flatMap((group) => {
      const awaited = context.draft.conditions?.waitReplicas ?? 0;
      const left = group.replicas.length - 1;
      if (left < 0 || awaited <= left) return [];
      return {
        at: group.master.node.at,
        ...(areAllNodesKnown(context, 'redis') && { consequence: 'stops-writes' }),
        message: `WAIT ${awaited} needs ${pluralize(awaited, 'replica')}, but the loss of a server leaves ${left}. No write is confirmed while it is down.`,
        fix: `Add ${pluralize(awaited - left, 'replica')}, or lower wait to ${left}, which can lose more writes.`,
        fault: { outage: 'crash', group, nodes: group.replicas.slice(0, 1).map(nameOf) },
      };
    }),
};
