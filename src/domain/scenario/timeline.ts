/** The timeline of a scenario file: read, and written back. */
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError } from '../../util/parsing/problems.ts';
import { check } from '../../util/parsing/validate.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import {
  ACTION_NAMES,
  type ActionName,
  actionSchemas,
  actionValue,
  isActionName,
  readAction,
} from './actionSyntax.ts';
import { durationUs } from './conditions.ts';
import { forUsOf, type TimelineEntry } from './scenario.ts';
import type { Names } from './targets.ts';

/** The entry's verb; reports an entry with none, with several, or with an unknown one. */
function verbOf(entry: YamlNode, names: Names): ActionName | null {
  if (entry.kind !== 'mapping') {
    addError(names.problems, entry.at, 'a timeline entry is a mapping', {
      found: entry.kind === 'scalar' ? entry.text : 'a list',
      expected: '{ at: 0s, kill: r1 }',
    });
    return null;
  }
  const keys = [...entry.entries.keys()].filter((key) => key !== 'at' && key !== 'for');
  const verbs = keys.filter(isActionName);
  if (verbs.length === 1) return verbs[0]!;
  const [unknown] = keys;
  const expected = `one of ${ACTION_NAMES.join(', ')}`;
  if (verbs.length > 1) {
    addError(names.problems, entry.at, `several verbs in one entry: ${verbs.join(', ')}`, {
      expected: 'one verb an entry',
      hint: 'write an entry with the same at for each',
    });
  } else if (unknown === undefined) {
    addError(names.problems, entry.at, 'the entry has no verb', { expected });
  } else {
    addError(names.problems, entry.entries.get(unknown)!.keyAt, `unknown verb ${unknown}`, {
      found: unknown,
      expected,
      hint: suggestion(unknown, ACTION_NAMES),
    });
  }
  return null;
}

function readEntry(entry: YamlNode, names: Names): TimelineEntry | null {
  const verb = verbOf(entry, names);
  if (verb === null || check(actionSchemas()[verb], entry, names.problems) === null) return null;
  return { atUs: durationUs(child(entry, 'at')) ?? 0, verb: readAction(verb, entry, names) };
}

/** The timeline in order of time; entries of one time stay in file order. */
export function readTimeline(node: YamlNode | undefined, names: Names): readonly TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  for (const item of node?.kind === 'list' ? node.items : []) {
    const entry = readEntry(item, names);
    if (entry !== null) entries.push(entry);
  }
  return entries.sort((a, b) => a.atUs - b.atUs);
}

/** An entry as it stands in a scenario file. */
export function entryValue({ atUs, verb }: TimelineEntry): Record<string, unknown> {
  const forUs = forUsOf(verb);
  return {
    at: durationText(atUs),
    [verb.do]: actionValue(verb),
    ...(forUs === null ? {} : { for: durationText(forUs) }),
  };
}
