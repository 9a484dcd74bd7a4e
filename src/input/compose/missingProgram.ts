/**
 * Reports a command that names a server binary missing from the image, which makes the container exit
 * immediately.
 */

import type { Image } from '../../containers/image.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { ComposeService } from './composeProject.ts';

/**
 * Matches names that look like a server binary. The official image has no such programs except
 * `KNOWN_PROGRAM`.
 */
const SERVER_LIKE_PROGRAM = /^(?:(?:redis|valkey)[\w-]*|[\w-]+-(?:server|sentinel))$/i;
const KNOWN_PROGRAM =
  /^(?:redis|valkey)-(?:server|sentinel|cli|benchmark|check-aof|check-rdb)$|^redis-stack(?:-server)?$/;

/** Returns true if an error was reported. `args` is the entry point followed by the command. */
export function reportMissingProgram(
  { name, image: imageName, command, entrypoint, at }: ComposeService,
  { vendor, server, steps }: Image,
  args: readonly string[],
  problems: Problems,
): boolean {
  if (vendor !== 'official' || steps.length > 0) return false;
  const commandArgs = args[0] === 'docker-entrypoint.sh' ? args.slice(1) : args;
  const [program = ''] = commandArgs;
  if (!SERVER_LIKE_PROGRAM.test(program) || KNOWN_PROGRAM.test(program)) return false;
  const suggested = `${server?.product ?? 'redis'}-${/sentin/i.test(program) ? 'sentinel' : 'server'}`;
  const text = `${name} does not start: the image ${imageName} has no program ${program}`;
  addError(problems, (command ?? entrypoint)?.at ?? at, text, {
    found: commandArgs.join(' '),
    expected: 'a program that the image contains',
    hint: `use ${suggested}`,
  });
  return true;
}
