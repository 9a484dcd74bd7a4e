/** Reads the files of a project, and none outside it. */

import { join } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addLimit, type Problems, toInputError } from '../../util/parsing/problems.ts';
import { listFolder, pathKind, readText, requireText } from '../../util/parsing/readFiles.ts';
import { readGoYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { isWithin, realPathOf } from '../../util/paths.ts';
import { COPY_HINT } from '../waysOut.ts';
import { noteMistake } from './jinja/assumptions.ts';
import { countSteps, nested } from './jinja/limits.ts';
import type { Unknown } from './jinja/values.ts';

export const ABOUT_REDIS = /redis|valkey|sentinel/i;

/** `others` are needed too, and are asked for at once. */
export function wayToGive({ variable }: Unknown, others: readonly Unknown[] = []): string {
  if (variable === undefined) return COPY_HINT;
  const names = [...new Set([variable, ...others.flatMap((each) => each.variable ?? [])])];
  return `give the value${names.length > 1 ? 's' : ''} with ${names.map((name) => `--set ${name}=VALUE`).join(' ')}`;
}

export function refuse(at: Position, reason: string, hint: string, choices?: readonly string[]): never {
  const problems: Problems = [];
  addLimit(problems, at, 'the Ansible project', reason, { hint, choices });
  throw toInputError(problems);
}

export const withYamlEndings = (path: string): string[] =>
  ['.yml', '.yaml', '.json', ''].map((ending) => path + ending);

export class AnsibleFiles {
  readonly #roots: readonly string[];
  readonly #texts = new Map<string, string>();
  readonly #documents = new Map<string, readonly YamlNode[]>();

  /** `roots` are the project's folder and what the user has named besides. */
  constructor(roots: readonly string[]) {
    this.#roots = roots;
  }

  kindOf(path: string): ReturnType<typeof pathKind> {
    if (!this.#roots.some((root) => isWithin(path, root))) return 'missing';
    const kind = pathKind(path);
    if (kind === 'missing') return kind;
    return this.#roots.some((root) => isWithin(realPathOf(path), realPathOf(root))) ? kind : 'missing';
  }

  /** True of a symbolic link to something outside. */
  leadsOutside(path: string): boolean {
    return (
      this.#roots.some((root) => isWithin(path, root)) &&
      pathKind(path) !== 'missing' &&
      this.kindOf(path) === 'missing'
    );
  }

  firstFile(paths: readonly string[]): string | undefined {
    return paths.find((path) => this.kindOf(path) === 'file');
  }

  /** The file itself, or the files below a folder. */
  filesAt(path: string): string[] {
    countSteps(20);
    const kind = this.kindOf(path);
    if (kind !== 'folder') return kind === 'file' ? [path] : [];
    const names = listFolder(path).filter((name) => /^[^.]+$|^[^.].*\.(?:ya?ml|json)$/.test(name));
    return nested(() => names.flatMap((name) => this.filesAt(join(path, name))));
  }

  /** Empty if the file cannot be read. */
  textOf(file: string): string {
    if (!this.#texts.has(file) && this.kindOf(file) === 'file') {
      const opened = readText(file);
      this.#texts.set(file, 'text' in opened ? opened.text : '');
    }
    return this.#texts.get(file) ?? '';
  }

  /** Of two equal keys, Ansible takes the last. */
  yamlOf(file: string): YamlNode | undefined {
    if (!this.#documents.has(file) && this.kindOf(file) === 'file') {
      const problems: Problems = [];
      const documents = readGoYaml(requireText(file), file, problems);
      const error = problems.find(({ code }) => code !== 'duplicate-key');
      // Ansible's parser accepts some malformed YAML, so this is no finding.
      if (error !== undefined) refuse(error.at, error.message, error.hint || 'correct the YAML here');
      this.#documents.set(file, documents);
    }
    const [root, second] = this.#documents.get(file) ?? [];
    if (second !== undefined)
      noteMistake(
        second.at,
        'a second YAML document starts here, so Ansible rejects the file. It is left out',
      );
    return root;
  }
}
