/** `docker cp`, between the files of the host and those of a container. */
import { posix } from 'node:path';
import { type ContainerFiles, copyPath, entryOf, FileError } from '../../../../containers/containerFiles.ts';
import { errorResult, parseOptions, successResult } from '../shell/hostCommand.ts';
import { type DockerSubcommand, findContainer } from './dockerQueries.ts';
import { missingContainer } from './missingObjects.ts';

export const cp: DockerSubcommand = ({ args, cwd }, host) => {
  const { rest } = parseOptions(args, '');
  if (rest.length !== 2) return errorResult('"docker cp" requires exactly 2 arguments.');
  if (rest.includes('-')) return host.notSimulated('docker cp with an archive', 'data');
  const ends: { files: ContainerFiles; path: string; name: string | undefined }[] = [];
  for (const arg of rest) {
    const [, name, path = arg] = /^([^/.:][^/:]*):(.*)$/.exec(arg) ?? [];
    const container = name === undefined ? undefined : findContainer(host, name);
    if (name !== undefined && container === undefined) return missingContainer(host, name);
    const files = container === undefined ? host.files : host.runtime.filesOf(container);
    ends.push({ files, name, path: posix.resolve(container === undefined ? cwd : '/', path) });
  }
  const [from, to] = [ends[0]!, ends[1]!];
  host.notFollowed('not all files of a container are simulated', 'detail');
  const isInto = entryOf(to.files, to.path)?.kind === 'folder' && !rest[0]!.endsWith('/.');
  try {
    copyPath(
      from.files,
      from.path,
      to.files,
      isInto ? posix.join(to.path, posix.basename(from.path)) : to.path,
    );
    return successResult();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const isInContainer = from.name !== undefined && entryOf(from.files, from.path) === null;
    return errorResult(
      isInContainer
        ? `Error response from daemon: Could not find the file ${from.path} in container ${from.name}`
        : error.message,
    );
  }
};
