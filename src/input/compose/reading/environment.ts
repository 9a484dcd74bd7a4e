/** The environment of a service: `env_file`, then `environment`. */
import { addError } from '../../../util/parsing/problems.ts';
import { readText } from '../../../util/parsing/source.ts';
import {
  child,
  entriesOf,
  itemsOf,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import type { Around } from './around.ts';
import { exampleOf, hintToCopy, parseDotEnv, warnOfExample } from './dotEnv.ts';
import { environmentText, textOf, unsetIn } from './nodes.ts';
import type { Variables } from './template.ts';

/** Names and values; a name alone takes what the project's variables say, if anything. */
export function readPairs(node: YamlNode | undefined, variables: Variables): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  if (node?.kind !== 'mapping') return pairs;
  for (const [name, { value }] of node.entries) {
    const text = environmentText(value) ?? variables.get(name);
    if (text !== undefined) pairs.set(name, text);
  }
  return pairs;
}

function readFile(node: YamlNode, known: Variables, { own, problems }: Around): ReadonlyMap<string, string> {
  const path = child(node, 'path');
  const named = textOf(path);
  const example = exampleOf(named);
  const isNeeded = textOf(child(node, 'required')) !== 'false';
  if (example !== null) warnOfExample(named, example, isNeeded, problems);
  const file = example ?? named;
  const opened = readText(file);
  if ('text' in opened) {
    return parseDotEnv(opened.text, file, known, own, textOf(child(node, 'format')) === 'raw');
  }
  if (isNeeded) {
    addError(own, path?.at ?? node.at, `env_file: ${opened.error}`, {
      found: file,
      hint: hintToCopy(file) || opened.hint,
    });
  }
  return new Map();
}

/** Variables that nobody gives a value: those in the command, and those that `environment` or a build hands on. */
export function readUnset(service: YamlMapping, { variables }: Around): readonly string[] {
  const node = child(service, 'environment');
  const written = readPairs(node, variables);
  const handedOn = entriesOf(node).flatMap(([name, { value }]) => {
    if ((written.get(name) ?? '') !== '') return [];
    const own = unsetIn(value);
    return own.length === 0 ? [name] : own;
  });
  const called = ['command', 'entrypoint'].flatMap((key) => unsetIn(child(service, key)));
  const built = entriesOf(child(child(service, 'build'), 'args')).flatMap(([, { value }]) => unsetIn(value));
  return [...new Set([...called, ...handedOn, ...built])];
}

export function readEnvironment(service: YamlMapping, around: Around): ReadonlyMap<string, string> {
  const { variables } = around;
  const written = readPairs(child(service, 'environment'), variables);
  const known: Variables = { get: (name) => variables.get(name) ?? written.get(name) };
  const environment = new Map<string, string>();
  for (const file of itemsOf(child(service, 'env_file'))) {
    for (const [name, value] of readFile(file, known, around)) environment.set(name, value);
  }
  for (const [name, value] of written) environment.set(name, value);
  return environment;
}
