/** Subcommands that act on masters: FAILOVER, RESET, MONITOR, REMOVE, SIMULATE-FAILURE, FLUSHCONFIG. */

import { errorReply, OK, type Reply } from '../../commands.ts';
import { matchesGlob } from '../../glob.ts';
import { lookUp } from '../../lookUp.ts';
import type { Host } from '../../process.ts';
import { integer, texts, wrongArity } from '../../replies.ts';
import { isValidPort, resolveHost } from '../address.ts';
import { announce } from '../announcing.ts';
import { askOtherSentinels } from '../asking.ts';
import { wallNow } from '../clock.ts';
import {
  COORDINATED_FAILOVER,
  CRASH_AFTER_ELECTION,
  CRASH_AFTER_PROMOTION,
  FAILOVER_IN_PROGRESS,
  FORCE_FAILOVER,
  MASTER,
  S_DOWN,
} from '../flags.ts';
import { createInstance, removeInstance } from '../instances.ts';
import { logLine } from '../logLine.ts';
import { flushConfig } from '../persistence.ts';
import { selectSlave } from '../selection.ts';
import { startFailover } from '../starting.ts';
import { masterByName, type SentinelState } from '../state.ts';
import { resetMaster } from '../switching.ts';
import { NO_SUCH_MASTER, NOT_SAVED, parseInteger } from './replies.ts';

const SIMULATED_FAILURES: Readonly<Record<string, number>> = {
  'crash-after-election': CRASH_AFTER_ELECTION,
  'crash-after-promotion': CRASH_AFTER_PROMOTION,
};

/**
 * Saves the config file, and replies with an error if that fails. The command's effect stays either way
 * (S-PERSIST-2).
 */
export function flushAndReply(state: SentinelState, host: Host): Reply {
  return flushConfig(state, host) ? OK : NOT_SAVED;
}

/** SENTINEL FAILOVER: forced, without votes (S-FORCE-1), or on Valkey COORDINATED (S-COORD-1). */
export function failover(state: SentinelState, host: Host, words: readonly string[]): Reply {
  const [name, option] = words as readonly [string, string?];
  const { coordinatedFailover } = state.traits;
  if (words.length > (coordinatedFailover ? 2 : 1)) return wrongArity('sentinel|failover');
  const master = masterByName(state, name);
  if (master === null) return NO_SUCH_MASTER;
  const isCoordinated = option?.toLowerCase() === 'coordinated';
  if (option !== undefined && !isCoordinated) return errorReply('ERR Unknown failover option specified');
  if (isCoordinated && master.handover === 'unsupported') {
    return errorReply('NOGOODPRIMARY Primary does not support FAILOVER command');
  }
  if ((master.flags & FAILOVER_IN_PROGRESS) !== 0) return errorReply('INPROG Failover already in progress');
  if (selectSlave(state, host, master) === null) {
    return errorReply('NOGOODSLAVE No suitable replica to promote');
  }
  logLine(state, host, 'user-failover', `Executing user requested FAILOVER of '${name}'`);
  if (coordinatedFailover) {
    // Votes are only requested for a master that is down. The next tick clears the flag (S-COORD-2).
    master.flags |= S_DOWN;
    master.sDownSinceUs = wallNow(host);
  }
  startFailover(state, host, master);
  if (isCoordinated) {
    master.flags |= COORDINATED_FAILOVER;
    logLine(state, host, 'coordinated-failover', name);
    askOtherSentinels(state, host, master, true);
  } else master.flags |= FORCE_FAILOVER;
  return OK;
}

/** SENTINEL RESET. It does not rewrite the config file (S-SWITCH-6). */
export function reset(state: SentinelState, host: Host, words: readonly string[]): Reply {
  let count = 0;
  for (const id of state.masterIds) {
    const master = state.instances[id]!;
    if (!matchesGlob(words[0]!, master.name)) continue;
    resetMaster(state, host, master, { keepSentinels: false, announce: true });
    count++;
  }
  return integer(count);
}

/** SENTINEL MONITOR (S-CMD-5). */
export function monitor(state: SentinelState, host: Host, words: readonly string[]): Reply {
  const [name, hostname, portText, quorumText] = words as readonly [string, string, string, string];
  const quorum = parseInteger(quorumText);
  const port = parseInteger(portText);
  if (quorum === null) return errorReply('ERR Invalid quorum');
  if (port === null) return errorReply('ERR Invalid port');
  if (quorum <= 0) return errorReply('ERR Quorum must be 1 or greater.');
  if (resolveHost(state, host, hostname) === null) {
    return errorReply('ERR Invalid IP address or hostname specified');
  }
  if (!isValidPort(port)) return errorReply('ERR Invalid port number.');
  const master = createInstance(state, host, { type: MASTER, name, hostname, port, quorum, master: null });
  if (master === null) return errorReply('ERR Duplicate master name.');
  const reply = flushAndReply(state, host);
  announce(state, host, '+monitor', master, `quorum ${quorum}`);
  return reply;
}

/** SENTINEL REMOVE. It deletes all state of the master, including a running failover (S-SWITCH-7). */
export function remove(state: SentinelState, host: Host, words: readonly string[]): Reply {
  const master = masterByName(state, words[0]!);
  if (master === null) return NO_SUCH_MASTER;
  announce(state, host, '-monitor', master);
  removeInstance(state, host, master);
  return flushAndReply(state, host);
}

/** SENTINEL SIMULATE-FAILURE. It first clears the failures that were armed before (S-SIM-1). */
export function simulateFailure(state: SentinelState, _host: Host, words: readonly string[]): Reply {
  state.simFailureFlags = 0;
  for (const word of words) {
    const name = word.toLowerCase();
    if (name === 'help') return texts(Object.keys(SIMULATED_FAILURES));
    const failure = lookUp(SIMULATED_FAILURES, name);
    if (failure === undefined) return errorReply('ERR Unknown failure simulation specified');
    state.simFailureFlags |= failure;
  }
  return OK;
}
