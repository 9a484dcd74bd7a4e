/** Mutants of what the models note down. A checker that reads the model's own state cannot catch these. */
import { type Mutant, mutantsOf } from '../mutant.ts';

export const bookkeepingMutants: readonly Mutant[] = [
  ...mutantsOf('sentinel/asking.ts', [
    {
      id: 'any-reply-is-a-report',
      find: 'if (down.value === 1) entry',
      replace: 'if (down.value >= 0) entry',
      rule: 'S-ASK-5',
      wrong: 'a peer that sees the master up counts towards the quorum',
    },
    {
      id: 'reports-kept-for-eight-seconds',
      find: '5 * state.periods.askMs',
      replace: '8 * state.periods.askMs',
      rule: 'S-ASK-2',
      wrong: 'a report expires three seconds late',
    },
    {
      id: 'any-vote-is-for-oneself',
      find: 'entry.leader = leader.text;',
      replace: 'entry.leader = state.myId;',
      rule: 'S-ASK-5',
      wrong: 'a vote for a rival is noted as one for this Sentinel',
    },
    {
      id: 'peers-asked-every-two-seconds',
      find: 'sinceReplyUs < state.periods.askMs * 1000',
      replace: 'sinceReplyUs < state.periods.askMs * 2000',
      rule: 'S-ASK-4',
      wrong: 'the ask period is doubled',
    },
    {
      id: 'first-peer-never-asked',
      find: 'let i = 0; i < master',
      replace: 'let i = 1; i < master',
      rule: 'S-ASK-1',
      wrong: 'one peer is left out',
    },
  ]),
  ...mutantsOf('sentinel/commands/isMasterDown.ts', [
    {
      id: 'always-reports-down',
      find: 'seenDown ? 1 : 0',
      replace: 'master === null ? 0 : 1',
      rule: 'S-ASK-6',
      wrong: 'a Sentinel agrees that a master is down which it reaches',
    },
    {
      id: 'reply-names-the-asker',
      find: "master.leader === '' ? '*' : master.leader",
      replace: 'runId',
      rule: 'S-ASK-7',
      wrong: 'the reply claims a vote that was not cast',
    },
  ]),
  ...mutantsOf('sentinel/switching.ts', [
    {
      id: 'switch-keeps-the-retry-delay',
      find: '  master.failoverStartUs = 0;\n',
      replace: '',
      rule: 'S-SWITCH-3',
      wrong: 'the new master cannot be replaced until the old delay is over',
    },
  ]),
  ...mutantsOf('sentinel/subjectiveDown.ts', [
    {
      id: 'down-peers-forgotten',
      find: '  instance.flags |= S_DOWN;',
      replace:
        '  instance.flags |= S_DOWN;\n  const owner = state.instances[instance.masterId]!;\n  owner.sentinelIds = owner.sentinelIds.filter((id) => id !== instance.id);',
      rule: 'S-ELECT-2',
      wrong: 'a Sentinel that is down leaves the list of peers',
    },
  ]),
  ...mutantsOf('sentinel/ping.ts', [
    {
      id: 'ping-time-backdated',
      find: 'link.actPingUs = nowUs;',
      replace: 'link.actPingUs = nowUs - 300_000;',
      rule: 'S-PING-1',
      wrong: 'the time without a reply counts from too early',
    },
  ]),
  ...mutantsOf('sentinel/starting.ts', [
    {
      id: 'retry-after-three-timeouts',
      find: '2 * failoverTimeoutMs',
      replace: '3 * failoverTimeoutMs',
      rule: 'S-START-2',
      wrong: 'the retry delay is too long',
    },
  ]),
  ...mutantsOf('sentinel/periods.ts', [
    {
      id: 'election-timeout-halved',
      find: 'electionTimeoutMs: 10_000',
      replace: 'electionTimeoutMs: 5000',
      rule: 'S-FSM-3',
      wrong: 'an election is given up after 5 s',
    },
    {
      id: 'ping-period-doubled',
      find: 'pingMs: 1000',
      replace: 'pingMs: 2000',
      rule: 'S-PERIOD-5',
      wrong: 'PING is sent every two seconds',
    },
  ]),
  ...mutantsOf('redis/replication/syncCommands.ts', [
    {
      id: 'ack-time-postdated',
      find: 'replica.ackSec = unixSeconds(host);',
      replace: 'replica.ackSec = unixSeconds(host) + 1;',
      rule: 'R-MINREP-1',
      wrong: 'a replica stays good for a second too long',
    },
    {
      id: 'ack-time-backdated',
      find: 'replica.ackSec = unixSeconds(host);',
      replace: 'replica.ackSec = unixSeconds(host) - 1;',
      rule: 'R-MINREP-1',
      wrong: 'a replica stops being good a second early',
    },
  ]),
  ...mutantsOf('redis/replication/replicas.ts', [
    {
      id: 'lost-replica-still-counted',
      find: 'state.noReplicasSinceSec = unixSeconds(host);\n  refreshGoodReplicas(state, host);',
      replace: 'state.noReplicasSinceSec = unixSeconds(host);',
      rule: 'R-MINREP-2',
      wrong: 'a replica that disconnects counts until the next cron',
    },
  ]),
  ...mutantsOf('sentinel/info.ts', [
    {
      id: 'third-replica-learned-late',
      find: "announce(state, host, '+slave', replica);",
      replace:
        "announce(state, host, '+slave', replica); if (master.replicaIds.length === 2) return void flushConfig(state, host);",
      rule: 'S-INFO-4',
      wrong: 'the third replica is learned only from the next INFO',
    },
  ]),
  ...mutantsOf('redis/wait.ts', [
    {
      id: 'wait-counts-every-online-replica',
      find: ' && replica.ackOffset >= target',
      replace: '',
      rule: 'R-WAIT-3',
      wrong: 'WAIT counts replicas that lack the write',
    },
  ]),
];
