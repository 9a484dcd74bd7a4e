/** Formats timeline entries as text for people. */

import { formatExactMs, formatList } from '../../../util/text/format.ts';
import { ALL_NODES } from '../../scenario/operations.ts';
import { actionDurationUs, type TimelineEntry } from '../../scenario/scenario.ts';
import { actionDescriptionOf } from './actionDescriptions.ts';

/** Formats an entry as an instruction, without its start time: `pause r1 for 20 s`. */
export function timelineEntryText({ verb }: TimelineEntry): string {
  const forUs = actionDurationUs(verb);
  const instruction = actionDescriptionOf(verb).instruction(verb);
  return forUs === null ? instruction : `${instruction} for ${formatExactMs(forUs / 1000)}`;
}

/** Converts a verb phrase to the plural: `is paused` to `are paused`, `crashes` to `crash`. */
export function toPluralVerb(plainText: string): string {
  return plainText
    .replace(/^is\b/, 'are')
    .replace(/^has\b/, 'have')
    .replace(/^(\w+sh)es\b|^(\w+)s\b/, '$1$2');
}

/** Formats an entry as a plain sentence that names no signals: `redis-master is paused for 20 s`. */
export function plainFaultText(entry: TimelineEntry): string {
  const { verb } = entry;
  if (verb.do === 'command') return verb.words.join(' ');
  const plainText = actionDescriptionOf(verb).meanings[0].plainText;
  if (plainText === undefined || !('target' in verb)) return timelineEntryText(entry);
  if (verb.target.includes(ALL_NODES)) return `all nodes ${toPluralVerb(plainText)}`;
  const forUs = actionDurationUs(verb);
  const verbPhrase = verb.target.length === 1 ? plainText : toPluralVerb(plainText);
  return `${formatList(verb.target)} ${verbPhrase}${forUs === null ? '' : ` for ${formatExactMs(forUs / 1000)}`}`;
}

const MAX_NAMES = 3;

function namesText(names: readonly string[]): string {
  if (names.length <= MAX_NAMES + 1) return formatList(names);
  return formatList([...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`]);
}

export const sentenceAboutParts = (nodes: readonly string[], partText: string): string =>
  `${namesText(nodes)}: ${partText}`;

/** Puts the nodes before the description of an action. */
export function sentenceAbout(nodes: readonly string[], description: string): string {
  if (description.startsWith('its ')) return sentenceAboutParts(nodes, description.slice('its '.length));
  return `${namesText(nodes)} ${nodes.length === 1 ? description : toPluralVerb(description)}`;
}
