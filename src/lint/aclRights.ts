/** Finds ACL users that lack permissions which replicas or Sentinels need. */

import { needsNoAuth, refuseByLimits } from '../../models/acl/access.ts';
import { DEFAULT_USER } from '../../models/acl/user.ts';
import { votesNeeded } from '../../models/sentinel/quorum.ts';
import { helloBlocked, replicaRights, sentinelRights } from '../domain/causes/accessCauses.ts';
import { denialAdvice } from '../domain/causes/denialAdvice.ts';
import type { SentinelNode } from '../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import { assumedVersionNote } from '../domain/deployment/versions/assumedVersion.ts';
import { serverHas } from '../domain/deployment/versions/versions.ts';
import { lackingRules, nodesText } from '../domain/logins/loginCorrection.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { groupBy } from '../util/sorted.ts';
import { type Monitor, nameOf, type ReplicationGroup, serversOf } from './lintContext.ts';
import { type LoginResult, loginAsPeer, loginAsReplica, loginAsSentinel } from './logins.ts';
import {
  COORDINATED_COMMANDS,
  HARMS_IF_LEFT_OUT,
  NO_DEMOTION,
  NO_DISCOVERY,
  NO_PROMOTION,
  NO_ROLE_CHANGE,
  PEER_COMMANDS,
  PEER_QUESTION,
  promotionCommandsOf,
  type RequiredCommand,
  replicaCommands,
  sentinelCommandsOf,
} from './requiredCommands.ts';
import type { Hit } from './rule.ts';
import type { BrokenLinks } from './writeObstacles.ts';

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

type MissingCommand = RequiredCommand & { readonly missingRules: readonly string[] };

function missingCommands(commands: readonly RequiredCommand[], session: LoginResult): MissingCommand[] {
  const limits = session?.limits ?? null;
  if (limits === null) return [];
  return commands
    .filter(({ request }) => refuseByLimits(limits, request) !== null)
    .map((each) => ({ ...each, missingRules: lackingRules(limits, [each]) }));
}

const rulesText = (missing: readonly MissingCommand[]): string =>
  [...new Set(missing.flatMap(({ missingRules }) => missingRules))].join(' ');

const isAnonymous = ({ node }: RedisDraft | SentinelDraft, user: string): boolean =>
  user === DEFAULT_USER && needsNoAuth(node.config);

function permissionHits(
  subject: string,
  commands: readonly RequiredCommand[],
  server: RedisDraft | SentinelDraft,
  session: LoginResult,
  fallbackPosition: Position,
): readonly PermissionHit[] {
  const missing = missingCommands(commands, session);
  if (missing.length === 0) return [];
  const name = session!.user;
  const rules = rulesText(missing);
  const canPromote = missing[0]!.request.kind === 'MULTI';
  const harms = canPromote ? missing.flatMap(({ request }) => HARMS_IF_LEFT_OUT[request.kind] ?? []) : [];
  // Before Redis 7, a user has all channels by default.
  const version = rules.includes('&') ? assumedVersionNote(server.node) : '';
  return [
    {
      at: server.places.get(`user ${name}`)?.at ?? fallbackPosition,
      message: `${subject} log in to ${nameOf(server)} as ${name}, which lacks ${rules}.`,
      detail: [`They ${missing[0]!.consequence}${missing[0]!.reason ?? ''}.`, ...harms].join(' ') + version,
      ...(canPromote && { fault: null }),
      ...(canPromote && harms.length === 0 && { severity: 'warning' }),
      ...(missing[0]!.consequence === NO_DISCOVERY && { cause: helloBlocked }),
    },
  ];
}

function deniesPromotion(monitor: Monitor, { node }: RedisDraft): boolean {
  const [denied] = missingCommands(
    promotionCommandsOf(monitor.sentinel.node),
    loginAsSentinel(monitor, node),
  );
  return denied !== undefined && denied.request.kind !== 'MULTI';
}

/** What one server denies to one Sentinel. */
interface SentinelDenial {
  readonly hit: PermissionHit;
  readonly server: RedisDraft;
  readonly missing: readonly MissingCommand[];
  /** Set for a replica that could be selected, but not promoted. */
  readonly preventsPromotion: boolean;
}

function denialsOf(monitor: Monitor, group: ReplicationGroup): SentinelDenial[] {
  const eligible = group.replicas.filter(({ node }) => node.config.replicaPriority !== 0);
  const refusing = eligible.filter((replica) => deniesPromotion(monitor, replica));
  const isBlocked = refusing.length > 0 && refusing.length === eligible.length;
  return serversOf(group).flatMap((server) => {
    const own = server === group.master && eligible.length > 0 ? NO_DEMOTION : NO_ROLE_CHANGE;
    const commands = sentinelCommandsOf(monitor.sentinel.node, isBlocked ? NO_PROMOTION : own);
    const session = loginAsSentinel(monitor, server.node);
    const missing = missingCommands(commands, session);
    const hits = permissionHits('Sentinels', commands, server, session, monitor.at);
    return hits.map((hit) => ({
      hit,
      server,
      missing,
      preventsPromotion: refusing.includes(server),
    }));
  });
}

/** The master stands for a replica with the same denial and consequence, and comes first if it cannot be monitored. */
function gravestOf(denials: readonly SentinelDenial[], master: RedisDraft): SentinelDenial | undefined {
  const refusal = denials.find(({ preventsPromotion }) => preventsPromotion);
  const isGraver = ({ server, missing }: SentinelDenial): boolean =>
    server === master &&
    (['PING', 'INFO'].includes(missing[0]!.request.kind) ||
      (refusal !== undefined &&
        refusal.missing[0]!.consequence === missing[0]!.consequence &&
        rulesText(refusal.missing) === rulesText(missing)));
  return (
    denials.find(isGraver) ??
    refusal ??
    denials.find(({ hit }) => hit.fault !== null) ??
    denials.find(({ hit }) => hit.severity !== 'warning') ??
    denials[0]
  );
}

interface LoginAttempt {
  readonly server: RedisDraft | SentinelDraft;
  readonly session: LoginResult;
  readonly commands: readonly RequiredCommand[];
}

/** Grants each user what it lacks, on the nodes where it does. */
function adviceOn(attempts: readonly LoginAttempt[]): string {
  const denied = attempts.flatMap(({ server, session, commands }) => {
    const rules = rulesText(missingCommands(commands, session));
    return rules === '' ? [] : { server, user: session!.user, rules };
  });
  const all = attempts.map(({ server }) => server.node);
  const denials = [...groupBy(denied, ({ user, rules }) => `${user} ${rules}`).values()].map((same) => ({
    user: same[0]!.user,
    where: nodesText(
      same.map(({ server }) => nameOf(server)),
      all,
    ),
    rules: same[0]!.rules.split(' '),
    isAnonymous: same.some(({ server, user }) => isAnonymous(server, user)),
  }));
  return denialAdvice(...denials);
}

/** Tells the gravest denial. The fix has the missing rules of each user and server. */
function sentinelPermissionHit(group: ReplicationGroup): PermissionHit | undefined {
  const denials = group.monitors.flatMap((monitor) => denialsOf(monitor, group));
  const main = gravestOf(denials, group.master);
  if (main === undefined) return undefined;
  const attempts = group.monitors.flatMap((monitor) =>
    serversOf(group).map((server) => ({
      server,
      session: loginAsSentinel(monitor, server.node),
      commands: sentinelCommandsOf(monitor.sentinel.node),
    })),
  );
  return { ...main.hit, fix: adviceOn(attempts) };
}

/** Finds ACL users that lack permissions which replicas or Sentinels need. */
export function findMissingPermissions(group: ReplicationGroup): readonly PermissionHit[] {
  const servers = serversOf(group);
  const currentHits = group.replicas.flatMap((replica) => {
    const { replicaof } = replica.node.config;
    const master = servers.find((server) => server === group.master)!;
    if (replicaof === null) return [];
    return permissionHits(
      'Replicas',
      replicaCommands(replica.node, master.node),
      master,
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
  const replicaHits = currentHits.length > 0 ? currentHits : futureHits;
  const sentinelHit = sentinelPermissionHit(group);
  const attemptsOn = (server: RedisDraft): LoginAttempt[] =>
    servers.flatMap(({ node }) =>
      node === server.node
        ? []
        : {
            server,
            session: loginAsReplica(node, server.node),
            commands: replicaCommands(node, server.node),
          },
    );
  return [
    ...replicaHits
      .slice(0, 1)
      .map((hit) => ({ ...hit, cause: replicaRights, fix: adviceOn(servers.flatMap(attemptsOn)) })),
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
  const [first] = [...withoutVote, ...sentinels].flatMap((peer) =>
    sentinels
      .filter((asker) => asker !== peer)
      .flatMap(({ node }) =>
        permissionHits('Other Sentinels', PEER_COMMANDS, peer, loginAsPeer(node, peer.node), peer.node.at),
      ),
  );
  if (first === undefined) return [];
  const attempts = sentinels.flatMap((server) =>
    sentinels.flatMap(({ node }) =>
      node === server.node
        ? []
        : { server, session: loginAsPeer(node, server.node), commands: PEER_COMMANDS },
    ),
  );
  const hit = { ...first, fix: adviceOn(attempts) };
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
  const needed = sentinelCommandsOf(sentinel).flatMap(({ rule }) => rule.split(' '));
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
