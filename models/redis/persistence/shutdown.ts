/** Graceful shutdown: by signal or command, waiting for the replicas, the final save (R-SHUT-1 to R-SHUT-3, R-SHUT-7). */

import { unixSec } from '../../calendar.ts';
import { errorReply, OK, type Reply, type Request } from '../../commands.ts';
import type { Host, Signal } from '../../process.ts';
import { PID } from '../../serverLog.ts';
import { killChild } from '../child.ts';
import { unblockWithReply } from '../clients.ts';
import { unixSeconds } from '../clock.ts';
import type { RedisConfig } from '../config/config.ts';
import { log } from '../log.ts';
import { requestAcks } from '../propagate.ts';
import type { Client, RedisState } from '../state.ts';
import { syncAof } from './aof.ts';
import { beginSave, completeSave } from './foregroundSave.ts';

const REFUSED = errorReply('ERR Errors trying to shut down the server. Check the logs for more information.');
const NONE_RUNNING = errorReply('ERR No shutdown in progress.');

const saveOptionOf = (words: RedisConfig['shutdownOnSigterm']): boolean | null =>
  words.includes('save') ? true : words.includes('nosave') ? false : null;

export function savesOnSigterm({ shutdownOnSigterm, save }: RedisConfig): boolean {
  return saveOptionOf(shutdownOnSigterm) ?? save.length > 0;
}

function shutdownOptionsOf(config: RedisConfig, signal: Signal): readonly string[] {
  if (signal === 'TERM') return config.shutdownOnSigterm;
  return config.unmodelled['shutdown-on-sigint']?.split(' ') ?? [];
}

/** SIGTERM and SIGINT set a flag for the next serverCron; a second SIGINT ends the process at once. */
export function onSignal(state: RedisState, host: Host, signal: Signal): void {
  const shutdown = state.shutdown;
  if (shutdown.phase !== 'none') {
    if (signal === 'INT') exit(state, host, 1);
    return;
  }
  host.log(
    `${PID}:signal-handler (${unixSec(unixSeconds(host))}) Received SIG${signal} scheduling shutdown...`,
  );
  const words = shutdownOptionsOf(state.config, signal);
  shutdown.phase = 'requested';
  shutdown.save = saveOptionOf(words);
  shutdown.now = words.includes('now');
  shutdown.force = words.includes('force');
  state.rescheduleNeeded = true;
}

/** SHUTDOWN: no reply unless it is refused. */
export function shutdownCommand(
  state: RedisState,
  host: Host,
  client: Client,
  request: Extract<Request, { kind: 'SHUTDOWN' }>,
): Reply | null {
  const shutdown = state.shutdown;
  if (request.abort) {
    if (shutdown.phase === 'none') return NONE_RUNNING;
    cancelShutdown(state, host);
    return OK;
  }
  client.blocked = 'shutdown';
  shutdown.clients.push(client.connection);
  // A signal waits for serverCron, the command does not.
  if (shutdown.phase === 'waiting') return null;
  shutdown.save = request.save;
  shutdown.now = request.now;
  shutdown.force = request.force;
  beginShutdown(state, host);
  return null;
}

/**
 * Advances a shutdown from serverCron. Returns true if the process has ended, or is writing its final
 * snapshot.
 */
export function shutdownTick(state: RedisState, host: Host): boolean {
  const shutdown = state.shutdown;
  if (shutdown.phase === 'requested') beginShutdown(state, host);
  else if (shutdown.phase === 'waiting') {
    if (replicasCaughtUp(state) || host.wallUs >= shutdown.deadlineWallUs) finishShutdown(state, host);
  }
  return state.exited || state.save !== undefined;
}

/**
 * Starts a shutdown, which first waits for lagging replicas (R-SHUT-2). A loading server neither waits nor
 * saves (R-SHUT-1).
 */
function beginShutdown(state: RedisState, host: Host): void {
  const { shutdown, config } = state;
  log(state, host, '# User requested shutdown...');
  host.announce('shutdown-requested', '');
  if (state.load !== null) shutdown.save = false;
  const wait =
    !shutdown.now && config.shutdownTimeoutSec > 0 && state.load === null && !replicasCaughtUp(state);
  if (!wait) {
    finishShutdown(state, host);
    return;
  }
  shutdown.phase = 'waiting';
  shutdown.deadlineWallUs = host.wallUs + config.shutdownTimeoutSec * 1_000_000;
  state.pauses.shutdownUs = Number.POSITIVE_INFINITY;
  state.rescheduleNeeded = true;
  log(state, host, '* Waiting for replicas before shutting down.');
  host.announce('shutdown-waits', '');
  requestAcks(state, host);
}

function replicasCaughtUp(state: RedisState): boolean {
  return state.replicas.every((replica) => replica.ackOffset === state.offset);
}

/** Kills the child, syncs the AOF, saves the RDB if configured, and exits (R-SHUT-3). */
function finishShutdown(state: RedisState, host: Host): void {
  const { shutdown, persistence, config } = state;
  if (state.child?.kind === 'aof' && persistence.aof === 'wait-rewrite' && !shutdown.force) {
    refuseShutdown(state, host, "Writing initial AOF, can't exit.");
    return;
  }
  killChild(state, host);
  if (persistence.aof !== 'off') log(state, host, '* Calling fsync() on the AOF file.');
  syncAof(state, host);
  if (shutdown.save ?? config.save.length > 0) {
    log(state, host, '* Saving the final RDB snapshot before exiting.');
    if (beginSave(state, host, null)) completeFinalSave(state, host);
  } else exitCleanly(state, host);
}

export function completeFinalSave(state: RedisState, host: Host): void {
  if (completeSave(state, host) || state.shutdown.force) exitCleanly(state, host);
  else refuseShutdown(state, host, "Error trying to save the DB, can't exit.");
}

function exitCleanly(state: RedisState, host: Host): void {
  log(state, host, '# Redis is now ready to exit, bye bye...');
  exit(state, host, 0);
}

/** Cancels a shutdown that has failed. Redis does not retry it (R-SHUT-6). */
function refuseShutdown(state: RedisState, host: Host, reason: string): void {
  log(state, host, `# ${reason}`);
  host.announce('shutdown-refused', reason);
  cancelShutdown(state, host);
}

function cancelShutdown(state: RedisState, host: Host): void {
  const shutdown = state.shutdown;
  for (const connection of shutdown.clients) unblockWithReply(state, host, connection, REFUSED);
  shutdown.phase = 'none';
  shutdown.clients = [];
  state.pauses.shutdownUs = 0;
  state.rescheduleNeeded = true;
}

function exit(state: RedisState, host: Host, status: number): void {
  state.exited = true;
  host.exit(status);
}
