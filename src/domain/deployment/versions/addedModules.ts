/** The modules on a server's command line. From Redis 7.0 on, CONFIG REWRITE saves them in its file as well. */
import { modulesOf } from '../../../../models/redis/config/modules.ts';
import type { RedisSpec } from '../../../../models/redis/spec.ts';
import type { RedisNode } from '../deployment.ts';
import { entryPointOf } from './entryPointTable.ts';
import { isVersionAtLeast } from './versions.ts';

/** Stands for the modules of the entry point, which change with the version. */
export const BUNDLED = 'bundled';

/**
 * Separates a server's configuration from the modules that each start adds to it. If its container's command runs
 * at each start, the options of that command are read with the file.
 */
export function moduleSpecOf(
  { config, server, addedModules }: RedisNode,
  runsCommand: boolean,
): Pick<RedisSpec, 'config' | 'addedModules'> {
  if (addedModules === undefined || !isVersionAtLeast(server, '7.0')) return { config };
  const bundled = addedModules.includes(BUNDLED) ? entryPointOf(server).modules : [];
  const own = runsCommand ? [] : addedModules.filter((each) => each !== BUNDLED);
  if (own.length === 0) return { config, addedModules: bundled };
  const loadmodule = modulesOf(config).slice(0, -own.length).join('\n');
  return {
    config: { ...config, unmodelled: { ...config.unmodelled, loadmodule } },
    addedModules: [...own, ...bundled],
  };
}

/** For any advice that would leave a writable config file behind the entry point of Redis 8. */
export const ENTRY_POINT_CAVEAT =
  'On Redis 8, delete the saved loadmodule lines before each start (module-loaded-twice).';
