/** The state of an ioredis client. */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawUint32 } from '../../../random.ts';
import { type Application, type ApplicationSpec, type LibraryLink, setTimer } from '../application.ts';
import { type Delay, delayUs } from '../delayFunction.ts';
import { type OptionsOf, resolveOptions } from '../options.ts';
import { OPTIONS, OPTIONS_5 } from './options.ts';

/** Indexes of the library's timers. */
export const TIMER = {
  /** The next connection attempt. */
  retry: 0,
  /** The next round of Sentinel queries, after all Sentinels have failed. */
  sentinelRetry: 1,
  /** The timeout of the current Sentinel query. */
  sentinelQuery: 2,
  /** `connectTimeout` of the connection to the master. */
  connecting: 3,
  /** `socketTimeout`: no data has arrived from the master. */
  socketTimeout: 4,
  /** `disconnectTimeout`: the server has not closed its side. */
  ending: 5,
  /** The next ready check, after the server reported that it is loading. */
  readyCheck: 6,
  command: 7,
  /** Reconnection of lost +switch-master subscriptions. */
  listen: 8,
} as const;

/** The library's state. An unanswered write is either in `sent` or in the offline queue. */
export interface IoredisState {
  readonly options: OptionsOf<typeof OPTIONS>;
  /**
   * True for version 6, which starts each attempt at the Sentinel after the last one asked and wraps around.
   * Version 5 first continues to the end of the list.
   */
  readonly rotates: boolean;
  readonly sentinels: HostPort[];
  /** The index of the next Sentinel to ask. */
  cursor: number;
  /**
   * `away`: disconnected. `greeting`: in the handshake or ready check. `ending`: the client has closed its
   * side, the server has not.
   */
  status: 'away' | 'connecting' | 'greeting' | 'ready' | 'ending' | 'given-up';
  sentinelLink: LibraryLink | null;
  queryStartUs: number;
  /** The address that the queried Sentinel has reported. */
  reportedAddress: HostPort | null;
  stream: LibraryLink | null;
  /**
   * Connection attempts since the client was last ready, and rounds through the Sentinel list in the current
   * attempt.
   */
  attempts: number;
  rounds: number;
  /**
   * Sequence numbers of writes, oldest first: those sent but unanswered, and those queued until the client is
   * ready.
   */
  readonly sent: number[];
  readonly offline: number[];
  /**
   * True if the writes in `sent` went over a previous connection. They cannot be answered or rejected until
   * the client is ready.
   */
  hasOrphanedWrites: boolean;
  /** Sentinel connections that are subscribed to +switch-master. */
  readonly listeners: LibraryLink[];
}

export type IoredisClient = Application<IoredisState>;

export function createState({ options, version, sentinels }: ApplicationSpec): IoredisState {
  return {
    options: resolveOptions(version === '5' ? OPTIONS_5 : OPTIONS, options),
    rotates: version !== '5',
    sentinels: sentinels.map(({ host, port }) => ({ host, port })),
    cursor: 0,
    status: 'away',
    sentinelLink: null,
    queryStartUs: 0,
    reportedAddress: null,
    stream: null,
    attempts: 0,
    rounds: 0,
    sent: [],
    offline: [],
    hasOrphanedWrites: false,
    listeners: [],
  };
}

export function scheduleRetry(
  client: IoredisClient,
  host: Host,
  timer: number,
  strategy: Delay,
  times: number,
): boolean {
  const waitUs = delayUs(strategy, times, () => drawUint32(client.rng) / 0x100000000);
  if (waitUs !== null) setTimer(client, host, timer, waitUs);
  return waitUs !== null;
}

/** True if the application reads from a replica (`role: 'slave'`). */
export const isReader = ({ task }: IoredisClient) => task.command === 'GET';
