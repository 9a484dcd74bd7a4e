/** Entries of a timeline in a person's words. */

import { list, setting } from '../../../util/text/numbers.ts';
import { forUsOf, type TimelineEntry } from '../../scenario/scenario.ts';
import { descriptionOf } from './descriptions.ts';

/** What an entry does, without its time: `cut r1 off from everyone, for 20 s`. */
export function entryWords({ verb }: TimelineEntry): string {
  const forUs = forUsOf(verb);
  const order = descriptionOf(verb).order(verb);
  return forUs === null ? order : `${order}, for ${setting(forUs / 1000)}`;
}

/** `are cut off` for `is cut off`, `crash` for `crashes`. */
function ofSeveral(plainly: string): string {
  return plainly.replace(/^is\b/, 'are').replace(/^(\w+sh)es\b|^(\w+)s\b/, '$1$2');
}

/** What has happened to whom, to people who know no signals: `redis-master hangs for 20 s`. */
export function mishapWords(entry: TimelineEntry): string {
  const { verb } = entry;
  if (verb.do === 'command') return verb.words.join(' ');
  const plainly = descriptionOf(verb).means[0].plainly;
  if (plainly === undefined || !('target' in verb)) return entryWords(entry);
  const forUs = forUsOf(verb);
  const does = verb.target.length === 1 ? plainly : ofSeveral(plainly);
  return `${list(verb.target)} ${does}${forUs === null ? '' : ` for ${setting(forUs / 1000)}`}`;
}
