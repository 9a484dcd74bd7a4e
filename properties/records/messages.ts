/** Shows checkers the messages that processes send and read. */
import type { Hello, Message } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import { oncePerRun } from '../defineProperty.ts';
import type { CheckContext } from '../property.ts';

/** `end` belongs to the process that sends or reads. */
export type MessageHandler = (message: Message, end: End, atMs: number) => void;

/** By process index, so that a message without a handler costs almost nothing. */
const handlersOf = oncePerRun(({ cluster: { world }, zeroUs }) => {
  const handlers = { sent: [] as MessageHandler[][], read: [] as MessageHandler[][] };
  const dispatch =
    (byProcess: readonly MessageHandler[][]) =>
    (end: End, message: Message, atUs = world.nowUs) => {
      const own = byProcess[end.process];
      if (own !== undefined && !end.closing)
        for (const handler of own) handler(message, end, (atUs - zeroUs) / 1000);
    };
  const read = dispatch(handlers.read);
  // A paused process reads what arrived on connections that the engine has removed since.
  const ends = world.rewindable(world.state.processes.map((process) => [...process.ends]));
  world.traffic = {
    sent() {},
    arrived(end) {
      if (end.open && end.process >= 0) ends[end.process]![end.id] = end;
    },
    queued: dispatch(handlers.sent),
    read(process, connection, message, atUs) {
      const end = ends[process]![connection];
      if (end) read(end, message, atUs);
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
  byProcess[process] = [...(byProcess[process] ?? []), handler];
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
