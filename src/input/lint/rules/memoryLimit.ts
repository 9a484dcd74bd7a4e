import { findOomKillRisk, findSmallerReplica, findUnsafeEviction } from '../memoryLimits.ts';
import type { SimulatedRule } from '../rule.ts';

export const memoryLimit: SimulatedRule = {
  id: 'memory-limit',
  severity: 'warning',
  when: 'A container has a limit for its memory, and Redis none, or one that is too near to it; replicas have less than the master; or keys are evicted that must stay.',
  costs: 'The kernel kills Redis, on all nodes at the same size; or keys vanish.',
  fix: 'maxmemory at half to two thirds of the limit, the same on all nodes, and noeviction where data must stay.',
  source: 'performEvictions; R-LOSS-18',
  find: (context) =>
    context.groups.flatMap((group) => [
      ...findUnsafeEviction(group),
      ...findOomKillRisk(context, group),
      ...findSmallerReplica(group),
    ]),
};
