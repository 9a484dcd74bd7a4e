/** Known causes in how an application connects. */

import type { Cause } from './cause.ts';
import { denialAdvice } from './denialAdvice.ts';

const FROM_ERRORS = 'the test uses the errors of client libraries';

export const clientServerPassword: Cause = {
  id: 'client-server-password',
  title: 'a server rejects the login of a client',
  meaning: 'Client libraries have one password for the Sentinels and another for the servers.',
  fix: denialAdvice({ requester: 'client', login: 'unknown' }),
  symptoms: ['client-login'],
  notSimulated: FROM_ERRORS,
  typicalFacts: ['sentinel-is-open'],
};

export const clientPasswordUnneeded: Cause = {
  id: 'client-password-unneeded',
  title: 'a client sends a password to a node that has none',
  meaning: 'Often the library sends the password of the servers to the Sentinels too.',
  fix: 'Give the client no password for that node. Sentinel accepts one only with requirepass, and only since 5.0.1.',
  sideEffects: ['client-finds-no-master'],
  notSimulated: FROM_ERRORS,
};

export const clientMasterName: Cause = {
  id: 'client-master-name',
  title: 'a client asks for a master name that the Sentinels do not monitor',
  meaning: 'The name is that in sentinel monitor, not a hostname. Case matters.',
  fix: 'Give the client the name that SENTINEL MASTERS shows.',
  symptoms: ['client-finds-no-master'],
  confirmedBy: ['name-unknown'],
  excludedBy: ['name-known', 'no-sentinel-answered', 'login-refused', 'no-connection', 'denied'],
  notSimulated: FROM_ERRORS,
};

export const clientWrongPort: Cause = {
  id: 'client-wrong-port',
  title: 'a client takes a server for a Sentinel, or a Sentinel for a server',
  meaning: 'A Sentinel stores no data, and a server does not know the SENTINEL command.',
  fix: 'Use the Sentinel mode of the library (sentinel:// in Celery), with the Sentinels’ port, 26379 by default.',
  sideEffects: ['client-finds-no-master'],
  notSimulated: FROM_ERRORS,
};

export const clientFixedAddress: Cause = {
  id: 'client-fixed-address',
  title: 'a client uses a fixed address instead of asking Sentinel',
  meaning:
    'After a failover, or behind a Service that balances over all servers, it reaches a replica or nothing.',
  fix: 'Give the client the addresses of the Sentinels and the name of the master.',
  symptoms: ['client-writes-to-replica', 'client-cannot-connect'],
  typicalFacts: ['is-other-than-master', 'client-uses-address'],
  excludedBy: ['is-named-master', 'client-uses-sentinel'],
  isCommon: true,
  notSimulated: FROM_ERRORS,
  likelyIf: [['client-uses-address', 'is-other-than-master']],
};

export const clientStaleConnection: Cause = {
  id: 'client-stale-connection',
  title: 'a client stays with the old master after a failover',
  meaning: 'Most libraries ask Sentinel again only when their connection closes.',
  fix: 'Set a command timeout, reconnect on READONLY, and let Sentinel run CLIENT KILL on the servers. With Spring and Lettuce, set readFrom, so that it follows Sentinel’s events.',
  symptoms: ['client-writes-to-replica', 'client-times-out'],
  sideEffects: ['client-cannot-connect'],
  likelyIf: [['client-uses-sentinel', 'is-other-than-master']],
  typicalFacts: ['is-other-than-master', 'client-uses-sentinel'],
  excludedBy: ['is-named-master', 'never-failed-over', 'client-uses-address'],
  notSimulated: FROM_ERRORS,
};

export const masterAddressPrivate: Cause = {
  id: 'master-address-private',
  title: 'Sentinel gives a client an address that the client cannot reach',
  meaning: 'It is a loopback address, or an address or name that exists only inside Docker or Kubernetes.',
  fix: 'Run the client in the network of the servers. Or use addresses that it reaches in sentinel monitor and replica-announce-ip.',
  prevention: "Announce the host's address and published ports, or do not publish the Sentinel port.",
  symptoms: ['client-cannot-connect'],
  typicalFacts: ['is-named-master'],
  excludedBy: ['is-other-than-master', 'entry-gets-nothing'],
  isCommon: true,
  notSimulated: FROM_ERRORS,
};

export const masterMarkedDown: Cause = {
  id: 'master-marked-down',
  title: 'the Sentinels mark the master as down, and have no new one',
  meaning: 'redis-py and node-redis accept no such master, even if it runs.',
  fix: 'Start the master again, or remove what prevents a failover.',
  symptoms: ['client-finds-no-master'],
  confirmedBy: ['master-is-down'],
  excludedBy: [
    'master-is-up',
    'name-unknown',
    'no-sentinel-answered',
    'login-refused',
    'no-connection',
    'denied',
  ],
  notSimulated: FROM_ERRORS,
};

export const clientTimeoutShort: Cause = {
  id: 'client-timeout-short',
  title: 'a client gives up before the reply arrives',
  meaning: 'Libraries take a Sentinel that misses their timeout for one that is down.',
  fix: 'Raise the connect and read timeouts of the client to a second or more.',
  symptoms: ['client-finds-no-master', 'client-times-out'],
  typicalFacts: ['short-timeout'],
  excludedBy: ['login-refused', 'no-connection', 'denied', 'connection-closed', 'name-unknown'],
  notSimulated: FROM_ERRORS,
};

export const clientIdleTimeout: Cause = {
  id: 'client-idle-timeout',
  title: 'the server, a proxy or a firewall closes idle connections',
  meaning: 'The client notices that only at its next command.',
  fix: 'Raise timeout in the server or the proxy, or let the client send PING.',
  symptoms: ['client-disconnected'],
  likelyIf: [['closes-idle', 'none-rejected']],
  typicalFacts: ['closes-idle'],
  notSimulated: FROM_ERRORS,
};

export const clientDisconnectedByFailover: Cause = {
  id: 'client-disconnected-by-failover',
  title: 'a failover or a restart closed the connections',
  meaning: 'Sentinel disconnects the clients of each server whose role it changes.',
  fix: 'Let the client reconnect and retry.',
  symptoms: ['client-disconnected'],
  typicalFacts: ['failed-over'],
  notSimulated: FROM_ERRORS,
};
