/** Finds the messages that a step of a lesson names in the trace of a run. */
import type { MessageLabel, MessageTopic } from '../explain/trace/messageLabels.ts';
import { firstRowFrom } from '../explain/trace/messageTable.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { withFigures } from './lessonRun.ts';
import type { MessageSelector, TimedStep } from './lessonSteps.ts';
import { isBlockedAt, isDownAt } from './nodeViewModels.ts';

type ArrowStep = Pick<TimedStep, 't' | 'node' | 'parts' | 'arrows'>;

/** A message as it stands at the time of the step. */
export interface StepMessage {
  readonly row: number;
  readonly from: string;
  readonly to: string;
  readonly label: MessageLabel;
  readonly state: 'under way' | 'blocked' | 'lost' | 'delivered' | 'answered';
  readonly sentAt: number;
  /** When it was answered, or else delivered, or else sent. */
  readonly lastAt: number;
  /** The time from `lastAt` to the step. */
  readonly ageMs: number;
}

/** These have a lasting effect. The others repeat, and an old one would misstate the present. */
const LASTING_TOPICS: readonly MessageTopic[] = [
  'new-master',
  'promotion',
  'REPLICAOF',
  'PSYNC',
  'snapshot',
  'lookup',
  '+switch-master',
  'operator',
];
export const RECENT_MS = 3500;
const LOOK_BACK_MS = 60_000;
/** A candidate saves its own vote to disk first, so its requests leave just after the event that starts the election. */
const VOTE_DELAY_MS = 10;
const MAX_MESSAGES = 6;

function messageAt(trace: Trace, row: number, t: number): StepMessage {
  const { names, labels, arrivedAfter, answeredAfter, ...table } = trace.messages;
  const [from, to, sentAt] = [names[table.from[row]!]!, names[table.to[row]!] ?? '', table.sentAt[row]!];
  const isPast = (delay: number): boolean => delay >= 0 && sentAt + delay <= t;
  const inState = (state: StepMessage['state'], delay = 0): StepMessage => ({
    row,
    from,
    to,
    label: labels[row]!,
    state,
    sentAt,
    lastAt: sentAt + delay,
    ageMs: t - sentAt - delay,
  });
  if (isPast(answeredAfter[row]!)) return inState('answered', answeredAfter[row]);
  if (isPast(arrivedAfter[row]!)) return inState('delivered', arrivedAfter[row]);
  if (isBlockedAt(trace, from, to, t)) return inState('blocked');
  return inState(arrivedAfter[row]! < 0 ? 'lost' : 'under way');
}

export const isStopped = ({ state }: StepMessage): boolean => state === 'blocked' || state === 'lost';

const isPending = ({ state, label }: StepMessage): boolean =>
  state === 'under way' || (state === 'delivered' && label.answer !== '');

/** Of the messages with one key, only the latest counts: a client has one server, and a replica one master. */
function keyOf({ from, to, label: { topic, origin } }: StepMessage): string {
  if (['write', 'WAIT', 'lookup', 'PSYNC'].includes(topic)) return from;
  return ['stream', 'REPLICAOF'].includes(topic) ? to : `${from} ${to} ${origin}`;
}

function select(
  trace: Trace,
  step: ArrowStep,
  { topic, from, to, isImplied }: MessageSelector,
): StepMessage[] {
  const { sentAt, labels } = trace.messages;
  const { t, parts } = step;
  const shown = parts?.nodes ?? Object.keys({ ...trace.servers, ...trace.sentinels, ...trace.clients });
  const [senders, recipients] = [from, to].map((names = shown) =>
    names.map((name) => withFigures(name, trace.document, step)).filter((name) => shown.includes(name)),
  );
  const isLasting = LASTING_TOPICS.includes(topic);
  const until = topic === 'vote' ? t + VOTE_DELAY_MS : t;
  const latest = new Map<string, StepMessage>();
  for (let row = firstRowFrom(sentAt, t - LOOK_BACK_MS); sentAt[row]! <= until; row++) {
    const own = labels[row]?.topic;
    if (own !== topic && !(own === 'new-master' && topic === 'hello')) continue;
    const message = messageAt(trace, row, t);
    // An operator has no card.
    if (topic !== 'operator' && !senders!.includes(message.from)) continue;
    if (!recipients!.includes(message.to)) continue;
    if (message.label.origin === message.to || message.from === message.to) continue;
    if (!isLasting && !isStopped(message) && message.lastAt < t - RECENT_MS) continue;
    if (!isLasting && message.state === 'answered' && isDownAt(trace, message.to, t)) continue;
    // An arrow from before a partition would seem to cross it.
    if (message.state !== 'blocked' && isBlockedAt(trace, message.from, message.to, t)) continue;
    if (isLasting || !isPending(message) || !latest.has(keyOf(message))) latest.set(keyOf(message), message);
  }
  const found = [...latest.values()].sort((a, b) => a.lastAt - b.lastAt);
  if (isImplied) {
    const own = found.filter((each) => each.from === step.node || each.to === step.node);
    return (own.length > 0 ? own : found).slice(-2);
  }
  return found
    .filter(({ lastAt }) => !isLasting || lastAt > found.at(-1)!.lastAt - RECENT_MS)
    .slice(-MAX_MESSAGES);
}

export const firstSentAt = (messages: readonly StepMessage[]): number =>
  Math.min(...messages.map(({ sentAt }) => sentAt));

/** One round for each entry of the step's `arrows` that the run has, in the order of sending. */
export function messageRoundsOf(trace: Trace, step: ArrowStep): StepMessage[][] {
  return (step.arrows ?? [])
    .map((selector) => select(trace, step, selector))
    .filter(({ length }) => length > 0)
    .sort((a, b) => firstSentAt(a) - firstSentAt(b));
}
