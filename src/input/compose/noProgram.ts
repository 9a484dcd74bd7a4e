/** Commands that name a server which the image does not have: its container ends at once. */
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { Image } from '../docker/image.ts';
import type { ComposeService } from './project.ts';

/** No other program of the image is called so. */
const SERVER = /^(?:(?:redis|valkey)[\w-]*|[\w-]+-(?:server|sentinel))$/i;
const KNOWN =
  /^(?:redis|valkey)-(?:server|sentinel|cli|benchmark|check-aof|check-rdb)$|^redis-stack(?:-server)?$/;

/** `words`: of the entry point, and of the command. */
export function reportNoProgram(
  { name, image: called, command, entrypoint, at }: ComposeService,
  { flavour, server, steps }: Image,
  words: readonly string[],
  problems: Problems,
): boolean {
  if (flavour !== 'official' || steps.length > 0) return false;
  const own = words[0] === 'docker-entrypoint.sh' ? words.slice(1) : words;
  const [program = ''] = own;
  if (!SERVER.test(program) || KNOWN.test(program)) return false;
  const meant = `${server?.product ?? 'redis'}-${/sentin/i.test(program) ? 'sentinel' : 'server'}`;
  const text = `${name} ends at once: the image ${called} has no program ${program}`;
  addError(problems, (command ?? entrypoint)?.at ?? at, text, {
    found: own.join(' '),
    expected: 'a program of the image',
    hint: `write ${meant}`,
  });
  return true;
}
