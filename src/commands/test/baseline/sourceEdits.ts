/** The edited values, variables and hosts of a chart or playbook. Its settings cite only the templates that use them. */

import { resolve } from 'node:path';
import { diffArrays } from 'diff';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { textOrEmpty } from '../../../util/parsing/readFiles.ts';
import { entriesOf, readGoYaml, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { groupBy } from '../../../util/sorted.ts';
import { shownKey } from '../../../util/text/shownWords.ts';
import { type ChangedLines, UNNAMED } from './changedLines.ts';

interface EditedLine {
  readonly text: string;
  readonly at: Position;
  /** The key, variable or host that it sets. Empty if there is none. */
  readonly name: string;
}

const TEMPLATE = /(?:^|[\\/])(?:templates|files)[\\/]|\.(?:j2|tpl|conf)$/;
/** The start of `name=value`, or of a host with its variables. */
const INI_NAME = /^\s*([\w.-]+)(?:\s*=|\s+\w+=)/;
/** A longer comparison would take seconds. */
const MAX_EDITS = 2000;

/** The path of the key on each line that has one. Of several on a line, the outermost. */
function addKeys(node: YamlNode, path: string, names: Map<number, string>): void {
  if (node.kind === 'list') for (const item of node.items) addKeys(item, path, names);
  for (const [key, { keyAt, value }] of entriesOf(node)) {
    if (shownKey(key) !== key) continue;
    if (value.kind === 'scalar' && value.value === null) continue;
    const name = path === '' ? key : `${path}.${key}`;
    if (!names.has(keyAt.line)) names.set(keyAt.line, name);
    addKeys(value, name, names);
  }
}

/** Without comments. */
function linesOf(file: string): EditedLine[] {
  const whole = textOrEmpty(file);
  const isYaml = !TEMPLATE.test(file) && /^[\w-]+:|^- /m.test(whole);
  const keys = new Map<number, string>();
  if (isYaml) for (const root of readGoYaml(whole, file, [])) addKeys(root, '', keys);
  let name = '';
  return whole.split('\n').flatMap((text, index) => {
    if (isYaml) name = keys.get(index + 1) ?? (/^[\w-]+:/.test(text) ? '' : name);
    else name = TEMPLATE.test(file) ? '' : (INI_NAME.exec(text)?.[1] ?? '');
    return /^\s*(?:#|$)/.test(text)
      ? []
      : { text: text.trimEnd(), name, at: { file, line: index + 1, column: 1 } };
  });
}

function editsOf(file: string, former: string): ChangedLines[] {
  if (textOrEmpty(file) === textOrEmpty(former)) return [];
  const [olds, lines] = [linesOf(former), linesOf(file)];
  const parts = diffArrays(olds, lines, {
    comparator: (a, b) => a.text === b.text,
    maxEditLength: MAX_EDITS,
  });
  const added = parts?.flatMap((part) => (part.added ? part.value : [])) ?? lines;
  const edits = added.map(({ name, at }) => {
    if (name === '') return { text: UNNAMED.edited, at };
    return { text: `${name}: ${olds.some((each) => each.name === name) ? 'edited' : 'added'}`, at };
  });
  for (const [index, part] of (parts ?? []).entries())
    for (const { name, at } of part.removed ? part.value : []) {
      if (name === '' && !parts![index + 1]?.added) edits.push({ text: UNNAMED.removed, at });
      if (name !== '' && added.every((each) => each.name !== name))
        edits.push({
          text: `${name}: ${lines.some((each) => each.name === name) ? 'shortened' : 'removed'}`,
          at,
        });
    }
  return [...groupBy(edits, ({ text }) => text)].map(([text, alike]) => ({
    text,
    at: alike.map(({ at }) => at),
  }));
}

/** `files` pairs each file of the target with that of the baseline, which has also read `formerFiles`. */
export function sourceEditsOf(
  files: readonly (readonly [string, string])[],
  formerFiles: readonly string[],
): ChangedLines[] {
  const paired = new Set(files.map(([, former]) => resolve(former)));
  const isTemplate = ([file]: readonly [string, string]): number => Number(TEMPLATE.test(file));
  const pairs = [
    ...files,
    ...formerFiles.filter((file) => !paired.has(resolve(file))).map((file) => ['', file] as const),
  ];
  return pairs.toSorted((a, b) => isTemplate(a) - isTemplate(b)).flatMap((pair) => editsOf(...pair));
}
