/** The state and timers of the Lettuce model. */

import type { HostPort } from '../../../network/address.ts';
import type { SentinelAddress } from '../../state.ts';
import type { Application, ApplicationSpec, LibraryLink } from '../application.ts';
import { type OptionsOf, resolveOptions } from '../options.ts';
import { type LettuceOptions, VERSIONS } from './options.ts';

export const TIMER = {
  /** The next connection attempt. */
  reconnect: 0,
  /** The connect or reply timeout of the queried Sentinel. */
  sentinelQuery: 1,
  /** The connect or handshake timeout of the master. */
  connecting: 2,
  command: 3,
  /** The topology refresh after a failover event. */
  refresh: 4,
  checking: 5,
} as const;

export interface LettuceState {
  readonly options: OptionsOf<LettuceOptions>;
  /** True for a connection made by `MasterReplica.connect`. */
  readonly followsTopology: boolean;
  readonly sentinels: readonly SentinelAddress[];
  /** The time from which the 100 ms ticks of Lettuce's timer are counted. */
  startedUs: number;
  /** The index of the queried Sentinel, and whether its handshake has succeeded. */
  sentinelIndex: number;
  isReached: boolean;
  sentinel: LibraryLink | null;
  /** Connections subscribed to Sentinel events (`MasterReplica` only). */
  listeners: LibraryLink[];
  /** The newly reported master, while the client is still trying to reach the old one before it switches. */
  newMaster: HostPort | null;
  oldMasterCheck: LibraryLink | null;
  masterAddress: HostPort | null;
  master: LibraryLink | null;
  isReady: boolean;
  attempts: number;
  /** Sequence numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

export type LettuceClient = Application<LettuceState>;

export function createState({ options: given, sentinels, task, version }: ApplicationSpec): LettuceState {
  const options = resolveOptions(VERSIONS[version]!, given);
  return {
    options,
    // `MasterReplica` has no Pub/Sub connection, so a subscriber always uses `RedisClient`.
    followsTopology:
      (options.connect === 'MasterReplica' || options.readFrom) && task.command !== 'SUBSCRIBE',
    sentinels,
    startedUs: 0,
    sentinelIndex: 0,
    isReached: false,
    sentinel: null,
    listeners: [],
    newMaster: null,
    oldMasterCheck: null,
    masterAddress: null,
    master: null,
    isReady: false,
    attempts: 0,
    sent: [],
  };
}

export const connectTimeout = ({ options }: LettuceState) =>
  options.clientOptions.socketOptions.connectTimeout;
