/** What waits for a process while it is stopped or busy. */
import type { ConnectionId } from '../../models/process.ts';
import { oneRead } from './reading.ts';
import type { Process, Stimulus } from './worldState.ts';

/** From the first input that wakes a process to its look at all that has come, on the recordings' machine. */
export const WAKING_US = 200;

/** Whoever reads gets everything that has come over the connection by then. */
export function queueMessages(
  target: Process,
  connection: ConnectionId,
  messages: readonly unknown[],
  nowUs: number,
): void {
  for (const waiting of target.inbox) {
    if (waiting.kind !== 'messages' || waiting.connection !== connection) continue;
    for (let i = 0; i < messages.length; i++) waiting.messages.push(messages[i]);
    return;
  }
  queueStimulus(target, { kind: 'messages', connection, messages: [...messages] }, nowUs);
}

/** What comes while an idle process wakes up is served in the same turn. */
export function queueStimulus(target: Process, stimulus: Stimulus, nowUs: number): void {
  if (target.status !== 'running' && target.status !== 'stopped') return;
  target.inbox.push(stimulus);
  if (nowUs - target.wokenUs <= WAKING_US) target.turn++;
}

/** SIGCONT ends the wait for input with nothing in hand (EINTR): signals are handled, then timers, and input in the next turn (S-TIMER-6). */
export function interruptWait(target: Process): void {
  const later = target.inbox.splice(target.turn);
  target.inbox.push(...later.filter(({ kind }) => kind === 'signal'));
  target.turn = target.inbox.length;
  for (const stimulus of later) if (stimulus.kind !== 'signal') target.inbox.push(stimulus);
}

/** What one read does not take waits for the next turn, unless the connection ends in this one. */
export function leaveUnread(
  { inbox, turn }: Process,
  { connection, messages }: Stimulus & { kind: 'messages' },
): void {
  const taken = oneRead(messages);
  if (taken === messages.length) return;
  if (inbox.some((other) => other.kind !== 'signal' && other.connection === connection)) return;
  inbox.splice(turn, 0, { kind: 'messages', connection, messages: messages.splice(taken) });
}
