/** A replica's handshake with its master, up to the reply to PSYNC (R-RSM-2 to R-RSM-5, R-RSM-8). */

import { type Message, PING, type Reply, type Request } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { defaultAnnouncedPort } from '../../tls.ts';
import { unixSeconds } from '../clock.ts';
import { log } from '../log.ts';
import type { RedisState } from '../state.ts';
import { createBacklog } from './backlog.ts';
import { abortFailover } from './failover.ts';
import { retryLater } from './link.ts';
import { dropAllReplicas, forgetHistory } from './replicas.ts';
import { capabilitiesOf } from './secondConnection.ts';

const SYNC: Request = { kind: 'SYNC' };
/** Errors to PING that do not matter (R-RSM-2). */
const HARMLESS_PING_ERRORS = ['NOAUTH', 'NOPERM', 'ERR operation not permitted'];
/** Errors to PSYNC that mean "try later" (R-RSM-5). */
const TRANSIENT_PSYNC_ERRORS = ['NOMASTERLINK', 'LOADING'];

/** Begins the handshake once the TCP connection is established. */
export function linkConnected(state: RedisState, host: Host): void {
  const link = state.link;
  link.phase = 'ping-reply';
  log(state, host, '* Non blocking connect for SYNC fired the event.');
  host.send(link.connection!, PING);
}

/** A message of the master before the link is up. */
export function handleHandshake(state: RedisState, host: Host, message: Message): void {
  const link = state.link;
  link.ioSec = unixSeconds(host);
  // The master sends newlines as keep-alives until it replies to PSYNC (R-RSM-4).
  if (message.kind === 'newline') return;
  if (link.phase === 'ping-reply') onPingReply(state, host, message as Reply);
  else if (link.phase === 'batch-replies') onBatchReply(state, host, message as Reply);
  else if (link.phase === 'psync-reply') onPsyncReply(state, host, message as Reply);
}

function startsWithAny(text: string, prefixes: readonly string[]): boolean {
  return prefixes.some((prefix) => text.startsWith(prefix));
}

function onPingReply(state: RedisState, host: Host, reply: Reply): void {
  if (reply.kind === 'error' && !startsWithAny(reply.text, HARMLESS_PING_ERRORS)) {
    log(state, host, `# Error reply to PING from master: '-${reply.text}'`);
    retryLater(state, host);
  } else {
    log(state, host, '* Master replied to PING, replication can continue...');
    sendBatch(state, host);
  }
}

/** Sends AUTH and the REPLCONF commands in one pipelined batch (R-RSM-2). */
function sendBatch(state: RedisState, host: Host): void {
  const { link, config } = state;
  const connection = link.connection!;
  link.repliesAwaited = 2;
  link.authAwaited = config.masterauth !== '';
  if (link.authAwaited) {
    link.repliesAwaited++;
    host.send(connection, {
      kind: 'AUTH',
      user: config.masteruser === '' ? null : config.masteruser,
      password: config.masterauth,
    });
  }
  const port = config.replicaAnnouncePort || defaultAnnouncedPort(config);
  host.send(connection, { kind: 'REPLCONF', option: 'listening-port', port });
  if (config.replicaAnnounceIp !== '') {
    link.repliesAwaited++;
    host.send(connection, { kind: 'REPLCONF', option: 'ip-address', address: config.replicaAnnounceIp });
  }
  host.send(connection, capabilitiesOf(state));
  link.phase = 'batch-replies';
}

/** Handles a reply to the batch. Errors are ignored, except that to AUTH, which is the first reply. */
function onBatchReply(state: RedisState, host: Host, reply: Reply): void {
  const link = state.link;
  const { authAwaited } = link;
  link.authAwaited = false;
  link.repliesAwaited--;
  if (authAwaited && reply.kind === 'error') {
    log(state, host, `# Unable to AUTH to MASTER: -${reply.text}`);
    // A master without AUTH repeats the password, which an event must not have.
    host.announce('replica-auth-failed', reply.text.replace(/, with args beginning.*/s, ''));
    retryLater(state, host);
  } else if (link.repliesAwaited === 0) {
    sendPsync(state, host);
  }
}

/** Reports a missing masterauth, once until the link comes up (R-RSM-8). */
function announceAuthMissing(state: RedisState, host: Host, text: string): void {
  if (!state.link.authMissing) host.announce('replica-auth-failed', text);
  state.link.authMissing = true;
}

/** Requests the byte after the last one applied, or a full resync if there is no cached master (R-RSM-3). */
function sendPsync(state: RedisState, host: Host): void {
  const link = state.link;
  link.phase = 'psync-reply';
  const cached = link.cached;
  log(
    state,
    host,
    cached === null
      ? '* Partial resynchronization not possible (no cached master)'
      : `* Trying a partial resynchronization (request ${cached.replId}:${cached.offset + 1}).`,
  );
  host.send(link.connection!, {
    kind: 'PSYNC',
    replId: cached === null ? '?' : cached.replId,
    offset: cached === null ? -1 : cached.offset + 1,
    failover: link.psyncFailover,
  });
}

/** Handles the reply to PSYNC (R-RSM-5). */
function onPsyncReply(state: RedisState, host: Host, reply: Reply): void {
  if (reply.kind === 'fullresync') onFullResync(state, host, reply.replId, reply.offset);
  else if (reply.kind === 'continue') onContinue(state, host, reply.replId);
  else if (reply.kind === 'error') onPsyncError(state, host, reply.text);
}

function onFullResync(state: RedisState, host: Host, replId: string, offset: number): void {
  const link = state.link;
  endFailover(state);
  link.replId = replId;
  link.offset = offset;
  link.phase = 'transfer';
  log(state, host, `* Full resync from master: ${replId}:${offset}`);
  if (link.cached !== null) log(state, host, '* Discarding previously cached master state.');
  host.announce('full-resync-started', '');
  if (state.traits.forgetsHistoryBeforeSync) forgetHistory(state, host);
}

/** The stream continues; another id means that the master was promoted since (R-RSM-5). */
function onContinue(state: RedisState, host: Host, replId: string): void {
  const link = state.link;
  endFailover(state);
  const cached = link.cached!;
  log(state, host, '* Successful partial resynchronization with master.');
  if (replId !== cached.replId) {
    log(state, host, `# Master replication ID changed to ${replId}`);
    state.replId2 = cached.replId;
    state.secondOffset = state.offset + 1;
    state.replId = replId;
    dropAllReplicas(state, host);
  }
  link.cached = null;
  link.continuedUs = host.nowUs;
  linkUp(state, host);
  if (state.backlog === null) state.backlog = createBacklog(state.offset + 1);
  log(state, host, '* MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.');
  host.announce('partial-resync', '');
}

/** Marks the link to the master as connected. */
export function linkUp(state: RedisState, host: Host): void {
  const link = state.link;
  link.phase = 'connected';
  link.lastInputSec = unixSeconds(host);
  link.downSinceSec = 0;
  link.syncSent = false;
  link.authMissing = false;
}

/**
 * Handles an error reply to PSYNC: aborts a FAILOVER (R-FO-1), retries later (R-RSM-6), or falls back to
 * SYNC. Redis retries a missing masterauth in a busy loop, and the model once a second (R-RSM-8).
 */
function onPsyncError(state: RedisState, host: Host, text: string): void {
  const link = state.link;
  if (state.failover.phase === 'in-progress') {
    abortFailover(state, host);
  } else if (text.startsWith('NOAUTH')) {
    log(state, host, `# Unexpected reply to PSYNC from master: -${text}`);
    announceAuthMissing(state, host, text);
    retryLater(state, host);
  } else if (startsWithAny(text, TRANSIENT_PSYNC_ERRORS)) {
    log(state, host, `* Master is currently unable to PSYNC but should be in the future: -${text}`);
    retryLater(state, host);
  } else if (link.syncSent) {
    log(state, host, `# MASTER aborted replication with an error: ${text}`);
    retryLater(state, host);
  } else {
    link.syncSent = true;
    host.send(link.connection!, SYNC);
  }
}

/** The target has answered with its stream: the FAILOVER command is done (R-FO-1). */
function endFailover(state: RedisState): void {
  state.link.psyncFailover = false;
  if (state.failover.phase !== 'in-progress') return;
  state.failover.phase = 'none';
  state.pauses.failoverUs = 0;
  state.rescheduleNeeded = true;
}
