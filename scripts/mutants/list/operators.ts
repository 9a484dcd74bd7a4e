/** Bugs that show only after a change of a setting, a command in the wrong role, a replica that does not obey, or with very short timers. */
import { type Mutant, mutantsOf } from '../mutant.ts';

export const operatorMutants: readonly Mutant[] = [
  ...mutantsOf('redis/commands/configCommands.ts', [
    {
      id: 'setting-good-replicas-not-recounted',
      find: '    refreshGoodReplicas(state, host);\n',
      replace: '',
      rule: 'R-MINREP-2',
      wrong: 'a new min-replicas-to-write applies to the last count for up to a second',
    },
    {
      id: 'setting-aof-not-stopped',
      find: 'if (!now.appendonly && before.appendonly) stopAof(state, host);',
      replace: '',
      rule: 'R-AOF-6',
      wrong: 'appendonly no leaves the AOF on',
    },
  ]),
  ...mutantsOf('sentinel/commands/set.ts', [
    {
      id: 'setting-down-after-only-for-the-master',
      find: 'for (const id of [...master.replicaIds, ...master.sentinelIds]) state.instances[id]!.downAfterMs = value;',
      replace: '',
      rule: 'S-CMD-SET-1',
      wrong: 'replicas and peers keep the old down-after-milliseconds',
    },
    {
      id: 'setting-parallel-syncs-ignored',
      find: 'master.parallelSyncs = value;',
      replace: '',
      rule: 'S-CMD-SET-1',
      wrong: 'SENTINEL SET parallel-syncs changes nothing',
    },
  ]),
  ...mutantsOf('redis/wait.ts', [
    {
      id: 'role-replica-takes-wait',
      find: 'if (isReplica(state)) return ON_REPLICA;',
      replace: '',
      rule: 'R-WAIT-1',
      wrong: 'a replica accepts WAIT',
    },
  ]),
  ...mutantsOf('redis/replication/role.ts', [
    {
      id: 'role-master-promoted-again',
      find: 'if (!isReplica(state)) return OK;',
      replace: '',
      rule: 'R-PROMOTE-1',
      wrong: 'REPLICAOF NO ONE gives a master a new history',
    },
    {
      id: 'role-changed-during-handover',
      find: "if (state.failover.phase !== 'none') return FAILING_OVER;",
      replace: '',
      rule: 'R-FO-1',
      wrong: 'REPLICAOF is accepted during a FAILOVER',
    },
  ]),
  ...mutantsOf('redis/replication/syncCommands.ts', [
    {
      id: 'role-sync-without-a-master-link',
      find: "if (isReplica(state) && state.link.phase !== 'connected') return NO_MASTER_LINK;",
      replace: '',
      rule: 'R-CHAIN-2',
      wrong: 'a replica without a master link serves a resync',
    },
  ]),
  ...mutantsOf('sentinel/reconfiguration.ts', [
    {
      id: 'disobedient-replica-never-times-out',
      find: '  expireSent(state, host, replica);\n',
      replace: '',
      rule: 'S-RECONF-5',
      wrong: 'the leader waits for a replica that ignores REPLICAOF until failover-timeout',
    },
    {
      id: 'disobedient-rest-not-told',
      find: 'if (timedOut) pointTheRest(state, host, master);',
      replace: '',
      rule: 'S-RECONF-6',
      wrong: 'a failover that times out leaves the waiting replicas with the old master',
    },
  ]),
  ...mutantsOf('sentinel/roles.ts', [
    {
      id: 'disobedient-master-demoted-late',
      find: 'waitMs: 4 * periods.publishMs',
      replace: 'waitMs: 8 * periods.publishMs',
      rule: 'S-ROLE-5',
      wrong: 'a second master is demoted after 16 s instead of 8 s',
    },
    {
      id: 'disobedient-any-promotion-counts',
      find: '(instance.flags & PROMOTED) === 0 || ',
      replace: '',
      rule: 'S-ROLE-4',
      wrong: 'any replica that becomes a master confirms the promotion',
    },
  ]),
  ...mutantsOf('sentinel/pacing.ts', [
    {
      id: 'short-timer-ping-every-second',
      find: 'Math.min(instance.downAfterMs, state.periods.pingMs)',
      replace: 'state.periods.pingMs',
      rule: 'S-PERIOD-5',
      wrong: 'a down-after-milliseconds below 1 s does not shorten the PING period',
    },
  ]),
  ...mutantsOf('sentinel/subjectiveDown.ts', [
    {
      id: 'short-timer-down-after-raised',
      find: 'silenceUs > instance.downAfterMs * 1000',
      replace: 'silenceUs > Math.max(instance.downAfterMs, 500) * 1000',
      rule: 'S-SDOWN-5',
      wrong: 'a down-after-milliseconds below 500 counts as 500',
    },
  ]),
  ...mutantsOf('sentinel/failover.ts', [
    {
      id: 'short-timer-promotion-waits-a-second',
      find: 'master.failoverStateChangeUs <= master.failoverTimeoutMs * 1000',
      replace: 'master.failoverStateChangeUs <= Math.max(master.failoverTimeoutMs, 1000) * 1000',
      rule: 'S-FSM-6',
      wrong: 'a failover-timeout below 1 s counts as 1 s for the promotion',
    },
  ]),
];
