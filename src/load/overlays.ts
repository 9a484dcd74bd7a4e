/** Finds the kustomize overlays that patch an object, so that a report can name the command that builds them. */
import { dirname, join, relative, resolve } from 'node:path';
import { listAt, textAt } from '../input/kubernetes/fields.ts';
import { isKustomization } from '../input/kubernetes/manifestFiles.ts';
import { pathKind } from '../util/parsing/readFiles.ts';
import { readGoYaml } from '../util/parsing/yamlTree.ts';
import { listRepository, type RepositoryFolder } from './repositoryFiles.ts';

export function hasPatches(kustomization: string): boolean {
  return /^(?:patches|components|replacements|\w+Generator)/m.test(kustomization);
}

/** The folder with `.git`, else the working folder, else the one that holds `base`. */
function repositoryRootOf(file: string): string {
  const ancestors = [dirname(resolve(file))];
  while (dirname(ancestors.at(-1)!) !== ancestors.at(-1)) ancestors.push(dirname(ancestors.at(-1)!));
  const below = ancestors.slice(0, -1);
  const base = below.find((folder) => /[\\/]bases?$/.test(folder));
  return (
    below.find((folder) => pathKind(join(folder, '.git')) !== 'missing') ??
    below.find((folder) => folder === resolve('.')) ??
    (base === undefined ? ancestors[0]! : dirname(base))
  );
}

function includedPathsOf({ path, yamlFiles }: RepositoryFolder): readonly string[] {
  return yamlFiles
    .filter((each) => isKustomization(each.path))
    .flatMap((each) => readGoYaml(each.text, each.path, []))
    .flatMap((root) => [...listAt(root, 'resources'), ...listAt(root, 'bases')])
    .map((entry) => resolve(path, textAt(entry) ?? ''));
}

/** The folders whose kustomization includes `file`, also indirectly, and has patches that mention `name`. */
export function overlaysOf(file: string, name: string): readonly string[] {
  if (pathKind(file) !== 'file') return [];
  const folders = listRepository(repositoryRootOf(file)).map((folder) => ({
    ...folder,
    included: includedPathsOf(folder),
  }));
  const including = new Set([resolve(file), dirname(resolve(file))]);
  for (const path of including)
    for (const folder of folders) if (folder.included.includes(path)) including.add(folder.path);
  return folders
    .filter(
      ({ path, yamlFiles }) =>
        including.has(path) &&
        yamlFiles.some((each) => isKustomization(each.path) && hasPatches(each.text)) &&
        yamlFiles.some(({ text }) => text.includes(name)),
    )
    .map(({ path }) => relative('.', path) || '.');
}
