/** A timeline as a report may list it, which is not for a replay. */

import { MASK, OMITTED } from '../../util/text/shownWords.ts';
import { shownCliArgs } from '../redis-cli/shownArgs.ts';
import type { Action, Scenario, TimelineEntry } from '../scenario/scenario.ts';
import { shownCommand } from '../shown/shownCommand.ts';
import { replaceSecrets, secretsOf } from './secretFields.ts';

function shownVerb(verb: Action): Action {
  if (verb.do === 'command') return { ...verb, words: shownCommand(verb.words) };
  if (verb.do !== 'redis-cli') return verb;
  return { ...verb, words: shownCliArgs(verb.words), ...(verb.input && { input: OMITTED }) };
}

export function shownEntries({ timeline, deployment }: Scenario): TimelineEntry[] {
  const entries = timeline.map((entry) => ({ ...entry, verb: shownVerb(entry.verb) }));
  const logins = entries.filter(({ verb }) => verb.do === 'login');
  return replaceSecrets(entries, new Map(secretsOf(logins).map((password) => [password, MASK])), deployment);
}
