/**
 * The class of each variable that an image reads by itself. The scripts of a project are run, and the entry points of
 * known images read no other variables.
 */

import { BUILT_IN_LOCALE } from '../../../domain/deployment/config/directiveRisks.ts';
import type { CoverageTable } from '../../../domain/deployment/coverage.ts';
import { addNotChecked, coverageTable, whyNotChecked } from '../../../domain/deployment/coverage.ts';
import { isVersionAtLeast } from '../../../domain/deployment/versions/versions.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { isBitnamiVariable } from './bitnami/bitnamiImage.ts';
import type { Image } from './image.ts';

/** Bitnami's variables are listed without their prefix. */
export const VARIABLE_COVERAGE: CoverageTable = coverageTable({
  simulated: {
    'the emulated entry point reads it': `ALLOW_EMPTY_PASSWORD PASSWORD USER REQUIREPASS ACLFILE DISABLE_COMMANDS
      AOF_ENABLED RDB_POLICY PORT_NUMBER ALLOW_REMOTE_CONNECTIONS EXTRA_FLAGS OVERRIDES REPLICATION_MODE REPLICA_IP
      REPLICA_PORT IO_THREADS IO_THREADS_DO_READS MASTER_HOST MASTER_PORT_NUMBER MASTER_USER MASTER_PASSWORD MASTER_SET
      QUORUM DOWN_AFTER_MILLISECONDS FAILOVER_TIMEOUT MASTER_REBOOT_DOWN_AFTER_PERIOD RESOLVE_HOSTNAMES
      ANNOUNCE_HOSTNAMES ANNOUNCE_IP ANNOUNCE_PORT TLS_ENABLED TLS_PORT TLS_PORT_NUMBER TLS_CERT TLS_KEY TLS_CA
      TLS_DH_PARAMS TLS_AUTH_CLIENTS`,
  },
  irrelevant: {
    'the entry point does not put it in the configuration': 'DATABASE MASTER_NAME',
    'the image saves no snapshots unless RDB_POLICY is set': 'RDB_POLICY_DISABLED',
    'certificates and keys are assumed to be valid': 'TLS_KEY_FILE_PASS',
  },
  'not-checked': {
    'the image then asks a Sentinel for the master at each start': 'HOST',
    'the data may not be written or kept there': 'DATA_DIR',
    'it changes the libraries or the allocator of the server':
      'LD_PRELOAD LD_LIBRARY_PATH MALLOC_CONF GLIBC_TUNABLES',
    'it changes how names resolve': 'RES_OPTIONS LOCALDOMAIN HOSTALIASES',
    'it changes which TLS connections are accepted': 'OPENSSL_CONF',
    'the server exits if the image lacks this locale': 'LANG LC_ALL LC_COLLATE',
    'the server may then be unable to write its files': 'SKIP_FIX_PERMS',
    'a module may refuse its arguments':
      'REDISEARCH_ARGS REDISJSON_ARGS REDISTIMESERIES_ARGS REDISBLOOM_ARGS',
  },
});

/** The name in the table. Null if the image does not read the variable, or the value is harmless. */
function tableNameOf(image: Image, name: string, value: string): string | null {
  if (isBitnamiVariable(image, name)) {
    const short = name
      .replace(/^(?:REDIS|VALKEY)_(?:SENTINEL_)?|(?:_FILE)+$/g, '')
      .replace('PRIMARY', 'MASTER');
    // The chart sets /data, and its own scripts replace the entry point.
    return short === 'DATA_DIR' && /^(?:\/bitnami\/\w+)?\/data$/.test(value) ? null : short;
  }
  if (['HOST', 'DATA_DIR'].includes(name) || !VARIABLE_COVERAGE.has(name)) return null;
  if (!/^(?:LANG|LC_)/.test(name)) return name;
  // musl accepts any locale, and servers before 7.2 ignore a missing one.
  const isAccepted =
    image.isAlpine || BUILT_IN_LOCALE.test(value) || !isVersionAtLeast(image.server ?? undefined, '7.2');
  return isAccepted ? null : name;
}

export function reportUncheckedVariables(
  image: Image,
  environment: Iterable<readonly [string, string]>,
  positionOf: (name: string) => Position,
  problems: Problems,
): void {
  for (const [name, value] of environment) {
    const tableName = value === '' ? null : tableNameOf(image, name, value);
    const why = tableName === null ? null : whyNotChecked(VARIABLE_COVERAGE, tableName);
    if (why !== null) addNotChecked(problems, positionOf(name), name, `the variable ${name}: ${why}`);
  }
}
