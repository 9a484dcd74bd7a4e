/** The options of go-redis's `NewFailoverClient`, their defaults, and the differences between versions. */
import { credential } from '../credentials.ts';
import {
  BUFFERING,
  count,
  countOrNone,
  DATABASE,
  duration,
  ENCODING,
  flag,
  LABEL,
  notChecked,
  type Option,
  POOL_RISK,
  ROUTING_RISK,
  WRITE_TIMEOUT,
} from '../options.ts';

/** The default pool size is ten connections per CPU; the model assumes four CPUs. */
const POOL_SIZE = 40;

/** Wraps an option so that 0 selects its default, as in Go. */
const orDefault = <T>(option: Option<T>): Option<T> => ({
  ...option,
  read: (input) => (input === 0 ? { value: option.fallback } : option.read(input)),
});

const durationOption = (fallback: string | null) => orDefault(duration(fallback, -1));

/** The fields of `FailoverOptions`. */
export const OPTIONS = {
  Username: credential,
  Password: credential,
  SentinelUsername: credential,
  SentinelPassword: credential,
  DialTimeout: durationOption('5s'),
  DialerRetries: orDefault(count(5)),
  DialerRetryTimeout: durationOption('100ms'),
  ReadTimeout: durationOption('5s'),
  MaxRetries: orDefault(countOrNone(3, -1)),
  MinRetryBackoff: durationOption('10ms'),
  MaxRetryBackoff: durationOption('1s'),
  PoolSize: orDefault(count(POOL_SIZE)),
  /** Defaults to `ReadTimeout` plus one second. */
  PoolTimeout: durationOption(null),
  MinIdleConns: count(0),
  ConnMaxIdleTime: durationOption('30m'),
  ConnMaxLifetime: durationOption(null),
  PoolFIFO: flag(false),
  /** If true, the wait for a Sentinel's reply is limited by the deadline of the dial that needs the reply. */
  ContextTimeoutEnabled: flag(false),
  WriteTimeout: WRITE_TIMEOUT,
  MaxIdleConns: notChecked(POOL_RISK, 0),
  MaxActiveConns: notChecked(POOL_RISK, 0),
  MaxConcurrentDials: notChecked(POOL_RISK, 0),
  ReadBufferSize: BUFFERING,
  WriteBufferSize: BUFFERING,
  ClientName: LABEL,
  DisableIdentity: LABEL,
  DB: DATABASE,
  Protocol: ENCODING,
  IdentitySuffix: LABEL,
  /** Only `NewFailoverClusterClient` uses this option and `RouteRandomly`. */
  RouteByLatency: notChecked(ROUTING_RISK, false),
  RouteRandomly: notChecked(ROUTING_RISK, false),
};

export const OPTIONS_9_17 = {
  ...OPTIONS,
  ReadTimeout: durationOption('3s'),
  MinRetryBackoff: durationOption('8ms'),
  MaxRetryBackoff: durationOption('512ms'),
};

/** Differences between go-redis versions that no option controls. */
export interface VersionBehaviour {
  /**
   * If true, `DialTimeout` covers all attempts of a dial together, a command is not retried after its dial
   * times out, and the last attempt is also followed by a pause.
   */
  readonly hasTotalDialTimeout: boolean;
  /** If false, a query of a Sentinel ends once all attempts of its dial have failed, whatever `MaxRetries` is. */
  readonly redialsSentinel: boolean;
  /** Error replies after which a command is retried. */
  readonly retryableErrors: readonly string[];
}

const RETRYABLE_ERRORS = ['LOADING', 'READONLY', 'MASTERDOWN', 'CLUSTERDOWN', 'TRYAGAIN'];

const BEHAVIOUR_9_22: VersionBehaviour = {
  hasTotalDialTimeout: false,
  redialsSentinel: true,
  retryableErrors: [...RETRYABLE_ERRORS, 'NOREPLICAS'],
};

export const VERSION_BEHAVIOURS: Readonly<Record<string, VersionBehaviour>> = {
  '9.17': { hasTotalDialTimeout: true, redialsSentinel: true, retryableErrors: RETRYABLE_ERRORS },
  '9.22': BEHAVIOUR_9_22,
  '9.24': { ...BEHAVIOUR_9_22, redialsSentinel: false },
};
