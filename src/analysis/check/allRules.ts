/** All lint rules, the most harmful first. Findings of equal severity and cost are reported in this order. */

import type { LintRule } from '../../input/lint/rule.ts';
import { aclTooWide } from '../../input/lint/rules/aclTooWide.ts';
import { addressNotFixed } from '../../input/lint/rules/addressNotFixed.ts';
import { backlogSmall } from '../../input/lint/rules/backlogSmall.ts';
import { badDirective } from '../../input/lint/rules/badDirective.ts';
import { clientDefaults } from '../../input/lint/rules/clientDefaults.ts';
import { clientNotFollowing } from '../../input/lint/rules/clientNotFollowing.ts';
import { clientsOutsideDocker } from '../../input/lint/rules/clientsOutsideDocker.ts';
import { clientTimeout } from '../../input/lint/rules/clientTimeout.ts';
import { commandRenamed } from '../../input/lint/rules/commandRenamed.ts';
import { dataFolderShared } from '../../input/lint/rules/dataFolderShared.ts';
import { dataLossOnRestart } from '../../input/lint/rules/dataLossOnRestart.ts';
import { defaultPassword } from '../../input/lint/rules/defaultPassword.ts';
import { deprecatedDirective } from '../../input/lint/rules/deprecatedDirective.ts';
import { diskLimit } from '../../input/lint/rules/diskLimit.ts';
import { doesNotStart } from '../../input/lint/rules/doesNotStart.ts';
import { downAfterTooShort } from '../../input/lint/rules/downAfterTooShort.ts';
import { hookDoesNotFailOver, hookLosesWrites } from '../../input/lint/rules/failoverHooks.ts';
import { failoverTimeout } from '../../input/lint/rules/failoverTimeout.ts';
import { folderNotWritable } from '../../input/lint/rules/folderNotWritable.ts';
import { healthcheckWrong } from '../../input/lint/rules/healthcheckWrong.ts';
import { hostnameNotResolved } from '../../input/lint/rules/hostnameNotResolved.ts';
import { invalidManifest } from '../../input/lint/rules/invalidManifest.ts';
import { invisibleCharacter } from '../../input/lint/rules/invisibleCharacter.ts';
import { livenessBeatsFailover } from '../../input/lint/rules/livenessBeatsFailover.ts';
import { majorityOnOneMachine } from '../../input/lint/rules/majorityOnOneMachine.ts';
import { masterNotFound } from '../../input/lint/rules/masterNotFound.ts';
import { masterWithoutMasterauth } from '../../input/lint/rules/masterWithoutMasterauth.ts';
import { memoryLimit } from '../../input/lint/rules/memoryLimit.ts';
import { minReplicasMasterOnly } from '../../input/lint/rules/minReplicasMasterOnly.ts';
import { minReplicasTooHigh } from '../../input/lint/rules/minReplicasTooHigh.ts';
import { missingAuthPass } from '../../input/lint/rules/missingAuthPass.ts';
import { moduleLoadedTwice } from '../../input/lint/rules/moduleLoadedTwice.ts';
import { namesAndAddressesMixed } from '../../input/lint/rules/namesAndAddressesMixed.ts';
import { nameVanishes } from '../../input/lint/rules/nameVanishes.ts';
import { networkPolicyBlocks } from '../../input/lint/rules/networkPolicyBlocks.ts';
import { noAntiAffinity } from '../../input/lint/rules/noAntiAffinity.ts';
import { noDataVolume } from '../../input/lint/rules/noDataVolume.ts';
import { noReplica } from '../../input/lint/rules/noReplica.ts';
import { noRestartPolicy } from '../../input/lint/rules/noRestartPolicy.ts';
import { noSentinel } from '../../input/lint/rules/noSentinel.ts';
import { notChecked } from '../../input/lint/rules/notChecked.ts';
import { noWriteFence } from '../../input/lint/rules/noWriteFence.ts';
import { oldReportsCount } from '../../input/lint/rules/oldReportsCount.ts';
import { oneMachine } from '../../input/lint/rules/oneMachine.ts';
import { openToNetwork } from '../../input/lint/rules/openToNetwork.ts';
import { passwordsDiffer } from '../../input/lint/rules/passwordsDiffer.ts';
import { podAppointsItself } from '../../input/lint/rules/podAppointsItself.ts';
import { portsPublished } from '../../input/lint/rules/portsPublished.ts';
import { priorityZero } from '../../input/lint/rules/priorityZero.ts';
import { publishedPortMismatch } from '../../input/lint/rules/publishedPortMismatch.ts';
import { quorumNeedsAll } from '../../input/lint/rules/quorumNeedsAll.ts';
import { quorumOne } from '../../input/lint/rules/quorumOne.ts';
import { quorumUnreachable } from '../../input/lint/rules/quorumUnreachable.ts';
import { rdbFormatTooNew } from '../../input/lint/rules/rdbFormatTooNew.ts';
import { replicasOnOneMachine } from '../../input/lint/rules/replicasOnOneMachine.ts';
import { replicaUnusable } from '../../input/lint/rules/replicaUnusable.ts';
import { rolesNotKept } from '../../input/lint/rules/rolesNotKept.ts';
import { rolesOutdated } from '../../input/lint/rules/rolesOutdated.ts';
import { rollingUpdateTooFast } from '../../input/lint/rules/rollingUpdateTooFast.ts';
import { savedAddresses } from '../../input/lint/rules/savedAddresses.ts';
import { scaledByHand } from '../../input/lint/rules/scaledByHand.ts';
import { scriptNotExecutable } from '../../input/lint/rules/scriptNotExecutable.ts';
import { sentinelConfigNotWritable } from '../../input/lint/rules/sentinelConfigNotWritable.ts';
import { sentinelConfigShared } from '../../input/lint/rules/sentinelConfigShared.ts';
import { sentinelStateLost } from '../../input/lint/rules/sentinelStateLost.ts';
import { sentinelsAnnounceWrongAddress } from '../../input/lint/rules/sentinelsAnnounceWrongAddress.ts';
import { sentinelsClosed } from '../../input/lint/rules/sentinelsClosed.ts';
import { settingsOnMasterOnly } from '../../input/lint/rules/settingsOnMasterOnly.ts';
import { settingWithoutEffect } from '../../input/lint/rules/settingWithoutEffect.ts';
import { singleReplica } from '../../input/lint/rules/singleReplica.ts';
import { singleSentinel } from '../../input/lint/rules/singleSentinel.ts';
import { slowDetection } from '../../input/lint/rules/slowDetection.ts';
import { staleAddresses } from '../../input/lint/rules/staleAddresses.ts';
import { tlsOneSided } from '../../input/lint/rules/tlsOneSided.ts';
import { versionNotPinned } from '../../input/lint/rules/versionNotPinned.ts';
import { versionOutdated } from '../../input/lint/rules/versionOutdated.ts';
import { proxyStopsWrites } from './proxyStopsWrites.ts';
import { slowerThanPromised } from './slowerThanPromised.ts';

export const LINT_RULES: readonly LintRule[] = [
  invalidManifest,
  doesNotStart,
  badDirective,
  invisibleCharacter,
  hostnameNotResolved,
  sentinelConfigNotWritable,
  folderNotWritable,
  scriptNotExecutable,
  masterNotFound,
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
  sentinelConfigShared,
  sentinelsAnnounceWrongAddress,
  proxyStopsWrites,
  clientNotFollowing,
  masterWithoutMasterauth,
  dataLossOnRestart,
  podAppointsItself,
  hookLosesWrites,
  hookDoesNotFailOver,
  rollingUpdateTooFast,
  minReplicasTooHigh,
  notChecked,
  settingWithoutEffect,
  slowerThanPromised,
  scaledByHand,
  slowDetection,
  memoryLimit,
  diskLimit,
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
