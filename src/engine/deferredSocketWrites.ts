/**
 * Decides when a busy process writes its buffered output to its sockets, if its model sets `writesWhenPolled`
 * (Sentinel does). As in the real event loop, a turn reads each connection and sends the requests pending on
 * it, then runs the timers, and sends replies to clients last.
 */
import type { End } from '../../models/network/connection.ts';
import type { ConnectionId } from '../../models/process.ts';
import { transmit } from './transport/dataTransfer.ts';
import type { WorldAccess } from './worldHost.ts';
import type { Process } from './worldState.ts';

/**
 * True if the event loop writes to this connection now. `justRead` is the connection that has just been read.
 */
type IsDue = (end: End, justRead: ConnectionId) => boolean;

const NONE: ConnectionId = -1;
const isAny: IsDue = () => true;
/** Selects connections that the process opened itself. */
const isOutgoing: IsDue = (end) => end.connection.ends[0] === end;
const isIncoming: IsDue = (end) => end.connection.ends[0] !== end;
const isOutgoingJustRead: IsDue = (end, justRead) => end.id === justRead && end.connection.ends[0] === end;

// Sends the pending output that `isDue` selects. This allocates, so callers on the per-message path check first
// that something is pending.
function write(
  world: WorldAccess,
  { unwritten }: Process,
  atUs: number,
  isDue: IsDue,
  justRead: ConnectionId,
): void {
  for (const each of unwritten.splice(0)) {
    const { end, messages } = each;
    if (!end.open) continue;
    if (isDue(end, justRead)) {
      world.traffic?.sent(end, messages, atUs);
      transmit(world.state, end, messages, atUs);
    } else unwritten.push(each);
  }
}

/** Writes the pending output of an outgoing connection that has just been read. */
export function writeAfterRead(
  world: WorldAccess,
  target: Process,
  connection: ConnectionId,
  atUs: number,
): void {
  if (target.unwritten.length > 0) write(world, target, atUs, isOutgoingJustRead, connection);
}

/** Writes the pending output of all outgoing connections, after all input has been read. */
export function writeRequests(world: WorldAccess, target: Process): void {
  if (target.unwritten.length > 0) write(world, target, world.state.nowUs, isOutgoing, NONE);
}

/** Writes the pending replies after the timers have run. If no input is waiting, requests are written too. */
export function writeReplies(world: WorldAccess, target: Process): void {
  if (target.unwritten.length === 0) return;
  write(world, target, world.state.nowUs, target.inbox.length === 0 ? isAny : isIncoming, NONE);
}
