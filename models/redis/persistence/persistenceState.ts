/** What a server knows about saving and loading its data. */

import type { Request, Snapshot, StreamCommand } from '../../commands.ts';
import type { ConnectionId } from '../../process.ts';
import type { RdbTransfer } from '../flowState.ts';

/** The one child process (R-FULL-3). */
export interface Child {
  kind: 'rdb-disk' | 'rdb-socket' | 'aof';
  /** True when replicas wait for it. */
  forSync: boolean;
  snapshot: Snapshot;
  repl: { replId: string; offset: number } | null;
  /** When it exits; it is reaped at a tick. For a socket child that still sends, the next step of its transfer. */
  doneUs: number;
  /** True once SIGUSR1 has ended the child. That is no failure, but its result is discarded. */
  killed: boolean;
  /** True once a socket child has sent its last bytes. */
  sent: boolean;
  transfer?: RdbTransfer;
  dirtyAtFork: number;
  /** Commands in the AOF when the rewrite began. */
  aofCommandsAtFork: number;
}

/** A save in the main process, which does nothing else meanwhile (R-CLK-6). */
export interface ForegroundSave {
  endUs: number;
  /** The client that sent SAVE. Null for the final save of a shutdown. */
  readonly client: ConnectionId | null;
}

export interface LoadTiming {
  readonly lastingUs: number;
  /** Duration of the RDB part; what follows are the commands of an AOF. */
  readonly rdbUs: number;
  /** Time between two callbacks in the RDB part; Infinity: there is none. */
  readonly rdbCallbackUs: number;
  /**
   * The time between two callbacks in the commands of an AOF, the first at their start. Infinity if there is
   * none.
   */
  readonly tailCallbackUs: number;
}

/** A load in progress: no cron runs, input waits for progress callbacks (R-CLK-5). */
export interface Load {
  kind: 'boot' | 'sync';
  startedUs: number;
  /** Infinity while a load from the socket waits for the end of the RDB. */
  endUs: number;
  timing: LoadTiming;
  /** Clients' input since the last callback. */
  input: { connection: ConnectionId; message: Request }[];
  /** Second of the last newline to the master (R-ACK-4). */
  newlineSec: number;
  /** With `swapdb`, the old data stays until the load has succeeded, and may be read meanwhile (R-FULL-14). */
  oldData?: 'kept' | 'served';
  snapshot: Snapshot;
}

export interface Persistence {
  /** Changes since the last save. */
  dirty: number;
  /** The value of `dirty` at which a save point may become due, so that the wake-up must be rescheduled. */
  dirtyMark: number;
  lastSaveSec: number;
  lastSaveTrySec: number;
  lastSaveOk: boolean;
  aof: 'off' | 'on' | 'wait-rewrite';
  aofWriteOk: boolean;
  /** Commands that the disk refused, to be written when it recovers. */
  aofUnwritten: StreamCommand[];
  /**
   * The commands since the fork of the AOF's first rewrite, in a file that the manifest does not list yet
   * (R-AOF-6).
   */
  aofPending: StreamCommand[];
  aofPendingWallUs: number[];
  /** Bytes at which an automatic rewrite may start; Infinity: never (R-AOF-9). */
  aofRewriteAtBytes: number;
  rewriteScheduled: boolean;
  rewriteFailures: number;
  /** The copy-on-write size that the last child of each kind has logged. 0 if logs are off. */
  rdbCopiedBytes: number;
  aofCopiedBytes: number;
  /** No rewrite before this time, after repeated failures. */
  rewriteNotBeforeUs: number;
}
