import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const priorityZero: SimulatedRule = {
  id: 'priority-zero',
  severity: 'error',
  when: 'Every replica has replica-priority 0, which forbids to promote it.',
  costs: 'The master dies, and nobody takes over.',
  fix: 'Another number for at least one of them.',
  source: 'sentinelSelectSlave; S-SELECT-1',
  find: ({ groups }) =>
    groups
      .filter(
        ({ replicas }) =>
          replicas.length > 0 && replicas.every(({ node }) => node.config.replicaPriority === 0),
      )
      .map((group) => ({
        at: directivePosition(group.replicas[0]!, 'replica-priority'),
        message: `replica-priority 0 forbids to promote a replica, and all of them have it: when ${nameOf(group.master)} dies, nobody takes over.`,
        fault: { outage: 'no-failover', group },
      })),
};
