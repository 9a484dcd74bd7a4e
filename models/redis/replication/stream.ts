/** The replica side of a live link: applying the stream, relaying it, acknowledging it (R-ACK, R-CHAIN-1). */
import type { Message, StreamCommand, StreamItem } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { unixSeconds } from '../clock.ts';
import { replayWrite } from '../data/execution.ts';
import { signalFlush } from '../data/signals.ts';
import { applyBulk, clearKeyspace, deleteKeys, populate, removePopulated, writeText } from '../keyspace.ts';
import { noteUse } from '../keyUsage.ts';
import { popLeft, pushRight } from '../lists.ts';
import { log } from '../log.ts';
import { appendToAof } from '../persistence/aof.ts';
import { saveAfterFlush } from '../persistence/foregroundSave.ts';
import { countDirty } from '../propagate.ts';
import { deliver } from '../pubsub.ts';
import { writeDenial } from '../refuse.ts';
import type { RedisState } from '../state.ts';
import { createBacklog } from './backlog.ts';
import { feedStream } from './replicas.ts';

const WRITES: ReadonlySet<StreamCommand['kind']> = new Set([
  'SET',
  'DEL',
  'RPUSH',
  'LPOP',
  'FLUSHALL',
  'WORDS',
  'BULK',
  'EVICT',
  'DEBUG POPULATE',
]);

/** A message of the master on a link that is up. */
export function handleStream(state: RedisState, host: Host, message: Message): void {
  state.link.lastInputSec = unixSeconds(host);
  if (message.kind !== 'stream') return;
  if (state.backlog === null) state.backlog = createBacklog(state.offset + 1);
  const items = message.items;
  for (let i = 0; i < items.length; i++) {
    const item = items[i]!;
    if (item.command.kind === 'GETACK') sendAck(state, host, state.offset + bytesBefore(items, i));
    else applyItem(state, host, item);
  }
  feedStream(state, host, items);
}

/** GETACK is answered with the offset before its own bytes (R-ACK-3). */
function bytesBefore(items: readonly StreamItem[], end: number): number {
  let bytes = 0;
  for (let i = 0; i < end; i++) bytes += items[i]!.bytes;
  return bytes;
}

/** REPLCONF ACK, once a second by replicationCron and when asked (R-ACK-1). */
export function sendAck(state: RedisState, host: Host, offset: number): void {
  host.send(state.link.connection!, { kind: 'REPLCONF', option: 'ACK', offset });
}

function applyItem(state: RedisState, host: Host, item: StreamItem): void {
  const command = item.command;
  if (command.kind === 'PUBLISH') deliver(state, host, command);
  const isSet = command.kind === 'SET';
  if (!(isSet || WRITES.has(command.kind)) || !mayWrite(state, host)) return;
  if (isSet && !state.areKeysObserved) {
    const { keyspace, config } = state;
    // Record a use only once some key is written again. Until then, the order of the map is the order of use.
    const isNoted = config.maxmemoryBytes > 0 && (keyspace.usage.size > 0 || keyspace.map.has(command.key));
    writeText(keyspace, command.key, command.value);
    if (isNoted) noteUse(state, host, command.key);
  } else if (!applyWrite(state, host, command)) return;
  if (command.kind === 'FLUSHALL') saveAfterFlush(state, host);
  countDirty(state, command);
  appendToAof(state, host, command, item.bytes);
}

/**
 * Applies any write of the stream or the AOF, outside the fast path for SET. Returns false if it changes
 * nothing.
 */
export function applyWrite(state: RedisState, host: Host, command: StreamCommand): boolean {
  const { keyspace, areKeysObserved } = state;
  switch (command.kind) {
    case 'SET':
      if (areKeysObserved) return replayWrite(state, host, command);
      writeText(keyspace, command.key, command.value);
      return true;
    case 'DEL':
      return areKeysObserved ? replayWrite(state, host, command) : deleteKeys(keyspace, command.keys) > 0;
    case 'RPUSH':
      return areKeysObserved ? replayWrite(state, host, command) : pushRight(keyspace, command) !== null;
    case 'LPOP':
      return areKeysObserved
        ? replayWrite(state, host, command)
        : typeof popLeft(keyspace, command.key) === 'string';
    case 'EVICT':
      removePopulated(keyspace, command.count);
      return true;
    case 'BULK':
      applyBulk(keyspace, command.bytes);
      return true;
    case 'WORDS':
      return replayWrite(state, host, command);
    case 'FLUSHALL':
      if (areKeysObserved) signalFlush(state);
      clearKeyspace(state.keyspace);
      return true;
    case 'DEBUG POPULATE':
      populate(state.keyspace, command.keys, command.valueBytes);
      return true;
    case 'PUBLISH':
    case 'SELECT':
    case 'PING':
    case 'GETACK':
      return false;
  }
}

/** R-RDB-3: a replica that cannot write to its disk aborts on the next write of its master, before it executes it. */
function mayWrite(state: RedisState, host: Host): boolean {
  if (state.config.replicaIgnoreDiskWriteErrors || writeDenial(state) === null) return true;
  if (state.traits.ignoresReplicaDiskErrors) return true;
  if (!state.exited) {
    log(state, host, '# Replica was unable to write command to disk.');
    host.announce('disk-error', 'Replica was unable to write command to disk.');
  }
  state.exited = true;
  host.exit(1);
  return false;
}
