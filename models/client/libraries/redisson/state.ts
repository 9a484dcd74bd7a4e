/** The state and timers of the Redisson model. */

import type { HostPort } from '../../../network/address.ts';
import { drawBelow } from '../../../random.ts';
import type { Application, ApplicationSpec, LibraryLink } from '../application.ts';
import { type OptionsOf, resolveOptions } from '../options.ts';
import { COMMON, retriesOf } from './options.ts';

export const TIMER = {
  /** The next scan for the master. */
  scan: 0,
  /** The connect or reply timeout of the queried Sentinel. */
  sentinelQuery: 1,
  connecting: 2,
  /** The current command's wait for a connection, a reply or a retry. */
  command: 3,
  /** The pause before a query is repeated. */
  queryRetry: 4,
} as const;

/** A Sentinel that scans may ask. Its connection is kept from one scan to the next. */
export interface ScannedSentinel {
  readonly endpoint: HostPort;
  link: LibraryLink | null;
  /** The replies still to come on `link`, including those to queries that have timed out. */
  pending: ('master' | 'sentinels' | 'abandoned')[];
}

export interface RedissonState {
  readonly options: OptionsOf<typeof COMMON>;
  readonly retryAttempts: number;
  /**
   * The initial retry delay. It doubles up to `maxDelayUs`, and half of it is random. Null if the delay is
   * always `maxDelayUs`.
   */
  readonly baseDelayUs: number | null;
  readonly maxDelayUs: number;
  sentinels: ScannedSentinel[];
  /** Connections to newly reported Sentinels, which join `sentinels` once they answer. */
  registering: LibraryLink[];
  /** The Sentinels still to ask in this scan. */
  toAsk: HostPort[];
  queried: HostPort | null;
  /** What this scan waits for from the queried Sentinel. */
  scanStep: 'connection' | 'reply' | 'pause';
  isQueryRepeated: boolean;
  masterAddress: HostPort | null;
  master: LibraryLink | null;
  isReady: boolean;
  step: 'connection' | 'reply' | 'pause';
  attempt: number;
  /** Sequence numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

export type RedissonClient = Application<RedissonState>;

export function createState(spec: ApplicationSpec): RedissonState {
  const { options, sentinels } = spec;
  return {
    options: resolveOptions(COMMON, options),
    ...retriesOf(spec),
    sentinels: sentinels.map(({ host, port }) => ({ endpoint: { host, port }, link: null, pending: [] })),
    registering: [],
    toAsk: [],
    queried: null,
    scanStep: 'pause',
    isQueryRepeated: false,
    masterAddress: null,
    master: null,
    isReady: false,
    step: 'connection',
    attempt: 0,
    sent: [],
  };
}

export function retryDelayUs({ state, rng }: RedissonClient, attempt: number): number {
  if (state.baseDelayUs === null) return state.maxDelayUs;
  const half = Math.floor(Math.min(state.baseDelayUs * 2 ** attempt, state.maxDelayUs) / 2);
  return half + drawBelow(rng, half + 1);
}
