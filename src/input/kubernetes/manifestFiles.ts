/** Recognizes Kubernetes manifests, and finds those of a folder. Kept apart from the reader, which loads on demand. */
import { join } from 'node:path';
import { listFolder, pathKind, readText } from '../../util/parsing/readFiles.ts';

export interface ManifestFile {
  readonly file: string;
  readonly text: string;
}

const MAX_DEPTH = 3;
const MAX_FOLDERS = 200;

/** Whether a text has a Kubernetes object at its top level, in YAML or JSON. */
export function isManifestText(text: string): boolean {
  if (/^(?:services|topology|deployment) *:/m.test(text)) return false;
  const isFlow = /^\s*\{(?!\{)/.test(text);
  const hasKey = (key: string) =>
    new RegExp(`${isFlow ? '[{,]\\s*' : '^ {0,2}'}"?${key}"? *:`, 'm').test(text);
  return hasKey('apiVersion') && hasKey('kind');
}

function manifestIn(file: string): ManifestFile[] {
  const opened = readText(file);
  return 'text' in opened && isManifestText(opened.text) ? [opened] : [];
}

/** The manifests directly in a folder, or with `isRecursive` also those of its subfolders. */
export function findManifests(path: string, isRecursive = false): readonly ManifestFile[] {
  if (pathKind(path) !== 'folder') return manifestIn(path);
  const found: ManifestFile[] = [];
  const folders = [{ folder: path, depth: 0 }];
  for (const { folder, depth } of folders) {
    for (const name of listFolder(folder)) {
      if (name.startsWith('.') || name === 'node_modules') continue;
      const entry = join(folder, name);
      if (/\.(?:ya?ml|json)$/i.test(name)) found.push(...manifestIn(entry));
      else if (
        isRecursive &&
        depth < MAX_DEPTH &&
        folders.length < MAX_FOLDERS &&
        pathKind(entry) === 'folder'
      )
        folders.push({ folder: entry, depth: depth + 1 });
    }
  }
  return found;
}
