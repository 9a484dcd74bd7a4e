/** The commands that replicas and Sentinels must be allowed to run on other nodes. */

import { HELLO_CHANNEL, type Request } from '../../models/commands.ts';
import { FAILOVER_ABORT } from '../../models/sentinel/slaveof.ts';
import { PEER_QUESTION_RULE } from '../domain/causes/denialAdvice.ts';
import type { RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import { serverHas, usesDualChannel } from '../domain/deployment/versions/versions.ts';

/**
 * A command that a replica or Sentinel must run, the ACL rules that allow it, and the consequence if it is
 * denied.
 */
export interface RequiredCommand {
  readonly request: Request;
  readonly rule: string;
  readonly consequence: string;
  readonly reason?: string;
}

const REPLICA_COMMANDS: readonly RequiredCommand[] = [
  {
    request: { kind: 'PSYNC', replId: '?', offset: -1, failover: false },
    rule: '+psync',
    consequence: 'cannot sync',
  },
  {
    request: { kind: 'REPLCONF', option: 'ACK', offset: 0 },
    rule: '+replconf',
    consequence: 'are disconnected repeatedly',
  },
];

/** R-DUAL-6. */
const DUAL_CHANNEL_SYNC: RequiredCommand = {
  request: { kind: 'SYNC' },
  rule: '+sync',
  consequence: 'cannot do a full resync with dual-channel replication',
};

export function replicaCommands(replica: RedisNode, master: RedisNode): readonly RequiredCommand[] {
  return usesDualChannel(replica, master) ? [...REPLICA_COMMANDS, DUAL_CHANNEL_SYNC] : REPLICA_COMMANDS;
}

export const PEER_QUESTION: Request = {
  kind: 'IS-MASTER-DOWN-BY-ADDR',
  ip: '',
  port: 0,
  epoch: 0,
  runId: '*',
};

/** The commands that a Sentinel needs on other Sentinels. Its hello messages also travel through the servers. */
export const PEER_COMMANDS: readonly RequiredCommand[] = [
  {
    request: PEER_QUESTION,
    rule: PEER_QUESTION_RULE,
    consequence:
      'may not run SENTINEL is-master-down-by-addr there, so that Sentinel counts for neither the quorum nor the election',
  },
  { request: { kind: 'PING' }, rule: '+ping', consequence: 'mark a healthy Sentinel as down' },
];

export const NO_DISCOVERY = 'cannot discover each other through that server, which can prevent a failover';
export const NO_PROMOTION = 'cannot promote a replica';
export const NO_DEMOTION = 'cannot make it a replica after a failover, so it stays a second master';
export const NO_ROLE_CHANGE = 'can neither promote that server nor make it follow a new master';

/** The commands with which a Sentinel monitors a server, most important first. */
const MONITORING_COMMANDS: readonly RequiredCommand[] = [
  { request: { kind: 'PING' }, rule: '+ping', consequence: 'mark a healthy server as down' },
  { request: { kind: 'INFO', sections: [] }, rule: '+info', consequence: 'cannot discover replicas' },
  {
    request: { kind: 'SUBSCRIBE', channels: [HELLO_CHANNEL] },
    rule: `+subscribe &${HELLO_CHANNEL}`,
    consequence: NO_DISCOVERY,
  },
  {
    request: { kind: 'PUBLISH', channel: HELLO_CHANNEL, payload: '' },
    rule: `+publish &${HELLO_CHANNEL}`,
    consequence: NO_DISCOVERY,
  },
];

/**
 * Sentinel sends these as one transaction, which runs only if all are allowed. Without MULTI each runs on its own,
 * and SLAVEOF is enough. So the first that is denied decides the consequence.
 */
const PROMOTION_COMMANDS: readonly RequiredCommand[] = [
  {
    request: { kind: 'REPLICAOF', word: 'SLAVEOF', to: null },
    rule: '+slaveof',
    consequence: NO_PROMOTION,
  },
  {
    request: { kind: 'MULTI' },
    rule: '+multi',
    consequence: 'change a role without a transaction, so each command that is denied is left out',
  },
  { request: { kind: 'EXEC' }, rule: '+exec', consequence: NO_PROMOTION },
  { request: { kind: 'CONFIG REWRITE' }, rule: '+config|rewrite', consequence: NO_PROMOTION },
  {
    request: { kind: 'CLIENT KILL', type: 'normal', skipMe: true },
    rule: '+client|kill',
    consequence: NO_PROMOTION,
  },
];

export const HARMS_IF_LEFT_OUT: Partial<Record<Request['kind'], string>> = {
  'CONFIG REWRITE': 'A restart can undo a promotion.',
  'CLIENT KILL': 'Clients can stay on the old master.',
};

/** S-COORD-8. */
const ABORT_COMMAND: RequiredCommand = {
  request: FAILOVER_ABORT,
  rule: '+failover',
  consequence: NO_PROMOTION,
  reason: ', because Valkey 9.0.0 sends FAILOVER ABORT with every change of role',
};

/** What the two transactions of a coordinated failover need beyond a promotion (S-COORD-3, S-COORD-4). */
export const COORDINATED_COMMANDS: readonly Omit<RequiredCommand, 'consequence'>[] = [
  { request: FAILOVER_ABORT, rule: '+failover' },
  { request: { kind: 'CLIENT PAUSE', timeoutMs: 0, writesOnly: true }, rule: '+client|pause' },
  { request: { kind: 'CLIENT UNPAUSE' }, rule: '+client|unpause' },
];

/** The commands of the transaction with which this Sentinel promotes a replica. */
export function promotionCommandsOf({ server }: SentinelNode): readonly RequiredCommand[] {
  return serverHas(server, 'alwaysAbortsFailover')
    ? [...PROMOTION_COMMANDS, ABORT_COMMAND]
    : PROMOTION_COMMANDS;
}

/** `failure` is the consequence of a denied change of role. */
export function sentinelCommandsOf(
  sentinel: SentinelNode,
  failure = NO_PROMOTION,
): readonly RequiredCommand[] {
  const withFailure = (each: RequiredCommand): RequiredCommand =>
    each.request.kind === 'MULTI' ? each : { ...each, consequence: failure };
  return [...MONITORING_COMMANDS, ...promotionCommandsOf(sentinel).map(withFailure)];
}
