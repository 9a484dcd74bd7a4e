/** Shows checkers the messages that processes send and read. */
import type { Hello, Message } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import { oncePerRun } from '../definition/defineProperty.ts';
import type { CheckContext } from '../definition/property.ts';

/** `end` belongs to the process that sends or reads. */
export type MessageHandler = (message: Message, end: End, atMs: number) => void;

/** By process index, so that a message without a handler costs almost nothing. */
const handlersOf = oncePerRun(({ cluster: { world }, zeroUs }) => {
  const handlers = { sent: [] as MessageHandler[], read: [] as MessageHandler[] };
  // A paused process reads what arrived on connections that the engine has removed since.
  const ends = world.rewindable(world.state.processes.map((process) => [...process.ends]));
  world.traffic = {
    sent() {},
    arrived(end) {
      if (end.open && end.process >= 0) ends[end.process]![end.id] = end;
    },
    queued(end, message, atUs = world.nowUs) {
      if (!end.closing) handlers.sent[end.process]?.(message, end, (atUs - zeroUs) / 1000);
    },
    read(process, connection, message, atUs) {
      const end = ends[process]![connection];
      if (end && !end.closing) handlers.read[process]?.(message, end, (atUs - zeroUs) / 1000);
    },
  };
  return handlers;
});

export function onMessage(
  context: CheckContext,
  process: number,
  direction: 'sent' | 'read',
  handler: MessageHandler,
): void {
  const byProcess = handlersOf(context)[direction];
  const earlier = byProcess[process];
  byProcess[process] =
    earlier === undefined
      ? handler
      : (message, end, atMs) => {
          earlier(message, end, atMs);
          handler(message, end, atMs);
        };
}

/** The end of a failed attempt stays `open`, but never had a peer. */
export function isOpen(end: End | null): end is End {
  return end?.open === true && !end.closing && end.peer.process >= 0;
}

export function helloIn(message: Message): Hello | null {
  return (message.kind === 'message' || message.kind === 'PUBLISH') && typeof message.payload !== 'string'
    ? message.payload
    : null;
}
