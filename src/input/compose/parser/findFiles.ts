/** Finds the compose files that make up a project when they are not all given explicitly. */
import { basename, dirname, join, resolve } from 'node:path';
import { addError, addNote, fileStart, type Problems } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../../../util/parsing/readFiles.ts';
import { readDotEnv } from './dotEnv.ts';
import { resolveComposePath } from './paths.ts';
import type { Variables } from './variableSubstitution.ts';

/** Default file names, in Compose's lookup order. */
export const DEFAULT_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
export const OVERRIDE_NAMES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

export interface ComposeFiles {
  readonly files: readonly string[];
  /** The variables from `.env`. */
  readonly variables: Variables;
  /** The files that they come from. A later one wins. */
  readonly envFiles: readonly string[];
}

/** Never a template, whose values would replace those of a running project. */
const envFilesIn = (folder: string): readonly string[] => existingFiles(folder, ['.env']);

function existingFiles(folder: string, names: readonly string[]): readonly string[] {
  return names.map((name) => join(folder, name)).filter((file) => pathKind(file) === 'file');
}

/** The compose file that Compose reads by default in a folder. Undefined if there is none. */
export function findDefaultComposeFile(folder: string): string | undefined {
  return existingFiles(folder, DEFAULT_NAMES)[0];
}

function firstOf(files: readonly string[], problems: Problems): readonly string[] {
  const [first, ...others] = files;
  if (first !== undefined && others.length > 0) {
    addNote(problems, fileStart(first), `the folder has several Compose files. This one is used`, {
      shown: files.map((file) => basename(file)).join(', '),
    });
  }
  return files.slice(0, 1);
}

function matches(file: string, pattern: RegExp): boolean {
  const opened = readText(file);
  return 'text' in opened && pattern.test(opened.text);
}

/** The files of CI systems and frameworks have `services` too, but as a list, or without images. */
export function declaresContainers(file: string): boolean {
  return (
    matches(file, /\b(?:image|build|extends)["']?\s*:|^include:/m) &&
    !matches(file, /^services:(?: +\w|(?:\s|#.*\n)*[-[])/m)
  );
}

const FILES_MAX = 100;
/** Maximum number of additional files listed in one hint. */
const HINT_FILES_MAX = 5;

/**
 * The YAML files in a folder that have `services:`, whatever their name. If some have "compose" in their
 * name, only those.
 */
function listComposeFiles(folder: string): readonly string[] {
  const all = listFolder(folder)
    .filter((name) => /\.ya?ml$/i.test(name))
    .slice(0, FILES_MAX)
    .map((name) => join(folder, name))
    .filter((file) => pathKind(file) === 'file' && matches(file, /^["']?services["']?\s*:/m));
  const named = all.filter((file) => /compose/i.test(basename(file)));
  if (named.length > 0) return named;
  // An override needs no image.
  return all.some(declaresContainers) ? all : [];
}

/** Hint that suggests which file or subfolder to pass when a folder has no default compose file. */
function hintFor(folder: string, others: readonly string[]): string {
  if (others.length > 0) {
    const [first = others[0], ...more] = listRedisComposeFiles(folder);
    const fileOptions = more.slice(0, HINT_FILES_MAX).map((file) => ` --file ${file}`);
    return `pass the file ${first}${more.length === 0 ? '' : `, and add${fileOptions.join('')} if they run together`}`;
  }
  const subfolder = listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .find((path) => existingFiles(path, DEFAULT_NAMES).length > 0);
  return subfolder === undefined ? '' : `pass the folder ${subfolder}`;
}

/** The compose files in a folder, whatever their name, that mention Redis, Valkey or Sentinel. */
export function listRedisComposeFiles(folder: string): readonly string[] {
  return listComposeFiles(folder).filter((file) => matches(file, /redis|valkey|sentinel/i));
}

function filesIn(folder: string, problems: Problems): readonly string[] {
  const defaults = existingFiles(folder, DEFAULT_NAMES);
  if (defaults.length > 0) {
    return [...firstOf(defaults, problems), ...firstOf(existingFiles(folder, OVERRIDE_NAMES), problems)];
  }
  const others = listComposeFiles(folder);
  if (others.length === 1) return others;
  addError(problems, fileStart(folder), 'the folder has no Compose file with a default name', {
    shown: others.map((file) => basename(file)).join(', '),
    expected: DEFAULT_NAMES.join(', '),
    hint: hintFor(folder, others),
  });
  return [];
}

/** The files that `docker compose up` reads in a folder, taking COMPOSE_FILE into account. */
function defaultFiles(folder: string, variables: Variables, problems: Problems): readonly string[] {
  const named = variables.get('COMPOSE_FILE') ?? '';
  if (named === '') return filesIn(folder, problems);
  const separator = variables.get('COMPOSE_PATH_SEPARATOR') || ':';
  return named
    .split(separator)
    .filter((file) => file !== '')
    .map((file) => resolveComposePath(folder, file));
}

/**
 * If the only given file is the first default file, returns all default files, including the override.
 * Otherwise returns `given`.
 */
function expandGivenFiles(given: readonly string[], folder: string, variables: Variables): readonly string[] {
  if (given.length > 1) return given;
  const defaults = defaultFiles(folder, variables, []);
  return defaults.length > 0 && resolve(defaults[0]!) === resolve(given[0]!) ? defaults : given;
}

/** Appends files to those of a folder. A file that is in both lists is read once, at its later position. */
function withMoreFiles(defaults: readonly string[], more: readonly string[]): readonly string[] {
  return [...defaults.filter((file) => !more.some((other) => resolve(other) === resolve(file))), ...more];
}

/**
 * Finds the project's compose files and variables. `given` is a list of compose files, which may begin with a
 * folder; empty means the current directory.
 */
export function findProjectFiles(given: readonly string[], problems: Problems): ComposeFiles {
  const [first = '.', ...more] = given;
  const isFolder = pathKind(first) === 'folder';
  const folder = isFolder ? first : dirname(first);
  const variables = readDotEnv(join(folder, '.env'), new Map(), problems);
  const files = isFolder
    ? withMoreFiles(defaultFiles(folder, variables, problems), more)
    : expandGivenFiles(given, folder, variables);
  const projectFolder = dirname(files[0] ?? first);
  if (files.length === 0 || resolve(projectFolder) === resolve(folder))
    return { files, variables, envFiles: envFilesIn(folder) };
  const inProject = readDotEnv(join(projectFolder, '.env'), variables, problems);
  return {
    files,
    variables: { get: (name) => variables.get(name) ?? inProject.get(name) },
    envFiles: [projectFolder, folder].flatMap(envFilesIn),
  };
}

/** Whether a folder has a compose file, whatever its name. */
export function hasComposeFile(folder: string): boolean {
  return findProjectFiles([folder], []).files.length > 0 || listComposeFiles(folder).length > 0;
}
