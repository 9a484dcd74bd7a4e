/** Removes the folders of the author's machine from shared data, because they name users, employers and projects. */
import { withExampleNames } from '../../util/text/exampleNames.ts';

/** Absolute on POSIX or Windows, or a way out of the working folder. */
const OUTSIDE = /^(?:[A-Za-z]:|\.\.)?[\\/]/;
const PATH_KEYS = ['file', 'files', 'path'];
/** What is simulated. Its paths are those of servers and containers, except in a position. */
const SIMULATED_KEYS = [
  'config',
  'addedModules',
  'containerSetup',
  'kubernetes',
  'timeline',
  'clients',
  'events',
];

function mapLocalTexts(
  value: unknown,
  map: (text: string, key: string) => string,
  key = '',
  isSimulated = false,
): unknown {
  if (typeof value === 'string') return isSimulated ? value : map(value, key);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => mapLocalTexts(each, map, key, isSimulated));
  const isPosition = 'file' in value && 'line' in value;
  const entries = (value instanceof Map ? [...value] : Object.entries(value)).map(
    ([name, each]) =>
      [
        name,
        mapLocalTexts(each, map, name, !isPosition && (isSimulated || SIMULATED_KEYS.includes(name))),
      ] as const,
  );
  return value instanceof Map ? new Map(entries) : Object.fromEntries(entries);
}

/** Each ends with its separator. The outermost is first. */
const foldersOf = (path: string): string[] =>
  [...path.matchAll(/[\\/]/g)].map(({ index }) => path.slice(0, index + 1));

/** A path keeps its file name, and as many folders as tell it from the others. */
export function withoutLocalPaths<Value>(value: Value): Value {
  const paths = new Set<string>();
  const named = mapLocalTexts(value, (original, key) => {
    const text = withExampleNames(original);
    if (PATH_KEYS.includes(key) && OUTSIDE.test(text)) paths.add(text);
    return text;
  });
  if (paths.size === 0) return named as Value;
  const replacements = new Map<string, string>();
  for (const path of paths) {
    const folders = foldersOf(path);
    // A message may name another file of these folders.
    for (const folder of folders.slice(2)) replacements.set(folder, '');
    const isDistinct = ({ length }: string) =>
      [...paths].every((other) => other === path || !other.endsWith(path.slice(length - 1)));
    replacements.set(path, path.slice((folders.findLast(isDistinct) ?? folders[0]!).length));
  }
  const sources = [...replacements.keys()]
    .sort((a, b) => b.length - a.length)
    .map((text) => text.replace(/\W/g, '\\$&'));
  const pattern = new RegExp(`(?<![\\w./:])(?:${sources.join('|')})`, 'g');
  return mapLocalTexts(named, (text) => text.replace(pattern, (found) => replacements.get(found)!)) as Value;
}
