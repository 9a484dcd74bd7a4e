import { expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { canLoadRdb } from '../../../models/serverTraits.ts';
import { parseServerName } from '../../../src/domain/deployment/serverVersion.ts';
import { rdbSupportOf } from '../../../src/domain/deployment/versions.ts';

/** Observed with real servers: for each master, `+` for the replicas that synced, in the order of the rows. */
const OBSERVED = [
  ['redis:7.0.15', '+++++++'],
  ['redis:7.2.11', '-++++++'],
  ['redis:7.4.7', '--+++--'],
  ['redis:8.6.2', '---++--'],
  ['redis:8.8.0', '----+--'],
  ['valkey:9.0.3', '-----++'],
  ['valkey:9.1.0', '-++++++'],
];
const supportOf = (name) =>
  rdbSupportOf({ server: parseServerName(name), config: defaultRedisConfig() } as never);

test.each(OBSERVED)('the replicas that load the RDB of %s', (master, synced) => {
  const loads = OBSERVED.map(([replica]) =>
    canLoadRdb(supportOf(replica), supportOf(master)!.sends) ? '+' : '-',
  );
  expect(loads.join('')).toBe(synced);
});
