/** All protocol properties, ordered by protocol phase. */

import { convergence, convergenceAlways } from './convergence.ts';
import { sameDataAtTheSameOffset } from './dataConsistency.ts';
import { forksStartTheSame, nothingBeforeItsCause, sameSeedSameRun } from './determinism.ts';
import { loneCandidate, majorityElects, switchFollowed } from './electionLiveness.ts';
import { noActionInTilt, noFailoverWithoutOdown, onePromotionAConfigEpoch } from './failoverSafety.ts';
import {
  electionWithin,
  failoverStarts,
  noEarlyTimeout,
  oneStepATick,
  promotedSoon,
  promotionWithin,
  retryDelay,
  switchWithin,
} from './failoverTiming.ts';
import { deadAreDown, odownWithin, pingsInTime, sdownWithin } from './failureDetection.ts';
import { fullDiskTakesNoWrites } from './fullDisk.ts';
import { fullSyncForAReason } from './fullResyncs.ts';
import { shutdownWaits } from './gracefulShutdown.ts';
import { lossesAreClassified, noLostWrite } from './lostWrites.ts';
import { acknowledgedWithGoodReplicas, fencedInTime, refusedForAReason } from './minReplicas.ts';
import type { Property } from './property.ts';
import { asksWhileDown, odownFollowsReports, odownNeedsQuorum, truthfulReplies } from './quorum.ts';
import { parallelSyncs } from './replicaReconfiguration.ts';
import { bestReplica } from './replicaSelection.ts';
import { inStepWithItsMaster } from './replicationOffsets.ts';
import { onlyDeliveredData, outputBufferWithinLimit, partialResyncIfCovered } from './replicationStream.ts';
import { restartRemembers } from './sentinelPersistence.ts';
import { restartKeepsTheData, restartKeepsTheRole } from './serverRestarts.ts';
import { oneWritableMaster } from './splitBrain.ts';
import { tiltForAReason, tiltLasts } from './tilt.ts';
import { electionNeedsMajority, epochsGrow, oneLeaderAnEpoch, oneVoteAnEpoch } from './voting.ts';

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
