import { findMissingMaxmemory, findSmallerReplica, findUnsafeEviction } from '../memoryLimits.ts';
import type { SimulatedRule } from '../rule.ts';
import { shortageHits } from '../shortageHits.ts';

export const memoryLimit: SimulatedRule = {
  id: 'memory-limit',
  severity: 'warning',
  when: 'A server outgrows maxmemory or its container, or maxmemory is lower on a replica or evicts durable keys.',
  costs: 'OOM kills, refused writes or evicted keys.',
  fix: 'Set the same maxmemory everywhere, at about 60% of the limit. Use noeviction for durable data.',
  source: 'performEvictions; R-LOSS-18',
  find: (context) =>
    context.groups.flatMap((group) => {
      const shortages = shortageHits(context, group, 'memory-limit');
      return [
        ...shortages,
        ...findUnsafeEviction(group),
        ...(shortages.length === 0 ? findMissingMaxmemory(context, group) : []),
        ...findSmallerReplica(group),
      ];
    }),
};
