/** Recognizes Kubernetes manifests, and finds those of a folder. Kept apart from the reader, which loads on demand. */
import { basename, join } from 'node:path';
import { listFolder, pathKind, readText, readVerbatim, requireText } from '../../util/parsing/readFiles.ts';

export interface ManifestFile {
  readonly file: string;
  readonly text: string;
  /** Set if `text` was rendered from `file`: the line there of each of its lines, as far as known. */
  readonly lineNumbers?: readonly number[];
}

/** Whether a text has a Kubernetes object at its top level, in YAML or JSON. */
export function isManifestText(text: string): boolean {
  if (/^(?:services|topology|deployment) *:/m.test(text)) return false;
  const isFlow = /^\s*(?:\[\s*)?\{(?!\{)/.test(text);
  const hasKey = (key: string) =>
    new RegExp(`${isFlow ? '[{,]\\s*' : '^ {0,2}'}"?${key}"? *:`, 'm').test(text);
  return hasKey('apiVersion') && hasKey('kind');
}

export function isKustomization(file: string): boolean {
  return /^(?:kustomization\.ya?ml|Kustomization)$/.test(basename(file));
}

function manifestIn(file: string): ManifestFile[] {
  const opened = readText(file);
  if ('text' in opened) return isManifestText(opened.text) || isKustomization(file) ? [opened] : [];
  // A manifest with NUL bytes, as in UTF-16 without a mark, must not be left out in silence.
  const damaged = readVerbatim(file);
  const isManifest = 'text' in damaged && isManifestText(damaged.text.replaceAll('\0', ''));
  return isManifest ? [{ file, text: requireText(file) }] : [];
}

/** A file if it is a manifest, or the manifests directly in a folder, as `kubectl apply -f` reads them. */
export function findManifests(path: string): readonly ManifestFile[] {
  if (pathKind(path) !== 'folder') return manifestIn(path);
  return listFolder(path)
    .filter((name) => /^[^.].*\.(?:ya?ml|json)$/i.test(name) || isKustomization(name))
    .flatMap((name) => manifestIn(join(path, name)));
}
