/** All protocol properties, ordered by protocol phase. */

import type { Property } from '../definition/property.ts';
import { loneCandidate, majorityElects, switchFollowed } from './election/electionLiveness.ts';
import { electionNeedsMajority, epochsGrow, oneLeaderAnEpoch, oneVoteAnEpoch } from './election/voting.ts';
import { forksStartTheSame, nothingBeforeItsCause, sameSeedSameRun } from './engine/determinism.ts';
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
import { parallelSyncs } from './failover/replicaReconfiguration.ts';
import { bestReplica } from './failover/replicaSelection.ts';
import { deadAreDown, odownWithin, pingsInTime, sdownWithin } from './quorum/failureDetection.ts';
import { asksWhileDown, odownFollowsReports, odownNeedsQuorum, truthfulReplies } from './quorum/quorum.ts';
import { tiltForAReason, tiltLasts } from './quorum/tilt.ts';
import { convergence, convergenceAlways } from './recovery/convergence.ts';
import { sameDataAtTheSameOffset } from './replication/dataConsistency.ts';
import { fullSyncForAReason } from './replication/fullResyncs.ts';
import { inStepWithItsMaster } from './replication/replicationOffsets.ts';
import {
  onlyDeliveredData,
  outputBufferWithinLimit,
  partialResyncIfCovered,
} from './replication/replicationStream.ts';
import { shutdownWaits } from './restarts/gracefulShutdown.ts';
import { restartRemembers } from './restarts/sentinelPersistence.ts';
import { restartKeepsTheData, restartKeepsTheRole } from './restarts/serverRestarts.ts';
import { fullDiskTakesNoWrites } from './writes/fullDisk.ts';
import { lossesAreClassified, noLostWrite } from './writes/lostWrites.ts';
import { acknowledgedWithGoodReplicas, fencedInTime, refusedForAReason } from './writes/minReplicas.ts';
import { oneWritableMaster } from './writes/splitBrain.ts';

export const catalogue: readonly Property[] = [
  sdownWithin,
  pingsInTime,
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
  oneStepATick,
  bestReplica,
  promotionWithin,
  promotedSoon,
  onePromotionAConfigEpoch,
  parallelSyncs,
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
  restartKeepsTheRole,
  restartKeepsTheData,
  fullDiskTakesNoWrites,
  shutdownWaits,
  lossesAreClassified,
  convergence,
  sameSeedSameRun,
  nothingBeforeItsCause,
  forksStartTheSame,
  noLostWrite,
  oneWritableMaster,
  convergenceAlways,
];
