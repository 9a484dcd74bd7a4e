/** Substitutes variables throughout a YAML tree. */

import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addNote, type DiagnosticDetails, type Problems } from '../../../util/parsing/problems.ts';
import type { YamlNode, YamlScalar } from '../../../util/parsing/yamlTree.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { setVariableHint } from './dotEnv.ts';
import { replaceVariables, type Variables } from './variableSubstitution.ts';
import { list, mapEntries } from './yamlNodes.ts';

export const MISSING_VARIABLE_PREFIX = 'value-of-';

export interface Interpolation {
  readonly variables: Variables;
  /** The folder that holds `.env`. */
  readonly folder: string;
  /** Unset variables already reported, so that each is reported once. */
  readonly unset: Set<string>;
  /** Required variables (`${X:?}`) already reported as missing. */
  readonly missing: Set<string>;
  /** The variables without a value, by the position of the text that uses them. */
  readonly lacking: Map<Position, readonly string[]>;
  readonly problems: Problems;
}

/** A literal dollar sign, as in `ab$CD` or `$ecret1`, makes a variable of the rest of a password. */
function isPlainlyVariable(name: string, text: string): boolean {
  if (text.includes(`\${${name}`)) return true;
  return /^(?:[A-Z_][A-Z\d_]*|[A-Za-z_]+)$/.test(name) && !new RegExp(String.raw`\w\$${name}`).test(text);
}

function interpolateScalar(node: YamlScalar, interpolation: Interpolation): YamlNode {
  const { variables, folder, unset, missing, lacking, problems } = interpolation;
  const result = replaceVariables(node.text, variables);
  const lacked = 'refusal' in result ? [result.missing ?? []].flat() : result.unset;
  for (const name of lacked.filter((each) => isPlainlyVariable(each, node.text)))
    lacking.set(node.at, [...(lacking.get(node.at) ?? []), name]);
  if ('refusal' in result) {
    const name = result.missing;
    if (name === null || !missing.has(name)) {
      const details: DiagnosticDetails =
        name === null
          ? { found: node.text }
          : {
              code: /PASS|SECRET|AUTH/i.test(name) ? 'missing-password' : 'missing-variable',
              quoted: name,
              hint: setVariableHint(name, folder),
            };
      addError(problems, node.at, result.refusal, details);
    }
    if (name === null || variables.get(name)) return node;
    missing.add(name);
    // A stand-in keeps the rest of the value readable, for the checks that go on.
    const get = (other: string) => (other === name ? MISSING_VARIABLE_PREFIX + name : variables.get(other));
    return interpolateScalar(node, { ...interpolation, variables: { get } });
  }
  for (const name of result.unset) {
    if (unset.has(name)) continue;
    unset.add(name);
    if (!isPlainlyVariable(name, node.text)) {
      addNote(problems, node.at, 'a $ in this value starts a variable that is not set, so a part is lost', {
        hint: 'set the variable in .env, or write $$ for a literal dollar sign',
      });
      continue;
    }
    addNote(problems, node.at, `the variable ${name} is not set, so it expands to an empty string`, {
      hint: setVariableHint(name, folder),
    });
  }
  const valueless = [...result.unset, ...result.empty].map((name) =>
    isPlainlyVariable(name, node.text) ? name : OMITTED,
  );
  const names = valueless.length === 0 ? {} : { unset: valueless };
  return { ...node, value: result.text, text: result.text, ...names };
}

/** Returns the tree with variables substituted in its values. Keys are left unchanged. */
export function interpolateTree(node: YamlNode, interpolation: Interpolation): YamlNode {
  if (node.kind === 'mapping') return mapEntries(node, (value) => interpolateTree(value, interpolation));
  if (node.kind === 'list') {
    return list(
      node.items.map((item) => interpolateTree(item, interpolation)),
      node.at,
    );
  }
  return typeof node.value === 'string' && node.text.includes('$')
    ? interpolateScalar(node, interpolation)
    : node;
}
