/** How a multiplexer of StackExchange.Redis chooses among its nodes. */
import type { Host } from '../../../process.ts';
import { drawBelow, type RandomStream } from '../../../random.ts';
import { checkRole, send } from './bridge.ts';
import type { Bridge, Multiplexer, StackExchangeClient } from './state.ts';

/** Divisible by every likely number of nodes, so that each is as likely to come first. */
const OFFSETS = 5040;

export function createMultiplexer(rng: RandomStream | null): Multiplexer {
  return { bridges: [], reconfiguration: null, offset: rng === null ? 0 : drawBelow(rng, OFFSETS) };
}

/**
 * Returns the next node that the multiplexer takes for a master, or else one whose connection is down. As the
 * search starts at another node each time, two such nodes share the commands.
 */
export function selectMaster(multiplexer: Multiplexer): Bridge | undefined {
  return nextMaster(multiplexer, true) ?? nextMaster(multiplexer, false);
}

function nextMaster(multiplexer: Multiplexer, mustBeConnected: boolean): Bridge | undefined {
  const { bridges } = multiplexer;
  multiplexer.offset = (multiplexer.offset + 1) % OFFSETS;
  for (let step = 0; step < bridges.length; step++) {
    const bridge = bridges[(multiplexer.offset + step) % bridges.length]!;
    if (bridge.isReplica || bridge.isRedundant) continue;
    if (!mustBeConnected || (bridge.phase === 'connected' && !bridge.isUnresponsive)) return bridge;
  }
  return undefined;
}

/** Starts a reconfiguration. The library drops the request, and returns false, while another one runs. */
export function reconfigure(
  { state }: StackExchangeClient,
  host: Host,
  multiplexer: Multiplexer,
  checksRoles: boolean,
): boolean {
  if (multiplexer.reconfiguration !== null) return false;
  const id = ++state.lastId;
  multiplexer.reconfiguration = {
    id,
    deadlineUs: host.nowUs + state.settings.connectTimeoutUs,
    outcomes: multiplexer.bridges.map(({ phase }) => (phase === 'connected' ? 'probe' : 'connection')),
  };
  for (const bridge of multiplexer.bridges) {
    if (bridge.phase !== 'connected') continue;
    if (checksRoles) checkRole(host, bridge);
    send(host, bridge, 'probe', { kind: 'PING' }, id);
  }
  return true;
}

/**
 * Ends the reconfiguration if it is over. Of the masters that have answered, the first is used, whatever the
 * Sentinels say.
 */
export function finishReconfiguration(host: Host, multiplexer: Multiplexer): boolean {
  if (multiplexer.reconfiguration === null) return false;
  const { outcomes, deadlineUs } = multiplexer.reconfiguration;
  const isWaiting = outcomes.includes('connection') || outcomes.includes('probe');
  if (isWaiting && host.nowUs < deadlineUs) return false;
  let hasMaster = false;
  for (const [index, outcome] of outcomes.entries()) {
    const bridge = multiplexer.bridges[index]!;
    bridge.isUnresponsive = outcome !== 'answered';
    if (bridge.isUnresponsive) continue;
    bridge.isRedundant = hasMaster && !bridge.isReplica;
    hasMaster ||= !bridge.isReplica;
  }
  multiplexer.reconfiguration = null;
  return true;
}
