/** Formats timeline entries as text for people. */

import { formatExactMs, formatList } from '../../../util/text/format.ts';
import { type ActionMeaning, type Predicate, predicateText } from '../../scenario/actionMeaning.ts';
import { ALL_NODES } from '../../scenario/operations.ts';
import { actionDurationUs, type TimelineEntry } from '../../scenario/scenario.ts';
import { shownCommand, shownLine } from '../../shown/shownCommand.ts';
import { actionDescriptionOf } from './actionDescriptions.ts';

/** Formats an entry as an instruction, without its start time: `pause r1 for 20 s`. */
export function timelineEntryText({ verb }: TimelineEntry): string {
  const forUs = actionDurationUs(verb);
  const instruction = actionDescriptionOf(verb).instruction(verb);
  return forUs === null ? instruction : `${instruction} for ${formatExactMs(forUs / 1000)}`;
}

/** Formats an entry as a plain sentence that names no signals: `redis-master is paused for 20 s`. */
export function plainFaultText(entry: TimelineEntry): string {
  const { verb } = entry;
  if (verb.do === 'command') return shownLine(shownCommand(verb.words));
  const { plainPredicate } = actionDescriptionOf(verb).meanings[0];
  if (plainPredicate === undefined || !('target' in verb)) return timelineEntryText(entry);
  if (verb.target.includes(ALL_NODES)) return `all nodes ${predicateText(plainPredicate, Infinity)}`;
  const forUs = actionDurationUs(verb);
  const verbPhrase = predicateText(plainPredicate, verb.target.length);
  return `${formatList(verb.target)} ${verbPhrase}${forUs === null ? '' : ` for ${formatExactMs(forUs / 1000)}`}`;
}

const MAX_NAMES = 3;

export function namesText(names: readonly string[]): string {
  if (names.length <= MAX_NAMES + 1) return formatList(names);
  return formatList([...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`]);
}

export const sentenceAbout = (nodes: readonly string[], predicate: Predicate): string =>
  `${namesText(nodes)} ${predicateText(predicate, nodes.length)}`;

/** Puts the nodes before the description of an action. */
export function actionSentence(nodes: readonly string[], meaning: ActionMeaning): string {
  const { predicate, partText, aside = '', description } = meaning;
  if (predicate !== undefined) return sentenceAbout(nodes, predicate) + aside;
  return `${namesText(nodes)}: ${partText ?? description}${aside}`;
}
