import { priorityZero as priorityZeroCause } from '../../domain/causes/sentinelCauses.ts';
import { directivePosition, nameOf, serversOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

export const priorityZero: SimulatedRule = {
  id: 'priority-zero',
  severity: 'error',
  when: 'Fewer than two servers have a replica-priority above 0.',
  costs: 'No replica can be promoted, now or after one failover.',
  cause: priorityZeroCause,
  source: 'sentinelSelectSlave; S-SELECT-1',
  find: ({ groups }) =>
    groups.flatMap((group): SimulatedHit[] => {
      const { master, replicas } = group;
      const [only = master, ...others] = serversOf(group).filter(
        ({ node }) => node.config.replicaPriority > 0,
      );
      if (replicas.length === 0 || others.length > 0) return [];
      if (only !== master) {
        const message = `Once ${nameOf(only)} is promoted, no further failover is possible, because every other server has replica-priority 0.`;
        return [{ at: directivePosition(master, 'replica-priority'), message, fault: null }];
      }
      return [
        {
          at: directivePosition(replicas[0]!, 'replica-priority'),
          message: `Every replica of ${nameOf(master)} has replica-priority 0 and cannot be promoted.`,
          detail: 'No failover is possible.',
          fault: { outage: 'no-failover', group },
        },
      ];
    }),
};
