/** A server's position in the replication stream, with its backlog and the buffers of its replicas. */
import type { RedisState } from '../../../models/redis/index.ts';
import { outputBufferBytes } from '../../../models/redis/replication/streamFlow.ts';
import type { ReplicaPhase } from '../../../models/redis/state.ts';
import { presentNodeAt } from '../../simulation/run/addressResolution.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';

export interface ReplicationSnapshot
  extends Pick<RedisState, 'replId' | 'replId2' | 'secondOffset' | 'offset'> {
  readonly backlog: { readonly firstOffset: number; readonly histlen: number } | null;
  /** The hard `client-output-buffer-limit` of replicas. 0 means none. */
  readonly bufferLimitBytes: number;
  readonly replicas: readonly {
    readonly name: string;
    readonly phase: ReplicaPhase;
    readonly ackOffset: number;
    readonly bufferBytes: number;
  }[];
}

export function replicationSnapshot(cluster: Cluster, name: string, state: RedisState): ReplicationSnapshot {
  const { replId, replId2, secondOffset, offset, backlog, config } = state;
  return {
    replId,
    replId2,
    secondOffset,
    offset,
    backlog: backlog && { firstOffset: backlog.firstOffset, histlen: backlog.histlen },
    bufferLimitBytes: config.outputBufferLimits.replica.hardBytes,
    replicas: state.replicas.map((replica) => ({
      name: presentNodeAt(cluster, { host: replica.ip, port: replica.port }, name) ?? replica.ip,
      phase: replica.phase,
      ackOffset: replica.ackOffset,
      bufferBytes: outputBufferBytes(replica),
    })),
  };
}
