/** Known causes that stop replication or make it destroy data. */
import { AOF_PRECAUTION } from '../deployment/changes/tradeOffs.ts';
import type { Cause } from './cause.ts';
import { commandsText, FORCE_FAILOVER, PROMOTE_SERVER, stepsText } from './manualRepairs.ts';

export const replicationCycle: Cause = {
  id: 'replication-cycle',
  title: 'replicas follow each other, or a replica follows itself',
  meaning: 'No server in the cycle is a master, and each waits for data from the next.',
  fix: `Run ${stepsText(PROMOTE_SERVER, 'the server with the newest data')}. Then correct the script or file that sets replicaof.`,
  repair: PROMOTE_SERVER,
  cautiousFix:
    'Run ROLE on every server to see which one it follows. Correct the script or file that sets replicaof.',
  symptoms: ['master-has-no-link'],
  sideEffects: ['no-good-replica', 'no-link'],
  confirmedBy: ['is-in-cycle'],
  excludedBy: ['is-linked-replica'],
};

export const masterIsReplica: Cause = {
  id: 'master-is-replica',
  title: 'the server that is taken for the master is a replica',
  meaning: 'It refuses writes, and gives no data to its own replicas while its link is down.',
  fix: `Point the replicas and Sentinels at the real master. Only if there is none, run ${stepsText(PROMOTE_SERVER, 'the server with the newest data')}.`,
  repair: PROMOTE_SERVER,
  cautiousFix: 'Find the real master with ROLE, and point the replicas and Sentinels at it.',
  symptoms: ['master-has-no-link', 'client-writes-to-replica'],
  sideEffects: ['master-silent', 'master-down'],
  confirmedBy: ['is-linked-replica', 'started-as-replica'],
  typicalFacts: ['is-named-master'],
  excludedBy: ['master-is-up', 'is-other-than-master'],
  likelyIf: [['is-replica']],
};

export const masterRestartedEmpty: Cause = {
  id: 'master-restarted-empty',
  title: 'the master started again without data, and replicas copied that',
  meaning: 'It was back before a failover redirected them, so the full resync deleted their data too.',
  fix: `Restore a backup. Set appendonly yes on every server${AOF_PRECAUTION} and use a persistent volume, or delay restarts until the failover is done.`,
  cautiousFix: `Check with DBSIZE whether keys are missing. Set appendonly yes on every server${AOF_PRECAUTION} and use a persistent volume.`,
  prevention: `Set appendonly yes on every server${AOF_PRECAUTION}.`,
  symptoms: ['master-restarted'],
  confirmedBy: ['logged'],
};

export const masterRestarted: Cause = {
  id: 'master-restarted',
  title: 'the master started again from its disk, as a master',
  meaning: 'Writes that were not on its disk are lost, also on the replicas that resync from it.',
  fix: `Run ${commandsText(FORCE_FAILOVER)} before a planned restart. If the AOF is off, set appendonly yes on every server${AOF_PRECAUTION}.`,
  symptoms: ['master-restarted'],
  confirmedBy: ['logged'],
};

export const masterLoading: Cause = {
  id: 'master-loading',
  title: 'the master was loading its data',
  meaning:
    'It refuses reads and writes until that ends. Sentinel takes LOADING for a valid reply, so this starts no failover.',
  fix: `Wait, or run ${stepsText(FORCE_FAILOVER)} if a replica has the data. Since Redis 7.0, sentinel master-reboot-down-after-period replaces a master that restarted.`,
  repair: FORCE_FAILOVER,
};

export const replicaBufferLimit: Cause = {
  id: 'replica-buffer-limit',
  title: 'the master drops a replica whose output buffer is full',
  meaning:
    'Writes pile up during a full resync. If they exceed the limit each time, the resync starts over in a loop.',
  fix: 'Raise client-output-buffer-limit replica on every server above the writes of one full resync. This needs memory.',
  symptoms: ['resync-loop'],
  confirmedBy: ['logged'],
  excludedBy: ['no-buffer-disconnections'],
  isCommon: true,
};

export const replicationTimeout: Cause = {
  id: 'replication-timeout',
  title: 'a full resync gets no data for longer than repl-timeout',
  meaning: 'The transfer is abandoned and starts over.',
  fix: 'Check the network and the load of both servers, or raise repl-timeout on both.',
  symptoms: ['resync-loop'],
  confirmedBy: ['logged'],
  notSimulated: 'the simulator does not write these log lines',
};

export const backlogTooSmall: Cause = {
  id: 'backlog-too-small',
  title: 'the replication backlog does not cover a disconnection',
  meaning: 'The replica needs a full resync each time that its link breaks.',
  fix: 'Raise repl-backlog-size on every server to the write rate times the longest expected disconnection.',
  symptoms: ['resync-loop'],
  confirmedBy: ['logged'],
  excludedBy: ['no-refused-partial-resync'],
};

export const rdbVersion: Cause = {
  id: 'rdb-version',
  title: 'a server cannot read data that a newer version wrote',
  meaning:
    'It cannot load its file or sync from its master. Valkey cannot read the data of Redis 7.4 or later.',
  fix: 'Run the version that wrote the data. Upgrade the replicas before the master.',
  sideEffects: ['resync-loop', 'no-link'],
  confirmedBy: ['logged'],
};

const FROM_ERRORS = 'the test uses the error of a client library';

export const requiredReplicaDown: Cause = {
  id: 'required-replica-down',
  title: 'a replica that min-replicas-to-write needs is down',
  meaning: 'After a failover, the new master has one replica fewer until the old master is back.',
  fix: 'Bring it back. Keep min-replicas-to-write below the number of replicas, so that one may fail.',
  prevention: 'Set min-replicas-to-write below the number of replicas, or add a replica.',
  symptoms: ['too-few-replicas'],
  likelyIf: [['replica-is-down']],
  excludedBy: ['replicas-up'],
  isCommon: true,
  notSimulated: FROM_ERRORS,
};

export const minReplicasTooHigh: Cause = {
  id: 'min-replicas-too-high',
  title: 'the master requires more replicas, or less lag, than it has with all servers up',
  meaning: 'A replica counts only after its sync, and while its lag is within min-replicas-max-lag.',
  fix: 'Lower min-replicas-to-write or raise min-replicas-max-lag, which risks more lost writes in a partition.',
  symptoms: ['too-few-replicas'],
  typicalFacts: ['replicas-up'],
  notSimulated: FROM_ERRORS,
};
