/** Turns the stored files of a container's definition back into layers. */
import { posix } from 'node:path';
import type { ContainerDefinition, StoredFiles } from '../../domain/deployment/platforms/containerSetup.ts';
import { memoize } from '../../util/memoize.ts';
import { type FileEntry, type FileLayer, isInside, type Mount } from './containerFiles.ts';
import { buildImage } from './images/imageLayer.ts';
import { imageFromName } from './images/knownImages.ts';

const FOLDER: FileEntry = { kind: 'folder', isNew: false };

/** The files and folders, together with the folders that contain them. */
export function layerOf(files: StoredFiles, folders: readonly string[] = []): FileLayer {
  const layer: FileLayer = new Map();
  for (const path of [...folders, ...Object.keys(files)]) {
    for (let at = path; at !== posix.dirname(at); at = posix.dirname(at)) layer.set(at, FOLDER);
  }
  for (const [path, { linkTo, ...file }] of Object.entries(files))
    layer.set(
      path,
      linkTo === undefined ? { kind: 'file', ...file, origin: null } : { kind: 'link', to: linkTo },
    );
  return layer;
}

/** The base image's files, and those that a build added. */
export const imageLayerOf = memoize(
  ({ image, files, folders }: ContainerDefinition): ReadonlyMap<string, FileEntry> =>
    new Map([...buildImage(imageFromName(image)).layer, ...layerOf(files, folders)]),
);

/** Docker fills a new volume with the image's files. The volume of a pod hides them. */
export const visibleImageOf = memoize((container: ContainerDefinition): ReadonlyMap<string, FileEntry> => {
  const hidden = container.name.includes('/') ? mountsOf(container) : [];
  const layer = [...layerOf({}, [container.workingFolder]), ...imageLayerOf(container)];
  return new Map(layer.filter(([path]) => !hidden.some(({ target }) => isInside(path, target))));
});

/** The mount points. The runtime has their files. */
export function mountsOf({ mounts }: ContainerDefinition): Mount[] {
  return mounts.map(({ target, readOnly, at }) => ({
    target: posix.resolve('/', target),
    readOnly,
    at,
    source: null,
    content: null,
  }));
}
