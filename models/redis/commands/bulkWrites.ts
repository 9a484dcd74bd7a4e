/** The write traffic of clients that are not simulated one by one (R-FLOW-3). */
import type { Request } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { applyBulk } from '../keyspace.ts';
import { makeRoom } from '../memory/memory.ts';
import { writesPaused } from '../pause.ts';
import { propagateWrite } from '../propagate.ts';
import { refusesStaleData, whyWritesRefused } from '../refuse.ts';
import { endPass } from '../server.ts';
import type { RedisState } from '../state.ts';

const OVERWRITE: Request = { kind: 'SET', key: '', value: '' };

/**
 * Applies writes that add `bytes` to the replication stream, as one stimulus. False if a SET would be refused
 * or held.
 */
export function writeInBulk(state: RedisState, host: Host, bytes: number): boolean {
  if (state.load !== null || state.save !== undefined || writesPaused(state)) return false;
  if (state.config.maxmemoryBytes > 0) makeRoom(state, host, OVERWRITE);
  else state.isFull = false;
  const isAccepted = whyWritesRefused(state) === null && !refusesStaleData(state);
  if (isAccepted) {
    applyBulk(state.keyspace, bytes);
    propagateWrite(state, host, { kind: 'BULK', bytes });
  }
  endPass(state, host);
  return isAccepted && !state.exited;
}
