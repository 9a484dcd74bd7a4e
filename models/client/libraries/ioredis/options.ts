/** The options of ioredis's `new Redis`, and their defaults. */
import { credential } from '../credentials.ts';
import { delay } from '../delayFunction.ts';
import {
  BUFFERING,
  count,
  DATABASE,
  ENCODING,
  FIRST_CONNECTION,
  flag,
  LABEL,
  milliseconds,
  notChecked,
  orNull,
} from '../options.ts';

export const OPTIONS = {
  username: credential,
  password: credential,
  sentinelUsername: credential,
  sentinelPassword: credential,
  connectTimeout: milliseconds(10_000),
  disconnectTimeout: milliseconds(2000),
  socketTimeout: milliseconds(null),
  commandTimeout: milliseconds(null),
  retryStrategy: delay('(times) => Math.min(2 ** (times - 1) * 50, 5000) + Math.floor(Math.random() * 200)'),
  maxRetriesPerRequest: orNull(count(20)),
  enableOfflineQueue: flag(true),
  enableReadyCheck: flag(true),
  autoResendUnfulfilledCommands: flag(true),
  maxLoadingRetryTime: milliseconds(10_000),
  sentinelCommandTimeout: milliseconds(null),
  sentinelRetryStrategy: delay('(times) => Math.min(times * 10, 1000)'),
  sentinelReconnectStrategy: delay('() => 60000'),
  sentinelMaxConnections: count(10),
  updateSentinels: flag(true),
  failoverDetector: flag(false),
  keepAlive: milliseconds(30_000),
  blockingTimeout: milliseconds(null),
  blockingTimeoutGrace: milliseconds(100),
  noDelay: BUFFERING,
  lazyConnect: FIRST_CONNECTION,
  db: DATABASE,
  family: notChecked('the model has only IPv4', 0, 4),
  connectionName: LABEL,
  keyPrefix: DATABASE,
  protocol: ENCODING,
  enableAutoPipelining: notChecked('commands wait behind an unanswered pipeline', false),
  disableClientInfo: LABEL,
  replyMapping: ENCODING,
  stringNumbers: ENCODING,
  reconnectOnError: notChecked('it may end an outage sooner'),
};

export const OPTIONS_5 = {
  ...OPTIONS,
  retryStrategy: delay('(times) => Math.min(times * 50, 2000)'),
  keepAlive: milliseconds(0),
};
