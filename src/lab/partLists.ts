/** Reads the lists of nodes, messages and panels in a lesson. */

import { nodeNamesOf } from '../domain/deployment/deployment.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { addWarning, type Problems } from '../util/parsing/problems.ts';
import { typoSuggestion } from '../util/parsing/typoSuggestion.ts';
import type { KeyLine } from './lessonBody.ts';
import { MESSAGE_GROUPS, PANELS, type PartKey, type VisibleParts } from './visibleParts.ts';

export type PartList = Omit<KeyLine, 'text'>;

/** A list with an unknown name gets only a warning, because in an older lesson it may be ordinary text. */
export function readPartLists<List extends PartList>(
  lists: readonly List[],
  inherited: VisibleParts,
  { deployment, clients }: Scenario,
  warnings: Problems,
): { readonly parts: VisibleParts; readonly rejected: readonly List[] } {
  const known: Record<PartKey, string[]> = {
    nodes: [...nodeNamesOf(deployment), ...clients.map(({ name }) => name), 'all'],
    messages: [...MESSAGE_GROUPS, 'all', 'none'],
    panels: [...PANELS, 'all', 'none'],
  };
  const parts = { ...inherited };
  const rejected: List[] = [];
  for (const list of lists) {
    const { key, value, position } = list;
    if (key === 'arrows' || key === 'when' || key === 'goal') continue;
    const names = value.match(/[^\s,[\]]+/g) ?? ['none'];
    const unknown = names.find((name) => !known[key].includes(name));
    if (unknown !== undefined) {
      addWarning(warnings, position, `unknown name in ${key}, so this list has no effect`, {
        shown: unknown,
        expected: known[key].join(', '),
        hint: typoSuggestion(unknown, known[key]),
      });
      rejected.push(list);
    } else if (names.includes('all')) delete parts[key];
    else parts[key] = names.filter((name) => name !== 'none');
  }
  return { parts, rejected };
}
