/** One compose file as a tree: variables replaced, in its long form. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, type Problems, startOf } from '../../../util/parsing/problems.ts';
import { readYamlText } from '../../../util/parsing/source.ts';
import { readYamlOfGo, type YamlMapping } from '../../../util/parsing/yamlTree.ts';
import { inLongForm } from './forms.ts';
import { interpolateTree } from './interpolate.ts';
import { merge } from './merge.ts';
import { isNull, mapping } from './nodes.ts';
import type { Variables } from './template.ts';

/** What all files of a project share. */
export interface Project {
  readonly problems: Problems;
  readonly unset: Set<string>;
  readonly missing: Set<string>;
  /** File → its tree as written; null: it cannot be read. */
  readonly parsed: Map<string, YamlMapping | null>;
  /** What was read so far: how many files, each as often as it is included, and how much text. */
  readonly read: { files: number; letters: number };
}

/** What relative paths and variables mean in a file. */
export interface Surroundings {
  readonly folder: string;
  readonly variables: Variables;
}

export function newProject(problems: Problems): Project {
  return {
    problems,
    unset: new Set(),
    missing: new Set(),
    parsed: new Map(),
    read: { files: 0, letters: 0 },
  };
}

const FILES_MAX = 200;
const LETTERS_MAX = 1_048_576;

function parse(file: string, namedAt: Position | null, { problems, read }: Project): YamlMapping | null {
  const opened = readYamlText(file);
  if ('error' in opened) {
    addError(problems, namedAt ?? startOf(file), opened.error, { found: file, hint: opened.hint });
    return null;
  }
  read.letters += opened.text.length;
  if (read.letters > LETTERS_MAX) {
    addError(problems, namedAt ?? startOf(file), 'the compose files are too large', {
      expected: 'at most 1 MiB in all of them',
    });
    return null;
  }
  const errors: Problems = [];
  const documents = readYamlOfGo(opened.text, file, errors);
  problems.push(...errors);
  if (errors.length > 0) return null;
  const mappings = documents.filter((document) => document.kind === 'mapping');
  const other = documents.find((document) => document.kind !== 'mapping' && !isNull(document));
  if (other === undefined) {
    const [first = mapping({}, startOf(file)), ...others] = mappings;
    return others.reduce(merge, first);
  }
  addError(problems, other.at, 'this is no compose file', { expected: 'a mapping with services' });
  return null;
}

/** The tree of a file as it is written. `namedAt`: where the file is named. */
export function parseFile(file: string, namedAt: Position | null, project: Project): YamlMapping | null {
  const known = project.parsed.get(file);
  if (known !== undefined) return known;
  const root = parse(file, namedAt, project);
  project.parsed.set(file, root);
  return root;
}

/** Without what it includes and extends. */
export function loadPlain(
  file: string,
  namedAt: Position | null,
  { folder, variables }: Surroundings,
  project: Project,
): YamlMapping | null {
  const { problems, unset, missing, read } = project;
  if (read.files++ >= FILES_MAX) {
    if (read.files === FILES_MAX + 1) {
      addError(problems, namedAt ?? startOf(file), `more than ${FILES_MAX} files are included and extended`);
    }
    return null;
  }
  const root = parseFile(file, namedAt, project);
  if (root === null) return null;
  const tree = interpolateTree(root, { variables, folder, unset, missing, problems }) as YamlMapping;
  // What is still a variable is no port and no volume, which is no second mistake.
  return inLongForm(tree, { folder, problems: missing.size === 0 ? problems : [] });
}
