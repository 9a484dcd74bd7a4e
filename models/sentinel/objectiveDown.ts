/** ODOWN: a quorum of Sentinels agrees that a master is down (S-ODOWN-*). */
import type { Host } from '../process.ts';
import { announce } from './announcing.ts';
import { wallNow } from './clock.ts';
import { MASTER_DOWN, O_DOWN, S_DOWN } from './flags.ts';
import { reachesQuorum } from './quorum.ts';
import type { Instance, SentinelState } from './state.ts';

/** True if the peer's last reply reported the master as down, however old it is (S-ODOWN-4). */
export function saysMasterDown({ flags }: Instance): boolean {
  return (flags & MASTER_DOWN) !== 0;
}

/** Counts this Sentinel and the peers that report the master as down (S-ODOWN-1). */
function countDown(state: SentinelState, master: Instance): number {
  let count = 1;
  for (const id of master.sentinelIds) {
    if (saysMasterDown(state.instances[id]!)) count++;
  }
  return count;
}

/** Updates ODOWN (S-ODOWN-1, S-ODOWN-2). Its end does not stop a running failover (S-ODOWN-3). */
export function checkObjectivelyDown(state: SentinelState, host: Host, master: Instance): void {
  const isDown = (master.flags & O_DOWN) !== 0;
  if ((master.flags & S_DOWN) === 0 && !isDown) return;
  const count = (master.flags & S_DOWN) === 0 ? 0 : countDown(state, master);
  const down = reachesQuorum(count, master.quorum);
  if (down === isDown) return;
  if (down) {
    announce(state, host, '+odown', master, `#quorum ${count}/${master.quorum}`);
    master.flags |= O_DOWN;
    master.oDownSinceUs = wallNow(host);
  } else {
    announce(state, host, '-odown', master);
    master.flags &= ~O_DOWN;
  }
}
