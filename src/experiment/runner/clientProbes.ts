/** Inspects a client in a running simulation: whether it is writing, has lost writes or is blocked. */
import type { Application } from '../../../models/client/libraries/application.ts';
import { LIBRARIES } from '../../../models/client/libraries/index.ts';
import { type ClientState, type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { isOpen } from '../../../models/network/conditions.ts';
import { hasKey, type RedisState } from '../../../models/redis/index.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';

/**
 * The acknowledgement times of the client's writes that `master` does not have, on the world's clock (not
 * relative to time zero).
 */
export function lostWriteTimesUs(
  { name, ackedAtUs, ackedSequences }: WriteRecord,
  master: RedisState,
): number[] {
  return ackedAtUs.filter((_, index) => !hasKey(master, writeKey(name, ackedSequences[index]!)));
}

/** True if TCP is retransmitting a request of the client to a machine that satisfies `isDead`. */
export function isRetransmitting(
  cluster: Cluster,
  client: string,
  isDead: (machine: number) => boolean = () => true,
): boolean {
  return processOf(cluster, client).ends.some(
    (end) => end?.open && end.retransmission !== null && isDead(end.peer.machine),
  );
}

/**
 * True if TCP is retransmitting the client's request and no timeout of the client will close the connection,
 * so that only the kernel's timeout or the peer's return ends the wait.
 */
export function isBlockedOnDeadPeer(
  cluster: Cluster,
  client: string,
  isDead?: (machine: number) => boolean,
): boolean {
  const { wakeAtUs, state } = processOf(cluster, client);
  return (
    isRetransmitting(cluster, client, isDead) &&
    (wakeAtUs === Number.POSITIVE_INFINITY || keepsSilentConnection(state as Application | ClientState))
  );
}

/** See `Library.isLeavingOldMaster`. */
export function isLeavingOldMaster(cluster: Cluster, client: string): boolean {
  const state = processOf(cluster, client).state as Application | ClientState | null;
  if (state === null || !('spec' in state)) return false;
  return LIBRARIES[state.spec.library]!.isLeavingOldMaster?.(state) === true;
}

/** See `Library.returnsToOldMaster`. */
export function returnsToOldMaster(cluster: Cluster, client: string): boolean {
  const state = processOf(cluster, client).state as Application | ClientState;
  return 'spec' in state && LIBRARIES[state.spec.library]!.returnsToOldMaster === true;
}

function keepsSilentConnection(state: Application | ClientState): boolean {
  return 'spec' in state && LIBRARIES[state.spec.library]!.keepsSilentConnection?.(state) === true;
}

/**
 * True if the client has an idle connection with TCP keepalive to a machine that it cannot reach. When the
 * probes fail, the client may notice the failover although its request is still blocked.
 */
export function awaitsKeepAliveFailure(cluster: Cluster, client: string): boolean {
  const { network } = cluster.world.state;
  const isReachable = (from: number, to: number) => isOpen(network, from, to) && isOpen(network, to, from);
  return processOf(cluster, client).ends.some(
    (end) =>
      end?.open &&
      end.keepAlive !== null &&
      end.retransmission === null &&
      !isReachable(end.machine, end.peer.machine),
  );
}
