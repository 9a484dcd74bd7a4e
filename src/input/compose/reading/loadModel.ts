/** Compose files with all that they include and extend, as one tree in its long form. */
import { dirname, join } from 'node:path';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { readDotEnv } from './dotEnv.ts';
import { withExtends } from './extends.ts';
import { merge } from './merge.ts';
import { mapping, textOf, textOrNull } from './nodes.ts';
import { isRemote } from './paths.ts';
import { loadPlain, type Project, type Surroundings } from './plainFile.ts';
import type { Variables } from './template.ts';

/** Whether the files of an `include` can be read. */
function checkPaths(
  item: YamlNode,
  paths: readonly YamlNode[],
  above: readonly string[],
  problems: Problems,
): boolean {
  const remote = paths.find((path) => isRemote(textOf(path)));
  const circle = paths.find((path) => above.includes(textOf(path)));
  if (remote !== undefined) {
    const found = textOf(remote);
    addWarning(problems, remote.at, 'this is not read: it is on another machine', { found });
  } else if (circle !== undefined) {
    const found = [...above, textOf(circle)].join(' -> ');
    addError(problems, item.at, 'files include each other in a circle', { found });
  } else if (paths.length === 0) {
    addError(problems, item.at, 'no file is named', { expected: 'the path of a compose file' });
  } else return true;
  return false;
}

/** The variables of the project, then those of the files that an `include` names, or of the `.env` in its folder. */
function variablesOf(item: YamlNode, folder: string, variables: Variables, problems: Problems): Variables {
  const named = itemsOf(child(item, 'env_file')).map(textOf);
  const files = named.length === 0 ? [join(folder, '.env')] : named;
  const own = files.map((file) => readDotEnv(file, variables, problems));
  const inOwn = (name: string) => own.findLast((each) => each.get(name) !== undefined)?.get(name);
  return { get: (name) => variables.get(name) ?? inOwn(name) };
}

/** One item of `include`: the first file and those over it, with a folder and variables of their own. */
export function loadInclude(
  item: YamlNode,
  surroundings: Surroundings,
  project: Project,
  above: readonly string[],
): YamlMapping | null {
  const paths = itemsOf(child(item, 'path'));
  if (!checkPaths(item, paths, above, project.problems)) return null;
  const folder = textOrNull(child(item, 'project_directory')) ?? dirname(textOf(paths[0]));
  const variables = variablesOf(item, folder, surroundings.variables, project.problems);
  const files = paths.map((path) => ({ file: textOf(path), namedAt: path.at }));
  return loadFiles(files, { folder, variables }, project, above);
}

const RESOURCES = ['services', 'networks', 'volumes', 'configs', 'secrets'];

/** What others have of a file that they include. */
export function resourcesOf(model: YamlMapping): YamlMapping {
  return { ...model, entries: new Map([...model.entries].filter(([key]) => RESOURCES.includes(key))) };
}

function withIncludes(
  root: YamlMapping,
  surroundings: Surroundings,
  project: Project,
  above: readonly string[],
): YamlMapping {
  const items = itemsOf(child(root, 'include'));
  if (items.length === 0) return root;
  let included = mapping({}, root.at);
  for (const item of items) {
    const loaded = loadInclude(item, surroundings, project, above);
    if (loaded !== null) included = merge(included, resourcesOf(loaded));
  }
  return merge(included, root);
}

export interface NamedFile {
  readonly file: string;
  /** Where another file names it. */
  readonly namedAt: Position | null;
}

/** Reads the files, each over those before it. `above`: the files that include these. */
export function loadFiles(
  files: readonly NamedFile[],
  surroundings: Surroundings,
  project: Project,
  above: readonly string[] = [],
): YamlMapping | null {
  let model: YamlMapping | null = null;
  for (const { file, namedAt } of files) {
    const plain = loadPlain(file, namedAt, surroundings, project);
    if (plain === null) continue;
    const whole = withIncludes(plain, surroundings, project, [...above, file]);
    const own = withExtends(whole, file, surroundings, project);
    model = merge(model ?? mapping({}, own.at), own);
  }
  return model;
}
