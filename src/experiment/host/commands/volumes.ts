/** Lists and removes the Docker volumes of the simulated host. */
import { posix } from 'node:path';
import { entryOf, namesIn, remove } from '../../../input/docker/files.ts';
import { VOLUMES } from '../containers/files.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, failed, printed } from '../shell/call.ts';

export function volumesOf({ runtime, files }: DockerHost): readonly string[] {
  const declared = new Set(
    runtime.containers
      .flatMap(({ service }) => [...service.volumes.values()])
      .map((name) => runtime.volumeName(name)),
  );
  return [...new Set([...declared, ...namesIn(files, VOLUMES)])];
}

export function removeVolume({ runtime, files, data }: DockerHost, name: string): Answer {
  const path = posix.join(VOLUMES, name);
  const user = runtime.containers.find(
    (container) =>
      !container.isRemoved &&
      [...container.service.volumes.values()].some((each) => runtime.volumeName(each) === name),
  );
  if (user !== undefined)
    return failed(`Error response from daemon: remove ${name}: volume is in use - [${user.id}]`);
  if (entryOf(files, path) !== null) remove(files, path);
  for (const container of runtime.containers) {
    for (const node of container.nodes) if (data.folderOf(node)?.startsWith(`${path}/`)) runtime.resetDisk(node);
  }
  return printed(`${name}\n`);
}
