import { attachFault, hitsFromDiagnostics } from '../hits.ts';
import type { SimulatedRule } from '../rule.ts';

export const noSentinel: SimulatedRule = {
  id: 'no-sentinel',
  severity: 'error',
  when: 'No Sentinel is among the containers that start.',
  costs: 'The master dies, and nobody takes over.',
  fix: 'Three Sentinels, on three machines.',
  source: 'Redis documentation, "High availability with Redis Sentinel"',
  find: (context) =>
    attachFault(hitsFromDiagnostics(context, 'no-sentinel'), {
      outage: 'no-failover',
      group: context.groups[0],
    }),
};
