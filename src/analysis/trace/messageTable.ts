/** Messages in columns, so that many thousands cross from a worker to a page without a copy. */
import type { Hello } from '../../../models/commands.ts';
import { toMs } from '../../util/time.ts';
import type { Exchange } from './exchanges.ts';
import { kindOf, MESSAGE_KINDS, type MessageKind } from './messageKinds.ts';

export interface MessageTable {
  readonly names: readonly string[];
  /** Ms after time zero, in order. */
  readonly sentAt: Float64Array;
  /** When it arrived, and when its answer did; -1 stands for never: before time zero times are greater than that by {@link sentAt}. */
  readonly arrivedAfter: Float32Array;
  readonly answeredAfter: Float32Array;
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  /** Places in {@link MESSAGE_KINDS}. */
  readonly kind: Uint8Array;
  /** What matters of those few that decide something, by row. */
  readonly notes: ReadonlyMap<number, MessageNote>;
}

/** A question or a vote with its answer; an order with whom to copy; a hello with the master it names. */
export interface MessageNote {
  readonly text: string;
  readonly answer: string;
}

/** `to` of a message that nobody accepted. */
export const NOBODY = 255;

const after = (us: number, sentUs: number) => (us < 0 ? -1 : toMs(us - sentUs));

export function messageTable(
  exchanges: readonly Exchange[],
  names: readonly string[],
  zeroUs: number,
  nameOf: (host: string, port: number, from: string) => string,
): MessageTable {
  const shown = exchanges.filter(({ to }) => to < NOBODY).sort((a, b) => a.sentUs - b.sentUs);
  const notes = new Map<number, MessageNote>();
  const news = newsOf();
  shown.forEach((exchange, row) => {
    const { message, from, to } = exchange;
    const note =
      message.kind === 'REPLICAOF' && message.to !== null
        ? { text: `follow ${nameOf(message.to.host, message.to.port, names[from]!)}`, answer: 'ok' }
        : message.kind === 'PUBLISH' && typeof message.payload === 'object'
          ? news(to, message.payload)
          : noteOf(kindOf(message), exchange);
    if (note !== null) notes.set(row, note);
  });
  return {
    names,
    sentAt: Float64Array.from(shown, ({ sentUs }) => toMs(sentUs - zeroUs)),
    arrivedAfter: Float32Array.from(shown, ({ arrivedUs, sentUs }) => after(arrivedUs, sentUs)),
    answeredAfter: Float32Array.from(shown, ({ answeredUs, sentUs }) => after(answeredUs, sentUs)),
    from: Uint8Array.from(shown, ({ from }) => from),
    to: Uint8Array.from(shown, ({ to }) => (to < 0 ? NOBODY : to)),
    kind: Uint8Array.from(shown, ({ message }) => MESSAGE_KINDS.indexOf(kindOf(message))),
    notes,
  };
}

/** Tells the first hello that brings somebody a newer configuration of a master. */
function newsOf(): (to: number, hello: Hello) => MessageNote | null {
  const known = new Map<string, number>();
  return (to, { masterName, masterConfigEpoch }) => {
    const key = `${to} ${masterName}`;
    const before = known.get(key);
    known.set(key, Math.max(before ?? 0, masterConfigEpoch));
    return before === undefined || before >= masterConfigEpoch ? null : { text: 'new master', answer: '' };
  };
}

function noteOf(kind: MessageKind, { message, answer }: Exchange): MessageNote | null {
  if (message.kind === 'REPLICAOF') return { text: 'be master', answer: 'ok' };
  if (kind !== 'question' && kind !== 'vote') return null;
  const items = answer?.kind === 'array' ? (answer.items ?? []) : [];
  const [down, runId] = items;
  const isDown = down?.kind === 'integer' && down.value === 1;
  if (kind === 'question') return { text: 'down?', answer: isDown ? 'yes' : 'no' };
  const own = message.kind === 'IS-MASTER-DOWN-BY-ADDR' ? message.runId : '';
  const isMine = runId?.kind === 'bulk' && runId.text === own;
  return { text: 'vote for me', answer: isMine ? 'my vote' : 'no vote' };
}
