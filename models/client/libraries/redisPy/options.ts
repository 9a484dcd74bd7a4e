/** The keyword arguments of redis-py, their defaults by version, and which connections they apply to. */
import type { KeepAlive } from '../../../process.ts';
import { type ClientCredentials, credential, credentialsOr } from '../credentials.ts';
import {
  count,
  DATABASE,
  ENCODING,
  flag,
  integerInRange,
  LABEL,
  listOf,
  notChecked,
  type OptionsOf,
  orNull,
  POOL_RISK,
  resolveOptions,
  SENTINEL_DATABASE,
  seconds,
} from '../options.ts';
import { NO_RETRY, type Retry, retryOption } from './retry.ts';
import { type Traits, traitsOf, VERSIONS } from './versions.ts';

/** The keepalive of version 8, unless `socket_keepalive_options` replaces it as a whole. */
const KEEP_ALIVE_OF_8: KeepAlive = { idleUs: 30_000_000, intervalUs: 5_000_000, probes: 3 };

function defaultSentinelRetry({ retriesSentinels, hasDefaultsOf8 }: Traits): Retry | null {
  const backoff = 'ExponentialWithJitterBackoff';
  if (!retriesSentinels) return null;
  if (hasDefaultsOf8) return { retries: 10, backoff, baseUs: 10_000, capUs: 1_000_000 };
  return { retries: 3, backoff, baseUs: 1_000_000, capUs: 10_000_000 };
}

function connectionOptions(traits: Traits, defaultRetry: Retry | null) {
  const timeout = traits.hasDefaultsOf8 ? orNull(seconds(5)) : seconds(null);
  return {
    socket_timeout: timeout,
    socket_connect_timeout: timeout,
    socket_keepalive: flag(traits.hasDefaultsOf8),
    /** The limits and defaults are those of Linux. */
    socket_keepalive_options: {
      TCP_KEEPIDLE: integerInRange(1, 32_767, seconds(7200)),
      TCP_KEEPINTVL: integerInRange(1, 32_767, seconds(75)),
      TCP_KEEPCNT: integerInRange(1, 127, count(9)),
    },
    retry_on_timeout: flag(false),
    retry_on_error: listOf(['ConnectionError', 'TimeoutError', 'BusyLoadingError', 'ReadOnlyError']),
    retry: retryOption(traits, defaultRetry),
    username: credential,
    password: credential,
    protocol: integerInRange(2, 3, count(traits.hasDefaultsOf8 ? 3 : 2)),
    db: DATABASE,
    client_name: LABEL,
    decode_responses: ENCODING,
    encoding: ENCODING,
    health_check_interval: notChecked('it may detect a dead connection sooner', 0),
    max_connections: notChecked(POOL_RISK),
  };
}

/** The keyword arguments of `Sentinel()`, `master_for()` and `slave_for()`. */
function optionTable(traits: Traits) {
  const connection = connectionOptions(traits, null);
  const sentinel_kwargs = {
    ...connectionOptions(traits, defaultSentinelRetry(traits)),
    db: SENTINEL_DATABASE,
  };
  return {
    sentinel: { ...connection, min_other_sentinels: count(0), sentinel_kwargs },
    master_for: connection,
    slave_for: connection,
  };
}

export const OPTIONS_BY_VERSION = Object.fromEntries(
  VERSIONS.map((version) => [version, optionTable(traitsOf(version))]),
);

type Arguments = Readonly<Record<string, unknown>>;

/**
 * Returns the arguments that reach each kind of connection. The master gets those of `Sentinel()`, unless
 * `master_for()` overrides them. The Sentinels get `sentinel_kwargs` or, only if it is absent, the `socket_*`
 * arguments of `Sentinel()`.
 */
function argumentsOf(options: unknown, isReader: boolean): { sentinels: Arguments; master: Arguments } {
  const { sentinel = {}, master_for, slave_for } = (options ?? {}) as Record<string, Arguments | undefined>;
  const inherited = Object.entries(sentinel).filter(([name]) => name.startsWith('socket_'));
  return {
    sentinels: (sentinel.sentinel_kwargs as Arguments | undefined) ?? Object.fromEntries(inherited),
    master: { ...sentinel, ...(isReader ? slave_for : master_for) },
  };
}

export function credentialsOf(options: unknown, given: ClientCredentials): ClientCredentials {
  // An application has one task, so it gives arguments to only one of the two calls.
  const isReader = !('master_for' in Object(options));
  const { sentinels, master } = argumentsOf(options, isReader);
  const table = { username: credential, password: credential };
  const [toServer, toSentinel] = [resolveOptions(table, master), resolveOptions(table, sentinels)];
  return {
    server: credentialsOr(toServer.username, toServer.password, given.server),
    sentinel: credentialsOr(toSentinel.username, toSentinel.password, given.sentinel),
  };
}

/** The effective settings of one kind of connection. */
export interface ConnectionSettings {
  readonly connectUs: number | null;
  readonly replyUs: number | null;
  readonly keepAlive: KeepAlive | null;
  readonly retry: Retry;
  /** The names of the exceptions after which a command is retried. */
  readonly retriedAfter: readonly string[];
  readonly usesResp3: boolean;
}

type RedisPyConnectionOptions = OptionsOf<ReturnType<typeof connectionOptions>>;

function keepAliveOf(options: RedisPyConnectionOptions, given: Arguments, traits: Traits): KeepAlive | null {
  if (!options.socket_keepalive) return null;
  if (traits.hasDefaultsOf8 && !('socket_keepalive_options' in given)) return KEEP_ALIVE_OF_8;
  const { TCP_KEEPIDLE, TCP_KEEPINTVL, TCP_KEEPCNT } = options.socket_keepalive_options;
  return { idleUs: TCP_KEEPIDLE, intervalUs: TCP_KEEPINTVL, probes: TCP_KEEPCNT };
}

function connectionSettings(
  options: RedisPyConnectionOptions,
  given: Arguments,
  traits: Traits,
): ConnectionSettings {
  const listed = [...options.retry_on_error, ...(options.retry_on_timeout ? ['TimeoutError'] : [])];
  const isRetrying = listed.length > 0 || (traits.retryWorksAlone && options.retry !== null);
  return {
    connectUs: options.socket_connect_timeout || options.socket_timeout,
    replyUs: options.socket_timeout,
    keepAlive: keepAliveOf(options, given, traits),
    retry: isRetrying ? (options.retry ?? { ...NO_RETRY, retries: 1 }) : NO_RETRY,
    retriedAfter: traits.retriesEveryError ? ['ConnectionError', 'TimeoutError'] : listed,
    usesResp3: options.protocol === 3,
  };
}

export interface RedisPySettings {
  readonly toSentinels: ConnectionSettings;
  readonly toMaster: ConnectionSettings;
  readonly minOtherSentinels: number;
}

export function settingsOf(version: string, options: unknown, isReader: boolean): RedisPySettings {
  const traits = traitsOf(version);
  const table = OPTIONS_BY_VERSION[version]!.sentinel;
  const { sentinels, master } = argumentsOf(options, isReader);
  const toMaster = resolveOptions(table, master);
  const toSentinels = resolveOptions(table.sentinel_kwargs, {
    ...sentinels,
    ...(traits.retriesSentinels ? { retry_on_timeout: false } : {}),
  });
  return {
    toSentinels: connectionSettings(toSentinels, sentinels, traits),
    toMaster: connectionSettings(toMaster, master, traits),
    minOtherSentinels: toMaster.min_other_sentinels,
  };
}
