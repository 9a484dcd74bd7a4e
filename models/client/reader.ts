/**
 * The reads of the generic client. They run alongside the writes on a separate connection: one GET at a time,
 * of the last acknowledged key. A client that uses Sentinel reads from a replica ({@link ReplicaSearch}) and
 * looks for another after a closed connection, a timeout or -LOADING; after any other error, including
 * -MASTERDOWN, it keeps its replica. A client configured with a fixed node reads from that node.
 */
import type { Reply } from '../commands.ts';
import type { ConnectionId, Host } from '../process.ts';
import { drawBelow, drawFrom } from '../random.ts';
import { authenticate } from './authenticate.ts';
import { TIMEOUT_LATENESS_US, TIMER_LATENESS_US } from './calibration.ts';
import { type ClientErrorKind, countRefusal, errorKind } from './refusals.ts';
import { onSearchReply, searchNext, startSearch } from './replicaSearch.ts';
import { type ClientSpec, type ClientState, type Reader, writeKey } from './state.ts';
import { recordReceived, type Task } from './tasks.ts';

const NEVER = Number.POSITIVE_INFINITY;
const READ: Task = { command: 'GET', name: '', timeoutMs: 0 };

/** Returns null for a client that does not read. */
export function createReader(spec: ClientSpec, host: Host): Reader | null {
  if (spec.reads === null) return null;
  const timer = host.stream('read-timer');
  return {
    readUs: spec.reads.everyUs,
    masterName: spec.masterName,
    sentinels: spec.sentinels,
    timer,
    choice: host.stream('replica-choice'),
    timerLatenessUs: drawFrom(timer, TIMER_LATENESS_US),
    search: null,
    connection: 0,
    skipReplies: 0,
    busy: false,
    replyDeadlineUs: NEVER,
    nextReadUs: host.nowUs + spec.reads.firstUs,
  };
}

/** Returns the time of the reader's next read or timeout. */
export function readerDueUs({ busy, search, replyDeadlineUs, nextReadUs }: Reader): number {
  if (!busy) return nextReadUs;
  return search === null ? replyDeadlineUs : search.deadlineUs;
}

export function wakeReader(state: ClientState, host: Host, reader: Reader): void {
  const { nowUs } = host;
  if (nowUs < readerDueUs(reader)) return;
  if (!reader.busy) {
    startRead(state, host, reader);
  } else if (reader.search !== null) {
    searchNext(reader, host);
    failIfSearchExhausted(state, host, reader);
  } else {
    dropConnection(reader, host);
    failRead(state, host, reader, 'TIMEOUT');
  }
}

function startRead(state: ClientState, host: Host, reader: Reader): void {
  reader.busy = true;
  reader.nextReadUs = host.nowUs + reader.readUs + drawBelow(reader.timer, reader.timerLatenessUs);
  if (reader.connection !== 0) {
    sendRead(state, host, reader);
  } else if (state.direct === null) {
    startSearch(reader, host);
    failIfSearchExhausted(state, host, reader);
  } else {
    connectDirectly(state, host, reader, state.direct);
  }
}

function connectDirectly(
  state: ClientState,
  host: Host,
  reader: Reader,
  node: { readonly host: string; readonly port: number },
): void {
  const address = host.resolve(node.host);
  if (address === null) failRead(state, host, reader, 'UNREACHABLE');
  else useConnection(state, host, reader, host.connect(address, node.port));
}

function useConnection(state: ClientState, host: Host, reader: Reader, connection: ConnectionId): void {
  reader.connection = connection;
  reader.skipReplies = authenticate(host, connection, state.password, state.user);
  sendRead(state, host, reader);
}

function sendRead(state: ClientState, host: Host, reader: Reader): void {
  host.send(reader.connection, {
    kind: 'GET',
    key: writeKey(state.name, state.ackedSequences.at(-1) ?? 0),
  });
  reader.replyDeadlineUs =
    state.timeoutUs === null
      ? NEVER
      : host.nowUs + state.timeoutUs + drawBelow(reader.timer, TIMEOUT_LATENESS_US);
}

function failIfSearchExhausted(state: ClientState, host: Host, reader: Reader): void {
  if (reader.search === null) failRead(state, host, reader, 'NOREPLICA');
}

function failRead(state: ClientState, host: Host, reader: Reader, kind: ClientErrorKind | string): void {
  countRefusal(state.refused, host, kind);
  endRead(reader, host);
}

function endRead(reader: Reader, host: Host): void {
  reader.busy = false;
  reader.replyDeadlineUs = NEVER;
  reader.nextReadUs = Math.max(reader.nextReadUs, host.nowUs);
}

function dropConnection(reader: Reader, host: Host): void {
  host.close(reader.connection);
  reader.connection = 0;
  reader.skipReplies = 0;
}

/** True if `connection` belongs to the reader or to its replica search. */
export function isReaderConnection(reader: Reader, connection: ConnectionId): boolean {
  return reader.connection === connection || reader.search?.connection === connection;
}

/** Handles an established connection: the candidate node becomes the one to read from. */
export function onReaderConnected(state: ClientState, host: Host, reader: Reader): void {
  const { search } = reader;
  if (search === null || search.step !== 'connecting') return;
  reader.search = null;
  useConnection(state, host, reader, search.connection);
}

/** Handles a failed or closed connection of the reader. */
export function onReaderLost(state: ClientState, host: Host, reader: Reader, kind: ClientErrorKind): void {
  if (reader.search !== null) {
    searchNext(reader, host);
    failIfSearchExhausted(state, host, reader);
    return;
  }
  dropConnection(reader, host);
  if (reader.busy) failRead(state, host, reader, kind);
}

/** Handles a reply on a connection of the reader. */
export function onReaderReply(state: ClientState, host: Host, reader: Reader, reply: Reply): void {
  if (reader.search !== null) {
    onSearchReply(reader, host, reply);
    failIfSearchExhausted(state, host, reader);
  } else if (reader.skipReplies > 0) {
    reader.skipReplies--;
  } else {
    onReadReply(state, host, reader, reply);
  }
}

function onReadReply(state: ClientState, host: Host, reader: Reader, reply: Reply): void {
  if (reply.kind !== 'error') {
    recordReceived(READ, state.received!, host, reply);
    endRead(reader, host);
    return;
  }
  const kind = errorKind(reply.text);
  if (kind === 'LOADING' && state.direct === null) dropConnection(reader, host);
  failRead(state, host, reader, kind);
}
