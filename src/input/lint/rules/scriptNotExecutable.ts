import { posix } from 'node:path';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { list } from '../../../util/text/numbers.ts';
import { canRun } from '../../compose/namedFiles.ts';
import type { Origin } from '../../compose/readNodes.ts';
import { entryOf } from '../../docker/files.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { missing } from '../starting.ts';

interface Script {
  readonly file: string;
  readonly at: Position;
}

/** A file of this machine that Docker, or the entry point of the official images, calls as a program, though it is none. */
function refusedScript({ place: { service }, image, server }: Origin): Script | null {
  const { entrypoint, command, at } = service;
  const first = (entrypoint?.words ?? image.entrypoint)[0];
  const second = (command?.words ?? (entrypoint === null ? image.command : []))[0];
  const called = first === undefined || posix.basename(first) === 'docker-entrypoint.sh' ? second : first;
  if (called === undefined) return null;
  const path = called.includes('/')
    ? posix.resolve(image.workingFolder, called)
    : posix.join('/usr/local/bin', called);
  const entry = entryOf(server.files, path);
  if (entry?.kind !== 'file' || entry.origin === null || canRun(server, image, path)) return null;
  return { file: entry.origin, at: (called === first ? entrypoint?.at : command?.at) ?? at };
}

export const scriptNotExecutable: PlayedRule = {
  id: 'script-not-executable',
  severity: 'error',
  when: 'A container starts with a script of this machine that is not executable.',
  costs: 'Docker says "permission denied", and the container does not start.',
  mend: 'chmod +x',
  source: 'execve(2): EACCES',
  find: (site) => {
    const found = [...(site.compose?.origins ?? [])].flatMap(([name, origin]) => {
      const script = refusedScript(origin);
      return script === null ? [] : [{ name, ...script }];
    });
    return [...new Set(found.map(({ file }) => file))].map((file): PlayedHit => {
      const own = found.filter((each) => each.file === file);
      const names = own.map(({ name }) => name);
      const fault = missing(site, names);
      return {
        at: own[0]!.at,
        message: `${file} is not executable: Docker cannot start ${list(names)}.`,
        mend: `chmod +x ${file}`,
        fault: fault && { ...fault, useless: names },
      };
    });
  },
};
