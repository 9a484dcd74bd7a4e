/** The variables of a whole YAML tree. */
import { addError, addNote, type Problems } from '../../../util/parsing/problems.ts';
import type { YamlNode } from '../../../util/parsing/yamlTree.ts';
import { hintToSet } from './dotEnv.ts';
import { list, mapEntries, type YamlScalar } from './nodes.ts';
import { replaceVariables, type Variables } from './template.ts';

export interface Interpolation {
  readonly variables: Variables;
  /** Where `.env` is looked for. */
  readonly folder: string;
  /** Variables that were found not to be set: each is said once. */
  readonly unset: Set<string>;
  /** Those without a value that must have one: the same. */
  readonly missing: Set<string>;
  readonly problems: Problems;
}

function replaced(node: YamlScalar, interpolation: Interpolation): YamlNode {
  const { variables, folder, unset, missing, problems } = interpolation;
  const result = replaceVariables(node.text, variables);
  if ('refusal' in result) {
    const name = result.missing;
    if (name !== null && missing.has(name)) return node;
    if (name !== null) missing.add(name);
    const hint = name === null ? '' : hintToSet(name, folder);
    addError(problems, node.at, result.refusal, { found: node.text, hint });
    return node;
  }
  for (const name of result.unset) {
    if (unset.has(name)) continue;
    unset.add(name);
    addNote(problems, node.at, `the variable ${name} is not set: nothing is put in its place`, {
      found: node.text,
      hint: hintToSet(name, folder),
    });
  }
  const without = [...result.unset, ...result.empty];
  const names = without.length === 0 ? {} : { unset: without };
  return { ...node, value: result.text, text: result.text, ...names };
}

/** The same tree with its variables replaced; those in keys are left as they are. */
export function interpolateTree(node: YamlNode, interpolation: Interpolation): YamlNode {
  if (node.kind === 'mapping') return mapEntries(node, (value) => interpolateTree(value, interpolation));
  if (node.kind === 'list') {
    return list(
      node.items.map((item) => interpolateTree(item, interpolation)),
      node.at,
    );
  }
  return typeof node.value === 'string' && node.text.includes('$') ? replaced(node, interpolation) : node;
}
