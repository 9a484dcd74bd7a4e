/** Sentinel's tunable constants, in milliseconds (S-CMD-DEBUG-1); SENTINEL DEBUG changes them. */
import { DEFAULT_DOWN_AFTER_MS, DEFAULT_FAILOVER_TIMEOUT_MS } from './config.ts';

/** How long TILT lasts after the last anomaly (S-TILT-3). */
export const TILT_PERIOD_MS = 30_000;

export interface Periods {
  infoMs: number;
  pingMs: number;
  askMs: number;
  publishMs: number;
  defaultDownAfterMs: number;
  defaultFailoverTimeoutMs: number;
  tiltTriggerMs: number;
  tiltPeriodMs: number;
  slaveReconfTimeoutMs: number;
  minLinkReconnectMs: number;
  electionTimeoutMs: number;
  scriptMaxRuntimeMs: number;
  scriptRetryDelayMs: number;
}

export function defaultPeriods(): Periods {
  return {
    infoMs: 10_000,
    pingMs: 1000,
    askMs: 1000,
    publishMs: 2000,
    defaultDownAfterMs: DEFAULT_DOWN_AFTER_MS,
    defaultFailoverTimeoutMs: DEFAULT_FAILOVER_TIMEOUT_MS,
    tiltTriggerMs: 2000,
    tiltPeriodMs: TILT_PERIOD_MS,
    slaveReconfTimeoutMs: 10_000,
    minLinkReconnectMs: 15_000,
    electionTimeoutMs: 10_000,
    scriptMaxRuntimeMs: 60_000,
    scriptRetryDelayMs: 30_000,
  };
}

/**
 * The INFO period of a replica without a master link, or during ODOWN or a failover. It is not tunable
 * (S-PERIOD-3).
 */
export const FAST_INFO_MS = 1000;
/** The most unanswered commands on a link, for each instance that shares it (S-LINK-10). */
export const MAX_PENDING_COMMANDS = 100;
/**
 * A replica stays eligible if it lost its link at most this many times down-after-milliseconds before the
 * master's SDOWN (S-SELECT-1).
 */
export const FIT_FOR_DOWN_AFTERS = 10;
/** The exclusive bound of the random delay that desynchronizes failover attempts (S-START-3, S-VOTE-1). */
export const MAX_DESYNC_MS = 1000;
