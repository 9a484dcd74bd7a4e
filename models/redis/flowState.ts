/** What a master knows about the data on its way to a replica. */

/** A token bucket for the stream. */
export interface StreamFlow {
  creditBytes: number;
  creditedUs: number;
  /** Bytes sent since `creditedUs` without a check of the connection, which saves time in an idle cluster. */
  uncheckedBytes: number;
  /** Bytes sent while the replica read nothing. They wait in the socket buffers. */
  socketBytes: number;
  /** Sent since the last step of an RDB transfer on the same link. */
  competingBytes: number;
}

export interface RdbTransfer {
  leftBytes: number;
  /** How fast the master produces the RDB. */
  readonly sourceBytesPerSecond: number;
  /** The start and the speed of the current step. */
  steppedUs: number;
  bytesPerSecond: number;
  /** Sent, but not read by the slowest replica. */
  socketBytes: number;
  /** When bytes last left. */
  progressUs: number;
}
