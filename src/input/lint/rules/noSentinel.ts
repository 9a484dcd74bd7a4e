import { about, saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';

export const noSentinel: PlayedRule = {
  id: 'no-sentinel',
  severity: 'error',
  when: 'No Sentinel is among the containers that start.',
  costs: 'The master dies, and nobody takes over.',
  fix: 'Three Sentinels, on three machines.',
  source: 'Redis documentation, "High availability with Redis Sentinel"',
  find: (context) =>
    about(saidOf(context, 'no-sentinel'), { outage: 'no-failover', group: context.groups[0] }),
};
