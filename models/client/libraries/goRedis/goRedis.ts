/**
 * The model of go-redis 9's `NewFailoverClient`. It has one connection pool for the master and one for each
 * Sentinel, and all work alike: a command takes a connection or dials for one, and both dials and commands
 * are retried. Each dial to the master first asks the current Sentinel (the one that answered last) for the
 * address; if that fails, it asks all Sentinels at once. A +switch-master from the current Sentinel closes
 * the connections to the old master.
 */

import type { Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { GO_REDIS_DIAL_TIMEOUT_FIRST_PERCENT } from '../../calibration.ts';
import { type Library, NEVER, setTimer } from '../application.ts';
import { credentialsOr } from '../credentials.ts';
import { resolveOptions } from '../options.ts';
import {
  attemptCall,
  onCallConnectionFailed,
  onCallFailed,
  onReply,
  resumeWaitingCall,
  startWrite,
  useConnection,
} from './commandCalls.ts';
import { expireLookup, onSentinelQueryResult, startMasterLookup } from './masterLookup.ts';
import { OPTIONS, OPTIONS_9_17 } from './options.ts';
import { fillPool, onDialAttemptFailed, onDialConnected, onDialDeadline } from './pool.ts';
import {
  createState,
  type DeferredStep,
  type GoRedisCall,
  type GoRedisClient,
  type GoRedisState,
} from './state.ts';
import { onListenerLost, onListenerMessage, openListener, sendListenerHandshake } from './switchListener.ts';

/** Runs the deferred steps that the pool, command and lookup modules have queued for each other, in order. */
function runDeferredSteps(client: GoRedisClient, host: Host): void {
  const { deferredSteps } = client.state;
  while (deferredSteps.length > 0) runStep(client, host, deferredSteps.shift()!);
}

function runStep(client: GoRedisClient, host: Host, step: DeferredStep): void {
  switch (step.kind) {
    case 'turn':
      resumeWaitingCall(client, host, step.pool);
      break;
    case 'use':
      if (step.call.step === 'dial') useConnection(client, host, step.call);
      break;
    case 'fail':
      if (step.call.step === 'dial') onCallFailed(client, host, step.call, step.failure);
      break;
    case 'search':
      startMasterLookup(client, host, step.dial, step.endsUs);
      break;
    case 'answer':
      onSentinelQueryResult(client, host, step.call, step.master, step.endsLookup);
  }
}

function afterEvent(client: GoRedisClient, host: Host): void {
  runDeferredSteps(client, host);
  schedule(client, host);
}

/** Handles all expired deadlines in the order in which they were due, however late the process wakes. */
function wake(client: GoRedisClient, host: Host): void {
  for (
    let dueUs = earliestDeadlineUs(client.state);
    dueUs <= host.nowUs;
    dueUs = earliestDeadlineUs(client.state)
  ) {
    handleDeadlines(client, host, dueUs);
    runDeferredSteps(client, host);
  }
}

/**
 * Handles the deadlines at `dueUs`. If a dial and a master lookup expire at the same instant, a random draw
 * decides which is handled first ({@link GO_REDIS_DIAL_TIMEOUT_FIRST_PERCENT}).
 */
function handleDeadlines(client: GoRedisClient, host: Host, dueUs: number): void {
  const { state, rng } = client;
  const dials = state.dials.filter((dial) => dial.dueUs === dueUs);
  const expiring = state.lookups.filter((each) => !each.isOver && each.endsUs === dueUs);
  if (expiring.length > 0 && dials.length > 0 && drawBelow(rng, 100) < GO_REDIS_DIAL_TIMEOUT_FIRST_PERCENT) {
    for (const dial of dials) onDialDeadline(client, host, dial);
    return;
  }
  for (const each of expiring) expireLookup(client, host, each);
  for (const dial of dials) onDialDeadline(client, host, dial);
  for (const call of state.calls) {
    if (call.dueUs !== dueUs) continue;
    if (call.step === 'pause') attemptCall(client, host, call);
    else onCallConnectionFailed(client, host, call, 'TIMEOUT');
  }
  if (state.listenerRetryUs === dueUs) openListener(client, host);
}

/**
 * Returns the earliest deadline. Called twice per write; index loops keep the function small enough for V8 to
 * inline.
 */
function earliestDeadlineUs({ listenerRetryUs, calls, dials, lookups }: GoRedisState): number {
  let dueUs = listenerRetryUs;
  for (let i = 0; i < calls.length; i++) dueUs = Math.min(dueUs, calls[i]!.dueUs);
  for (let i = 0; i < dials.length; i++) dueUs = Math.min(dueUs, dials[i]!.dueUs);
  for (let i = 0; i < lookups.length; i++)
    if (!lookups[i]!.isOver) dueUs = Math.min(dueUs, lookups[i]!.endsUs);
  return dueUs;
}

/**
 * Sets the timer for the earliest deadline. A timer is never moved later, because most deadlines are
 * cancelled before they expire; the process may therefore wake with nothing due.
 */
function schedule(client: GoRedisClient, host: Host): void {
  const { state } = client;
  const dueUs = earliestDeadlineUs(state);
  if (dueUs >= state.sleepsUntilUs) return;
  state.sleepsUntilUs = dueUs;
  setTimer(client, host, 0, Math.max(0, dueUs - host.nowUs));
}

function callOf({ calls }: GoRedisState, connection: ConnectionId): GoRedisCall | undefined {
  return calls.find(({ pooled }) => pooled?.link.connection === connection);
}

const dialOf = ({ dials }: GoRedisState, connection: ConnectionId) =>
  dials.find(({ link }) => link?.connection === connection);

/** Marks an idle connection as closed. The pool discards it when a command next takes it. */
function onIdleConnectionLost({ master, sentinelPool }: GoRedisState, connection: ConnectionId): void {
  const idle = [...master.idle, ...(sentinelPool?.idle ?? [])].find(
    ({ link }) => link.connection === connection,
  );
  if (idle !== undefined) idle.link.connection = 0;
}

export const goRedis: Library<GoRedisState> = {
  versions: { '9.17': OPTIONS_9_17, '9.22': OPTIONS, '9.24': OPTIONS },
  bareVersion: '9.22',
  create: createState,

  credentials(options, given) {
    const { Username, Password, SentinelUsername, SentinelPassword } = resolveOptions(OPTIONS, options);
    return {
      server: credentialsOr(Username, Password, given.server),
      sentinel: credentialsOr(SentinelUsername, SentinelPassword, given.sentinel),
    };
  },

  start(client, host) {
    fillPool(client, host, client.state.master);
    afterEvent(client, host);
  },

  write(client, host) {
    startWrite(client, host);
    afterEvent(client, host);
  },

  connected(client, host, connection) {
    const dial = dialOf(client.state, connection);
    if (client.state.listener?.connection === connection) sendListenerHandshake(client, host);
    else if (dial !== undefined) onDialConnected(client, host, dial);
    afterEvent(client, host);
  },

  lost(client, host, connection, reason) {
    const { state } = client;
    const call = callOf(state, connection);
    const dial = dialOf(state, connection);
    if (state.listener?.connection === connection) onListenerLost(client, host);
    else if (call !== undefined) onCallConnectionFailed(client, host, call, reason);
    else if (dial !== undefined) onDialAttemptFailed(client, host, dial, { reason, isFinal: false });
    else onIdleConnectionLost(state, connection);
    afterEvent(client, host);
  },

  receive(client, host, connection, message) {
    const call = callOf(client.state, connection);
    if (client.state.listener?.connection === connection) onListenerMessage(client, host, message);
    else if (call !== undefined) onReply(client, host, call, message as Reply);
    afterEvent(client, host);
  },

  timers: [
    (client, host) => {
      client.state.sleepsUntilUs = NEVER;
      wake(client, host);
      afterEvent(client, host);
    },
  ],
};
