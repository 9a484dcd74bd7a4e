/** Loads compose files, with `include` and `extends` resolved, into one tree in long syntax. */
import { dirname, join } from 'node:path';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { readDotEnv } from './dotEnv.ts';
import { resolveExtends } from './extends.ts';
import { type FileScope, type LoadState, loadSingleFile } from './loadSingleFile.ts';
import { merge } from './merge.ts';
import { isRemote } from './paths.ts';
import type { Variables } from './variableSubstitution.ts';
import { mapping, textOf, textOrNull } from './yamlNodes.ts';

/** Whether the paths of an `include` can be loaded. Reports remote, cyclic and missing paths. */
function checkPaths(
  item: YamlNode,
  paths: readonly YamlNode[],
  ancestors: readonly string[],
  problems: Problems,
): boolean {
  const remote = paths.find((path) => isRemote(textOf(path)));
  const cyclic = paths.find((path) => ancestors.includes(textOf(path)));
  if (remote !== undefined) {
    addWarning(problems, remote.at, 'this remote include is skipped', { notChecked: 'include' });
  } else if (cyclic !== undefined) {
    const found = [...ancestors, textOf(cyclic)].join(' -> ');
    addError(problems, item.at, 'the include entries form a cycle', { shown: found });
  } else if (paths.length === 0) {
    addError(problems, item.at, 'the include entry has no path', { expected: 'the path of a Compose file' });
  } else return true;
  return false;
}

/**
 * The variables for an `include`: the project's, falling back to the item's `env_file` or else the `.env` in
 * its folder.
 */
function variablesOf(item: YamlNode, folder: string, variables: Variables, problems: Problems): Variables {
  const named = itemsOf(child(item, 'env_file')).map(textOf);
  const files = named.length === 0 ? [join(folder, '.env')] : named;
  const fromFiles = files.map((file) => readDotEnv(file, variables, problems));
  const lookUpInFiles = (name: string) =>
    fromFiles.findLast((each) => each.get(name) !== undefined)?.get(name);
  return { get: (name) => variables.get(name) ?? lookUpInFiles(name) };
}

/** Loads one `include` item: a file and its overrides, with their own project folder and variables. */
export function loadInclude(
  item: YamlNode,
  scope: FileScope,
  state: LoadState,
  ancestors: readonly string[],
): YamlMapping | null {
  const paths = itemsOf(child(item, 'path'));
  if (!checkPaths(item, paths, ancestors, state.problems)) return null;
  const folder = textOrNull(child(item, 'project_directory')) ?? dirname(textOf(paths[0]));
  const variables = variablesOf(item, folder, scope.variables, state.problems);
  const files = paths.map((path) => ({ file: textOf(path), namedAt: path.at }));
  return loadFiles(files, { folder, variables }, state, ancestors);
}

const RESOURCES = ['services', 'networks', 'volumes', 'configs', 'secrets'];

/** Keeps only the top-level sections that an `include` imports. */
export function resourcesOf(model: YamlMapping): YamlMapping {
  return { ...model, entries: new Map([...model.entries].filter(([key]) => RESOURCES.includes(key))) };
}

function withIncludes(
  root: YamlMapping,
  scope: FileScope,
  state: LoadState,
  ancestors: readonly string[],
): YamlMapping {
  const items = itemsOf(child(root, 'include'));
  if (items.length === 0) return root;
  let included = mapping({}, root.at);
  for (const item of items) {
    const loaded = loadInclude(item, scope, state, ancestors);
    if (loaded !== null) included = merge(included, resourcesOf(loaded));
  }
  return merge(included, root);
}

export interface FileReference {
  readonly file: string;
  /** The position at which another file refers to this one. Null for a top-level file. */
  readonly namedAt: Position | null;
}

/**
 * Loads and merges files; later ones override earlier ones. `ancestors` is the chain of including files, used
 * to detect cycles.
 */
export function loadFiles(
  files: readonly FileReference[],
  scope: FileScope,
  state: LoadState,
  ancestors: readonly string[] = [],
): YamlMapping | null {
  let model: YamlMapping | null = null;
  for (const { file, namedAt } of files) {
    const tree = loadSingleFile(file, namedAt, scope, state);
    if (tree === null) continue;
    const included = withIncludes(tree, scope, state, [...ancestors, file]);
    const extended = resolveExtends(included, file, scope, state);
    model = merge(model ?? mapping({}, extended.at), extended);
  }
  return model;
}
