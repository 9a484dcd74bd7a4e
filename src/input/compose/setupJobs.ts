/** Runs the one-off services that write a server's files to a shared volume, and hands those files on. */

import { join, posix, relative } from 'node:path';
import type { Container } from '../../containers/container.ts';
import { type FileEntry, type Mount, mountOf } from '../../containers/containerFiles.ts';
import { startContainers } from '../../containers/start.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';
import type { ComposeService } from './composeProject.ts';

/** A service and its emulated container. */
interface ServiceContainer {
  readonly service: ComposeService;
  readonly container: Container;
}

/** The path in `reader` of a file that `writer` has at `path`. Null if they do not share it. */
function sharedPath(writer: ServiceContainer, path: string, reader: ComposeService): string | null {
  const mount = mountOf(writer.container.files, path);
  if (mount === undefined) return null;
  const inside = posix.relative(mount.target, path);
  const volume = writer.service.volumes.get(mount.target);
  const within = ({ source, target }: Mount): string | null => {
    if (mount.source === null)
      return volume !== undefined && reader.volumes.get(target) === volume ? inside : null;
    const rest = source === null ? '..' : relative(source, join(mount.source, inside));
    return rest.startsWith('..') ? null : rest;
  };
  const shared = reader.mounts.find((each) => within(each) !== null);
  return shared === undefined ? null : posix.join(shared.target, within(shared)!);
}

/** A container's files are returned only with a server that it starts, so a job gets one as its last step. */
const LAST_STEP = ['redis-server', '--port', '0'];

/** The files that a job has written when it succeeds. Null if it fails, or is a server itself. */
function filesWrittenBy({ container }: ServiceContainer): ReadonlyMap<string, FileEntry> | null {
  const words = ['sh', '-c', `${scriptCommand(container.call.words)} && exec ${LAST_STEP.join(' ')}`];
  const [start] = startContainers([
    {
      ...container,
      placement: { ...container.placement, needs: [] },
      files: { ...container.files, written: new Map() },
      call: { ...container.call, words },
    },
  ]);
  const [last, other] = start!.servers;
  return other === undefined && last?.words.join() === LAST_STEP.join() ? last.files.written : null;
}

/**
 * Adds the files that jobs write to the containers that wait for them.
 * @param findJobs the services that a service depends on and that may write to its mounts.
 * @returns the names of the jobs that succeeded.
 */
export function runSetupJobs(
  readers: readonly ServiceContainer[],
  findJobs: (service: ComposeService) => readonly ServiceContainer[],
): ReadonlySet<string> {
  const written = new Map<string, ReadonlyMap<string, FileEntry> | null>();
  for (const { service, container } of readers) {
    for (const job of findJobs(service)) {
      const { name } = job.service;
      if (!written.has(name)) written.set(name, filesWrittenBy(job));
      for (const [path, entry] of written.get(name) ?? []) {
        const target = sharedPath(job, path, service);
        if (target !== null) container.files.written.set(target, entry);
      }
    }
  }
  return new Set([...written].flatMap(([name, files]) => (files === null ? [] : name)));
}
