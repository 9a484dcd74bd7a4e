/** The replica side's connection to its master: attempts, losses and time-outs (R-RSM-1 to R-RSM-6). */

import type { ConnectFailure, Host } from '../../process.ts';
import { outgoingTransportOf } from '../../tls.ts';
import { accountForStall, unixSeconds } from '../clock.ts';
import { log } from '../log.ts';
import { isReplica, type MasterLink, type RedisState } from '../state.ts';

/** A server that never had a master. */
export function createLink(): MasterLink {
  return {
    phase: 'none',
    connection: null,
    ioSec: 0,
    repliesAwaited: 0,
    authAwaited: false,
    syncSent: false,
    authMissing: false,
    replId: '',
    offset: -1,
    eofMarked: false,
    cached: null,
    lastInputSec: 0,
    downSinceSec: 0,
    receivedRdb: null,
    unread: [],
    lostWhileLoading: false,
    continuedUs: -1,
    immediateLosses: 0,
    psyncFailover: false,
  };
}

/**
 * `connectWithMaster`. The lookup blocks the server (R-RSM-9). If it fails, replicationCron makes the next
 * attempt.
 */
export function connectToMaster(state: RedisState, host: Host): void {
  const { link, config } = state;
  if (config.replicaof === null) return;
  const askedUs = host.nowUs;
  const address = host.resolve(config.replicaof.host);
  accountForStall(state, host, askedUs);
  if (address === null) {
    // Redis logs this text whatever the error of the lookup was.
    log(state, host, '# Unable to connect to MASTER: Invalid argument');
    link.phase = 'connect';
    return;
  }
  log(state, host, '* MASTER <-> REPLICA sync started');
  link.phase = 'connecting';
  link.ioSec = unixSeconds(host);
  link.connection = host.connect(address, config.replicaof.port, null, outgoingTransportOf(config));
}

function masterAddress({ config }: RedisState): string {
  const { host, port } = config.replicaof!;
  return `${host}:${port}`;
}

/** Logs and starts a connection attempt, for replicationCron and REPLICAOF (R-RSM-7). */
export function attemptConnection(state: RedisState, host: Host): void {
  log(state, host, `* Connecting to MASTER ${masterAddress(state)}`);
  host.announce('replica-connecting', masterAddress(state));
  connectToMaster(state, host);
}

/** Reconnects at once, after a broken transfer or a timeout before the link was up (R-RSM-6). */
export function reconnectAfterFailure(state: RedisState, host: Host): void {
  closeLink(state, host);
  attemptConnection(state, host);
}

/** Gives up an attempt, and leaves the next one to replicationCron (R-RSM-6). */
export function retryLater(state: RedisState, host: Host): void {
  closeLink(state, host);
  state.link.phase = 'connect';
}

/** Closes the connection, whatever its phase. What was being received is forgotten (R-CACHE-3). */
export function closeLink(state: RedisState, host: Host): void {
  const link = state.link;
  if (link.connection !== null) host.close(link.connection);
  link.connection = null;
  link.syncSent = false;
  link.receivedRdb = null;
  link.unread = [];
  link.lostWhileLoading = false;
}

/** Closes the link, and caches the replication ID and offset for a partial resync (R-CACHE-1, R-CACHE-2). */
export function cacheMaster(state: RedisState, host: Host): void {
  const link = state.link;
  log(state, host, '# Connection with master lost.');
  log(state, host, '* Caching the disconnected master state.');
  host.announce('replica-link-lost', '');
  link.cached = { replId: state.replId, offset: state.offset };
  link.downSinceSec = unixSeconds(host);
  closeLink(state, host);
  link.phase = 'connect';
}

/** Handles the loss of a connected link, and reconnects at once (`replicationHandleMasterDisconnection`). */
export function loseMaster(state: RedisState, host: Host): void {
  cacheMaster(state, host);
  log(state, host, `* Reconnecting to MASTER ${masterAddress(state)}`);
  host.announce('replica-reconnecting', masterAddress(state));
  connectToMaster(state, host);
}

/** The error text for each kind of failed connection attempt. */
const FAILURES: Readonly<Record<ConnectFailure, string>> = {
  refused: 'Connection refused',
  'timed-out': 'Operation timed out',
  unreachable: 'No route to host',
  unresolvable: 'Invalid argument',
};

/** The connection could not be made. */
export function linkFailed(state: RedisState, host: Host, why: ConnectFailure): void {
  log(state, host, `# Error condition on socket for SYNC: ${FAILURES[why]}`);
  linkClosed(state, host);
}

/**
 * True from the last byte of an RDB to the end of its load. Meanwhile the replica defers all input from its
 * master.
 */
export function hasUnloadedRdb({ load, link }: RedisState): boolean {
  return load?.kind === 'sync' || link.receivedRdb !== null;
}

/** The connection was ended by the other side or by the network. */
export function linkClosed(state: RedisState, host: Host): void {
  const link = state.link;
  if (hasUnloadedRdb(state)) {
    link.lostWhileLoading = true;
    state.rescheduleNeeded = true;
    return;
  }
  link.connection = null;
  link.immediateLosses = link.continuedUs === host.nowUs ? (link.immediateLosses ?? 0) + 1 : 0;
  // Redis retries a link that closes right after +CONTINUE about 100 times a second (R-OBUF-3). The model
  // waits for replicationCron, which bounds the number of events.
  if (link.phase === 'connected' && link.immediateLosses > 1) cacheMaster(state, host);
  else if (link.phase === 'connected') loseMaster(state, host);
  else if (link.phase === 'transfer') reconnectAfterFailure(state, host);
  else retryLater(state, host);
}

/** The silent-peer tests of replicationCron, in its order (R-CLK-4, R-TMO-1). */
export function checkLinkTimeouts(state: RedisState, host: Host): void {
  const { link, config } = state;
  if (!isReplica(state) || hasUnloadedRdb(state)) return;
  const limitSec = config.replTimeoutSec;
  const idleSec = unixSeconds(host) - link.ioSec;
  if (link.phase === 'connected') {
    if (unixSeconds(host) - link.lastInputSec <= limitSec) return;
    log(state, host, '# MASTER timeout: no data nor PING received...');
    host.announce('master-timeout', '');
    loseMaster(state, host);
  } else if (link.phase !== 'connect' && link.phase !== 'none' && idleSec > limitSec) {
    reconnectAfterFailure(state, host);
  }
}
