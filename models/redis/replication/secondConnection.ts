/**
 * A full resync over two connections: the RDB on one, and the stream on the other from the fork on (R-DUAL-1 to
 * R-DUAL-6). One simulated connection stands for both, because either side closes both when one fails (R-DUAL-5).
 */

import type { Request } from '../../commands.ts';
import { SOCKET_BUFFER_BYTES } from '../../network/throughput.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import type { RedisConfig } from '../config/config.ts';

/**
 * The capability that Redis or Valkey announces for a second connection. Neither product supports the
 * other's.
 */
export type SecondConnection = 'rdb-channel-repl' | 'dual-channel';

/** What a replica has offered, as its master remembers it. */
export interface SecondConnectionOffer {
  readonly kind: SecondConnection;
  /** How much of the stream can leave the master before the replica has loaded the RDB. */
  readonly roomBytes: number;
}

interface ConfiguredServer {
  readonly traits: ServerTraits;
  readonly config: RedisConfig;
}

type Capabilities = Extract<Request, { option: 'capa' }>;

const BASIC_CAPABILITIES: Capabilities = {
  kind: 'REPLCONF',
  option: 'capa',
  capabilities: ['eof', 'psync2'],
};

/** The kind of second connection that a server supports and has enabled, or null (R-DUAL-1). */
function enabledKind({ traits, config }: ConfiguredServer): SecondConnection | null {
  if (traits.rdbChannel && config.replRdbChannel) return 'rdb-channel-repl';
  return traits.dualChannel && config.dualChannelReplicationEnabled ? 'dual-channel' : null;
}

/** R-DUAL-1: null unless both sides have the same kind enabled, and the master syncs without disk. */
export function secondConnectionOf(
  replica: ConfiguredServer,
  master: ConfiguredServer,
): SecondConnection | null {
  return acceptedOffer(master, capabilitiesOf(replica))?.kind ?? null;
}

/**
 * How much of the stream a replica buffers during its resync, by its own configuration. A setting of 0 is no
 * limit (R-DUAL-3).
 */
function streamBufferBytes(config: RedisConfig): number {
  const limitBytes = config.replicaFullSyncBufferLimitBytes || config.outputBufferLimits.replica.hardBytes;
  return limitBytes || Number.POSITIVE_INFINITY;
}

/** The replica's REPLCONF capa. */
export function capabilitiesOf(replica: ConfiguredServer): Capabilities {
  const kind = enabledKind(replica);
  if (kind === null) return BASIC_CAPABILITIES;
  return {
    streamBufferBytes: streamBufferBytes(replica.config),
    ...BASIC_CAPABILITIES,
    capabilities: [...BASIC_CAPABILITIES.capabilities, kind],
  };
}

/** The second connection that the master accepts from a replica's REPLCONF capa, or null (R-DUAL-1). */
export function acceptedOffer(master: ConfiguredServer, request: Capabilities): SecondConnectionOffer | null {
  const kind = enabledKind(master);
  if (kind === null || !master.config.replDisklessSync || !request.capabilities.includes(kind)) return null;
  return { kind, roomBytes: (request.streamBufferBytes ?? 0) + SOCKET_BUFFER_BYTES };
}
