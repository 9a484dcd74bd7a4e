/** Answers is-master-down-by-addr: whether the master is down, and this Sentinel's vote (S-ASK-6). */
import type { Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { array, bulk, integer, NOT_INTEGER } from '../../replies.ts';
import { createAddress } from '../address.ts';
import { MASTER, S_DOWN } from '../flags.ts';
import { masterAt } from '../masterIndex.ts';
import type { Instance, SentinelState } from '../state.ts';
import { vote } from '../voting.ts';
import { parseInteger } from './replies.ts';

/** Finds a master by its address. The request has no master name (S-ASK-7, S-HOST-5). */
function findMaster(state: SentinelState, host: Host, ip: string, port: number): Instance | null {
  const address = createAddress(state, host, ip, port, true);
  return address === null ? null : masterAt(state, address);
}

export function answerMasterDown(
  state: SentinelState,
  host: Host,
  ip: string,
  port: number,
  epoch: number,
  runId: string,
): Reply {
  const master = findMaster(state, host, ip, port);
  const seenDown = master !== null && !state.tilt && (master.flags & (S_DOWN | MASTER)) === (S_DOWN | MASTER);
  const down = integer(seenDown ? 1 : 0);
  if (master === null || runId === '*') return array([down, bulk('*'), integer(0)]);
  vote(state, host, master, epoch, runId);
  return array([down, bulk(master.leader === '' ? '*' : master.leader), integer(master.leaderEpoch)]);
}

/** The same question as plain words: ip, port, epoch, run id. */
export function answerMasterDownWords(state: SentinelState, host: Host, words: readonly string[]): Reply {
  const port = parseInteger(words[1]!);
  const epoch = parseInteger(words[2]!);
  if (port === null || epoch === null) return NOT_INTEGER;
  return answerMasterDown(state, host, words[0]!, port, epoch, words[3]!);
}
