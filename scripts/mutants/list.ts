/**
 * All individually written mutants (as opposed to Stryker's generated ones), in the order of docs/rules.md.
 */
import { sentinelRoleAndStateMutants } from './list/aftermath.ts';
import { sentinelTimerAndLinkMutants } from './list/clocksAndLinks.ts';
import { sentinelElectionMutants } from './list/elections.ts';
import { sentinelFailoverMutants } from './list/failovers.ts';
import { sentinelMonitoringMutants } from './list/knowledge.ts';
import { redisReplicationMutants } from './list/replication.ts';
import { redisServerMutants } from './list/serving.ts';
import { networkAndClientMutants } from './list/surroundings.ts';
import type { Mutant } from './mutant.ts';

export const MUTANTS: readonly Mutant[] = [
  ...sentinelTimerAndLinkMutants,
  ...sentinelMonitoringMutants,
  ...sentinelElectionMutants,
  ...sentinelFailoverMutants,
  ...sentinelRoleAndStateMutants,
  ...redisReplicationMutants,
  ...redisServerMutants,
  ...networkAndClientMutants,
];
