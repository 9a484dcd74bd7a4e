/** Finds replicas and Sentinels that cannot authenticate where they need to. */

import {
  type Accounts,
  defaultLimits,
  isUnprotected,
  type Limits,
  logIn,
  needsNoAuth,
} from '../../models/acl/access.ts';
import { DEFAULT_USER } from '../../models/acl/user.ts';
import { peerPassword, replicaPassword, sentinelPassword } from '../domain/causes/accessCauses.ts';
import type { RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import { type LoginCorrection, loginCorrectionOf } from '../domain/logins/loginCorrection.ts';
import { formatList } from '../util/text/format.ts';
import { type FindingFault, faultRelyingOnReplicas } from './findingFault.ts';
import {
  directivePosition,
  groupOfSentinels,
  type LintContext,
  type Monitor,
  nameOf,
  peersOf,
  type ReplicationGroup,
  sentinelOptionPosition,
  serversOf,
} from './lintContext.ts';
import { PEER_COMMANDS, replicaCommands, sentinelCommandsOf } from './requiredCommands.ts';
import type { SimulatedHit } from './rule.ts';
import type { BrokenLinks } from './writeObstacles.ts';

/** Credentials. An empty string means not configured. */
interface ConfiguredCredentials {
  readonly user: string;
  readonly password: string;
}

export type LoginResult = { readonly user: string; readonly limits: Limits } | null;

function tryLogin(server: Accounts, { user, password }: ConfiguredCredentials): LoginResult {
  const answer = logIn(server, { kind: 'AUTH', user: user === '' ? null : user, password });
  return 'limits' in answer ? { user: user || DEFAULT_USER, limits: answer.limits } : null;
}

/** Logs in like a client that carries on as the default user if AUTH fails. */
function loginOrDefault(server: Accounts, login: ConfiguredCredentials): LoginResult {
  const session = login.password === '' ? null : tryLogin(server, login);
  return session ?? (needsNoAuth(server) ? { user: DEFAULT_USER, limits: defaultLimits(server) } : null);
}

function replicaCredentials({ config }: RedisNode): ConfiguredCredentials {
  return { user: config.masteruser, password: config.masterauth };
}

/**
 * Logs in to a master as a replica does; without `masterauth` a replica sends no AUTH. Null if the login
 * fails.
 */
export function loginAsReplica(replica: RedisNode, master: RedisNode): LoginResult {
  const login = replicaCredentials(replica);
  return login.password === '' ? loginOrDefault(master.config, login) : tryLogin(master.config, login);
}

export function loginAsSentinel({ master }: Pick<Monitor, 'master'>, server: RedisNode): LoginResult {
  return loginOrDefault(server.config, { user: master.authUser, password: master.authPass });
}

export const isReplicaRefused: BrokenLinks = ({ node: from }, { node: to }) =>
  from.kind === 'redis' && to.kind === 'redis' && loginAsReplica(from, to) === null;

const senderOf = (name: string, { user, password }: ConfiguredCredentials) => ({
  name,
  user: user || null,
  password: password || null,
});

/** What lets every server log in to every other. Null if they can. */
export function replicaCorrectionOf(servers: readonly RedisDraft[]): LoginCorrection | null {
  const targets = servers.map(({ node }) => node);
  return loginCorrectionOf({
    requester: 'replica',
    senders: targets.map((node) => senderOf(node.name, replicaCredentials(node))),
    targets,
    needs: targets.slice(1, 2).flatMap((replica) => replicaCommands(replica, targets[0]!)),
  });
}

/** What lets the Sentinels log in to every server. Null if they can. */
export function sentinelCorrectionOf(
  monitors: readonly Monitor[],
  servers: readonly RedisDraft[],
): LoginCorrection | null {
  const correction = loginCorrectionOf({
    requester: 'sentinel',
    senders: monitors.map(({ sentinel, master }) =>
      senderOf(nameOf(sentinel), { user: master.authUser, password: master.authPass }),
    ),
    targets: servers.map(({ node }) => node),
    needs: monitors.slice(0, 1).flatMap(({ sentinel }) => sentinelCommandsOf(sentinel.node)),
  });
  return (
    correction && { ...correction, denial: { ...correction.denial, masterName: monitors[0]!.master.name } }
  );
}

function peerCorrectionOf(sentinels: readonly SentinelDraft[]): LoginCorrection | null {
  const targets = sentinels.map(({ node }) => node);
  const senders = targets.map((node) => senderOf(node.name, peerCredentials(node)));
  return loginCorrectionOf({ requester: 'peer', senders, targets, needs: PEER_COMMANDS });
}

/** Names of the directives that hold the user and the password. */
interface CredentialDirectives {
  readonly user: string;
  readonly password: string;
}

/** Explains why a login fails: what the credentials lack, and what the server requires. */
function explainLoginFailure(
  server: Accounts,
  serverName: string,
  login: ConfiguredCredentials,
  directives: CredentialDirectives,
): string {
  const name = login.user === '' ? DEFAULT_USER : login.user;
  const user = server.users.find((known) => known.name === name);
  if (login.password === '' && login.user === '') {
    const requirement = user?.isOn === false ? 'accepts only named ACL users' : 'requires a password';
    return `has no ${directives.password}, but ${serverName} ${requirement}`;
  }
  if (login.password === '') return `has ${directives.user} ${name} without ${directives.password}`;
  if (user === undefined && name !== DEFAULT_USER)
    return `logs in as ${name}, but ${serverName} has no such user`;
  if (user?.isOn === false) {
    return login.user === ''
      ? `has no ${directives.user}, but ${serverName} accepts only named ACL users`
      : `logs in as ${name}, but that user is disabled on ${serverName}`;
  }
  return isUnprotected(server)
    ? `has ${directives.password} set, but ${serverName} has no password`
    : `has the wrong ${directives.password} for ${serverName}`;
}

const REPLICA_DIRECTIVES: CredentialDirectives = { user: 'masteruser', password: 'masterauth' };
const SENTINEL_DIRECTIVES: CredentialDirectives = { user: 'auth-user', password: 'auth-pass' };

/** If only this server has another password, its line is the defect, and not those of the nodes that log in to it. */
function isOddOneOut(server: RedisDraft, group: ReplicationGroup): boolean {
  const others = serversOf(group).flatMap((each) => (each === server ? [] : each.node.config.requirepass));
  return (
    others.length > 1 &&
    others.every((each) => each !== '' && each === others[0] && each !== server.node.config.requirepass)
  );
}

/** Reports all replicas that cannot log in to `server` in one finding. */
function replicaLoginHits(
  [first, ...others]: readonly RedisDraft[],
  server: RedisDraft,
  effect: string,
  fault: FindingFault,
): readonly SimulatedHit[] {
  if (first === undefined) return [];
  const why = explainLoginFailure(
    server.node.config,
    nameOf(server),
    replicaCredentials(first.node),
    REPLICA_DIRECTIVES,
  );
  const othersText =
    others.length === 0 ? '' : ` ${formatList(others.map(nameOf))} cannot authenticate either.`;
  return [
    {
      at: isOddOneOut(server, fault.group!)
        ? directivePosition(server, 'requirepass')
        : directivePosition(first, 'masterauth', 'requirepass'),
      message: `${nameOf(first)} ${why}.`,
      detail: `${effect}.${othersText}`,
      repairs: ['masterauth'],
      denial: replicaCorrectionOf(serversOf(fault.group!))?.denial,
      consequence: { breaks: isReplicaRefused },
      cause: replicaPassword,
      fault,
    },
  ];
}

/**
 * Finds replicas that the current or a future master rejects, and Sentinels whose password some server
 * rejects.
 */
export function findLoginFailures(group: ReplicationGroup): readonly SimulatedHit[] {
  const { master, replicas, monitors } = group;
  const servers = serversOf(group);
  const refused = replicas.filter((replica) => loginAsReplica(replica.node, master.node) === null);
  const currentHits = replicaLoginHits(
    refused,
    master,
    'It cannot sync',
    faultRelyingOnReplicas(group, refused.map(nameOf)),
  );
  const hasPasswords = replicas.some(({ node }) => node.config.masterauth !== '');
  const futureHits = servers.flatMap((server) => {
    // If only the master lacks `masterauth`, the rule `master-without-masterauth` reports it.
    const isAlone = server === master && master.node.config.masterauth === '' && hasPasswords;
    if (isAlone || currentHits.length > 0) return [];
    const next = replicas.find(
      (other) => other !== server && loginAsReplica(server.node, other.node) === null,
    );
    return next === undefined
      ? []
      : replicaLoginHits([server], next, `It cannot sync if ${nameOf(next)} is promoted`, {
          outage: 'old-master-rejected',
          group,
          nextMasterCandidates: [nameOf(next)],
        });
  });
  const isSentinelRefused: BrokenLinks = (from, { node }) =>
    node.kind === 'redis' &&
    monitors.some((each) => each.sentinel === from && loginAsSentinel(each, node) === null);
  const sentinelHits = monitors.flatMap((monitor) => {
    const login = { user: monitor.master.authUser, password: monitor.master.authPass };
    const rejecting = servers.find(({ node }) => loginAsSentinel(monitor, node) === null);
    // The rule `missing-auth-pass` reports a Sentinel without a password for the master.
    if (rejecting === undefined || (login.password === '' && rejecting === master)) return [];
    const why = explainLoginFailure(rejecting.node.config, nameOf(rejecting), login, SENTINEL_DIRECTIVES);
    const effect =
      rejecting === master ? 'It marks the healthy master as down' : 'It never promotes that replica';
    return [
      {
        at:
          rejecting === master
            ? sentinelOptionPosition(monitor, 'auth-pass')
            : directivePosition(rejecting, 'requirepass'),
        denial: sentinelCorrectionOf(monitors, servers)?.denial,
        repairs: ['auth-pass'] as const,
        message: `${nameOf(monitor.sentinel)} ${why}.`,
        detail: `${effect}.`,
        consequence: { breaks: isSentinelRefused },
        cause: sentinelPassword,
        fault: faultRelyingOnReplicas(
          group,
          (rejecting === master ? group.replicas : [rejecting]).map(nameOf),
        ),
      },
    ];
  });
  return [...currentHits, ...futureHits.slice(0, 1), ...sentinelHits.slice(0, 1)];
}

/** Sentinels log in to each other with `sentinel-pass`, or else with their own password (S-LINK-12). */
function peerCredentials({
  config: { sentinelUser, sentinelPass, requirepass },
}: SentinelNode): ConfiguredCredentials {
  return sentinelPass === ''
    ? { user: '', password: requirepass }
    : { user: sentinelUser, password: sentinelPass };
}

export function loginAsPeer(sentinel: SentinelNode, peer: SentinelNode): LoginResult {
  return loginOrDefault(peer.config, peerCredentials(sentinel));
}

export function findPeerLoginFailures(context: LintContext): readonly SimulatedHit[] {
  for (const sentinel of context.draft.sentinels) {
    const group = groupOfSentinels(context, [nameOf(sentinel)]);
    const peer = peersOf(context, sentinel).find(
      (other) => other !== sentinel && loginAsPeer(sentinel.node, other.node) === null,
    );
    if (peer === undefined) continue;
    const message = `${nameOf(sentinel)} cannot authenticate to ${nameOf(peer)}.`;
    const detail = `It marks that Sentinel as down and cannot get its vote.`;
    return [
      {
        at: directivePosition(sentinel, 'sentinel-pass', 'requirepass'),
        message,
        detail,
        repairs: [],
        denial: peerCorrectionOf([...new Set([...peersOf(context, sentinel), sentinel])])?.denial,
        cause: peerPassword,
        consequence: {
          breaks: ({ node: from }, { node: to }) =>
            from.kind === 'sentinel' && to.kind === 'sentinel' && loginAsPeer(from, to) === null,
        },
        fault: { outage: 'no-failover', group },
      },
    ];
  }
  return [];
}
