/**
 * Stores the messages of a run in typed-array columns, so that thousands of them pass cheaply from a web
 * worker to the browser UI.
 */

import { firstIndex } from '../../util/sorted.ts';
import { toMs } from '../../util/time.ts';
import type { Exchange } from './exchangeLog.ts';
import { MESSAGE_KINDS, messageKindOf } from './messageKinds.ts';
import { helloOf, labelOf, type MessageLabel } from './messageLabels.ts';

export interface MessageTable {
  readonly names: readonly string[];
  /** Send times in ms after time zero, ascending. */
  readonly sentAt: Float64Array;
  /**
   * Delay in ms from {@link sentAt} until the message arrived, and until its reply arrived. -1 means never.
   */
  readonly arrivedAfter: Float32Array;
  readonly answeredAfter: Float32Array;
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  /** Indexes into {@link MESSAGE_KINDS}. */
  readonly kind: Uint8Array;
  /** By row. Equal labels are one object. */
  readonly labels: readonly (MessageLabel | null)[];
}

/** Value of `to` for a message whose address leads to no node. */
const NO_RECIPIENT = 255;

const delayMs = (us: number, sentUs: number) => (us < 0 ? -1 : toMs(us - sentUs));

/** The exchanges in the order of the table's rows. */
export const rowsOf = (exchanges: readonly Exchange[]) =>
  exchanges.filter(({ to }) => to < NO_RECIPIENT).sort((a, b) => a.sentUs - b.sentUs);

export function buildMessageTable(
  exchanges: readonly Exchange[],
  names: readonly string[],
  zeroUs: number,
  nameOf: (host: string, port: number, from: string) => string,
): MessageTable {
  const rows = rowsOf(exchanges);
  const news = newMasterHellos(rows);
  const distinct = new Map<string, MessageLabel>();
  const labels = rows.map((exchange) => {
    const label = labelOf(
      exchange,
      (host, port) => nameOf(host, port, names[exchange.from]!),
      news.has(exchange),
    );
    if (label === null) return null;
    const key = Object.values(label).join();
    if (!distinct.has(key)) distinct.set(key, label);
    return distinct.get(key)!;
  });
  const recipientOf = ({ from, to, dialled }: Exchange): number => {
    const index =
      to < 0 && dialled !== undefined ? names.indexOf(nameOf(dialled.host, dialled.port, names[from]!)) : to;
    return index < 0 ? NO_RECIPIENT : index;
  };
  return {
    names,
    sentAt: Float64Array.from(rows, ({ sentUs }) => toMs(sentUs - zeroUs)),
    arrivedAfter: Float32Array.from(rows, ({ arrivedUs, sentUs }) => delayMs(arrivedUs, sentUs)),
    answeredAfter: Float32Array.from(rows, ({ answeredUs, sentUs }) => delayMs(answeredUs, sentUs)),
    from: Uint8Array.from(rows, ({ from }) => from),
    to: Uint8Array.from(rows, recipientOf),
    kind: Uint8Array.from(rows, ({ message }) => MESSAGE_KINDS.indexOf(messageKindOf(message))),
    labels,
  };
}

/** The hellos that are the first to bring their recipient a newer config epoch of a master. */
function newMasterHellos(rows: readonly Exchange[]): Set<Exchange> {
  const knownEpochs = new Map<string, number>();
  const news = new Set<Exchange>();
  const delivered = rows.filter(({ message, arrivedUs }) => arrivedUs >= 0 && helloOf(message) !== null);
  for (const exchange of delivered.sort((a, b) => a.arrivedUs - b.arrivedUs)) {
    const { masterName, masterConfigEpoch } = helloOf(exchange.message)!;
    if (masterConfigEpoch > (knownEpochs.get(`${exchange.to} ${masterName}`) ?? masterConfigEpoch))
      news.add(exchange);
    for (const key of [exchange.from, exchange.to].map((node) => `${node} ${masterName}`))
      knownEpochs.set(key, Math.max(knownEpochs.get(key) ?? 0, masterConfigEpoch));
  }
  return news;
}

export function firstRowFrom(sentAt: Float64Array, t: number): number {
  return firstIndex(sentAt, (at) => at >= t);
}
