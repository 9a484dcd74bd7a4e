/** Parses the event references in expectations into {@link Moment} values. */

import { EVENTS } from '../../../models/events.ts';
import { addError } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { child, childText, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import type { EventMatcher } from './scenario.ts';
import { readNode, type ScenarioNames } from './targets.ts';

/** Roles that are only known after the run: the leader of its first failover, and the other Sentinels. */
const RUN_ROLES: readonly string[] = ['@leader', '@voters'];

type Scalar = YamlNode & { kind: 'scalar' };

/** True if the text is the name of an event. Reports an error otherwise. */
export function checkEventName(name: Scalar, names: ScenarioNames): boolean {
  if (Object.hasOwn(EVENTS, name.text)) return true;
  addError(names.problems, name.at, `unknown event ${shownValue(name.text, Object.keys(EVENTS))}`, {
    found: name.text,
    keywords: Object.keys(EVENTS),
    expected: 'the name of an event',
    hint: typoSuggestion(name.text, Object.keys(EVENTS)),
  });
  return false;
}

/** Parses an event reference. Reports an unknown event or node and returns null. */
export function readEventMatcher(value: YamlNode, names: ScenarioNames): EventMatcher | null {
  const name = value.kind === 'scalar' ? value : child(value, 'event')!;
  if (name.kind !== 'scalar' || !checkEventName(name, names)) return null;
  const at = child(value, 'node');
  const role = at?.kind === 'scalar' && RUN_ROLES.includes(at.text) ? at.text : null;
  const node = at === undefined ? null : (role ?? readNode(at, names, 'any'));
  if (at !== undefined && node === null) return null;
  return { event: name.text, node, message: childText(value, 'message') ?? null };
}

/** Formats an event reference, such as `role-changed on r1 (master)`. */
export function eventMatcherText({ event, node, message }: EventMatcher): string {
  return `${event}${node === null ? '' : ` on ${node}`}${message === null ? '' : ` (${message})`}`;
}
