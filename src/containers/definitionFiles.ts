/** Turns the stored files of a container's definition back into layers. */
import { posix } from 'node:path';
import type { ContainerDefinition, StoredFiles } from '../domain/deployment/containerSetup.ts';
import { memoize } from '../util/memoize.ts';
import type { FileEntry, Layer } from './containerFiles.ts';
import { buildImage } from './imageLayer.ts';
import { imageFromName } from './knownImages.ts';

const FOLDER: FileEntry = { kind: 'folder', isNew: false };

/** The files and folders, together with the folders that contain them. */
export function layerOf(files: StoredFiles, folders: readonly string[] = []): Layer {
  const layer: Layer = new Map();
  for (const path of [...folders, ...Object.keys(files)]) {
    for (let at = path; at !== posix.dirname(at); at = posix.dirname(at)) layer.set(at, FOLDER);
  }
  for (const [path, file] of Object.entries(files)) layer.set(path, { kind: 'file', ...file, origin: null });
  return layer;
}

/** The base image's files, and those that a build added. */
export const imageLayerOf = memoize(
  ({ image, files, folders }: ContainerDefinition): ReadonlyMap<string, FileEntry> =>
    new Map([...buildImage(imageFromName(image)).layer, ...layerOf(files, folders)]),
);
