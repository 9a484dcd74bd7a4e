/** Which compose files make up a project, where they are not all named. */
import { basename, dirname, join, resolve } from 'node:path';
import { addError, addNote, type Problems, startOf } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readYamlText } from '../../../util/parsing/source.ts';
import { readDotEnv } from './dotEnv.ts';
import { pathFrom } from './paths.ts';
import type { Variables } from './template.ts';

/** In the order in which Compose looks for them. */
const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

export interface Found {
  readonly files: readonly string[];
  /** Of `.env`. */
  readonly variables: Variables;
}

function existing(folder: string, names: readonly string[]): readonly string[] {
  return names.map((name) => join(folder, name)).filter((file) => pathKind(file) === 'file');
}

/** The compose file of a folder that is read without being named; undefined: none. */
export function usualFile(folder: string): string | undefined {
  return existing(folder, NAMES)[0];
}

function firstOf(files: readonly string[], problems: Problems): readonly string[] {
  const [first, ...others] = files;
  if (first !== undefined && others.length > 0) {
    addNote(problems, startOf(first), `the folder has several compose files: this one is read`, {
      found: files.map((file) => basename(file)).join(', '),
    });
  }
  return files.slice(0, 1);
}

function hasServices(file: string): boolean {
  const opened = readYamlText(file);
  return 'text' in opened && /^["']?services["']?\s*:/m.test(opened.text);
}

const FILES_MAX = 100;
/** Of those that are named in one breath. */
const BESIDE_MAX = 5;

/** Compose files whose names Compose does not look for. */
function otherFiles(folder: string): readonly string[] {
  const all = listFolder(folder)
    .filter((name) => /\.ya?ml$/i.test(name))
    .slice(0, FILES_MAX)
    .map((name) => join(folder, name))
    .filter((file) => pathKind(file) === 'file' && hasServices(file));
  const named = all.filter((file) => /compose/i.test(basename(file)));
  return named.length > 0 ? named : all;
}

/** What to name instead of a folder without the usual file. */
function hintFor(folder: string, others: readonly string[]): string {
  if (others.length > 0) {
    const [first = others[0], ...more] = composeFilesIn(folder);
    const beside = more.slice(0, BESIDE_MAX).map((file) => ` --file ${file}`);
    return `name the file: ${first}${more.length === 0 ? '' : `, and${beside.join('')} if ${more.length === 1 ? 'both' : 'they'} run together`}`;
  }
  const below = listFolder(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .map((name) => join(folder, name))
    .find((path) => existing(path, NAMES).length > 0);
  return below === undefined ? '' : `name the folder: ${below}`;
}

/** Those that speak of a server, by whatever name. */
export function composeFilesIn(folder: string): readonly string[] {
  return otherFiles(folder).filter((file) => {
    const opened = readYamlText(file);
    return 'text' in opened && /redis|valkey|sentinel/i.test(opened.text);
  });
}

function filesIn(folder: string, problems: Problems): readonly string[] {
  const usual = existing(folder, NAMES);
  if (usual.length > 0) {
    return [...firstOf(usual, problems), ...firstOf(existing(folder, OVERRIDES), problems)];
  }
  const others = otherFiles(folder);
  if (others.length === 1) return others;
  addError(problems, startOf(folder), 'the folder has no compose file that Docker Compose looks for', {
    found: others.map((file) => basename(file)).join(', '),
    expected: NAMES.join(', '),
    hint: hintFor(folder, others),
  });
  return [];
}

/** What `docker compose up` reads in a folder. */
function usualFiles(folder: string, variables: Variables, problems: Problems): readonly string[] {
  const named = variables.get('COMPOSE_FILE') ?? '';
  if (named === '') return filesIn(folder, problems);
  const separator = variables.get('COMPOSE_PATH_SEPARATOR') || ':';
  return named
    .split(separator)
    .filter((file) => file !== '')
    .map((file) => pathFrom(folder, file));
}

/** A file alone stands for all that `docker compose up` reads, if it is the first of that. */
function filesOf(given: readonly string[], folder: string, variables: Variables): readonly string[] {
  if (given.length > 1) return given;
  const usual = usualFiles(folder, variables, []);
  return usual.length > 0 && resolve(usual[0]!) === resolve(given[0]!) ? usual : given;
}

/** `given`: compose files, or one folder; nothing: the folder where we are. */
export function findFiles(given: readonly string[], problems: Problems): Found {
  const [first = '.'] = given;
  const isFolder = given.length <= 1 && pathKind(first) === 'folder';
  const folder = isFolder ? first : dirname(first);
  const variables = readDotEnv(join(folder, '.env'), new Map(), problems);
  const files = isFolder ? usualFiles(folder, variables, problems) : filesOf(given, folder, variables);
  const own = dirname(files[0] ?? first);
  if (files.length === 0 || resolve(own) === resolve(folder)) return { files, variables };
  const more = readDotEnv(join(own, '.env'), variables, problems);
  return { files, variables: { get: (name) => variables.get(name) ?? more.get(name) } };
}

/** Whether a folder has a compose file, whatever its name. */
export function hasProject(folder: string): boolean {
  return findFiles([folder], []).files.length > 0 || otherFiles(folder).length > 0;
}
