/** Every message of a run with the time that it is on its way, and the answer with its own. */
import type { Message } from '../../../models/commands.ts';
import type { Connection, End, Segment } from '../../../models/network/connection.ts';
import type { Traffic } from '../../engine/traffic.ts';
import { isOneWay, isReply } from './messageKinds.ts';

/** Microseconds of the world; -1: not yet, or never. Processes go by their numbers. */
export interface Exchange {
  readonly from: number;
  /** -1: nobody has accepted the connection when it is sent. */
  to: number;
  readonly message: Message;
  readonly sentUs: number;
  arrivedUs: number;
  answer: Message | null;
  answeredUs: number;
}

/** Requests of a connection whose answers are to come, oldest at `head`. */
interface Asked {
  readonly exchanges: Exchange[];
  head: number;
}

export class ExchangeLog implements Traffic {
  readonly exchanges: Exchange[] = [];
  /** Not weak: the log ends with the run, and a weak map is work for the collector. */
  readonly #asked = new Map<Connection, Asked>();
  /** What travels in one segment: a message of each exchange, out or back. */
  readonly #travelling = new Map<object, Exchange[]>();
  readonly #fromUs: number;

  /** Keeps what is sent from this time on. */
  constructor(fromUs: number) {
    this.#fromUs = fromUs;
  }

  sent(end: End, segment: Segment, atUs: number): void {
    if (typeof segment !== 'object') return;
    const isBack = end === end.connection.ends[1];
    const asked = this.#askedOn(end.connection);
    const exchanges: Exchange[] = [];
    for (const message of segment as readonly Message[]) {
      const question = isBack && isReply(message) ? asked.exchanges[asked.head] : undefined;
      if (question !== undefined) {
        asked.head++;
        question.answer = message;
        exchanges.push(question);
        continue;
      }
      const exchange = begin(end, message, atUs);
      if (!isBack && !isOneWay(message)) asked.exchanges.push(exchange);
      if (atUs >= this.#fromUs) this.exchanges.push(exchange);
      exchanges.push(exchange);
    }
    if (atUs >= this.#fromUs) this.#travelling.set(segment, exchanges);
  }

  arrived(end: End, segment: Segment, atUs: number): void {
    if (typeof segment !== 'object' || !end.open) return;
    const exchanges = this.#travelling.get(segment);
    if (exchanges === undefined) return;
    const messages = segment as readonly Message[];
    for (let place = 0; place < exchanges.length; place++) {
      const exchange = exchanges[place]!;
      if (exchange.answer === messages[place]) exchange.answeredUs = atUs;
      else {
        exchange.arrivedUs = atUs;
        exchange.to = end.process;
      }
    }
  }

  #askedOn(connection: Connection): Asked {
    let asked = this.#asked.get(connection);
    if (asked === undefined) {
      asked = { exchanges: [], head: 0 };
      this.#asked.set(connection, asked);
    }
    return asked;
  }
}

function begin(end: End, message: Message, sentUs: number): Exchange {
  const { process: from, peer } = end;
  return { from, to: peer.process, message, sentUs, arrivedUs: -1, answer: null, answeredUs: -1 };
}
