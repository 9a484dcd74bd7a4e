/** The state of the redis-client model, and the connections that it opens to Sentinels and to the master. */

import type { HostPort } from '../../../network/address.ts';
import type { Host, KeepAlive } from '../../../process.ts';
import { authenticate } from '../../authenticate.ts';
import type { SentinelAddress } from '../../state.ts';
import { type Application, type LibraryLink, openLink, setTimer } from '../application.ts';
import type { RubyClientSettings } from './options.ts';

/** The library blocks its thread, so at most one timer runs. */
export const TIMER = {
  master: 0,
  attempt: 1,
  sentinel: 2,
  sentinelAttempt: 3,
  nextSentinel: 4,
  role: 5,
} as const;

/** `SentinelConfig::SENTINEL_DELAY`: the pause after a Sentinel has failed or has named a replica. */
export const SENTINEL_DELAY_US = 250_000;

const KEEP_ALIVE: KeepAlive = { idleUs: 120_000_000, intervalUs: 15_000_000, probes: 7 };

/** One pass over the Sentinels in search of the master. */
export interface SentinelPass {
  /** The Sentinels that have not failed or answered yet; the first is being asked. */
  readonly remaining: SentinelAddress[];
  link: LibraryLink | null;
  /** The failed attempts of the current command to the current Sentinel. */
  failures: number;
  /** The address that the Sentinel has named, while it is asked for the other Sentinels. */
  master: HostPort | null;
  /** The error reply of the last Sentinel that failed. Null if it failed to reply, or if none failed. */
  refusal: string | null;
}

export interface RedisClientState {
  readonly settings: RubyClientSettings;
  /** The Sentinel that answered last comes first. */
  sentinels: SentinelAddress[];
  /** The cached address of the master. */
  master: HostPort | null;
  lookup: SentinelPass | null;
  link: LibraryLink | null;
  /** The reply that the connection to the master waits for. `role` includes connecting. */
  awaited: 'role' | 'ping' | 'command' | null;
  /** The first error in the replies to the handshake. */
  handshakeError: string | null;
  /** True if the server has closed the idle connection, which the next command discovers. */
  isStale: boolean;
  lastUsedUs: number;
  /** The failed attempts of the current command. */
  failures: number;
}

export type RubyClient = Application<RedisClientState>;

/** Starts connecting, with `timer` as the timeout. Returns null if the hostname does not resolve. */
export function connect(
  client: RubyClient,
  host: Host,
  endpoint: HostPort,
  timer: number,
): LibraryLink | null {
  const link = openLink(host, endpoint, KEEP_ALIVE);
  if (link !== null) setTimer(client, host, timer, client.state.settings.connectTimeoutUs);
  return link;
}

/**
 * Sends the model's equivalent of `HELLO 3 AUTH`. That always names a user, so a server without a password
 * accepts any password for `default`.
 */
export function sendHello(
  host: Host,
  link: LibraryLink,
  { user, password }: Pick<SentinelAddress, 'user' | 'password'>,
): void {
  link.handshakeReplies = authenticate(host, link.connection, password, user ?? 'default');
}
