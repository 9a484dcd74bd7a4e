/** All protocol properties, ordered by protocol phase. */
import { convergence, convergenceAlways } from './convergence.ts';
import { sameDataAtTheSameOffset } from './dataConsistency.ts';
import { forksStartTheSame, nothingBeforeItsCause, sameSeedSameRun } from './determinism.ts';
import { loneCandidate, switchFollowed } from './electionLiveness.ts';
import {
  noActionInTilt,
  noFailoverWithoutOdown,
  odownNeedsQuorum,
  onePromotionAConfigEpoch,
} from './failoverSafety.ts';
import {
  electionWithin,
  oneStepATick,
  promotedSoon,
  promotionWithin,
  retryDelay,
  switchWithin,
} from './failoverTiming.ts';
import { deadAreDown, odownWithin, sdownWithin } from './failureDetection.ts';
import { fullDiskTakesNoWrites } from './fullDisk.ts';
import { fullSyncForAReason } from './fullResyncs.ts';
import { shutdownWaits } from './gracefulShutdown.ts';
import { lossesAreClassified, noLostWrite } from './lostWrites.ts';
import type { Property } from './property.ts';
import { parallelSyncs } from './replicaReconfiguration.ts';
import { bestReplica } from './replicaSelection.ts';
import { inStepWithItsMaster } from './replicationOffsets.ts';
import { restartRemembers } from './sentinelPersistence.ts';
import { restartKeepsTheData, restartKeepsTheRole } from './serverRestarts.ts';
import { tiltForAReason, tiltLasts } from './tilt.ts';
import { electionNeedsMajority, epochsGrow, oneLeaderAnEpoch, oneVoteAnEpoch } from './voting.ts';
import { acknowledgedWithGoodReplicas, fencedInTime, oneWritableMaster } from './writeAcceptance.ts';
import { refusedForAReason } from './writeRefusals.ts';

export const catalogue: readonly Property[] = [
  sdownWithin,
  deadAreDown,
  odownNeedsQuorum,
  odownWithin,
  noActionInTilt,
  tiltForAReason,
  tiltLasts,
  noFailoverWithoutOdown,
  retryDelay,
  oneVoteAnEpoch,
  oneLeaderAnEpoch,
  electionNeedsMajority,
  epochsGrow,
  restartRemembers,
  electionWithin,
  loneCandidate,
  oneStepATick,
  bestReplica,
  promotionWithin,
  promotedSoon,
  onePromotionAConfigEpoch,
  parallelSyncs,
  switchWithin,
  switchFollowed,
  acknowledgedWithGoodReplicas,
  fencedInTime,
  refusedForAReason,
  sameDataAtTheSameOffset,
  inStepWithItsMaster,
  fullSyncForAReason,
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
