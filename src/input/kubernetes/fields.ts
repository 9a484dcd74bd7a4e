/** Reads fields of Kubernetes objects, in which null means the same as a missing field. */
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf, itemsOf, type YamlNode, type YamlScalar } from '../../util/parsing/yamlTree.ts';

export type ManifestField = YamlNode | undefined;
export type ObjectLabels = ReadonlyMap<string, string>;

export function field(node: ManifestField, ...keys: readonly string[]): ManifestField {
  const found = keys.reduce(child, node);
  return found?.kind === 'scalar' && found.value === null ? undefined : found;
}

export function textAt(node: ManifestField, ...keys: readonly string[]): string | undefined {
  const found = field(node, ...keys);
  return found?.kind === 'scalar' ? found.text : undefined;
}

export function listAt(node: ManifestField, ...keys: readonly string[]): readonly YamlNode[] {
  return itemsOf(field(node, ...keys)).filter((item) => field(item) !== undefined);
}

export function scalarsAt(node: ManifestField, ...keys: readonly string[]): readonly YamlScalar[] {
  return listAt(node, ...keys).filter((item) => item.kind === 'scalar');
}

/** Kubernetes reads YAML 1.1, in which `yes` and `on` are true as well. */
export function isTrueAt(node: ManifestField, ...keys: readonly string[]): boolean {
  return /^(?:true|yes|on)$/i.test(textAt(node, ...keys) ?? '');
}

/** A whole number that is not negative. A leading zero makes it octal, as in YAML 1.1. */
export function countAt(node: ManifestField, key: string, fallback: number, problems: Problems): number {
  const found = field(node, key);
  if (found === undefined) return fallback;
  const text = textAt(found) ?? '';
  if (/^0o?[0-7]+$/.test(text)) return Number.parseInt(text.replace('o', ''), 8);
  if (/^\d{1,9}$/.test(text)) return Number(text);
  addError(problems, found.at, `${key} is not a whole number`, {
    found: text,
    expected: '0 or more',
  });
  return fallback;
}

export function labelsAt(node: ManifestField, ...keys: readonly string[]): ObjectLabels {
  return new Map(entriesOf(field(node, ...keys)).map(([name, { value }]) => [name, textAt(value) ?? '']));
}

export function hasLabels(labels: ObjectLabels, wanted: ObjectLabels): boolean {
  return [...wanted].every(([name, value]) => labels.get(name) === value);
}

/** Evaluates a label selector with `matchLabels` and `matchExpressions`. A missing one matches nothing. */
export function matchesSelector(selector: ManifestField, labels: ObjectLabels): boolean {
  const holds = (expression: YamlNode) => {
    const value = labels.get(textAt(expression, 'key') ?? '');
    const operator = textAt(expression, 'operator');
    if (operator === 'Exists' || operator === 'DoesNotExist')
      return (value !== undefined) === (operator === 'Exists');
    return scalarsAt(expression, 'values').some(({ text }) => text === value) === (operator === 'In');
  };
  return (
    selector !== undefined &&
    hasLabels(labels, labelsAt(selector, 'matchLabels')) &&
    listAt(selector, 'matchExpressions').every(holds)
  );
}

/** All scalars below a node. */
export function scalarsBelow(node: ManifestField): readonly YamlScalar[] {
  if (node === undefined) return [];
  if (node.kind === 'scalar') return [node];
  const children = node.kind === 'list' ? node.items : entriesOf(node).map(([, { value }]) => value);
  return children.flatMap(scalarsBelow);
}
