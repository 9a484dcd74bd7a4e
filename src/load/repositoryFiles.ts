/** Lists the folders of a repository in which a deployment may be, and the YAML files in them. */
import { join } from 'node:path';
import { listFolder, pathKind, readText } from '../util/parsing/readFiles.ts';
import { realPathOf } from '../util/paths.ts';

const DEPTH_MAX = 8;
const FOLDERS_MAX = 5000;

/** Dependencies and build output hold other people's deployments, or copies. */
const SKIPPED_FOLDER =
  /^(?:node_modules|vendor|bower_components|site-packages|venv|__pycache__|target|\.(?!devcontainer$|docker|compose$|ci$|github$|deploy|k8s$|dev$|infra$).*)$/;

export interface YamlFile {
  readonly path: string;
  readonly text: string;
}

export interface RepositoryFolder {
  readonly path: string;
  readonly names: readonly string[];
  readonly yamlFiles: readonly YamlFile[];
}

function yamlFilesIn(folder: string, names: readonly string[]): readonly YamlFile[] {
  return names
    .filter((name) => /\.ya?ml$/i.test(name))
    .flatMap((name) => {
      const path = join(folder, name);
      const opened = readText(path);
      return 'text' in opened ? [{ path, text: opened.text }] : [];
    });
}

/** `root` and the folders below it, level by level, so that the limits cut off the deepest ones. */
export function listRepository(root: string, maxFolders = FOLDERS_MAX): readonly RepositoryFolder[] {
  const folders: RepositoryFolder[] = [];
  const realRoot = realPathOf(root);
  const queue = [{ path: root, realPath: realRoot, depth: 0 }];
  for (const { path, realPath, depth } of queue) {
    const names = listFolder(path);
    folders.push({ path, names, yamlFiles: yamlFilesIn(path, names) });
    for (const name of depth < DEPTH_MAX ? names : []) {
      const next = { path: join(path, name), realPath: join(realPath, name), depth: depth + 1 };
      if (queue.length >= maxFolders || SKIPPED_FOLDER.test(name) || pathKind(next.path) !== 'folder')
        continue;
      // A symbolic link leads out of the repository, or to a folder that is listed anyway.
      if (realPathOf(next.path) === next.realPath) queue.push(next);
    }
  }
  return folders;
}
