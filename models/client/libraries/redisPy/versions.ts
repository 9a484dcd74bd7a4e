/** What differs between the releases of redis-py. Each minor version stands for its last patch release. */
import { compareVersions } from 'compare-versions';

/** The number of minor versions of each major version from 5 on. */
const MINOR_COUNTS = { 5: 4, 6: 5, 7: 5, 8: 3 };

export const VERSIONS: readonly string[] = [
  ...['4.3', '4.4', '4.5', '4.6'],
  ...Object.entries(MINOR_COUNTS).flatMap(([major, count]) =>
    Array.from({ length: count }, (_, minor) => `${major}.${minor}`),
  ),
];

/** The first version with each behaviour. */
const SINCE = {
  /** `retry` takes effect without `retry_on_timeout` or `retry_on_error`. */
  retryWorksAlone: '4.4',
  hasBackoffDefaults: '4.4',
  /** Older versions also wait for the reply to AUTH, but their model sends the command along with it. */
  awaitsAuth: '4.4',
  /**
   * A subscriber's retry asks the Sentinels and subscribes before its backoff, which equals what the application
   * does after an exception. The model of 4.3 retries it like a command, so that stored runs stay the same.
   */
  resubscribesAtOnce: '4.4',
  /** Every connection begins with CLIENT SETINFO, so a silent server fails the connection, not the command. */
  sendsClientInfo: '5.0',
  hasExponentialWithJitter: '5.3',
  /** A command is retried after any connection error or timeout, whatever `retry_on_error` lists. */
  retriesEveryError: '6.0',
  /** A retried command reconnects to the address that failed, without asking the Sentinels. */
  resendsToSameAddress: '6.0',
  /** Connections to Sentinels have a `retry` by default, and ignore `retry_on_timeout`. It ends with 8.2. */
  retriesSentinels: '6.0',
  /** A connection to the master that times out is not repeated before the Sentinels are asked again. */
  looksUpAfterConnectTimeout: '6.3',
  /** A Sentinel that refuses the connection or fails the handshake is retried too. */
  retriesSentinelHandshake: '7.2',
  /** Timeouts of 5 s, TCP keepalive, RESP3, and more but shorter retries of Sentinels. */
  hasDefaultsOf8: '8.0',
  /** `listen()` ignores `socket_timeout` (from 8.0.1). */
  listensWithoutTimeout: '8.0',
  /** The UNBLOCKED of a demoted master is a connection error. */
  reconnectsWhenUnblocked: '8.2',
} as const;

/** The first version that no longer has a behaviour. */
const UNTIL: Readonly<Record<string, string>> = { retriesSentinels: '8.2' };

export type Traits = Readonly<Record<keyof typeof SINCE, boolean>>;

export function traitsOf(version: string): Traits {
  const hasReached = (first?: string): boolean => first !== undefined && compareVersions(version, first) >= 0;
  const entries = Object.entries(SINCE).map(([name, first]) => [
    name,
    hasReached(first) && !hasReached(UNTIL[name]),
  ]);
  return Object.fromEntries(entries) as Traits;
}
