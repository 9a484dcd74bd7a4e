/** Known causes that keep one node from using another: passwords, permissions, TLS and the network. */

import type { Cause } from './cause.ts';
import { denialAdvice, PEER_QUESTION_RULE } from './denialAdvice.ts';

export const sentinelPassword: Cause = {
  id: 'sentinel-password',
  title: 'a server rejects the login of the Sentinels',
  meaning:
    'An error is not a valid reply to PING, so Sentinel marks the healthy server as down and learns nothing from it.',
  fix: denialAdvice({ requester: 'sentinel', login: 'unknown' }),
  symptoms: ['master-silent', 'saved-nodes-silent', 'replica-silent', 'no-good-replica'],
  sideEffects: ['master-down', 'no-agreement', 'replicas-unknown', 'peers-unknown'],
  confirmedBy: ['sentinel-lacks-password'],
  typicalFacts: ['login-refused', 'entry-gets-errors', 'replicas-give-errors'],
  excludedBy: [
    'replica-stayed-up',
    'denied',
    'no-connection',
    'connection-closed',
    'certificate-error',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'entry-gets-nothing',
    'entry-gets-info',
    'replicas-up',
    'replicas-silent',
  ],
  isCommon: true,
};

export const sentinelRights: Cause = {
  id: 'sentinel-rights',
  title: 'the ACL user of the Sentinels lacks a permission on the servers',
  meaning: 'Sentinel changes a role in one transaction. If a command after MULTI is denied, the role stays.',
  fix: denialAdvice({ requester: 'sentinel' }),
  symptoms: ['promotion-unconfirmed', 'reconfigured-repeatedly'],
  sideEffects: ['master-silent', 'replicas-unknown', 'no-good-replica'],
  confirmedBy: ['sentinel-denied', 'not-permitted'],
  typicalFacts: ['only-noperm-counted'],
  likelyIf: [['only-noperm-counted', 'transaction-aborted']],
  excludedBy: ['nothing-denied', 'no-noperm-counted', 'before-redis-6'],
};

export const peerPassword: Cause = {
  id: 'peer-password',
  title: 'the Sentinels reject each other’s login',
  meaning: 'They discover each other through the master, but cannot agree that it is down or elect a leader.',
  fix: denialAdvice({ requester: 'peer', login: 'unknown' }),
  symptoms: ['peer-silent', 'too-few-votes', 'no-agreement'],
  confirmedBy: ['peer-passwords-differ'],
  typicalFacts: ['login-refused', 'entry-gets-errors', 'peers-give-errors'],
  excludedBy: [
    'peers-stayed-up',
    'denied',
    'no-connection',
    'connection-closed',
    'certificate-error',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'entry-gets-nothing',
    'peers-silent',
    'peers-replaced',
    'peers-up',
    'quorum-reachable',
  ],
  isCommon: true,
};

export const peerRights: Cause = {
  id: 'peer-rights',
  title: 'the Sentinels may not ask each other whether the master is down',
  meaning: 'Each Sentinel marks the master as down, but its question to the others is refused with NOPERM.',
  fix: denialAdvice({ requester: 'peer', rules: [PEER_QUESTION_RULE] }),
  symptoms: ['no-agreement'],
  confirmedBy: ['vote-denied'],
  typicalFacts: ['quorum-reachable', 'peers-up'],
  excludedBy: ['quorum-unreachable', 'too-few-known', 'views-differ', 'before-redis-6'],
};

export const helloBlocked: Cause = {
  id: 'hello-blocked',
  title: 'the Sentinels cannot exchange hello messages',
  meaning: 'Sentinels discover each other through the channel __sentinel__:hello on the servers.',
  fix: denialAdvice({ requester: 'sentinel' }),
  symptoms: ['peers-unknown'],
  confirmedBy: ['hello-denied'],
  excludedBy: ['nothing-denied', 'quorum-reachable', 'enough-known', 'peers-known'],
  typicalFacts: ['no-peers'],
  sideEffects: ['no-agreement'],
};

export const replicaPassword: Cause = {
  id: 'replica-password',
  title: 'the master rejects the login of a replica',
  meaning: 'The replica gets no data. Its masterauth does not match what the master requires.',
  fix: denialAdvice({ requester: 'replica', login: 'unknown' }),
  symptoms: ['no-link', 'replicas-unknown', 'too-few-replicas'],
  confirmedBy: ['logged', 'replica-lacks-password'],
  typicalFacts: ['login-refused', 'master-lacks-masterauth'],
  excludedBy: [
    'denied',
    'no-connection',
    'connection-closed',
    'certificate-error',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
  ],
  isCommon: true,
  sideEffects: ['no-good-replica'],
};

export const replicaRights: Cause = {
  id: 'replica-rights',
  title: 'the ACL user of a replica may not replicate',
  meaning: 'The replica logs in, but the master refuses PSYNC or REPLCONF.',
  fix: denialAdvice({ requester: 'replica' }),
  confirmedBy: ['logged', 'sync-denied'],
  symptoms: ['no-link', 'replicas-unknown'],
  excludedBy: [
    'login-refused',
    'denied',
    'no-connection',
    'connection-closed',
    'too-many-clients',
    'before-redis-6',
  ],
  sideEffects: ['no-good-replica'],
};

export const clientPassword: Cause = {
  id: 'client-password',
  title: 'the Sentinels reject the login of a client',
  meaning: 'A Sentinel with a password gives the master’s address only to clients that have logged in.',
  fix: denialAdvice({ requester: 'sentinel-client', login: 'unknown' }),
  symptoms: ['client-login', 'client-finds-no-master'],
  typicalFacts: ['login-refused', 'replies-after-login'],
  excludedBy: ['sentinel-is-open', 'no-connection', 'denied', 'connection-closed', 'replies-without-login'],
};

export const protectedMode: Cause = {
  id: 'protected-mode',
  title: 'protected mode rejects connections from other hosts',
  meaning: 'A node in protected mode that has no password serves only its own host.',
  fix: 'Set a password, or protected-mode no, on every server and Sentinel. Sentinel before 5.0.1 has no password.',
  symptoms: ['master-silent', 'replica-silent', 'peer-silent', 'no-link'],
  confirmedBy: ['logged', 'denied', 'protected'],
  excludedBy: [
    'login-refused',
    'no-connection',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'replies',
    'entry-gets-info',
    'before-redis-3.2',
  ],
  sideEffects: [
    'client-disconnected',
    'client-finds-no-master',
    'replicas-unknown',
    'no-good-replica',
    'too-few-votes',
    'peers-unknown',
  ],
};

export const renamedCommand: Cause = {
  id: 'renamed-command',
  title: 'a server does not know a command that Sentinel or a replica needs',
  meaning: 'rename-command, a proxy or a managed service hides it, so a promotion or a sync fails.',
  fix: 'Do not rename the command. If only Sentinel needs it, give its new name with sentinel rename-command <name> (since Redis 5).',
  symptoms: ['promotion-unconfirmed', 'reconfigured-repeatedly'],
  sideEffects: ['no-link'],
  confirmedBy: ['command-renamed'],
  typicalFacts: ['nothing-denied', 'no-noperm-counted'],
  excludedBy: ['only-noperm-counted'],
  likelyIf: [['transaction-aborted', 'no-noperm-counted']],
};

export const nodeUnreachable: Cause = {
  id: 'node-unreachable',
  title: 'a node is down, or cannot be reached at its address',
  meaning:
    'The process is stopped or hangs, it listens on another address or port, or the network blocks it.',
  fix: 'Start the node, or check its bind line, its port and the firewall.',
  symptoms: [
    'master-silent',
    'saved-nodes-silent',
    'replica-silent',
    'peer-silent',
    'peer-replaced',
    'replica-replaced',
    'no-good-replica',
    'promotion-unconfirmed',
    'master-down',
    'master-flaps',
    'no-link',
    'client-finds-no-master',
    'client-cannot-connect',
    'client-times-out',
    'replicas-unknown',
  ],
  confirmedBy: ['listens-locally'],
  typicalFacts: ['no-connection', 'entry-gets-nothing', 'replicas-silent', 'kept-running'],
  excludedBy: [
    'replica-stayed-up',
    'login-refused',
    'denied',
    'too-many-clients',
    'save-error',
    'busy',
    'not-permitted',
    'replies',
    'entry-gets-errors',
    'replicas-up',
    'replicas-give-errors',
    'restarted-silently',
    'entry-is-up',
  ],
  isCommon: true,
  sideEffects: ['too-few-votes'],
};

export const bindOrder: Cause = {
  id: 'bind-order',
  title: 'a node connects from the loopback address that comes first in bind',
  meaning: 'Before Redis 7, outgoing connections use the first address in bind, so they reach no other host.',
  fix: 'Put the network address first in bind.',
  sideEffects: [
    'master-silent',
    'saved-nodes-silent',
    'replica-silent',
    'peer-silent',
    'too-few-votes',
    'no-link',
  ],
  confirmedBy: ['binds-loopback-first'],
  excludedBy: ['since-redis-7', 'entry-gets-errors', 'peers-give-errors'],
  notSimulated: 'the test uses a log and a config file that were written for it',
};

export const tlsMismatch: Cause = {
  id: 'tls-mismatch',
  title: 'only one side of a connection uses TLS',
  meaning: 'The handshake fails. The other side can be a replica, a Sentinel, a client or a health check.',
  fix: 'Set tls-replication yes, with certificates, on every server and Sentinel. Clients need TLS too.',
  symptoms: ['master-silent', 'saved-nodes-silent', 'handshake-ends', 'no-link', 'client-disconnected'],
  sideEffects: ['replica-silent', 'peer-silent', 'client-finds-no-master'],
  confirmedBy: ['logged', 'tls-one-sided'],
  typicalFacts: ['connection-closed', 'entry-gets-nothing'],
  excludedBy: [
    'denied',
    'too-many-clients',
    'entry-gets-errors',
    'no-handshake',
    'no-tls',
    'before-redis-6',
    'replies-without-tls',
  ],
  notSimulated: 'simulated logs lack the errors of OpenSSL',
};

export const tlsCertificate: Cause = {
  id: 'tls-certificate',
  title: 'a TLS certificate is missing or not trusted',
  meaning: 'The handshake fails. By default, Redis also requires a certificate from each client.',
  fix: 'Give both sides a valid certificate from the authority in tls-ca-cert-file.',
  symptoms: ['handshake-ends'],
  sideEffects: ['master-silent', 'no-link'],
  confirmedBy: ['logged', 'certificate-error'],
  notSimulated: 'certificates are assumed to be valid',
};

export const maxClients: Cause = {
  id: 'max-clients',
  title: 'a node has reached its limit of connections',
  meaning: 'It refuses new connections, including those of replicas and Sentinels.',
  fix: 'Find the source of the connections with CLIENT LIST, or raise maxclients and the open-file limit.',
  prevention: 'Remove maxclients, or raise it, on every server.',
  sideEffects: ['master-silent', 'replica-silent', 'peer-silent', 'no-link', 'master-down'],
  symptoms: ['client-disconnected'],
  confirmedBy: ['logged', 'too-many-clients'],
  typicalFacts: ['connections-rejected'],
  excludedBy: ['none-rejected'],
  notSimulated: 'the connections of other applications are not simulated',
};

export const intrusion: Cause = {
  id: 'intrusion',
  title: 'somebody tried to take over the host through Redis',
  meaning: 'Attackers point dir at a cron or SSH folder, or load a module. They often delete the data too.',
  fix: 'Close the port to the internet, set a password, and treat the host as compromised.',
  sideEffects: ['save-failed'],
  confirmedBy: ['logged'],
  notSimulated: 'attacks are not simulated. The test uses the message from the source of Redis',
};

export const httpRequest: Cause = {
  id: 'http-request',
  title: 'a program sends HTTP to a port of Redis',
  meaning: 'Redis closes that connection. The sender is usually a metrics scraper or an HTTP health check.',
  fix: 'Point scrapers at the exporter’s port, and use PING for health checks. If the sender is unknown, close the port to it.',
  notSimulated: 'only the Redis protocol is simulated',
};
