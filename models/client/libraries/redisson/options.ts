/** Redisson's options by version. */
import type { ApplicationSpec } from '../application.ts';
import { credential } from '../credentials.ts';
import {
  BUFFERING,
  count,
  flag,
  irrelevant,
  milliseconds,
  notChecked,
  POOL_RISK,
  ROUTING_RISK,
  resolveOptions,
} from '../options.ts';

export const COMMON = {
  scanInterval: milliseconds(1000),
  timeout: milliseconds(3000),
  connectTimeout: milliseconds(10_000),
  sentinelsDiscovery: flag(true),
  username: credential,
  password: credential,
  sentinelUsername: credential,
  sentinelPassword: credential,
  checkSentinelsList: notChecked('the client may refuse to start with too few Sentinels', false),
  checkSlaveStatusWithSyncing: irrelevant('it only selects the replicas that serve reads'),
  failedSlaveCheckInterval: irrelevant('it only selects the replicas that serve reads'),
  failedSlaveReconnectionInterval: irrelevant('it only selects the replicas that serve reads'),
  idleConnectionTimeout: notChecked(POOL_RISK),
  keepAlive: notChecked('it may detect a dead connection sooner', false),
  masterConnectionMinimumIdleSize: notChecked(POOL_RISK),
  masterConnectionPoolSize: notChecked(POOL_RISK),
  pingConnectionInterval: notChecked('it may detect a dead connection sooner', 0),
  readMode: notChecked(ROUTING_RISK, 'MASTER'),
  subscriptionMode: notChecked(ROUTING_RISK, 'MASTER'),
  tcpNoDelay: BUFFERING,
};

/** The setters of `SentinelServersConfig`. */
const OPTIONS = {
  ...COMMON,
  retryAttempts: count(4),
  /** The parameters of `EqualJitterDelay`. */
  retryDelay: { baseDelay: milliseconds(1000), maxDelay: milliseconds(2000) },
};

/** The options up to version 3.47. */
const OPTIONS_3_47 = { ...COMMON, retryAttempts: count(3), retryInterval: milliseconds(1500) };

/** 3.48 changed the retries. Both sides of that change are listed, so that the nearest version is right. */
export const VERSIONS = { '3.47': OPTIONS_3_47, '3.48': OPTIONS, '4.7': OPTIONS };

export function retriesOf({ options, version }: ApplicationSpec) {
  if (version === '3.47') {
    const { retryAttempts, retryInterval } = resolveOptions(OPTIONS_3_47, options);
    return { retryAttempts, baseDelayUs: null, maxDelayUs: retryInterval };
  }
  const { retryAttempts, retryDelay } = resolveOptions(OPTIONS, options);
  return { retryAttempts, baseDelayUs: retryDelay.baseDelay, maxDelayUs: retryDelay.maxDelay };
}
