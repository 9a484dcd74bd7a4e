import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';

const NAMES_MAX = 200;

/**
 * Suggests the name that a typo may stand for. Gives up on long lists, because a user's file may define
 * thousands of names.
 */
export function suggestName(name: string, names: Iterable<string>): string {
  const all = [...names];
  return all.length > NAMES_MAX ? '' : typoSuggestion(name, all);
}
