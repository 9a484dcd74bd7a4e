/** The volumes of the host, whose data outlives containers. */
import { posix } from 'node:path';
import { entryOf, namesIn, remove } from '../../../input/docker/files.ts';
import { VOLUMES } from '../containers/files.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type Answer, failed, printed } from '../shell/call.ts';

export function volumesOf({ site, files }: DockerHost): readonly string[] {
  const declared = new Set(
    site.boxes.flatMap(({ service }) => [...service.volumes.values()]).map((name) => site.volumeName(name)),
  );
  return [...new Set([...declared, ...namesIn(files, VOLUMES)])];
}

export function removeVolume({ site, files, data }: DockerHost, name: string): Answer {
  const path = posix.join(VOLUMES, name);
  const user = site.boxes.find(
    (box) =>
      !box.isRemoved && [...box.service.volumes.values()].some((each) => site.volumeName(each) === name),
  );
  if (user !== undefined)
    return failed(`Error response from daemon: remove ${name}: volume is in use - [${user.id}]`);
  if (entryOf(files, path) !== null) remove(files, path);
  for (const box of site.boxes) {
    for (const node of box.nodes) if (data.folderOf(node)?.startsWith(`${path}/`)) site.forget(node);
  }
  return printed(`${name}\n`);
}
