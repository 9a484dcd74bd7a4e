/** Reads the environment of a service: `env_file`, overridden by `environment`. */
import { addError } from '../../../util/parsing/problems.ts';
import { pathKind, readVerbatim } from '../../../util/parsing/readFiles.ts';
import {
  child,
  entriesOf,
  itemsOf,
  type YamlMapping,
  type YamlNode,
} from '../../../util/parsing/yamlTree.ts';
import { copyEnvFileHint, findDotEnvExample, parseDotEnv, warnOfExample } from './dotEnv.ts';
import type { ServiceContext } from './serviceContext.ts';
import type { Variables } from './variableSubstitution.ts';
import { environmentText, textOf, unsetIn } from './yamlNodes.ts';

/**
 * Reads name-value pairs. A name without a value inherits the project variable, and is omitted if that is
 * unset.
 */
export function readPairs(node: YamlNode | undefined, variables: Variables): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  if (node?.kind !== 'mapping') return pairs;
  for (const [name, { value }] of node.entries) {
    const text = environmentText(value) ?? variables.get(name);
    if (text !== undefined) pairs.set(name, text);
  }
  return pairs;
}

function readEnvFile(
  node: YamlNode,
  known: Variables,
  { serviceProblems, problems }: ServiceContext,
): ReadonlyMap<string, string> {
  const path = child(node, 'path');
  const declaredPath = textOf(path);
  const example = findDotEnvExample(declaredPath);
  const isRequired = textOf(child(node, 'required')) !== 'false';
  if (example !== null) warnOfExample(declaredPath, example, isRequired, problems);
  const file = example ?? declaredPath;
  const opened = readVerbatim(file);
  if ('text' in opened) {
    return parseDotEnv(opened.text, file, known, serviceProblems, textOf(child(node, 'format')) === 'raw');
  }
  if (isRequired || pathKind(file) === 'file') {
    addError(serviceProblems, path?.at ?? node.at, `env_file: ${opened.error}`, {
      code: opened.isRefused ? 'no-deployment' : 'missing-env-file',
      shown: file,
      hint: copyEnvFileHint(file) || opened.hint,
    });
  }
  return new Map();
}

/**
 * Lists the variables without a value that the command, entry point, `environment` or build arguments use.
 */
export function readUnset(service: YamlMapping, { variables }: ServiceContext): readonly string[] {
  const node = child(service, 'environment');
  const declared = readPairs(node, variables);
  const inEnvironment = entriesOf(node).flatMap(([name, { value }]) => {
    if ((declared.get(name) ?? '') !== '') return [];
    const unset = unsetIn(value);
    return unset.length === 0 ? [name] : unset;
  });
  const inCommand = ['command', 'entrypoint'].flatMap((key) => unsetIn(child(service, key)));
  const inBuildArgs = entriesOf(child(child(service, 'build'), 'args')).flatMap(([, { value }]) =>
    unsetIn(value),
  );
  return [...new Set([...inCommand, ...inEnvironment, ...inBuildArgs])];
}

export function readEnvironment(service: YamlMapping, context: ServiceContext): ReadonlyMap<string, string> {
  const { variables } = context;
  const declared = readPairs(child(service, 'environment'), variables);
  const known: Variables = { get: (name) => variables.get(name) ?? declared.get(name) };
  const environment = new Map<string, string>();
  for (const file of itemsOf(child(service, 'env_file'))) {
    for (const [name, value] of readEnvFile(file, known, context)) environment.set(name, value);
  }
  for (const [name, value] of declared) environment.set(name, value);
  return environment;
}
