/**
 * Stores the messages of a run in typed-array columns, so that thousands of them pass cheaply from a web
 * worker to the browser UI.
 */
import type { Hello } from '../../../models/commands.ts';
import { toMs } from '../../util/time.ts';
import type { Exchange } from './exchangeLog.ts';
import { MESSAGE_KINDS, type MessageKind, messageKindOf } from './messageKinds.ts';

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
  /** Labels for the few messages that drive a failover, by row. */
  readonly notes: ReadonlyMap<number, MessageNote>;
}

/**
 * Labels for a message and its reply: a down query, a vote request, a REPLICAOF, or a hello that announces a
 * new master.
 */
export interface MessageNote {
  readonly text: string;
  readonly answer: string;
}

/** Value of `to` for a message that no process accepted. */
export const NO_RECIPIENT = 255;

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
  const notes = new Map<number, MessageNote>();
  const labelHello = createHelloLabeler();
  rows.forEach((exchange, row) => {
    const { message, from, to } = exchange;
    const note =
      message.kind === 'REPLICAOF' && message.to !== null
        ? { text: `replicate ${nameOf(message.to.host, message.to.port, names[from]!)}`, answer: 'ok' }
        : message.kind === 'PUBLISH' && typeof message.payload === 'object'
          ? labelHello(to, message.payload)
          : noteOf(messageKindOf(message), exchange);
    if (note !== null) notes.set(row, note);
  });
  return {
    names,
    sentAt: Float64Array.from(rows, ({ sentUs }) => toMs(sentUs - zeroUs)),
    arrivedAfter: Float32Array.from(rows, ({ arrivedUs, sentUs }) => delayMs(arrivedUs, sentUs)),
    answeredAfter: Float32Array.from(rows, ({ answeredUs, sentUs }) => delayMs(answeredUs, sentUs)),
    from: Uint8Array.from(rows, ({ from }) => from),
    to: Uint8Array.from(rows, ({ to }) => (to < 0 ? NO_RECIPIENT : to)),
    kind: Uint8Array.from(rows, ({ message }) => MESSAGE_KINDS.indexOf(messageKindOf(message))),
    notes,
  };
}

/**
 * Returns a function that labels a Sentinel hello message "new master" if it is the first to bring its
 * recipient a newer config epoch for that master.
 */
function createHelloLabeler(): (to: number, hello: Hello) => MessageNote | null {
  const knownEpochs = new Map<string, number>();
  return (to, { masterName, masterConfigEpoch }) => {
    const key = `${to} ${masterName}`;
    const before = knownEpochs.get(key);
    knownEpochs.set(key, Math.max(before ?? 0, masterConfigEpoch));
    return before === undefined || before >= masterConfigEpoch ? null : { text: 'new master', answer: '' };
  };
}

function noteOf(kind: MessageKind, { message, answer }: Exchange): MessageNote | null {
  if (message.kind === 'REPLICAOF') return { text: 'become master', answer: 'ok' };
  if (kind !== 'question' && kind !== 'vote') return null;
  const items = answer?.kind === 'array' ? (answer.items ?? []) : [];
  const [down, runId] = items;
  const isDown = down?.kind === 'integer' && down.value === 1;
  if (kind === 'question') return { text: 'down?', answer: isDown ? 'yes' : 'no' };
  const senderRunId = message.kind === 'IS-MASTER-DOWN-BY-ADDR' ? message.runId : '';
  const isForSender = runId?.kind === 'bulk' && runId.text === senderRunId;
  return { text: 'vote for me', answer: isForSender ? 'my vote' : 'no vote' };
}
