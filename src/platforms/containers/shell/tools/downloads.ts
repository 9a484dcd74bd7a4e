/**
 * Emulates downloads during an image build. Only the upstream redis.conf and sentinel.conf are provided;
 * other URLs are ignored.
 */
import { posix } from 'node:path';
import type { ServerVersion } from '../../../../domain/deployment/versions/serverVersion.ts';
import type { ContainerFiles } from '../../containerFiles.ts';
import { writeFile } from '../../containerFiles.ts';
import { upstreamConfFile } from '../../images/packagedConfFiles.ts';

export const DOWNLOADERS = ['wget', 'curl'];

/**
 * Handles `wget https://.../redis.conf -O /etc/redis.conf` and `curl -fsSL https://.../sentinel.conf -o
 * sentinel.conf`.
 */
export function emulateDownload(
  files: ContainerFiles,
  program: string,
  words: readonly string[],
  folder: string,
  server: ServerVersion | undefined,
): void {
  const name = words.flatMap((word) => /^https?:.*\/((?:redis|sentinel)\.conf)$/.exec(word)?.[1] ?? [])[0];
  if (name === undefined) return;
  const option = program === 'wget' ? /^(?:-\w*O|--output-document)$/ : /^(?:-\w*o|--output)$/;
  const index = words.findIndex((word) => option.test(word));
  const target = index === -1 ? name : (words[index + 1] ?? name);
  writeFile(files, posix.resolve(folder, target), upstreamConfFile(name as 'redis.conf', server));
}
