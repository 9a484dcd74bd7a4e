/** REPLCONF, PSYNC and SYNC: a client becomes a replica (R-PSYNC-2, R-PSYNC-3, R-BKLG-2). */

import { refuseByLimits } from '../../acl/access.ts';
import { errorReply, OK, type Reply, type Request } from '../../commands.ts';
import { objectList } from '../../objectList.ts';
import type { Host } from '../../process.ts';
import { drawHexId } from '../../random.ts';
import { unixSeconds } from '../clock.ts';
import { log, replicaName } from '../log.ts';
import { type Client, isReplica, NO_REPLID, type RedisState, type Replica } from '../state.ts';
import { createBacklog, itemsFrom } from './backlog.ts';
import { finishChild, requestFullSync } from './fullSync.ts';
import { decidePsync, refusalText } from './psync.ts';
import { enforceOutputLimit, putOnline, releaseStream } from './replicas.ts';
import { becomeMaster, logRole } from './role.ts';
import { acceptedOffer } from './secondConnection.ts';
import { sendStream } from './streamFlow.ts';

const FAILING_OVER = errorReply("NOMASTERLINK Can't SYNC while failing over");
const NO_MASTER_LINK = errorReply("NOMASTERLINK Can't SYNC while not connected with my master");
const NOT_REPLICA_FAILOVER = errorReply('ERR PSYNC FAILOVER can only be sent to a replica.');
const FAILOVER_ID = errorReply('ERR PSYNC FAILOVER replid must match my replid.');

/** REPLCONF; an ACK has no reply. */
export function replconf(
  state: RedisState,
  host: Host,
  client: Client,
  request: Extract<Request, { kind: 'REPLCONF' }>,
): Reply | null {
  switch (request.option) {
    case 'listening-port':
      client.announcedPort = request.port;
      return OK;
    case 'ip-address':
      client.announcedIp = request.address;
      return OK;
    case 'capa':
      client.offer = acceptedOffer(state, request);
      return OK;
    case 'ACK':
      if (client.replica !== null) acknowledge(state, host, client.replica, request.offset);
      return null;
  }
}

/** REPLCONF ACK: never recounts the good replicas by itself (R-MINREP-2). */
function acknowledge(state: RedisState, host: Host, replica: Replica, offset: number): void {
  if (offset > replica.ackOffset) replica.ackOffset = offset;
  replica.ackSec = unixSeconds(host);
  const child = state.child;
  if (replica.phase === 'wait-end' && child?.kind === 'rdb-socket' && child.sent) {
    finishChild(state, host, child);
  }
  if (replica.phase === 'wait-load') putOnline(state, host, replica);
  if (replica.heldUntilAck && replica.phase === 'online') releaseStream(state, host, replica);
}

/**
 * PSYNC, or SYNC as a request for a full resync. Any client may send it (R-MREP-2). A replica without a
 * master link refuses it (R-CHAIN-2).
 */
export function psync(
  state: RedisState,
  host: Host,
  client: Client,
  replId: string,
  offset: number,
  failover: boolean,
): Reply | null {
  if (client.replica !== null) return null;
  if (failover) {
    if (!isReplica(state)) return NOT_REPLICA_FAILOVER;
    if (replId.toLowerCase() !== state.replId) return FAILOVER_ID;
    becomeMaster(state, host);
    logRole(state, host, client, 'MASTER MODE', 'failover');
  }
  if (state.failover.phase !== 'none') return FAILING_OVER;
  if (isReplica(state) && state.link.phase !== 'connected') return NO_MASTER_LINK;

  const replica = createReplica(host, client);
  const verdict = decidePsync(state, replId, offset);
  log(state, host, `* Replica ${replicaName(replica)} asks for synchronization`);
  if (verdict === 'continue') {
    continueReplica(state, host, client, replica, offset);
    return null;
  }
  if (replId !== '?') {
    state.syncPartialErr++;
    const text = refusalText(state, verdict, replicaName(replica), replId, offset);
    const isCompleteLine = verdict === 'outside-backlog';
    log(state, host, `* ${isCompleteLine ? '' : 'Partial resynchronization not accepted: '}${text}`);
    host.announce('partial-resync-refused', text);
  } else {
    log(state, host, `* Full resync requested by replica ${replicaName(replica)}`);
  }
  if (client.offer !== null) {
    // R-DUAL-6: Valkey's second connection asks with SYNC.
    const asksWithSync = client.offer.kind === 'dual-channel' && client.limits !== null;
    const denial = asksWithSync ? refuseByLimits(client.limits!, { kind: 'SYNC' }) : null;
    if (denial !== null) return denial;
    replica.secondConnection = client.offer.kind;
    replica.roomBytes = client.offer.roomBytes;
  }
  client.replica = replica;
  state.syncFull++;
  host.announce('full-resync-needed', `${replicaName(replica)} ${replId === '?' ? 'no-history' : verdict}`);
  state.replicas.push(replica);
  if (state.replicas.length === 1 && state.backlog === null) beginHistory(state, host);
  requestFullSync(state, host, replica);
  return null;
}

function createReplica(host: Host, client: Client): Replica {
  return {
    connection: client.connection,
    ip: client.announcedIp === '' ? client.ip : client.announcedIp,
    port: client.announcedPort,
    phase: 'wait-start',
    ackSec: 0,
    ackOffset: 0,
    lastInputSec: unixSeconds(host),
    heldUntilAck: false,
    secondConnection: null,
    roomBytes: 0,
    buffer: objectList(),
    bufferBytes: 0,
    overSoftSec: 0,
    syncOffset: -1,
    bulkEndUs: Number.POSITIVE_INFINITY,
    bulk: null,
    transfer: undefined,
    flow: undefined,
  };
}

/** Serves a partial resync from the backlog. The replica is online at once (R-PSYNC-3). */
function continueReplica(
  state: RedisState,
  host: Host,
  client: Client,
  replica: Replica,
  offset: number,
): void {
  client.replica = replica;
  state.syncPartialOk++;
  state.replicas.push(replica);
  host.send(client.connection, { kind: 'continue', replId: state.replId });
  const items = itemsFrom(state.backlog!, offset);
  const bytes = state.offset - offset + 1;
  log(
    state,
    host,
    `* Partial resynchronization request from ${replicaName(replica)} accepted. Sending ${bytes} bytes of backlog starting from offset ${offset}.`,
  );
  putOnline(state, host, replica);
  // A copy of the backlog is checked against the limit before any of it is sent (R-OBUF-3).
  if (state.traits.copiesStreamPerReplica) enforceOutputLimit(state, host, replica, bytes);
  if (items.length > 0 && state.replicas.includes(replica)) sendStream(state, host, replica, items, bytes);
}

/** The first replica of a server without a backlog: a new history begins (R-BKLG-2). */
function beginHistory(state: RedisState, host: Host): void {
  state.replId = drawHexId(state.idRandom);
  state.replId2 = NO_REPLID;
  state.secondOffset = -1;
  state.backlog = createBacklog(state.offset + 1);
  log(
    state,
    host,
    `* Replication backlog created, my new replication IDs are '${state.replId}' and '${state.replId2}'`,
  );
}
