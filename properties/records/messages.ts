/** Lets checkers subscribe to the messages that processes send and read. */
import type { Hello, Message } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import { oncePerRun } from '../definition/defineProperty.ts';
import type { CheckContext } from '../definition/property.ts';

/** `end` belongs to the process that sends or reads. */
export type MessageHandler<Kind extends Message['kind'] = Message['kind']> = (
  message: Message & { readonly kind: Kind },
  end: End,
  atMs: number,
) => void;

interface MessageHandlers {
  readonly all: MessageHandler[];
  readonly byKind: Map<Message['kind'], MessageHandler[]>;
}

/**
 * The handlers of a run, by process index and message kind, so that a message without a handler costs almost
 * nothing.
 */
const handlersOf = oncePerRun(({ cluster: { world }, zeroUs }) => {
  const handlers = {
    sent: [] as MessageHandlers[],
    read: [] as MessageHandlers[],
    blocked: [] as ((untilMs: number) => void)[],
  };
  const notify = ({ all, byKind }: MessageHandlers, message: Message, end: End, atUs: number): void => {
    const atMs = (atUs - zeroUs) / 1000;
    for (const handler of all) handler(message, end, atMs);
    const ofKind = byKind.size === 0 ? undefined : byKind.get(message.kind);
    if (ofKind !== undefined) for (const handler of ofKind) handler(message, end, atMs);
  };
  // Keep each end by id: a resumed process still reads from connections that the engine removed during its
  // pause.
  const ends = world.rewindable(world.state.processes.map((process) => [...process.ends]));
  world.traffic = {
    sent() {},
    arrived(end) {
      if (end.open && end.process >= 0) ends[end.process]![end.id] = end;
    },
    queued(end, message, atUs = world.nowUs) {
      const subscribers = handlers.sent[end.process];
      if (subscribers && !end.closing) notify(subscribers, message, end, atUs);
    },
    read(process, connection, message, atUs) {
      const subscribers = handlers.read[process];
      const end = subscribers && ends[process]![connection];
      if (end && !end.closing) notify(subscribers, message, end, atUs);
    },
    blocked: (process, untilUs) => handlers.blocked[process]?.((untilUs - zeroUs) / 1000),
  };
  return handlers;
});

/**
 * Subscribes to the messages of one process. With null for `kinds`, the handler gets all, before other
 * handlers.
 */
export function onMessage<Kind extends Message['kind']>(
  context: CheckContext,
  process: number,
  direction: 'sent' | 'read',
  kinds: readonly Kind[] | null,
  handler: MessageHandler<Kind>,
): void {
  const byProcess = handlersOf(context)[direction];
  byProcess[process] ??= { all: [], byKind: new Map() };
  const { all, byKind } = byProcess[process];
  if (kinds === null) all.push(handler as MessageHandler);
  else for (const kind of kinds) byKind.set(kind, [...(byKind.get(kind) ?? []), handler as MessageHandler]);
}

/** Sets the one handler that is told, whenever the process blocks, until when it is busy. */
export function onBlocked(context: CheckContext, process: number, handler: (untilMs: number) => void): void {
  handlersOf(context).blocked[process] = handler;
}

/**
 * True for an established end that is not closing. The end of a failed connection attempt stays `open`, but
 * has no peer.
 */
export function isOpen(end: End | null): end is End {
  return end?.open === true && !end.closing && end.peer.process >= 0;
}

export function helloIn(message: Message): Hello | null {
  const { kind } = message;
  if (kind !== 'message' && kind !== 'PUBLISH') return null;
  return typeof message.payload === 'string' ? null : message.payload;
}
