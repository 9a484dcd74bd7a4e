import { posix } from 'node:path';
import { canExecute } from '../../input/compose/configPathChecks.ts';
import type { NodeOrigin } from '../../input/compose/readNodes.ts';
import { entryOf } from '../../platforms/containers/containerFiles.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { formatList } from '../../util/text/format.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { faultForMissingNodes } from '../startupFailures.ts';

interface ScriptReference {
  readonly file: string;
  readonly at: Position;
}

/**
 * Finds a host file that Docker or the official entrypoint runs as a program although it is not executable.
 */
function findNonExecutableScript({
  instance: { service },
  image,
  server,
}: NodeOrigin): ScriptReference | null {
  const { entrypoint, command, at } = service;
  const first = (entrypoint?.words ?? image.entrypoint)[0];
  const second = (command?.words ?? (entrypoint === null ? image.command : []))[0];
  const program = first === undefined || posix.basename(first) === 'docker-entrypoint.sh' ? second : first;
  // The official entrypoints put the server before a config file.
  if (
    program === undefined ||
    (program !== first && entrypoint?.words.length !== 0 && program.endsWith('.conf'))
  )
    return null;
  const path = program.includes('/')
    ? posix.resolve(image.workingFolder, program)
    : posix.join('/usr/local/bin', program);
  const entry = entryOf(server.files, path);
  if (entry?.kind !== 'file' || entry.origin === null || canExecute(server, image, path)) return null;
  return { file: entry.origin, at: (program === first ? entrypoint?.at : command?.at) ?? at };
}

export const scriptNotExecutable: SimulatedRule = {
  id: 'script-not-executable',
  severity: 'error',
  when: "A container's start script is not executable.",
  costs: 'The container fails with "permission denied".',
  fix: 'Run chmod +x on the script.',
  source: 'execve(2): EACCES',
  find: (context) => {
    const scripts = [...(context.compose?.origins ?? [])].flatMap(([name, origin]) => {
      const script = findNonExecutableScript(origin);
      return script === null ? [] : [{ name, ...script }];
    });
    return [...new Set(scripts.map(({ file }) => file))].map((file): SimulatedHit => {
      const users = scripts.filter((each) => each.file === file);
      const names = users.map(({ name }) => name);
      const fault = faultForMissingNodes(context, names);
      return {
        at: users[0]!.at,
        stoppedNodes: names,
        message: `${file} is not executable, so Docker cannot start ${formatList(names)}.`,
        fix: `Run chmod +x ${shellQuote(file)}`,
        fault: fault && { ...fault, unusableNodes: names },
      };
    });
  },
};
