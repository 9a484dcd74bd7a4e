/** The rules that read only the files, the most harmful first. Findings of equal severity and cost are reported in this order. */

import type { LintRule } from './rule.ts';
import { aclTooWide } from './rules/aclTooWide.ts';
import { addressNotFixed } from './rules/addressNotFixed.ts';
import { announcedHostnameRejected } from './rules/announcedHostnameRejected.ts';
import { backlogSmall } from './rules/backlogSmall.ts';
import { badDirective } from './rules/badDirective.ts';
import { clientDefaults } from './rules/clientDefaults.ts';
import { clientNotFollowing } from './rules/clientNotFollowing.ts';
import { clientsOutsideDocker } from './rules/clientsOutsideDocker.ts';
import { clientTimeout } from './rules/clientTimeout.ts';
import { commandRenamed } from './rules/commandRenamed.ts';
import { dataFolderShared } from './rules/dataFolderShared.ts';
import { dataLossOnRestart } from './rules/dataLossOnRestart.ts';
import { defaultPassword } from './rules/defaultPassword.ts';
import { deprecatedDirective } from './rules/deprecatedDirective.ts';
import { diskLimit } from './rules/diskLimit.ts';
import { doesNotStart } from './rules/doesNotStart.ts';
import { downAfterTooShort } from './rules/downAfterTooShort.ts';
import { hookDoesNotFailOver, hookLosesWrites } from './rules/failoverHooks.ts';
import { failoverTimeout } from './rules/failoverTimeout.ts';
import { folderNotWritable } from './rules/folderNotWritable.ts';
import { graceTooShort } from './rules/graceTooShort.ts';
import { healthcheckWrong } from './rules/healthcheckWrong.ts';
import { hostnameNotResolved } from './rules/hostnameNotResolved.ts';
import { invalidManifest } from './rules/invalidManifest.ts';
import { invisibleCharacter } from './rules/invisibleCharacter.ts';
import { livenessBeatsFailover } from './rules/livenessBeatsFailover.ts';
import { loadTooHigh } from './rules/loadTooHigh.ts';
import { majorityOnOneMachine } from './rules/majorityOnOneMachine.ts';
import { masterNotFound } from './rules/masterNotFound.ts';
import { masterWithoutMasterauth } from './rules/masterWithoutMasterauth.ts';
import { memoryLimit } from './rules/memoryLimit.ts';
import { minReplicasMasterOnly } from './rules/minReplicasMasterOnly.ts';
import { minReplicasTooHigh } from './rules/minReplicasTooHigh.ts';
import { missingAuthPass } from './rules/missingAuthPass.ts';
import { moduleLoadedTwice } from './rules/moduleLoadedTwice.ts';
import { namesAndAddressesMixed } from './rules/namesAndAddressesMixed.ts';
import { nameVanishes } from './rules/nameVanishes.ts';
import { networkPolicyBlocks } from './rules/networkPolicyBlocks.ts';
import { noAntiAffinity } from './rules/noAntiAffinity.ts';
import { noDataVolume } from './rules/noDataVolume.ts';
import { noReplica } from './rules/noReplica.ts';
import { noRestartPolicy } from './rules/noRestartPolicy.ts';
import { noSentinel } from './rules/noSentinel.ts';
import { notChecked } from './rules/notChecked.ts';
import { noWriteFence } from './rules/noWriteFence.ts';
import { oldReportsCount } from './rules/oldReportsCount.ts';
import { oneMachine } from './rules/oneMachine.ts';
import { openToNetwork } from './rules/openToNetwork.ts';
import { passwordsDiffer } from './rules/passwordsDiffer.ts';
import { podAppointsItself } from './rules/podAppointsItself.ts';
import { portsPublished } from './rules/portsPublished.ts';
import { priorityZero } from './rules/priorityZero.ts';
import { publishedPortMismatch } from './rules/publishedPortMismatch.ts';
import { quorumNeedsAll } from './rules/quorumNeedsAll.ts';
import { quorumOne } from './rules/quorumOne.ts';
import { quorumUnreachable } from './rules/quorumUnreachable.ts';
import { rdbFormatTooNew } from './rules/rdbFormatTooNew.ts';
import { replicaListedTwice } from './rules/replicaListedTwice.ts';
import { replicaMonitored } from './rules/replicaMonitored.ts';
import { replicasOnOneMachine } from './rules/replicasOnOneMachine.ts';
import { replicaUnusable } from './rules/replicaUnusable.ts';
import { rolesNotKept } from './rules/rolesNotKept.ts';
import { rolesOutdated } from './rules/rolesOutdated.ts';
import { rollingUpdateTooFast } from './rules/rollingUpdateTooFast.ts';
import { savedAddresses } from './rules/savedAddresses.ts';
import { scaledByHand } from './rules/scaledByHand.ts';
import { scriptNotExecutable } from './rules/scriptNotExecutable.ts';
import { sentinelConfigNotWritable } from './rules/sentinelConfigNotWritable.ts';
import { sentinelConfigShared } from './rules/sentinelConfigShared.ts';
import { sentinelStateLost } from './rules/sentinelStateLost.ts';
import { sentinelsAnnounceWrongAddress } from './rules/sentinelsAnnounceWrongAddress.ts';
import { sentinelsClosed } from './rules/sentinelsClosed.ts';
import { settingsOnMasterOnly } from './rules/settingsOnMasterOnly.ts';
import { settingWithoutEffect } from './rules/settingWithoutEffect.ts';
import { singleReplica } from './rules/singleReplica.ts';
import { singleSentinel } from './rules/singleSentinel.ts';
import { slowDetection } from './rules/slowDetection.ts';
import { staleAddresses } from './rules/staleAddresses.ts';
import { tlsOneSided } from './rules/tlsOneSided.ts';
import { versionNotPinned } from './rules/versionNotPinned.ts';
import { versionOutdated } from './rules/versionOutdated.ts';
import { waitTooHigh } from './rules/waitTooHigh.ts';

export const FILE_RULES: readonly LintRule[] = [
  invalidManifest,
  doesNotStart,
  badDirective,
  invisibleCharacter,
  hostnameNotResolved,
  sentinelConfigNotWritable,
  folderNotWritable,
  scriptNotExecutable,
  masterNotFound,
  replicaMonitored,
  noSentinel,
  quorumUnreachable,
  sentinelsClosed,
  missingAuthPass,
  noReplica,
  priorityZero,
  commandRenamed,
  tlsOneSided,
  networkPolicyBlocks,
  rdbFormatTooNew,
  moduleLoadedTwice,
  dataFolderShared,
  passwordsDiffer,
  replicaUnusable,
  announcedHostnameRejected,
  sentinelConfigShared,
  sentinelsAnnounceWrongAddress,
  clientNotFollowing,
  masterWithoutMasterauth,
  dataLossOnRestart,
  podAppointsItself,
  hookLosesWrites,
  hookDoesNotFailOver,
  rollingUpdateTooFast,
  minReplicasTooHigh,
  waitTooHigh,
  loadTooHigh,
  notChecked,
  settingWithoutEffect,
  scaledByHand,
  slowDetection,
  memoryLimit,
  diskLimit,
  graceTooShort,
  quorumNeedsAll,
  nameVanishes,
  addressNotFixed,
  savedAddresses,
  staleAddresses,
  livenessBeatsFailover,
  noAntiAffinity,
  rolesOutdated,
  rolesNotKept,
  sentinelStateLost,
  healthcheckWrong,
  majorityOnOneMachine,
  replicasOnOneMachine,
  clientTimeout,
  clientDefaults,
  noDataVolume,
  minReplicasMasterOnly,
  replicaListedTwice,
  singleSentinel,
  singleReplica,
  quorumOne,
  oldReportsCount,
  noWriteFence,
  downAfterTooShort,
  failoverTimeout,
  settingsOnMasterOnly,
  openToNetwork,
  clientsOutsideDocker,
  publishedPortMismatch,
  versionOutdated,
  versionNotPinned,
  noRestartPolicy,
  oneMachine,
  portsPublished,
  defaultPassword,
  aclTooWide,
  namesAndAddressesMixed,
  backlogSmall,
  deprecatedDirective,
];

/** The risks that come with the defaults of Redis, Docker and Kubernetes, so that most deployments have them. */
export const COMMON_RULES: readonly LintRule[] = [
  dataLossOnRestart,
  podAppointsItself,
  slowDetection,
  nameVanishes,
  savedAddresses,
  staleAddresses,
  noAntiAffinity,
  rolesNotKept,
  sentinelStateLost,
  clientDefaults,
  noDataVolume,
  noWriteFence,
  failoverTimeout,
  openToNetwork,
  clientsOutsideDocker,
  versionOutdated,
  versionNotPinned,
  noRestartPolicy,
  oneMachine,
  portsPublished,
];
