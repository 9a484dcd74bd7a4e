/** Reading values out of files of Prometheus, with a complaint where it would refuse them. */
import { suggestion } from '../../../util/parsing/nearest.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { child, childText, entriesOf, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { parsePrometheusDuration } from '../promql/duration.ts';

const SHOWN_KEYS = 12;

/** Prometheus refuses a file with a key that it does not know. */
export function refuseOthers(
  node: YamlNode | undefined,
  known: readonly string[],
  problems: Problems,
  isKnownToo: (key: string) => boolean = () => false,
): void {
  for (const [key, { keyAt }] of entriesOf(node)) {
    if (known.includes(key) || isKnownToo(key)) continue;
    addError(problems, keyAt, `Prometheus knows no ${key} here`, {
      expected: known.length <= SHOWN_KEYS ? known.join(', ') : '',
      hint: suggestion(key, known),
    });
  }
}

/** Milliseconds; null: nothing is said. */
export function durationIn(node: YamlNode | undefined, key: string, problems: Problems): number | null {
  const text = childText(node, key);
  if (text === undefined) return null;
  const ms = parsePrometheusDuration(text);
  if (ms === null) {
    addError(problems, child(node, key)!.at, `${key} is no duration`, {
      found: text,
      expected: '30s, 5m or 1h30m',
    });
  }
  return ms;
}

/** Where a list has to be; nothing is an empty one. */
export function listIn(node: YamlNode | undefined, key: string, problems: Problems): readonly YamlNode[] {
  const value = child(node, key);
  if (value === undefined || (value.kind === 'scalar' && value.value === null)) return [];
  if (value.kind === 'list') return value.items;
  addError(problems, value.at, `${key} is no list`, { expected: `${key}: [...]` });
  return [];
}
