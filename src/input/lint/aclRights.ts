/** Finds ACL users that lack permissions which replicas or Sentinels need. */

import { CHANNEL_DENIED, refuseByLimits } from '../../../models/acl/access.ts';
import { DEFAULT_USER } from '../../../models/acl/user.ts';
import { HELLO_CHANNEL, type Request } from '../../../models/commands.ts';
import { votesNeeded } from '../../../models/sentinel/quorum.ts';
import { FAILOVER_ABORT } from '../../../models/sentinel/slaveof.ts';
import { helloBlocked, replicaRights, sentinelRights } from '../../domain/causes/accessCauses.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { assumedVersionNote } from '../../domain/deployment/versions/assumedVersion.ts';
import { serverHas, usesDualChannel } from '../../domain/deployment/versions/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { type Monitor, nameOf, type ReplicationGroup, serversOf } from './lintContext.ts';
import { type LoginResult, loginAsPeer, loginAsReplica, loginAsSentinel, peerCredentials } from './logins.ts';
import type { Hit } from './rule.ts';
import type { BrokenLinks } from './writeObstacles.ts';

/**
 * A command that a replica or Sentinel must run, the ACL rules that allow it, and the consequence if it is
 * denied.
 */
interface RequiredCommand {
  readonly request: Request;
  readonly rule: string;
  readonly consequence: string;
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

function replicaCommands(replica: RedisNode, master: RedisNode): readonly RequiredCommand[] {
  return usesDualChannel(replica, master) ? [...REPLICA_COMMANDS, DUAL_CHANNEL_SYNC] : REPLICA_COMMANDS;
}

const NO_DISCOVERY = 'cannot discover each other through that server, which can prevent a failover';
const NO_PROMOTION = 'cannot promote a replica';
const NO_ROLE_CHANGE = 'can neither promote that server nor make it follow a new master';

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

const HARMS_IF_LEFT_OUT: Partial<Record<Request['kind'], string>> = {
  'CONFIG REWRITE': 'A restart can undo a promotion.',
  'CLIENT KILL': 'Clients can stay on the old master.',
};

/** S-COORD-8. */
const ABORT_COMMAND: RequiredCommand = {
  request: FAILOVER_ABORT,
  rule: '+failover',
  consequence: `${NO_PROMOTION}, because Valkey 9.0.0 sends FAILOVER ABORT with every change of role`,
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

/** If some replica allows its promotion, a denied command does not prevent every failover. */
function sentinelCommandsOf(monitor: Monitor, { replicas }: ReplicationGroup): readonly RequiredCommand[] {
  const promotion = promotionCommandsOf(monitor.sentinel.node);
  const canPromote = replicas.some(({ node }) => {
    const limits = loginAsSentinel(monitor, node)?.limits ?? null;
    const denied = promotion.find(
      ({ request }) => limits !== null && refuseByLimits(limits, request) !== null,
    );
    return denied === undefined || denied.request.kind === 'MULTI';
  });
  const withConsequence = (each: RequiredCommand): RequiredCommand =>
    canPromote && each.request.kind !== 'MULTI' ? { ...each, consequence: NO_ROLE_CHANGE } : each;
  return [...MONITORING_COMMANDS, ...promotion.map(withConsequence)];
}

/** The ACL rule without which a Sentinel gets neither a peer's opinion of the master nor its vote. */
export const PEER_QUESTION_RULE = '+sentinel|is-master-down-by-addr';

const PEER_QUESTION: Request = { kind: 'IS-MASTER-DOWN-BY-ADDR', ip: '', port: 0, epoch: 0, runId: '*' };

/** The commands that a Sentinel needs on other Sentinels. Its hello messages also travel through the servers. */
const PEER_COMMANDS: readonly RequiredCommand[] = [
  {
    request: PEER_QUESTION,
    rule: PEER_QUESTION_RULE,
    consequence:
      'may not run SENTINEL is-master-down-by-addr there, so that Sentinel counts for neither the quorum nor the election',
  },
  { request: { kind: 'PING' }, rule: '+ping', consequence: 'mark a healthy Sentinel as down' },
];

/** Why a peer does not tell a Sentinel whether the master is down. Null if it does. */
export function peerRefusal(sentinel: SentinelNode, peer: SentinelNode): 'login' | 'rights' | null {
  const session = loginAsPeer(sentinel, peer);
  if (session === null) return 'login';
  return session.limits !== null && refuseByLimits(session.limits, PEER_QUESTION) !== null ? 'rights' : null;
}

/** The most Sentinels that any one of them can count for a quorum or an election, itself included. */
export function maxAnsweringSentinels(sentinels: readonly SentinelNode[]): number {
  const countFor = (asker: SentinelNode) =>
    sentinels.filter((peer) => peer === asker || peerRefusal(asker, peer) === null).length;
  return Math.max(0, ...sentinels.map(countFor));
}

/** `fault` is null if a failover succeeds all the same. */
type PermissionHit = Hit & { readonly fault?: null };

function permissionHits(
  subject: string,
  commands: readonly RequiredCommand[],
  server: RedisDraft | SentinelDraft,
  user: string,
  session: LoginResult,
  fallbackPosition: Position,
): readonly PermissionHit[] {
  const { limits } = session ?? { limits: null };
  const missing = commands.flatMap(({ request, rule, consequence }) => {
    const refusal = limits === null ? null : refuseByLimits(limits, request);
    if (refusal === null) return [];
    // If the command itself is allowed, only the channel permission is missing.
    const missingRules = rule.split(' ').filter((each) => refusal !== CHANNEL_DENIED || each.startsWith('&'));
    return [{ missingRules, consequence, request }];
  });
  if (missing.length === 0) return [];
  const name = user === '' ? DEFAULT_USER : user;
  const rules = [...new Set(missing.flatMap(({ missingRules }) => missingRules))].join(' ');
  const canPromote = missing[0]!.request.kind === 'MULTI';
  const harms = canPromote ? missing.flatMap(({ request }) => HARMS_IF_LEFT_OUT[request.kind] ?? []) : [];
  // Before Redis 7, a user has all channels by default.
  const version = rules.includes('&') ? assumedVersionNote(server.node) : '';
  return [
    {
      at: server.places.get(`user ${name}`)?.at ?? fallbackPosition,
      message: `${subject} log in to ${nameOf(server)} as ${name}, which lacks ${rules}.`,
      detail: [`They ${missing[0]!.consequence}.`, ...harms].join(' ') + version,
      ...(canPromote && { fault: null }),
      ...(canPromote && harms.length === 0 && { severity: 'warning' }),
      ...(missing[0]!.consequence === NO_DISCOVERY && { cause: helloBlocked }),
      fix: `Add these ACL rules to the user ${name} on every ${server.node.kind === 'redis' ? 'server' : 'Sentinel'}: ${rules}`,
    },
  ];
}

/** Finds ACL users that lack permissions which replicas or Sentinels need. */
export function findMissingPermissions(group: ReplicationGroup): readonly PermissionHit[] {
  const servers = serversOf(group);
  const currentHits = group.replicas.flatMap((replica) => {
    const { replicaof, masteruser } = replica.node.config;
    const master = servers.find((server) => server === group.master)!;
    if (replicaof === null) return [];
    return permissionHits(
      'Replicas',
      replicaCommands(replica.node, master.node),
      master,
      masteruser,
      loginAsReplica(replica.node, master.node),
      replica.node.at,
    );
  });
  // Only a server with ACL users can deny a command, and the pairs of a large group are many.
  const denials = group.replicas
    .filter(({ node }) => node.config.users.length > 0)
    .flatMap((next) =>
      servers
        .filter((server) => server !== next)
        .flatMap((server) =>
          permissionHits(
            `If ${nameOf(next)} is promoted, replicas`,
            replicaCommands(server.node, next.node),
            next,
            server.node.config.masteruser,
            loginAsReplica(server.node, next.node),
            next.node.at,
          ).map((hit) => ({ hit, server, next })),
        ),
    );
  const breaks: BrokenLinks = (from, to) =>
    denials.some(({ server, next }) => from === server && to === next);
  const futureHits = denials.map(
    ({ hit }): Hit => ({ ...hit, severity: 'warning', consequence: { breaks } }),
  );
  const sentinelHits = group.monitors.flatMap((monitor) => {
    const commands = sentinelCommandsOf(monitor, group);
    return servers.flatMap((server) =>
      permissionHits(
        'Sentinels',
        commands,
        server,
        monitor.master.authUser,
        loginAsSentinel(monitor, server.node),
        monitor.at,
      ),
    );
  });
  const replicaHits = currentHits.length > 0 ? currentHits : futureHits;
  const sentinelHit =
    sentinelHits.find(({ fault }) => fault !== null) ??
    sentinelHits.find(({ severity }) => severity !== 'warning') ??
    sentinelHits[0];
  return [
    ...replicaHits.slice(0, 1).map((hit) => ({ ...hit, cause: replicaRights })),
    ...(sentinelHit === undefined ? [] : [{ cause: sentinelRights, ...sentinelHit }]),
  ];
}

/** Finds a Sentinel whose ACL user lacks permissions that the other Sentinels need. */
export function findMissingPeerPermissions({ monitors }: ReplicationGroup): readonly Hit[] {
  const sentinels = [...new Set(monitors.map(({ sentinel }) => sentinel))];
  const breaks: BrokenLinks = ({ node: from }, { node: to }) =>
    from.kind === 'sentinel' && to.kind === 'sentinel' && peerRefusal(from, to) === 'rights';
  const withoutVote = sentinels.filter((peer) =>
    sentinels.some((asker) => asker !== peer && breaks(asker, peer)),
  );
  const [hit] = [...withoutVote, ...sentinels].flatMap((peer) =>
    sentinels
      .filter((asker) => asker !== peer)
      .flatMap(({ node }) =>
        permissionHits(
          'Other Sentinels',
          PEER_COMMANDS,
          peer,
          peerCredentials(node).user,
          loginAsPeer(node, peer.node),
          peer.node.at,
        ),
      ),
  );
  if (hit === undefined) return [];
  const quorum = Math.min(...monitors.map(({ master }) => master.quorum));
  const isFatal =
    withoutVote.length > 0 &&
    maxAnsweringSentinels(sentinels.map(({ node }) => node)) < votesNeeded(sentinels.length, quorum);
  return [
    isFatal
      ? { ...hit, detail: `${hit.detail} No failover is possible.`, consequence: { breaks } }
      : { ...hit, severity: 'warning', consequence: { breaks } },
  ];
}

/**
 * Returns a Sentinel that logs in with unrestricted rights although the master has named ACL users, if there
 * is one.
 */
export function findUnrestrictedSentinel({ master, monitors }: ReplicationGroup): Monitor | undefined {
  const hasUsers = master.node.config.users.some(({ name }) => name !== DEFAULT_USER);
  return hasUsers
    ? monitors.find((monitor) => loginAsSentinel(monitor, master.node)?.limits === null)
    : undefined;
}

/** The exact ACL rules that a Sentinel needs, including those for a coordinated failover if it has one. */
export function sentinelAclRules(sentinel: SentinelNode): string {
  const needed = [...MONITORING_COMMANDS, ...promotionCommandsOf(sentinel)].flatMap(({ rule }) =>
    rule.split(' '),
  );
  const coordinated = serverHas(sentinel.server, 'coordinatedFailover') ? COORDINATED_COMMANDS : [];
  return [
    ...new Set([
      ...needed,
      '+role',
      '+client|setname',
      '+script|kill',
      ...coordinated.map(({ rule }) => rule),
    ]),
  ].join(' ');
}
