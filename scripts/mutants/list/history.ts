/** Bugs that Redis once had. Each id ends with the commit of redis/redis that fixed the bug. */
import { type Mutant, mutantsOf } from '../mutant.ts';

export const historyMutants: readonly Mutant[] = [
  ...mutantsOf('sentinel/slaveof.ts', [
    {
      id: 'history-clients-stay-connected-2c1759122',
      find: 'role, REWRITE, KILL_NORMAL, KILL_PUBSUB]',
      replace: 'role, REWRITE]',
      rule: 'S-RECONF-1',
      wrong: 'clients stay connected to a server whose role changes',
    },
  ]),
  ...mutantsOf('sentinel/reconfiguration.ts', [
    {
      id: 'history-promoted-replica-follows-itself-18c267608',
      find: '(PROMOTED | RECONF_DONE | RECONF_SENT)',
      replace: '(RECONF_DONE | RECONF_SENT)',
      rule: 'S-RECONF-6',
      wrong: 'a failover that times out points the new master to itself',
    },
    {
      id: 'history-timed-out-replica-stays-pending-18b8bad53',
      find: '(replica.flags & ~RECONF_SENT) | RECONF_DONE',
      replace: 'replica.flags & ~RECONF_SENT',
      rule: 'S-RECONF-5',
      wrong: 'a replica that ignores REPLICAOF holds up the failover until its timeout',
    },
  ]),
  ...mutantsOf('sentinel/pacing.ts', [
    {
      id: 'history-slow-info-while-link-is-down-3e9ce38b0',
      find: 'urgent || instance.masterLinkDownMs !== 0 ?',
      replace: 'urgent ?',
      rule: 'S-PERIOD-3',
      wrong: 'a replica that has lost its master is polled only every ten seconds',
    },
  ]),
  ...mutantsOf('sentinel/subjectiveDown.ts', [
    {
      id: 'history-demoted-master-stays-up-a0afa66f4',
      find: "if (nowUs - instance.roleReportedUs > waitUs) return 'says-slave';",
      replace: '',
      rule: 'S-SDOWN-5',
      wrong: 'a master that has become a replica is never failed over',
    },
  ]),
  ...mutantsOf('sentinel/persistence.ts', [
    {
      id: 'history-id-not-saved-794fc4c9a',
      find: 'myId: state.myId,',
      replace: 'myId: state.spec.config.myId,',
      rule: 'S-PERSIST-4',
      wrong: 'a Sentinel has a new id after each restart',
    },
    {
      id: 'history-old-master-not-saved-821a98664',
      find: 'replica === promoted ? master.address : replica.address',
      replace: 'replica.address',
      rule: 'S-PERSIST-4',
      wrong: 'a file saved during a failover lists the new master as a replica, and omits the old one',
    },
    {
      id: 'history-vote-epoch-not-saved-ed813863f',
      find: 'leaderEpoch: master.leaderEpoch,',
      replace: 'leaderEpoch: 0,',
      rule: 'S-PERSIST-4',
      wrong: 'a restarted Sentinel can vote again in the same epoch',
    },
  ]),
  ...mutantsOf('sentinel/info.ts', [
    {
      id: 'history-new-replica-not-saved-cc799d253',
      find: 'replica);\n    flushConfig(state, host);',
      replace: 'replica);',
      rule: 'S-PERSIST-3',
      wrong: 'a discovered replica is not saved until something else is',
    },
  ]),
  ...mutantsOf('sentinel/roles.ts', [
    {
      id: 'history-promotion-announced-late-41f12ac98',
      find: '  forceHello(state, master);\n',
      replace: '',
      rule: 'S-PERIOD-7',
      wrong: 'the new master is announced only with the next periodic hello',
    },
    {
      id: 'history-replicas-pointed-to-demoted-master-76a88f56e',
      find: 'master.roleReported !== MASTER || ',
      replace: '',
      rule: 'S-ROLE-8',
      wrong: 'servers are pointed to a master that reports the replica role',
    },
  ]),
  ...mutantsOf('sentinel/switching.ts', [
    {
      id: 'history-reported-role-survives-reset-2b414a4b5',
      find: '  master.roleReported = MASTER;\n  master.roleReportedUs = wallNow(host);\n',
      replace: '',
      rule: 'S-SWITCH-3',
      wrong: 'the new master inherits the role that the old one reported',
    },
  ]),
  ...mutantsOf('sentinel/hello.ts', [
    {
      id: 'history-hello-names-old-master-69d826a35',
      find: 'const address = currentMasterAddress(state, master);\n  return {',
      replace: 'const { address } = master;\n  return {',
      rule: 'S-HELLO-1',
      wrong: 'during a failover, the leader sends the new epoch with the old address',
    },
  ]),
  ...mutantsOf('sentinel/selection.ts', [
    {
      id: 'history-selection-ignores-offset-0101c2bcf',
      find: 'if (a.slaveReplOffset !== b.slaveReplOffset) return a.slaveReplOffset > b.slaveReplOffset ? -1 : 1;',
      replace: '',
      rule: 'S-SELECT-3',
      wrong: 'a replica with less data can be preferred',
    },
  ]),
  ...mutantsOf('sentinel/asking.ts', [
    {
      id: 'history-every-question-asks-for-vote-37a51a256',
      find: "master.failoverState === NONE ? '*' : state.myId",
      replace: 'state.myId',
      rule: 'S-ASK-3',
      wrong: 'a Sentinel that is no candidate asks for votes',
    },
  ]),
  ...mutantsOf('redis/replication/role.ts', [
    {
      id: 'history-promotion-expires-backlog-689b64c3a',
      find: '  state.noReplicasSinceSec = unixSeconds(host);\n',
      replace: '',
      rule: 'R-BKLG-4',
      wrong: 'a promoted replica counts its time as a replica towards repl-backlog-ttl',
    },
    {
      id: 'history-demotion-leaves-clients-blocked-c3ad70901',
      find: '  unblockWaitersForDemotion(state, host);\n',
      replace: '',
      rule: 'R-DEMOTE-1',
      wrong: 'blocked clients keep waiting on a demoted master',
    },
    {
      id: 'history-same-master-reconnects-ebdfad69d',
      find: '    return ALREADY_CONNECTED;\n',
      replace: '',
      rule: 'R-RSM-10',
      wrong: 'REPLICAOF with the current master drops the link',
    },
  ]),
  ...mutantsOf('redis/replication/replicationCron.ts', [
    {
      id: 'history-expired-backlog-keeps-id-6ddf0ea29',
      find: '  state.replId = drawHexId(state.idRandom);\n  state.replId2 = NO_REPLID;\n  state.secondOffset = -1;\n',
      replace: '',
      rule: 'R-BKLG-4',
      wrong: 'a master without a backlog keeps its id, so it can later continue with different data',
    },
  ]),
  ...mutantsOf('redis/replication/replicas.ts', [
    {
      id: 'history-online-replica-counted-late-1a54d5963',
      find: '  replica.ackSec = unixSeconds(host);\n  refreshGoodReplicas(state, host);',
      replace: '  replica.ackSec = unixSeconds(host);',
      rule: 'R-MINREP-2',
      wrong: 'writes stay refused for up to a second after a replica comes online',
    },
  ]),
];
