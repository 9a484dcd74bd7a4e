import { productName } from '../../../../models/serverTraits.ts';

/**
 * An image's server product, and its version as precisely as the tag gives it: `7.2.5` → [7, 2, 5], `latest`
 * → [].
 */
export interface ServerVersion {
  readonly product: 'redis' | 'valkey';
  readonly version: readonly number[];
  /** The input states no version, and this is one with which it loads. */
  readonly isGuess?: true;
}

/** The version of a server for which none is given. */
export const SIMULATED_VERSION: ServerVersion = { product: 'redis', version: [7, 0, 15] };

export function formatVersion(server: ServerVersion): string {
  return [productName(server), server.version.join('.')].join(' ').trim();
}

/** How scenarios and options name a version: `redis:7.2`, `valkey:9.0.0`, or `valkey` for the newest. */
export const SERVER_NAME = /^(redis|valkey)(?::(?:latest|(\d+(?:\.\d+)*)))?$/;
export const EXPECTED_SERVER = 'redis or valkey with an optional version, such as "redis:7.2"';

/** Null if the text does not match {@link SERVER_NAME}. */
export function parseServerName(text: string): ServerVersion | null {
  const [, product, version] = SERVER_NAME.exec(text) ?? [];
  if (product === undefined) return null;
  return { product: product as ServerVersion['product'], version: version?.split('.').map(Number) ?? [] };
}

/** Such as `releases/redis-6.2.6.tar.gz`, or `valkey/archive/refs/tags/8.1.0.zip`. */
const RELEASE_ARCHIVE =
  /\b(redis|valkey)(?:-?|\/archive\/(?:refs\/tags\/)?)(\d+(?:\.\d+)+)(?:-\w+-(?:x86_64|arm64))?\.(?:tar|tgz|zip)/;

/** The client libraries of PHP, Python, Ruby and Node have the name of the server too. */
const LIBRARY_SOURCE = /pecl|php|pypi|python|\bpip|gem|npm/i;

/** The server whose archive a text names, such as a command that downloads it. Null if it names several. */
export function archivedServerIn(text: string): ServerVersion | null {
  const archives = text.split(/\s+/).flatMap((word) => {
    const [, product, version] = RELEASE_ARCHIVE.exec(word) ?? [];
    return version === undefined
      ? []
      : { name: `${product}:${version}`, isLibrary: LIBRARY_SOURCE.test(word) };
  });
  const libraries = archives.filter(({ isLibrary }) => isLibrary).map(({ name }) => name);
  const [name = '', other] = new Set(
    archives.flatMap((each) => (libraries.includes(each.name) ? [] : each.name)),
  );
  return other === undefined ? parseServerName(name) : null;
}

export function serverName({ product, version }: ServerVersion): string {
  return version.length === 0 ? product : `${product}:${version.join('.')}`;
}
