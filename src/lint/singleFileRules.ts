/** The rules that one config file settles, and the parts of other rules that it settles. */

import { isLoopback, isNumeric } from '../../models/network/address.ts';
import { isTlsPort, outgoingTransportOf } from '../../models/tls.ts';
import { nodeUnreachable, protectedMode } from '../domain/causes/accessCauses.ts';
import { withNames } from '../domain/causes/cause.ts';
import { denialAdvice, PEER_QUESTION_RULE } from '../domain/causes/denialAdvice.ts';
import { replicaMonitored as secondName } from '../domain/causes/sentinelCauses.ts';
import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import type { ConfKind } from '../input/conf/singleConfFile.ts';
import { peerRefusal } from './aclRights.ts';
import { directivePosition, type LintContext, type Monitor, nameOf } from './lintContext.ts';
import { loginAsReplica } from './logins.ts';
import { ACCESS_RESTRICTIONS } from './reachability.ts';
import { findDisabledCommands } from './renamedCommands.ts';
import type { Hit, LintRule } from './rule.ts';
import { backlogSmall } from './rules/backlogSmall.ts';
import { badDirective } from './rules/badDirective.ts';
import { commandRenamed } from './rules/commandRenamed.ts';
import { defaultPassword } from './rules/defaultPassword.ts';
import { deprecatedDirective } from './rules/deprecatedDirective.ts';
import { diskLimit } from './rules/diskLimit.ts';
import { doesNotStart } from './rules/doesNotStart.ts';
import { downAfterTooShort } from './rules/downAfterTooShort.ts';
import { failoverTimeout } from './rules/failoverTimeout.ts';
import { hostnameNotResolved } from './rules/hostnameNotResolved.ts';
import { invisibleCharacter } from './rules/invisibleCharacter.ts';
import { masterNotFound } from './rules/masterNotFound.ts';
import { masterWithoutMasterauth } from './rules/masterWithoutMasterauth.ts';
import { memoryLimit } from './rules/memoryLimit.ts';
import { notChecked } from './rules/notChecked.ts';
import { noWriteFence } from './rules/noWriteFence.ts';
import { oldReportsCount } from './rules/oldReportsCount.ts';
import { openToNetwork } from './rules/openToNetwork.ts';
import { quorumOne } from './rules/quorumOne.ts';
import { replicaMonitored } from './rules/replicaMonitored.ts';
import { replicaUnusable } from './rules/replicaUnusable.ts';
import { sentinelsAnnounceWrongAddress } from './rules/sentinelsAnnounceWrongAddress.ts';
import { sentinelsClosed } from './rules/sentinelsClosed.ts';
import { settingWithoutEffect } from './rules/settingWithoutEffect.ts';
import { slowDetection } from './rules/slowDetection.ts';
import { tlsOneSided } from './rules/tlsOneSided.ts';

function partOf(rule: LintRule, find: (context: LintContext) => readonly Hit[]): LintRule {
  return { ...rule, notSimulated: 'other-rule', find };
}

/** The same hits without what they say about the deployment as a whole. */
const aboutThisNode = (rule: LintRule): LintRule =>
  partOf(rule, (context) => rule.find({ ...context, isOneFile: true }));

/** The rules that each line settles alone. */
export const LINE_RULES: readonly LintRule[] = [badDirective, invisibleCharacter, deprecatedDirective];

export const WHOLE_FILE_RULES: Readonly<Record<ConfKind, readonly LintRule[]>> = {
  sentinel: [
    aboutThisNode(hostnameNotResolved),
    aboutThisNode(slowDetection),
    downAfterTooShort,
    failoverTimeout,
    oldReportsCount,
    openToNetwork,
  ],
  redis: [backlogSmall, defaultPassword, openToNetwork],
};

const monitorsOf = ({ monitorSets }: LintContext) => monitorSets.flatMap(({ monitors }) => monitors);

/** A loopback address, or a name that may stand for one, does not show that another host is involved. */
const isRemote = (host: string) => isNumeric(host) && !isLoopback(host);

function findNoMonitor({ draft, problems }: LintContext): Hit[] {
  if (problems.some(({ severity }) => severity === 'error')) return [];
  return draft.sentinels
    .filter(({ node }) => node.config.masters.length === 0)
    .map(({ node }) => ({
      at: node.at,
      severity: 'warning',
      message: 'This Sentinel monitors no master until it gets a SENTINEL MONITOR command.',
      fix: 'Add a sentinel monitor line.',
    }));
}

/** The directive that keeps other hosts out. Images differ in their default, so protected mode must be stated. */
function closingDirectiveOf({ node, places }: RedisDraft | SentinelDraft): string | undefined {
  // Before Redis 7, a bind line turns protected mode off.
  const stated = places.has('bind') ? 'bind' : 'protected-mode';
  return ACCESS_RESTRICTIONS.find(
    ({ directive, applies }) => directive === stated && places.has(stated) && applies(node.config),
  )?.directive;
}

function findLocalOnlySentinel(context: LintContext): Hit[] {
  const monitor = monitorsOf(context).find(({ master }) => isRemote(master.host));
  const directive = monitor && closingDirectiveOf(monitor.sentinel);
  if (!directive) return [];
  const message = `This Sentinel accepts only local connections, although it monitors ${monitor.master.host}.`;
  const detail = `Sentinels and clients on other hosts cannot reach it.`;
  const cause = directive === 'bind' ? nodeUnreachable : protectedMode;
  return [
    { at: directivePosition(monitor.sentinel, directive), severity: 'warning', message, detail, cause },
  ];
}

function findLocalOnlyReplica({ draft }: LintContext): Hit[] {
  return draft.redis
    .filter((server) => isRemote(server.node.config.replicaof?.host ?? '') && closingDirectiveOf(server))
    .map((server) => ({
      at: directivePosition(server, 'bind', 'protected-mode'),
      severity: 'warning',
      message: 'This replica accepts only local connections.',
      detail: 'Sentinels on other hosts cannot reach or promote it.',
      fix: server.places.has('bind') ? 'Add the address of this host to bind.' : 'Set a password.',
    }));
}

/** True if another host that connects to the announced address reaches itself. `peer` is an address that this node uses. */
const announcesNoAddress = (announced: string | null | undefined, peer = ''): boolean =>
  announced === '0.0.0.0' || (isLoopback(announced ?? '') && isRemote(peer));

function findSentinelWithoutAddress({ draft }: LintContext): Hit[] {
  return draft.sentinels
    .filter(({ node: { config } }) => announcesNoAddress(config.announceIp, config.masters[0]?.host))
    .map((sentinel) => ({
      at: directivePosition(sentinel, 'announce-ip'),
      message: `This Sentinel announces ${sentinel.node.config.announceIp}.`,
      detail: 'That address does not lead a Sentinel on another host to it.',
    }));
}

function findReplicaWithoutAddress({ draft }: LintContext): Hit[] {
  return draft.redis
    .filter(({ node: { config } }) => announcesNoAddress(config.replicaAnnounceIp, config.replicaof?.host))
    .map((server) => ({
      at: directivePosition(server, 'replica-announce-ip'),
      severity: 'warning',
      message: `As a replica, this server announces ${server.node.config.replicaAnnounceIp}.`,
      detail: 'Sentinels on other hosts cannot reach or promote it there.',
      fix: 'Announce the address of this host, or remove the line.',
    }));
}

/** Sentinels usually share their users and passwords, so the file is tried against itself. */
function findPeerRightsMissing({ draft }: LintContext): Hit[] {
  return draft.sentinels
    .filter(({ node }) => peerRefusal(node, node) === 'rights')
    .map((sentinel) => ({
      at: directivePosition(sentinel, `user ${sentinel.node.config.sentinelUser || 'default'}`),
      severity: 'warning',
      message:
        'The user with which this Sentinel logs in to others may not run SENTINEL is-master-down-by-addr here.',
      detail: 'If the others have the same users, no failover is possible.',
      fix: denialAdvice({
        requester: 'peer',
        user: sentinel.node.config.sentinelUser || 'default',
        rules: [PEER_QUESTION_RULE],
      }),
    }));
}

function findMissingMasterauth({ draft }: LintContext): Hit[] {
  return draft.redis
    .filter(({ node }) => node.config.masterauth === '' && loginAsReplica(node, node) === null)
    .map((server) => ({
      at: directivePosition(server, 'requirepass', 'aclfile'),
      message: 'This server requires a password, but has no masterauth.',
      detail: 'It cannot replicate from a master that requires one too.',
    }));
}

function findWritableReplica({ draft }: LintContext): Hit[] {
  return draft.redis
    .filter(({ node }) => !node.config.replicaReadOnly)
    .map((server) => ({
      at: directivePosition(server, 'replica-read-only'),
      message: 'This server accepts writes while it is a replica.',
      detail: 'They are lost at its next full resync.',
      fix: 'Set replica-read-only yes.',
    }));
}

function findQuorumOne(context: LintContext): Hit[] {
  return monitorsOf(context)
    .filter(({ master }) => master.quorum === 1 && master.knownSentinels.length > 0)
    .map(({ at, master }) => ({
      at,
      message: `With quorum 1, this Sentinel alone starts a failover when it cannot reach ${master.name}, although it knows other Sentinels.`,
    }));
}

/** Whatever the other nodes use, they must reach this one with TLS, and it reaches them without. */
function findTlsOneWay({ draft }: LintContext): Hit[] {
  return [...draft.redis, ...draft.sentinels]
    .filter(
      ({ node: { config } }) => isTlsPort(config, config.port) && outgoingTransportOf(config) === 'plain',
    )
    .map((each) => ({
      at: directivePosition(each, 'tls-replication', 'tls-port'),
      message: `${nameOf(each)} accepts only TLS, but lacks tls-replication yes.`,
      detail: 'It connects to other nodes without TLS, and by default announces port 0 to them.',
    }));
}

function findOwnReplicaMonitored(context: LintContext): Hit[] {
  const monitors = monitorsOf(context);
  return monitors.flatMap(({ at, master: { name, host, port } }) => {
    const isListed = ({ master }: Monitor) =>
      master.name !== name && master.knownReplicas.some((each) => each.host === host && each.port === port);
    const other = monitors.find(isListed)?.master.name;
    if (other === undefined) return [];
    const message = `${host}:${port} is monitored as the master ${name}, but this file lists it as a replica of ${other}.`;
    return {
      at,
      message,
      cause: secondName,
      fix: withNames(secondName.fix, { name, master: `${host}:${port}` }),
    };
  });
}

/** One file can violate these rules, but cannot show that they hold. */
export const PARTLY_JUDGED: readonly LintRule[] = [
  doesNotStart,
  notChecked,
  settingWithoutEffect,
  memoryLimit,
  diskLimit,
  partOf(noWriteFence, findWritableReplica),
  partOf(masterNotFound, findNoMonitor),
  partOf(sentinelsClosed, findLocalOnlySentinel),
  partOf(sentinelsAnnounceWrongAddress, findSentinelWithoutAddress),
  partOf(replicaUnusable, (context) => [
    ...findLocalOnlyReplica(context),
    ...findReplicaWithoutAddress(context),
  ]),
  partOf(commandRenamed, (context) => [
    ...findPeerRightsMissing(context),
    ...context.draft.redis.flatMap(findDisabledCommands),
  ]),
  partOf(tlsOneSided, findTlsOneWay),
  partOf(replicaMonitored, findOwnReplicaMonitored),
  partOf(masterWithoutMasterauth, findMissingMasterauth),
  partOf(quorumOne, findQuorumOne),
];
