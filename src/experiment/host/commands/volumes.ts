/** Lists and removes the Docker volumes of the simulated host. */
import { posix } from 'node:path';
import { entryOf, namesIn, remove } from '../../../input/docker/files.ts';
import { VOLUMES } from '../containers/files.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, failed, printed } from '../shell/call.ts';

export function volumesOf({ site, files }: DockerHost): readonly string[] {
  const declared = new Set(
    site.containers
      .flatMap(({ service }) => [...service.volumes.values()])
      .map((name) => site.volumeName(name)),
  );
  return [...new Set([...declared, ...namesIn(files, VOLUMES)])];
}

export function removeVolume({ site, files, data }: DockerHost, name: string): Answer {
  const path = posix.join(VOLUMES, name);
  const user = site.containers.find(
    (container) =>
      !container.isRemoved &&
      [...container.service.volumes.values()].some((each) => site.volumeName(each) === name),
  );
  if (user !== undefined)
    return failed(`Error response from daemon: remove ${name}: volume is in use - [${user.id}]`);
  if (entryOf(files, path) !== null) remove(files, path);
  for (const container of site.containers) {
    for (const node of container.nodes) if (data.folderOf(node)?.startsWith(`${path}/`)) site.forget(node);
  }
  return printed(`${name}\n`);
}
