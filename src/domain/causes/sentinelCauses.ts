/** Known causes in what the Sentinels know: addresses, names, peers and replicas. */

import type { Cause } from './cause.ts';
import {
  commandsText,
  FORCE_FAILOVER,
  MONITOR_ANEW,
  REPLACE_MASTER,
  RESET_SENTINELS,
  SET_DOWN_AFTER,
  STOP_MONITORING,
  stepsText,
} from './manualRepairs.ts';

export { noSentinel } from './noSentinel.ts';

export const tooFewSentinels: Cause = {
  id: 'too-few-sentinels',
  title: 'fewer Sentinels monitor the master than the quorum requires',
  meaning: 'The master is never objectively down, so no failover starts.',
  fix: 'Run three Sentinels with quorum 2.',
  symptoms: ['peers-unknown', 'no-agreement'],
  sideEffects: ['too-few-votes'],
  typicalFacts: ['too-few-known', 'no-peers'],
  excludedBy: ['quorum-reachable', 'enough-sentinels', 'enough-known', 'quorum-logs-down'],
  confirmedBy: ['quorum-above-count'],
};

export const majorityLost: Cause = {
  id: 'majority-lost',
  title: 'too few Sentinels are up and reach each other',
  meaning:
    'A failover needs the quorum and the votes of a majority of all known Sentinels. A lower quorum does not replace the majority.',
  fix: 'Start the missing Sentinels, or open the network between them. Run three, on three hosts.',
  prevention: 'Run three Sentinels on three separate hosts, with quorum 2.',
  symptoms: ['no-agreement', 'too-few-votes'],
  typicalFacts: ['peers-silent', 'quorum-unreachable'],
  excludedBy: ['quorum-reachable', 'peers-up', 'too-few-known', 'peers-give-errors', 'peers-replaced'],
  likelyIf: [['peers-stopped']],
};

export const savedAddressesOutdated: Cause = {
  id: 'saved-addresses-outdated',
  title: 'the addresses that Sentinel saved are outdated',
  meaning:
    'Sentinel learns new addresses only through a server that it reaches, so it cannot recover when all have changed.',
  fix: `With the address of the current master, run ${stepsText(MONITOR_ANEW)}. Give the nodes stable addresses.`,
  repair: MONITOR_ANEW,
  cautiousFix: `Compare sentinel.conf with the present addresses. Only if all have changed, run ${stepsText(MONITOR_ANEW)}. Give the nodes stable addresses.`,
  cautiousRepair: MONITOR_ANEW,
  prevention: 'Give each server and Sentinel a fixed IP (ipv4_address).',
  symptoms: ['saved-nodes-silent'],
  typicalFacts: ['no-connection', 'entry-gets-nothing'],
  excludedBy: [
    'login-refused',
    'denied',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'replies',
    'entry-gets-errors',
  ],
  sideEffects: ['master-silent', 'replica-silent', 'too-few-votes', 'no-good-replica'],
};

export const duplicateId: Cause = {
  id: 'duplicate-id',
  title: 'several Sentinels have the same ID',
  meaning: 'They ignore each other and count as one. A copied or shared sentinel.conf causes this.',
  fix: 'Give each Sentinel its own config directory, and remove myid from copied files.',
  symptoms: ['peers-unknown', 'id-moves', 'no-agreement'],
  confirmedBy: ['ids-equal'],
  excludedBy: ['before-redis-3.2', 'ids-differ', 'quorum-reachable', 'enough-known', 'quorum-logs-down'],
  isCommon: true,
  typicalFacts: ['no-peers'],
};

export const staleSentinels: Cause = {
  id: 'stale-sentinels',
  title: 'Sentinels that no longer exist still count for the majority',
  meaning:
    'Sentinel never forgets a peer. Each one that returns with a new ID and address raises the majority.',
  fix: `Run ${stepsText(RESET_SENTINELS)}, while the master is up. Keep sentinel.conf across restarts.`,
  repair: RESET_SENTINELS,
  cautiousFix: `Only if they are gone permanently, run ${stepsText(RESET_SENTINELS)}, while the master is up. Keep sentinel.conf across restarts.`,
  cautiousRepair: RESET_SENTINELS,
  prevention:
    'Keep sentinel.conf in a volume. Mount a directory instead of the file, and create the file only if it is missing.',
  symptoms: ['peer-replaced', 'too-few-votes'],
  confirmedBy: ['peers-replaced'],
  typicalFacts: ['peers-silent'],
  excludedBy: ['entry-sends-hello', 'peers-give-errors', 'peers-send-hello'],
  isCommon: true,
  likelyIf: [['peers-left-over']],
  sideEffects: ['peer-silent'],
};

export const sentinelStateLost: Cause = {
  id: 'sentinel-state-lost',
  title: 'Sentinel came back with a new ID, so it has lost its saved state',
  meaning:
    'It has forgotten the replicas, the other Sentinels and every failover. It learns of them only through the master in its file, so it cannot replace that master if it is down.',
  fix: `Keep sentinel.conf on a volume, and create it only if it is missing. If the master stays down, take the address of the server that the replicas follow, and run ${stepsText(MONITOR_ANEW)}.`,
  repair: MONITOR_ANEW,
  cautiousFix: 'Keep sentinel.conf on a volume, and create it only if it is missing.',
  sideEffects: ['no-agreement', 'master-silent', 'peers-unknown', 'replicas-unknown', 'no-good-replica'],
  notSimulated: 'it needs a start script that rewrites the file. The test uses logs that were written for it',
};

export const staleReplicas: Cause = {
  id: 'stale-replicas',
  title: 'Sentinel still lists replicas that no longer exist',
  meaning: 'This does not prevent a failover. Sentinel makes any server that gets such an address a replica.',
  fix: `Run ${stepsText(RESET_SENTINELS)}, while the master is up. Give the replicas stable addresses.`,
  repair: RESET_SENTINELS,
  cautiousFix: `Only if they are gone permanently, run ${stepsText(RESET_SENTINELS)}, while the master is up. Give the replicas stable addresses.`,
  cautiousRepair: RESET_SENTINELS,
  symptoms: ['replica-replaced', 'replica-silent'],
  typicalFacts: ['no-connection', 'entry-gets-nothing'],
  excludedBy: [
    'login-refused',
    'denied',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'replies',
    'entry-gets-errors',
    'just-discovered',
  ],
};

export const wrongAnnouncedAddress: Cause = {
  id: 'wrong-announced-address',
  title: 'a node is known by an address that does not lead to it',
  meaning:
    'NAT, published ports, a loopback address or a wrong announce line give the others a wrong address.',
  fix: 'Make each node announce an address that all others reach: replica-announce-ip and -port, sentinel announce-ip and -port.',
  symptoms: ['replica-silent', 'peer-silent', 'id-moves', 'reconfigured-repeatedly', 'no-good-replica'],
  confirmedBy: ['entry-has-twin'],
  typicalFacts: ['no-connection', 'entry-gets-nothing', 'ids-differ', 'replicas-silent'],
  excludedBy: [
    'replica-stayed-up',
    'login-refused',
    'denied',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'entry-gets-errors',
    'replicas-up',
    'replicas-give-errors',
  ],
  sideEffects: ['too-few-votes'],
};

export const wrongMasterAddress: Cause = {
  id: 'wrong-master-address',
  title: 'the configured address is not that of the master',
  meaning: 'The address is outdated, is a loopback address on another host, or belongs to a Sentinel.',
  fix: 'Use an address of the current master that all hosts reach, in sentinel monitor and in replicaof.',
  symptoms: ['master-silent', 'no-link'],
  typicalFacts: ['no-connection', 'entry-gets-nothing', 'monitors-loopback'],
  excludedBy: [
    'login-refused',
    'denied',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'replies',
    'entry-gets-errors',
  ],
  sideEffects: ['replicas-unknown', 'peers-unknown', 'no-agreement'],
  likelyIf: [
    ['monitors-loopback', 'no-connection'],
    ['monitors-loopback', 'entry-gets-nothing'],
  ],
};

export const masterNamedDifferently: Cause = {
  id: 'master-named-differently',
  title: 'a replica and Sentinel use different addresses for the master',
  meaning: 'Sentinel takes the replica for misconfigured and reconfigures it, which disconnects its clients.',
  fix: 'Use the same form of the master’s address in replicaof and in sentinel monitor.',
  prevention: 'Use fixed IPs everywhere.',
  symptoms: ['reconfigured-repeatedly'],
};

export const noReplicaKnown: Cause = {
  id: 'no-replica-known',
  title: 'Sentinel knows no replica',
  meaning: 'Sentinel learns of replicas only from the INFO of a running master.',
  fix: 'Check that the Sentinels can run INFO on <master>, and that the reply lists a replica.',
  prevention: 'Add two replicas.',
  symptoms: ['no-good-replica', 'replicas-unknown'],
  sideEffects: ['no-agreement'],
  excludedBy: ['some-replicas', 'replica-found'],
  typicalFacts: ['no-replicas'],
};

export const priorityZero: Cause = {
  id: 'priority-zero',
  title: 'every available replica has replica-priority 0',
  meaning: 'Sentinel never promotes such a replica.',
  fix: 'Set replica-priority above 0 on at least two servers.',
  symptoms: ['no-good-replica'],
  confirmedBy: ['all-priority-zero', 'configured-priority-zero'],
  excludedBy: ['some-priority', 'no-replicas'],
};

export const replicasOutdated: Cause = {
  id: 'replicas-outdated',
  title: 'no replica was in sync recently enough',
  meaning:
    'Sentinel skips a replica that lost its link more than 10 × down-after-milliseconds before the master failed. Older versions also skip one that has not synced since its start.',
  fix: `Start the master again. Only if its data is gone, take the address of the replica with the newest data, and run ${stepsText(REPLACE_MASTER)}.`,
  repair: REPLACE_MASTER,
  symptoms: ['no-good-replica'],
  confirmedBy: ['replicas-outdated'],
  typicalFacts: ['replicas-up'],
  excludedBy: ['no-replicas', 'replicas-silent', 'replicas-give-errors'],
};

export const promotionUndone: Cause = {
  id: 'promotion-undone',
  title: 'another Sentinel made the promoted server a replica again',
  meaning:
    'It saw a second master before the leader had confirmed the promotion and announced it, so the failover timed out.',
  fix: 'Check that the leader reaches the replica without delay. Upgrade a Sentinel of the early 2.8 releases.',
  sideEffects: ['promotion-unconfirmed', 'master-has-no-link'],
  notSimulated: 'it needs a race between two Sentinels. The test uses a log that was written for it',
};

export const slowDns: Cause = {
  id: 'slow-dns',
  title: 'slow DNS lookups block Sentinel and put it in TILT mode',
  meaning:
    'Sentinel does nothing else during a lookup. In TILT mode it starts no failover for 30 s, and each slow lookup restarts that time.',
  fix: 'Give each node a fixed IP (ipv4_address), and use IPs instead of hostnames in every configuration file.',
  symptoms: ['tilt'],
  sideEffects: ['master-silent', 'saved-nodes-silent', 'too-few-votes', 'master-flaps', 'no-agreement'],
  confirmedBy: ['lookup-slow'],
  excludedBy: ['lookup-fails-fast', 'no-hostnames'],
};

export const nameNotResolved: Cause = {
  id: 'name-not-resolved',
  title: 'the hostname of a node does not resolve',
  meaning:
    'No new connection to it is possible. Docker and Kubernetes remove the name of a stopped container, so this can also be an effect.',
  fix: 'Use fixed IPs, or names that resolve while the node is down. Sentinel also needs sentinel resolve-hostnames yes.',
  sideEffects: ['master-silent', 'saved-nodes-silent', 'master-flaps', 'no-link'],
};

export const sentinelStalled: Cause = {
  id: 'sentinel-stalled',
  title: 'Sentinel was paused for 2 s or more, or its clock jumped',
  meaning: 'It enters TILT mode, in which it starts no failover and reports no master as down for 30 s.',
  fix: 'Look for CPU limits, swapping, a slow disk or a paused VM on its host. Slew the clock instead of stepping it.',
  symptoms: ['tilt'],
  sideEffects: ['no-agreement'],
  typicalFacts: ['no-hostnames', 'lookup-fails-fast'],
};

export const masterStalls: Cause = {
  id: 'master-stalls',
  title: 'the master stalls for longer than down-after-milliseconds',
  meaning: 'A slow command, a fork or a busy host delays its replies, and Sentinel marks it as down.',
  fix: 'Remove the slow commands, or raise down-after-milliseconds, which also delays every real failover.',
  prevention: 'Raise down-after-milliseconds to 5000.',
  symptoms: ['master-down', 'master-flaps', 'client-times-out'],
  confirmedBy: ['slow-command'],
  excludedBy: ['restarted', 'restarted-silently', 'port-closed'],
  isCommon: true,
  likelyIf: [['some-slow-command']],
};

export const masterNamesDiffer: Cause = {
  id: 'master-names-differ',
  title: 'Sentinels monitor one master under different names',
  meaning:
    'Sentinels with different names for it never count each other, and each group fails over on its own. Case matters.',
  fix: 'Use one name in every sentinel monitor line, and in the clients.',
  symptoms: ['peers-unknown'],
  sideEffects: ['too-few-votes', 'no-agreement'],
  confirmedBy: ['names-differ'],
  excludedBy: ['names-equal', 'quorum-reachable', 'enough-known'],
  notSimulated: 'the test uses logs that were written for it',
};

export const clustersMerged: Cause = {
  id: 'clusters-merged',
  title: 'the Sentinels of one cluster control a server of another',
  meaning:
    'Sentinel never forgets an address. When a server of another cluster gets it, as pods do, Sentinel makes that server a replica.',
  fix: `Save the data of both clusters. Give each its own password and master name, and stable addresses. Then run ${stepsText(RESET_SENTINELS)}. Only if a full resync has replaced data, restore a backup.`,
  repair: RESET_SENTINELS,
  cautiousFix:
    'Check with ROLE which master each server follows. Give each cluster its own password and master name, and stable addresses.',
  sideEffects: ['master-down', 'master-flaps', 'reconfigured-repeatedly', 'replica-replaced'],
  confirmedBy: ['groups-overlap'],
  notSimulated: 'the test uses logs that were written for it',
};

export const replicaMonitored: Cause = {
  id: 'replica-monitored',
  title: 'a replica is monitored as a master under a second name',
  meaning:
    'Sentinel marks a master that reports the role of a replica as down after down-after-milliseconds plus 20 s, although it answers. It finds replicas by itself.',
  fix: `If <master> is meant to be a replica, run ${stepsText(STOP_MONITORING)}, and delete the lines for <name> from your files. All Sentinels and clients must use the other name.`,
  repair: STOP_MONITORING,
  sideEffects: ['master-down', 'master-silent', 'no-good-replica', 'replicas-unknown'],
  notSimulated: 'the test uses logs that were written for it',
};

export const outsideControl: Cause = {
  id: 'outside-control',
  title: 'an operator or a script changes roles or resets Sentinel',
  meaning:
    'Sentinel and that program can undo each other’s work. The operators of spotahome and OT-CONTAINER-KIT do this in their loops, and choose a master without regard to its data.',
  fix: `Look for the same time in the log of the operator or the script. Use ${commandsText(FORCE_FAILOVER)} to change roles.`,
  notSimulated: 'the test uses logs that were written for it',
  sideEffects: ['master-down'],
  confirmedBy: ['demoted'],
};

export const sentinelCutOff: Cause = {
  id: 'sentinel-cut-off',
  title: 'only some Sentinels get no valid reply from the master',
  meaning: 'The others still reach it, so the quorum rightly prevents a failover.',
  fix: 'Compare the route to the master, sentinel monitor and auth-pass between the Sentinels.',
  symptoms: ['no-agreement'],
  likelyIf: [['views-differ']],
  typicalFacts: ['peers-up'],
  excludedBy: ['quorum-marks-down', 'quorum-logs-down'],
  notSimulated: 'the test uses replies that were written for it',
};

export const downAfterDiffers: Cause = {
  id: 'down-after-differs',
  title: 'the other Sentinels wait longer before they mark the master as down',
  meaning: 'Each Sentinel has its own down-after-milliseconds, and the quorum waits for the slower ones.',
  fix: `Run ${stepsText(SET_DOWN_AFTER)}, with one value for all.`,
  repair: SET_DOWN_AFTER,
  sideEffects: ['no-agreement'],
  confirmedBy: ['others-wait-longer'],
  excludedBy: ['quorum-marks-down', 'quorum-logs-down', 'down-after-equal', 'views-differ'],
  notSimulated: 'the test uses replies that were written for it',
};
