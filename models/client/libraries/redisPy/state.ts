/** The state of the redis-py model, and the steps that calls to Sentinels and to the master share. */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { authenticate } from '../../authenticate.ts';
import { REDIS_PY_MIN_RETRY_DELAY_US } from '../../calibration.ts';
import type { SentinelAddress } from '../../state.ts';
import {
  type Application,
  type ApplicationSpec,
  type LibraryLink,
  sendHandshake,
  setTimer,
} from '../application.ts';
import type { Credentials } from '../credentials.ts';
import { type ConnectionSettings, type RedisPySettings, settingsOf } from './options.ts';
import { backoffUs } from './retry.ts';
import { type Traits, traitsOf } from './versions.ts';

export const TIMER = { blocked: 0, masterBackoff: 1, sentinelBackoff: 2 } as const;

interface Sentinel {
  readonly address: SentinelAddress;
  /** Null if not connected. */
  link: LibraryLink | null;
}

/** A command to one server. redis-py applies the same retry policy in three nested loops, each with its count. */
export interface RedisPyCall {
  /** The innermost loop repeats a TCP connection attempt that timed out. */
  socketFailures: number;
  /** The next repeats all that precedes the command: master lookup, TCP connection and handshake. */
  connectFailures: number;
  commandFailures: number;
  lastBackoffUs: number;
  /** True once the command is on its way. */
  isSent: boolean;
}

export interface RedisPyState extends RedisPySettings {
  readonly traits: Traits;
  /** The Sentinel that last reported the master comes first. */
  readonly sentinels: Sentinel[];
  /** The server that the blocking call is waiting for. */
  awaited: 'nothing' | 'sentinel' | 'master';
  /** The index of the queried Sentinel. */
  sentinelIndex: number;
  /** The role being looked up. A reader falls back to the master if no Sentinel reports a replica. */
  wantedRole: 'master' | 'replica';
  /** The replicas still to try, and the round-robin index of the last first choice (-1 initially). */
  replicas: HostPort[];
  replicaIndex: number;
  master: LibraryLink | null;
  /** The address of the last connection to the master or, for a reader, to a replica. */
  lastAddress: HostPort | null;
  /** True if the attempt after the current backoff asks the Sentinels, instead of using `lastAddress`. */
  looksUpNext: boolean;
  readonly sentinelCall: RedisPyCall;
  readonly masterCall: RedisPyCall;
}

export type RedisPyClient = Application<RedisPyState>;

const createCall = (): RedisPyCall => ({
  socketFailures: 0,
  connectFailures: 0,
  commandFailures: 0,
  lastBackoffUs: 0,
  isSent: false,
});

export function resetCall(call: RedisPyCall): void {
  call.socketFailures = 0;
  call.connectFailures = 0;
  call.commandFailures = 0;
}

export function createState({ version, options, sentinels, task }: ApplicationSpec): RedisPyState {
  return {
    ...settingsOf(version, options, task.command === 'GET'),
    traits: traitsOf(version),
    sentinels: sentinels.map((address) => ({ address, link: null })),
    awaited: 'nothing',
    sentinelIndex: 0,
    wantedRole: 'master',
    replicas: [],
    replicaIndex: -1,
    master: null,
    lastAddress: null,
    looksUpNext: true,
    sentinelCall: createCall(),
    masterCall: createCall(),
  };
}

export function block(
  client: RedisPyClient,
  host: Host,
  awaited: RedisPyState['awaited'],
  timeoutUs: number | null,
): void {
  client.state.awaited = awaited;
  setTimer(client, host, TIMER.blocked, timeoutUs);
}

/** Sleeps before the next attempt of the call to `server`. */
export function backOff(
  client: RedisPyClient,
  host: Host,
  server: 'sentinel' | 'master',
  failures: number,
): void {
  const { state } = client;
  const [call, { retry }, timer] =
    server === 'master'
      ? [state.masterCall, state.toMaster, TIMER.masterBackoff]
      : [state.sentinelCall, state.toSentinels, TIMER.sentinelBackoff];
  call.lastBackoffUs = backoffUs(retry, failures, call.lastBackoffUs, client.rng);
  block(client, host, 'nothing', null);
  setTimer(client, host, timer, Math.max(REDIS_PY_MIN_RETRY_DELAY_US, call.lastBackoffUs));
}

/** Sends the handshake of a new connection. Returns true if the command must wait for its replies. */
export function beginHandshake(
  { traits }: RedisPyState,
  host: Host,
  link: LibraryLink,
  { usesResp3 }: ConnectionSettings,
  { user, password }: Credentials,
): boolean {
  // HELLO names the default user, which accepts any password if it needs none. A bare AUTH is an error then.
  const login = { user: user ?? (usesResp3 ? 'default' : null), password };
  if (traits.sendsClientInfo) sendHandshake(host, link, login);
  else link.handshakeReplies = authenticate(host, link.connection, password, user);
  return traits.awaitsAuth && link.handshakeReplies > 0;
}

/** Counts a reply to the handshake. Returns true if it answers AUTH; redis-py ignores errors of CLIENT SETINFO. */
export function takeHandshakeReply({ traits }: RedisPyState, link: LibraryLink): boolean {
  return --link.handshakeReplies > 0 || !traits.sendsClientInfo;
}

/** The errors that close the connection, each with the names under which `retry_on_error` can list it. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  TIMEOUT: ['TimeoutError'],
  NOMASTER: ['ConnectionError'],
  REFUSED: ['ConnectionError'],
  UNREACHABLE: ['ConnectionError'],
  CLOSED: ['ConnectionError'],
  READONLY: ['ConnectionError'],
  LOADING: ['ConnectionError', 'BusyLoadingError'],
  NOAUTH: ['ConnectionError'],
  WRONGPASS: ['ConnectionError'],
};

export const closesConnection = (reason: string): boolean => reason in EXCEPTIONS;

/** Counts a failure of the command, and returns true if the command is sent again. */
export function retriesCommand(
  call: RedisPyCall,
  { retry, retriedAfter }: ConnectionSettings,
  reason: string,
): boolean {
  // An error that is not listed comes from AUTH, and is an AuthenticationError, which is a ConnectionError.
  const names = EXCEPTIONS[reason] ?? EXCEPTIONS.NOAUTH!;
  if (!names.some((name) => retriedAfter.includes(name))) return false;
  call.socketFailures = 0;
  call.connectFailures = 0;
  return ++call.commandFailures <= retry.retries;
}
