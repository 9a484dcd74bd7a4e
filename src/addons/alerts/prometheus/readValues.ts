/** Reads values from Prometheus YAML files and reports an error wherever Prometheus would reject them. */

import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { child, childText, entriesOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { shownValue } from '../../../util/text/shownWords.ts';
import { parsePrometheusDuration } from '../promql/duration.ts';

const MAX_LISTED_KEYS = 12;

/** Reports an error for each unknown key, as Prometheus does. */
export function rejectUnknownKeys(
  node: YamlNode | undefined,
  known: readonly string[],
  problems: Problems,
  isKnownToo: (key: string) => boolean = () => false,
): void {
  for (const [key, { keyAt }] of entriesOf(node)) {
    if (known.includes(key) || isKnownToo(key)) continue;
    addError(problems, keyAt, `unknown key ${shownValue(key, known)}`, {
      expected: known.length <= MAX_LISTED_KEYS ? known.join(', ') : '',
      hint: typoSuggestion(key, known),
    });
  }
}

/** Reads a duration in milliseconds. Null if the key is missing or its value is invalid. */
export function readDurationMs(node: YamlNode | undefined, key: string, problems: Problems): number | null {
  const text = childText(node, key);
  if (text === undefined) return null;
  const ms = parsePrometheusDuration(text);
  if (ms === null) {
    addError(problems, child(node, key)!.at, `${key} is not a valid duration`, {
      found: text,
      expected: '30s, 5m or 1h30m',
    });
  }
  return ms;
}

/** Reads a list. A missing or null value counts as an empty list. */
export function readList(node: YamlNode | undefined, key: string, problems: Problems): readonly YamlNode[] {
  const value = child(node, key);
  if (value === undefined || (value.kind === 'scalar' && value.value === null)) return [];
  if (value.kind === 'list') return value.items;
  addError(problems, value.at, `${key} must be a list`, { expected: `${key}: [...]` });
  return [];
}
