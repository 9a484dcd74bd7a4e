/** Lists and removes the Docker volumes of the simulated host. */
import { posix } from 'node:path';
import { entryOf, listNames, removePath } from '../../../containers/containerFiles.ts';
import { VOLUMES_FOLDER } from '../containers/fileSystems.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type CommandResult, errorResult, successResult } from '../shell/command.ts';

export function listVolumes({ runtime, files }: DockerHost): readonly string[] {
  const declared = new Set(
    runtime.containers
      .flatMap(({ service }) => [...service.volumes.values()])
      .map((name) => runtime.volumeName(name)),
  );
  return [...new Set([...declared, ...listNames(files, VOLUMES_FOLDER)])];
}

export function removeVolume({ runtime, files, data }: DockerHost, name: string): CommandResult {
  const path = posix.join(VOLUMES_FOLDER, name);
  const user = runtime.containers.find(
    (container) =>
      !container.isRemoved &&
      [...container.service.volumes.values()].some((each) => runtime.volumeName(each) === name),
  );
  if (user !== undefined)
    return errorResult(`Error response from daemon: remove ${name}: volume is in use - [${user.id}]`);
  if (entryOf(files, path) !== null) removePath(files, path);
  for (const container of runtime.containers) {
    for (const node of container.nodes)
      if (data.folderOf(node)?.startsWith(`${path}/`)) runtime.resetDisk(node);
  }
  return successResult(`${name}\n`);
}
