/** What a master knows about the data on its way to a replica. */

/** A token bucket for the stream. */
export interface StreamFlow {
  creditBytes: number;
  creditedUs: number;
  /** Sent since `creditedUs` without a look at the connection, which spares an idle cluster the cost. */
  uncheckedBytes: number;
  /** Sent while the replica took nothing. */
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
