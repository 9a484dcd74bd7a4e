/** Records every message of a run with its send and arrival times, paired with its reply. */
import type { Message } from '../../../models/commands.ts';
import type { Connection, End, Segment } from '../../../models/network/connection.ts';
import type { TrafficObserver } from '../../engine/trafficObserver.ts';
import { isOneWay, isReply } from './messageKinds.ts';

/**
 * A message and its reply. Times are simulation microseconds; -1 means not yet or never. `from` and `to` are
 * process ids.
 */
export interface Exchange {
  readonly from: number;
  /** -1 if no process had accepted the connection when the message was sent. */
  to: number;
  /** The address that the connection was opened to. */
  readonly dialled: Connection['dialled'];
  readonly message: Message;
  readonly sentUs: number;
  arrivedUs: number;
  answer: Message | null;
  answeredUs: number;
}

/** Queue of a connection's requests; those from `head` on are still waiting for a reply. */
interface PendingRequests {
  readonly exchanges: Exchange[];
  head: number;
}

export class ExchangeLog implements TrafficObserver {
  readonly exchanges: Exchange[] = [];
  /** Not a WeakMap: the log lives only as long as the run, and weak maps slow down garbage collection. */
  readonly #pending = new Map<Connection, PendingRequests>();
  /** Maps each sent segment to the exchanges whose request or reply it carries. */
  readonly #inFlight = new Map<object, Exchange[]>();
  readonly #fromUs: number;

  /** Messages sent before `fromUs` are not recorded. */
  constructor(fromUs: number) {
    this.#fromUs = fromUs;
  }

  sent(end: End, segment: Segment, atUs: number): void {
    if (typeof segment !== 'object') return;
    const isFromServer = end === end.connection.ends[1];
    const pending = this.#pendingOn(end.connection);
    const exchanges: Exchange[] = [];
    for (const message of segment as readonly Message[]) {
      const request = isFromServer && isReply(message) ? pending.exchanges[pending.head] : undefined;
      if (request !== undefined) {
        pending.head++;
        request.answer = message;
        exchanges.push(request);
        continue;
      }
      const exchange = createExchange(end, message, atUs);
      if (!isFromServer && !isOneWay(message)) pending.exchanges.push(exchange);
      if (atUs >= this.#fromUs) this.exchanges.push(exchange);
      exchanges.push(exchange);
    }
    if (atUs >= this.#fromUs) this.#inFlight.set(segment, exchanges);
  }

  arrived(end: End, segment: Segment, atUs: number): void {
    if (typeof segment !== 'object' || !end.open) return;
    const exchanges = this.#inFlight.get(segment);
    if (exchanges === undefined) return;
    const messages = segment as readonly Message[];
    for (let index = 0; index < exchanges.length; index++) {
      const exchange = exchanges[index]!;
      if (exchange.answer === messages[index]) exchange.answeredUs = atUs;
      else {
        exchange.arrivedUs = atUs;
        exchange.to = end.process;
      }
    }
  }

  #pendingOn(connection: Connection): PendingRequests {
    let pending = this.#pending.get(connection);
    if (pending === undefined) {
      pending = { exchanges: [], head: 0 };
      this.#pending.set(connection, pending);
    }
    return pending;
  }
}

function createExchange(end: End, message: Message, sentUs: number): Exchange {
  const { process: from, peer, connection } = end;
  return {
    from,
    to: peer.process,
    dialled: connection.dialled,
    message,
    sentUs,
    arrivedUs: -1,
    answer: null,
    answeredUs: -1,
  };
}
