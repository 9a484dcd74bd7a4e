/** The values that differ between two YAML trees, whatever their order, anchors and comments. */

import { field, type ManifestField, textAt } from '../../../../../input/kubernetes/fields.ts';
import type { Position } from '../../../../../util/parsing/diagnostic.ts';
import { entriesOf, type YamlNode } from '../../../../../util/parsing/yamlTree.ts';

interface TreeLocation {
  /** The keys that lead to the value. */
  readonly keys: readonly string[];
  /** The list items on the way. */
  readonly items: readonly YamlNode[];
  /** In the baseline if the value is removed. */
  readonly at: Position;
}

export interface TreeEdit extends TreeLocation {
  /** The keys, joined with dots. */
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

type Leaf = readonly [id: string, TreeLocation & { readonly text: string; readonly type: string }];

const ITEM_KEYS = ['mountPath', 'target', 'name', 'key'];
const ORDERED_LIST = /^(?:command|args|entrypoint|test)$/;
/** Elsewhere, an empty string is the same as no value. */
const MAY_BE_EMPTY =
  /(?:^|\.)(?:storageClassName$|(?:labels|matchLabels|annotations|nodeSelector|selector)\.)/;

export function leavesOf(
  given: ManifestField,
  id = '',
  keys: TreeLocation['keys'] = [],
  items: TreeLocation['items'] = [],
): Leaf[] {
  const node = field(given);
  if (node === undefined) return [];
  if (node.kind === 'scalar')
    return node.text === '' && !MAY_BE_EMPTY.test(keys.join('.'))
      ? []
      : [[id, { keys, items, at: node.at, text: node.text, type: typeof node.value }]];
  if (node.kind === 'mapping')
    return entriesOf(node).flatMap(([key, { value }]) =>
      leavesOf(value, `${id}\n${key}`, [...keys, key], items),
    );
  const seen = new Set<string>();
  return node.items.flatMap((item, index) => {
    const name =
      textAt(item) ?? ITEM_KEYS.map((key) => textAt(field(item, 'metadata') ?? item, key)).find(Boolean);
    const own =
      name === undefined || seen.has(name) || ORDERED_LIST.test(keys.at(-1) ?? '') ? `#${index}` : name;
    seen.add(own);
    return leavesOf(item, `${id}\n${own}`, keys, [...items, item]);
  });
}

export const withoutComments = (text = ''): string =>
  text.replace(/^[ \t]*(?:#(?!!).*)?(?:\n|$)/gm, '').trimEnd();

/** With `comparesTypes`, `false` differs from `"false"`, as it does in a template. */
export function treeEditsOf(
  old: ManifestField,
  next: ManifestField,
  { comparesTypes = false } = {},
): TreeEdit[] {
  const [olds, nexts] = [new Map(leavesOf(old)), new Map(leavesOf(next))];
  return [...new Set([...nexts.keys(), ...olds.keys()])].flatMap((id) => {
    const { keys, items, at, text } = (nexts.get(id) ?? olds.get(id))!;
    const [before, after] = [olds.get(id)?.text, nexts.get(id)?.text];
    const isSame = text.includes('\n')
      ? withoutComments(before) === withoutComments(after)
      : before === after;
    const isRetyped = comparesTypes && olds.get(id)?.type !== nexts.get(id)?.type;
    return isSame && !isRetyped ? [] : { keys, items, at, path: keys.join('.'), before, after };
  });
}
