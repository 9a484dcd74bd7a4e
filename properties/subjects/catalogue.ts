/** All protocol properties, ordered by protocol phase. */

import type { Property } from '../definition/property.ts';
import { settingsTakeEffect } from './commands/changedSettings.ts';
import { commandsFitTheRole } from './commands/wrongRole.ts';
import { loneCandidate, majorityElects, switchFollowed } from './election/electionLiveness.ts';
import { splitVotesAreRare } from './election/splitVotes.ts';
import { electionNeedsMajority, epochsGrow, oneLeaderAnEpoch, oneVoteAnEpoch } from './election/voting.ts';
import { forksStartTheSame, nothingBeforeItsCause, sameSeedSameRun } from './engine/determinism.ts';
import { reconfiguresEveryReplica, wrongRoleRepaired } from './failover/disobedientReplicas.ts';
import {
  noActionInTilt,
  noFailoverWithoutOdown,
  onePromotionAConfigEpoch,
} from './failover/failoverSafety.ts';
import {
  electionWithin,
  failoverStarts,
  noEarlyTimeout,
  oneStepATick,
  promotedSoon,
  promotionWithin,
  retryDelay,
  switchWithin,
} from './failover/failoverTiming.ts';
import { failoverEndsComplete, parallelSyncs } from './failover/replicaReconfiguration.ts';
import { bestReplica } from './failover/replicaSelection.ts';
import { roleChangeCompletes, roleChangeHasCause } from './failover/roleChanges.ts';
import { announcesItsMaster, knowsItsNodes } from './quorum/discovery.ts';
import { deadAreDown, odownWithin, pingsInTime, sdownWithin } from './quorum/failureDetection.ts';
import { asksWhileDown, odownFollowsReports, odownNeedsQuorum, truthfulReplies } from './quorum/quorum.ts';
import { sentinelKeepsPeriods } from './quorum/sentinelPeriods.ts';
import { tiltForAReason, tiltLasts } from './quorum/tilt.ts';
import { convergence, convergenceAlways } from './recovery/convergence.ts';
import { writesResume } from './recovery/writesResume.ts';
import { sameDataAtTheSameOffset } from './replication/dataConsistency.ts';
import { fullSyncForAReason } from './replication/fullResyncs.ts';
import { replicationKeepsPeriods } from './replication/heartbeats.ts';
import { historyIsKept } from './replication/replicationHistory.ts';
import { inStepWithItsMaster } from './replication/replicationOffsets.ts';
import {
  onlyDeliveredData,
  outputBufferWithinLimit,
  partialResyncIfCovered,
} from './replication/replicationStream.ts';
import { truthfulInfo, truthfulWait } from './replication/reportedState.ts';
import { shutdownWaits } from './restarts/gracefulShutdown.ts';
import { restartRemembers } from './restarts/sentinelPersistence.ts';
import { restartKeepsTheData, restartKeepsTheRole } from './restarts/serverRestarts.ts';
import { fullDiskTakesNoWrites } from './writes/fullDisk.ts';
import { lossesAreClassified, noLostWrite } from './writes/lostWrites.ts';
import { acknowledgedWithGoodReplicas, fencedInTime, refusedForAReason } from './writes/minReplicas.ts';
import { oneWritableMaster } from './writes/splitBrain.ts';

/** What an operator relies on. The other properties that hold check single steps of the protocols, or the simulator. */
export const guarantees: readonly Property[] = [
  writesResume,
  convergence,
  odownNeedsQuorum,
  electionNeedsMajority,
  oneLeaderAnEpoch,
  onePromotionAConfigEpoch,
  fencedInTime,
  truthfulWait,
  sameDataAtTheSameOffset,
  restartKeepsTheData,
];

export const catalogue: readonly Property[] = [
  sdownWithin,
  pingsInTime,
  sentinelKeepsPeriods,
  knowsItsNodes,
  deadAreDown,
  asksWhileDown,
  truthfulReplies,
  odownNeedsQuorum,
  odownFollowsReports,
  odownWithin,
  noActionInTilt,
  tiltForAReason,
  tiltLasts,
  noFailoverWithoutOdown,
  failoverStarts,
  retryDelay,
  oneVoteAnEpoch,
  oneLeaderAnEpoch,
  electionNeedsMajority,
  epochsGrow,
  restartRemembers,
  electionWithin,
  majorityElects,
  loneCandidate,
  splitVotesAreRare,
  oneStepATick,
  bestReplica,
  promotionWithin,
  promotedSoon,
  onePromotionAConfigEpoch,
  roleChangeHasCause,
  roleChangeCompletes,
  wrongRoleRepaired,
  announcesItsMaster,
  parallelSyncs,
  reconfiguresEveryReplica,
  failoverEndsComplete,
  switchWithin,
  switchFollowed,
  noEarlyTimeout,
  acknowledgedWithGoodReplicas,
  fencedInTime,
  refusedForAReason,
  sameDataAtTheSameOffset,
  inStepWithItsMaster,
  fullSyncForAReason,
  partialResyncIfCovered,
  outputBufferWithinLimit,
  onlyDeliveredData,
  historyIsKept,
  replicationKeepsPeriods,
  truthfulInfo,
  truthfulWait,
  commandsFitTheRole,
  settingsTakeEffect,
  restartKeepsTheRole,
  restartKeepsTheData,
  fullDiskTakesNoWrites,
  shutdownWaits,
  lossesAreClassified,
  writesResume,
  convergence,
  sameSeedSameRun,
  nothingBeforeItsCause,
  forksStartTheSame,
  noLostWrite,
  oneWritableMaster,
  convergenceAlways,
];
