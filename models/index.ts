/** The protocol, as pure state machines: Redis, Sentinel, clients and the network between them. */
export { clientBehaviour } from './client/client.ts';
export type { ClientSpec, ClientState } from './client/state.ts';
export {
  type Collection,
  errorReply,
  HELLO_CHANNEL,
  type Hello,
  helloText,
  INFO,
  type Message,
  type NodeInfo,
  OK,
  type Payload,
  PING,
  PONG,
  type Protocol,
  type Push,
  QUEUED,
  type ReplicaInfo,
  type ReplicaSideInfo,
  type Replication,
  type Reply,
  type Request,
  type Snapshot,
  type StreamCommand,
  type StreamItem,
  type Value,
} from './commands.ts';
export { EVENTS, type EventDefinition, type EventLevel, type EventName } from './events.ts';
export { DEFAULT_MACHINE, type Machine } from './machine.ts';
export { parseRequest } from './parseRequest.ts';
export type { Behaviour, CloseReason, ConnectFailure, ConnectionId, Host, Signal } from './process.ts';
export { createStream, drawBelow, drawFrom, drawHexId, type RandomStream, type Range } from './random.ts';
export { defaultRedisConfig, type RedisConfig } from './redis/config/config.ts';
export { type RedisDisk, type RedisSpec, type RedisState, redisBehaviour, redisView } from './redis/index.ts';
export { defaultSentinelConfig, type MonitoredMaster, type SentinelConfig } from './sentinel/config.ts';
export {
  type SentinelDisk,
  type SentinelSpec,
  type SentinelState,
  sentinelBehaviour,
  sentinelViews,
} from './sentinel/index.ts';
