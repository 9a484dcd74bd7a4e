/** The table of known causes. Each cause is a constant of its own, so that the lab bundles only those it uses. */
import * as access from './accessCauses.ts';
import type { Cause } from './cause.ts';
import * as clients from './clientCauses.ts';
import * as losses from './lossCauses.ts';
import * as processes from './processCauses.ts';
import * as replication from './replicationCauses.ts';
import * as sentinel from './sentinelCauses.ts';

export const CAUSES_BY_TOPIC: Readonly<Record<string, readonly Cause[]>> = {
  Access: Object.values(access),
  Sentinel: Object.values(sentinel),
  Replication: Object.values(replication),
  'Lost writes': Object.values(losses),
  'Processes and disks': Object.values(processes),
  Applications: Object.values(clients),
};

export const KNOWN_CAUSES: readonly Cause[] = Object.values(CAUSES_BY_TOPIC).flat();
