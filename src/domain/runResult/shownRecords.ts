/** The commands and `+set` events of a run as an output may show them. Those of a stored run may have passwords. */

import { shownCliArgs } from '../redis-cli/shownArgs.ts';
import { shownCommand } from '../shown/shownCommand.ts';
import { shownError } from '../shown/shownError.ts';
import type { RunAction, RunEvent } from './runDocument.ts';

/** `master NAME HOST PORT` comes before the setting. */
const INSTANCE_WORDS = 4;

export function shownEvent<Event extends Pick<RunEvent, 'event' | 'message'>>(event: Event): Event {
  if (event.event !== '+set') return event;
  const words = event.message.split(' ');
  const [, , , ...setting] = shownCommand(['SENTINEL', 'SET', 'master', ...words.slice(INSTANCE_WORDS)]);
  return { ...event, message: [...words.slice(0, INSTANCE_WORDS), ...setting].join(' ') };
}

/** Redis begins an error with a code in capitals. */
const ERROR = /^[A-Z]{3,} /;

export function shownAction(action: RunAction): RunAction {
  const [node, ...rest] = action.args;
  const words = rest.map(String);
  if (node === undefined) return action;
  if (action.do === 'redis-cli') return { ...action, args: [node, ...shownCliArgs(words)] };
  if (action.do !== 'command') return action;
  const args = [node, ...shownCommand(words)];
  if (typeof action.reply !== 'string' || !ERROR.test(action.reply)) return { ...action, args };
  return { ...action, args, reply: shownError(action.reply, words) };
}
