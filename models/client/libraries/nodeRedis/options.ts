/** The options of node-redis's `createSentinel`, and their defaults. */
import { credential } from '../credentials.ts';
import { delay } from '../delayFunction.ts';
import {
  BUFFERING,
  count,
  DATABASE,
  ENCODING,
  flag,
  integerInRange,
  LABEL,
  milliseconds,
  notChecked,
  SENTINEL_DATABASE,
} from '../options.ts';

export const DEFAULT_RECONNECT_STRATEGY =
  '(retries) => Math.min(2 ** retries * 50, 2000) + Math.floor(Math.random() * 200)';

const CLIENT = {
  socket: {
    connectTimeout: milliseconds(5000),
    socketTimeout: milliseconds(null),
    reconnectStrategy: delay(DEFAULT_RECONNECT_STRATEGY),
    keepAlive: flag(true),
    keepAliveInitialDelay: milliseconds(30_000),
    noDelay: BUFFERING,
  },
  username: credential,
  password: credential,
  pingInterval: milliseconds(0),
  name: LABEL,
  database: DATABASE,
  disableClientInfo: LABEL,
  disableOfflineQueue: notChecked('commands may fail instead of waiting', false),
  commandsQueueMaxLength: notChecked('commands may fail instead of waiting', 0),
  RESP: ENCODING,
};

/** The largest pool size accepted, because every connection of a pool is simulated. */
const MAX_POOL_SIZE = 1000;

export const OPTIONS = {
  maxCommandRediscovers: count(16),
  scanInterval: milliseconds(0),
  commandOptions: { timeout: milliseconds(5000), rejectInFlight: flag(false) },
  nodeClientOptions: CLIENT,
  sentinelClientOptions: { ...CLIENT, database: SENTINEL_DATABASE },
  masterPoolSize: integerInRange(1, MAX_POOL_SIZE, count(1)),
  /** If greater than 0, read-only commands go to replicas. */
  replicaPoolSize: integerInRange(0, MAX_POOL_SIZE, count(0)),
  reserveClient: flag(false),
  passthroughClientErrorEvents: notChecked('an error event without a listener ends the process', false),
  RESP: ENCODING,
};
