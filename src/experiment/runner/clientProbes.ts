/** Questions about a client in a running simulation. */
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState } from '../../../models/redis/index.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';

export function hasRecentAck({ world }: Cluster, { ackedAtUs }: WriteRecord, withinUs: number): boolean {
  return (ackedAtUs.at(-1) ?? 0) > world.nowUs - withinUs;
}

/** When each write was acknowledged that `master` does not have, in the world's time. */
export function lostWriteTimesUs(
  { name, ackedAtUs, ackedSequences }: WriteRecord,
  master: RedisState,
): number[] {
  return ackedAtUs.filter((_, index) => !hasKey(master, writeKey(name, ackedSequences[index]!)));
}

/**
 * The client has no timeout running, and TCP is retransmitting its request. Only the kernel's timeout or the
 * peer's return ends the wait. `isDead` narrows which machines count.
 */
export function isBlockedOnDeadPeer(
  cluster: Cluster,
  client: string,
  isDead: (machine: number) => boolean = () => true,
): boolean {
  const { wakeAtUs, ends } = processOf(cluster, client);
  return (
    wakeAtUs === Number.POSITIVE_INFINITY &&
    ends.some((end) => end?.open && end.retransmission !== null && isDead(end.peer.machine))
  );
}
