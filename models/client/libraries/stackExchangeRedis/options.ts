/** The options of StackExchange.Redis, under their names in a connection string. */
import { type ClientCredentials, credential, credentialsOr } from '../credentials.ts';
import {
  DATABASE,
  FIRST_CONNECTION,
  irrelevant,
  LABEL,
  milliseconds,
  type Option,
  resolveOptions,
  seconds,
} from '../options.ts';

/** A connection string takes only whole numbers. */
function wholeNumber<T>(min: number, unit: string, option: Option<T>): Option<T> {
  return {
    ...option,
    expected: `a whole number of ${unit}, at least ${min}`,
    read: (input) => (Number.isInteger(input) && Number(input) >= min ? option.read(input) : null),
  };
}

export const OPTIONS = {
  syncTimeout: wholeNumber(1, 'milliseconds', milliseconds(5000)),
  asyncTimeout: wholeNumber(1, 'milliseconds', milliseconds(null)),
  connectTimeout: wholeNumber(1, 'milliseconds', milliseconds(null)),
  keepAlive: wholeNumber(1, 'seconds', seconds(60)),
  configCheckSeconds: wholeNumber(0, 'seconds', seconds(60)),
  user: credential,
  password: credential,
  sentinelUser: credential,
  sentinelPassword: credential,
  abortConnect: FIRST_CONNECTION,
  connectRetry: FIRST_CONNECTION,
  allowAdmin: irrelevant('the application sends no administrative command'),
  defaultDatabase: DATABASE,
  name: LABEL,
};

/** The effective settings, which apply to the Sentinels as well as to the servers. */
export interface StackExchangeSettings {
  /** Limits a query to a Sentinel, and the time that a command waits for a connection. */
  readonly syncTimeoutUs: number;
  /** Limits the wait for the reply to a command that has been sent. */
  readonly asyncTimeoutUs: number;
  readonly connectTimeoutUs: number;
  /** A connection that has sent nothing for this long sends PING. */
  readonly keepAliveUs: number;
  /** The interval at which each node is asked for its role. 0: never. */
  readonly configCheckUs: number;
}

const MIN_DEFAULT_CONNECT_TIMEOUT_US = 5_000_000;

export function settingsOf(input: unknown): StackExchangeSettings {
  const options = resolveOptions(OPTIONS, input);
  return {
    syncTimeoutUs: options.syncTimeout,
    asyncTimeoutUs: options.asyncTimeout ?? options.syncTimeout,
    connectTimeoutUs: options.connectTimeout ?? Math.max(MIN_DEFAULT_CONNECT_TIMEOUT_US, options.syncTimeout),
    keepAliveUs: options.keepAlive,
    configCheckUs: options.configCheckSeconds,
  };
}

/** Without a user or password of their own, the Sentinels get the server's. */
export function credentialsOf(input: unknown, given: ClientCredentials): ClientCredentials {
  const options = resolveOptions(OPTIONS, input);
  const server = credentialsOr(options.user, options.password, given.server);
  const { user, password } = credentialsOr(options.sentinelUser, options.sentinelPassword, given.sentinel);
  // Credentials that come from the client's other keys or its deployment are complete as they are.
  const isComplete = options.sentinelPassword === null && password !== null;
  return {
    server,
    sentinel: isComplete
      ? { user, password }
      : { user: user ?? server.user, password: password ?? server.password },
  };
}
