/**
 * All individually written mutants (as opposed to Stryker's generated ones), in the order of docs/reference/protocol-rules.md.
 */

import { bookkeepingMutants } from './list/bookkeeping.ts';
import { historyMutants } from './list/history.ts';
import { networkAndClientMutants } from './list/networkAndClients.ts';
import { operatorMutants } from './list/operators.ts';
import { redisReplicationMutants } from './list/redisReplication.ts';
import { redisServerMutants } from './list/redisServer.ts';
import { redisStreamMutants } from './list/redisStream.ts';
import { sentinelElectionMutants } from './list/sentinelElections.ts';
import { sentinelFailoverMutants } from './list/sentinelFailover.ts';
import { sentinelMonitoringMutants } from './list/sentinelMonitoring.ts';
import { sentinelRoleAndStateMutants } from './list/sentinelRolesAndState.ts';
import { sentinelTimerAndLinkMutants } from './list/sentinelTimersAndLinks.ts';
import type { Mutant } from './mutant.ts';

export const MUTANTS: readonly Mutant[] = [
  ...sentinelTimerAndLinkMutants,
  ...sentinelMonitoringMutants,
  ...sentinelElectionMutants,
  ...sentinelFailoverMutants,
  ...sentinelRoleAndStateMutants,
  ...redisReplicationMutants,
  ...redisStreamMutants,
  ...redisServerMutants,
  ...networkAndClientMutants,
  ...bookkeepingMutants,
  ...historyMutants,
  ...operatorMutants,
];
