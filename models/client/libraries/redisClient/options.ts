/** The options of Ruby's redis-client (`RedisClient.sentinel`) and of Sidekiq (`config.redis`). */
import { type ClientCredentials, credential, credentialsOr } from '../credentials.ts';
import {
  DATABASE,
  LABEL,
  notChecked,
  type Option,
  orNull,
  POOL_RISK,
  resolveOptions,
  seconds,
  WRITE_TIMEOUT,
} from '../options.ts';

const MAX_ATTEMPTS = 1000;

/** `reconnect_attempts` is a count or a list of pauses in seconds. It is stored as pauses in microseconds. */
function reconnectAttempts(fallback: number): Option<readonly number[]> {
  const withoutPauses = (attempts: number) => Array.from({ length: attempts }, () => 0);
  return {
    fallback: withoutPauses(fallback),
    expected: `a whole number from 0 to ${MAX_ATTEMPTS}, or a list of pauses in seconds`,
    read(input) {
      if (typeof input === 'number') {
        const isCount = Number.isInteger(input) && input >= 0 && input <= MAX_ATTEMPTS;
        return isCount ? { value: withoutPauses(input) } : null;
      }
      if (!Array.isArray(input) || !input.every((pause) => Number.isFinite(pause) && pause >= 0)) return null;
      return { value: input.map((pause) => Math.round(pause * 1_000_000)) };
    },
  };
}

/** A timeout in seconds. Zero is refused: with it, the library fails on every reply that is not there yet. */
function timeout<T extends number | null>(fallback: T): Option<T | number> {
  const option = seconds(fallback);
  return {
    ...option,
    expected: 'a number of seconds above 0',
    read: (input) => (typeof input === 'number' && input >= 0.001 ? option.read(input) : null),
  };
}

export const OPTIONS = {
  timeout: timeout(1),
  connect_timeout: timeout(null),
  read_timeout: timeout(null),
  write_timeout: WRITE_TIMEOUT,
  idle_timeout: orNull(seconds(30)),
  reconnect_attempts: reconnectAttempts(2),
  username: credential,
  password: credential,
  sentinel_username: credential,
  sentinel_password: credential,
  db: DATABASE,
  id: LABEL,
  // Sidekiq takes these out before it passes the others on. `network_timeout` replaces `timeout`.
  network_timeout: timeout(null),
  size: notChecked(POOL_RISK),
  pool_timeout: notChecked(POOL_RISK),
};

/** The effective settings, which apply to the Sentinels as well as to the master. */
export interface RubyClientSettings {
  readonly connectTimeoutUs: number;
  readonly readTimeoutUs: number;
  /** A connection that has been idle for longer is tested with PING before use. Null: never. */
  readonly idleTimeoutUs: number | null;
  /** The pause before each further attempt of a command. */
  readonly pausesUs: readonly number[];
}

export function settingsOf(input: unknown): RubyClientSettings {
  const options = resolveOptions(OPTIONS, input);
  const timeoutUs = options.network_timeout ?? options.timeout;
  return {
    connectTimeoutUs: options.connect_timeout ?? timeoutUs,
    readTimeoutUs: options.read_timeout ?? timeoutUs,
    idleTimeoutUs: options.idle_timeout,
    pausesUs: options.reconnect_attempts,
  };
}

/** The Sentinels never get the server's password. */
export function credentialsOf(input: unknown, given: ClientCredentials): ClientCredentials {
  const options = resolveOptions(OPTIONS, input);
  return {
    server: credentialsOr(options.username, options.password, given.server),
    sentinel: credentialsOr(options.sentinel_username, options.sentinel_password, given.sentinel),
  };
}
