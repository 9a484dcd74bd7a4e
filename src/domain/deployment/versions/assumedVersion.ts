/** Names the version that is assumed for an image, in the errors that depend on it. */
import type { Problems } from '../../../util/parsing/problems.ts';
import { formatVersion, parseServerName, type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { isFloating, isNewerThanKnown, newestKnownOf } from './versions.ts';
import { SERIES_WITH_KNOWN_DIRECTIVES } from './versionTable.ts';

/** Such as "Redis 8.12 is assumed for the image". Null if the tag states a known version. */
function assumptionOf(server: ServerVersion | undefined, subject = 'the image'): string | null {
  if (server !== undefined && !isFloating(server) && !isNewerThanKnown(server)) return null;
  const assumed = server === undefined ? SIMULATED_VERSION : newestKnownOf(server);
  return `${formatVersion(assumed)} is assumed for ${subject}`;
}

/** A sentence, after a space, for a finding that depends on the versions of these nodes. Empty if their tags state them. */
export function assumedVersionNote(
  ...nodes: readonly { readonly name: string; readonly server?: ServerVersion | undefined }[]
): string {
  const node = nodes.find(({ server }) => server !== undefined && assumptionOf(server) !== null);
  return node === undefined ? '' : ` ${assumptionOf(node.server)} of ${node.name}.`;
}

/** Calls `read`, and adds the assumed version to each of its errors that another version does not have. */
export function readNamingVersion<T>(
  server: ServerVersion | undefined,
  problems: Problems,
  read: (problems: Problems, server: ServerVersion | undefined) => T,
  subject?: string,
): T {
  const start = problems.length;
  const result = read(problems, server);
  const assumption = assumptionOf(server, subject);
  const errors = problems.slice(start).filter(({ severity }) => severity === 'error');
  if (assumption === null || errors.length === 0) return result;
  const products = server === undefined ? (['redis', 'valkey'] as const) : [server.product];
  const elsewhere = products.flatMap((product) =>
    SERIES_WITH_KNOWN_DIRECTIVES[product].map((series) => {
      const found: Problems = [];
      read(found, parseServerName(`${product}:${series}`)!);
      return found.filter(({ severity }) => severity === 'error');
    }),
  );
  for (const error of errors) {
    const { file, line } = error.at;
    if (elsewhere.every((found) => found.some(({ at }) => at.file === file && at.line === line))) continue;
    problems[problems.indexOf(error)] = { ...error, message: `${error.message} (${assumption})` };
  }
  return result;
}
