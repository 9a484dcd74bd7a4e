/** Gives containers their next version, with the files that their platform keeps. */

import type { Replacement } from '../../domain/scenario/nextVersion.ts';
import { markReplaced } from '../../simulation/run/currentDeployment.ts';
import { imageLayerOf } from '../containers/definitionFiles.ts';
import { FileStores, layerStore, locate, pathWithin, volumeStore } from './fileStores.ts';
import { runtimeStateOf } from './runtimeState.ts';
import type { StartContext } from './serverStart.ts';

export function replaceContainers(
  { world, index, files }: StartContext,
  names: readonly string[],
  { keepsContainer, keptFolders = [], newPaths = [] }: Replacement,
): void {
  const containers = () => names.flatMap((name) => index.containers.get(name) ?? []);
  const volumesOf = (wanted: string): string[] =>
    index.deployment
      .containerSetup!.volumes.filter(
        ({ name, kind }) =>
          kind === wanted &&
          containers().some(({ definition }) => definition.mounts.some(({ volume }) => volume === name)),
      )
      .map(({ name }) => volumeStore(name));
  files.sync();
  // A store that was never written shows the first start of the current version, so it is copied before that changes.
  const stores = new FileStores(index.deployment, runtimeStateOf(world));
  for (const store of [...names.map(layerStore), ...volumesOf('persistent')]) stores.clear(store, () => true);
  if (!keepsContainer) for (const name of names) files.clear(layerStore(name), keptFolders);
  const formers = new Map(containers().map(({ definition }) => [definition.name, definition]));
  markReplaced(
    world,
    containers().flatMap(({ nodes }) => nodes.map(({ name }) => name)),
  );
  for (const store of volumesOf('emptyDir')) files.clear(store);
  for (const { definition } of containers()) {
    for (const folder of keptFolders) files.handOver(folder, formers.get(definition.name)!, definition);
    const entries = new FileStores(index.deployment).entriesOf(definition);
    for (const newPath of newPaths) {
      // An inline config is stored with the files of the image.
      const inline = imageLayerOf(definition).get(newPath);
      files.write(definition, newPath, inline?.kind === 'file' ? inline : { kind: 'gone' });
      if (locate(definition, newPath).store === layerStore(definition.name)) continue;
      for (const [path, entry] of entries)
        if (pathWithin(newPath, path) !== null) files.write(definition, path, entry);
    }
  }
}
