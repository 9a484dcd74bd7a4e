/**
 * What `docker-entrypoint.sh` of the official images does, by its source in redis/docker-library-redis and
 * valkey-io/valkey-container. Debian and Alpine tags agree.
 */
import { type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { isAtLeast } from './versions.ts';

interface EntryPoint {
  readonly product: ServerVersion['product'];
  readonly since: string;
  /** The first words of a command that it takes for the server, and does not run as root. */
  readonly server: RegExp;
  /**
   * What it gives to the server's user. `known-files` is the working folder of a server if that has only data files,
   * and the folder of a Sentinel's config file if that has nothing else.
   */
  readonly chowns: 'working-folder' | 'known-files';
  /** The variables that make it stay root, leave owners alone, and append arguments to any command. */
  readonly variables: { readonly staysRoot?: string; readonly keepsOwners?: string; readonly flags?: string };
  /** The modules that it passes to a server with `--loadmodule`. */
  readonly modules: readonly string[];
}

const MODULES = ['redisbloom', 'redisearch', 'redistimeseries', 'rejson'].map(
  (name) => `/usr/local/lib/redis/modules//${name}.so`,
);
const ORIGINAL = { since: '0', chowns: 'working-folder', variables: {}, modules: [] } as const;

const ENTRY_POINTS: readonly EntryPoint[] = [
  { ...ORIGINAL, product: 'redis', server: /^redis-server$/ },
  { ...ORIGINAL, product: 'redis', since: '8.0', server: /^redis-server$/, modules: MODULES },
  {
    product: 'redis',
    since: '8.0.2',
    server: /(?:^|\/)redis-(?:server|sentinel)$/,
    chowns: 'known-files',
    variables: { staysRoot: 'SKIP_DROP_PRIVS', keepsOwners: 'SKIP_FIX_PERMS' },
    modules: MODULES,
  },
  { ...ORIGINAL, product: 'valkey', server: /^valkey-server$/, variables: { flags: 'VALKEY_EXTRA_FLAGS' } },
];

export function entryPointOf({ product, version }: ServerVersion = SIMULATED_VERSION): EntryPoint {
  return ENTRY_POINTS.findLast((each) => each.product === product && isAtLeast(version, each.since))!;
}
