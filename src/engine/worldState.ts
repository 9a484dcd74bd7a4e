/** The state of a world at one instant, as plain data. A deep copy of the state is a snapshot. */

import { isNumeric, LOOPBACK } from '../../models/network/address.ts';
import { createNetwork, type Network } from '../../models/network/conditions.ts';
import type { Connection, End } from '../../models/network/connection.ts';
import { objectList } from '../../models/objectList.ts';
import type { CloseReason, ConnectFailure, ConnectionId, Signal } from '../../models/process.ts';
import { below, bitsOf } from '../../models/random.ts';
import type { TlsSettings } from '../../models/tls.ts';
import { createQueue, type EventQueue } from './eventQueue.ts';
import { mapPacked } from './mapPacked.ts';
import { createPodNetworkState, type PodNetworkState } from './pods/podNetworkPlan.ts';
import type { Program, WorldPlan } from './worldPlan.ts';

/**
 * `booting`: started but not yet listening. `stopped`: paused by SIGSTOP; the kernel still accepts data and
 * connections.
 */
export type ProcessStatus = 'down' | 'booting' | 'running' | 'stopped';

export interface Process {
  readonly name: string;
  readonly machine: number;
  /** The listening port, or 0 if the process does not listen. */
  readonly port: number;
  readonly tls?: TlsSettings | undefined;
  status: ProcessStatus;
  /** Set once a rollout has replaced the process, which then starts from `nextSpec`. */
  isReplaced?: true;
  /** The members of its spec that an action has replaced. */
  specChanges?: object;
  /** Set while its node is no part of the cluster: before it is added, or after it is removed. */
  isAbsent?: boolean;
  /** Set while its config file has this error, with which each start ends. */
  configError?: string | undefined;
  /** The number of starts so far. A pending event of an older incarnation is stale. */
  incarnation: number;
  /** The time of the last start. */
  startedUs?: number;
  /** The model's in-memory state. Null while the process is down or booting. */
  state: unknown;
  /** The model's files, which survive restarts. */
  disk: unknown;
  /** The process's connection ends by id, starting at 1. An entry is null once both ends are closed. */
  readonly ends: (End | null)[];
  /** Stimuli that wait while the process is stopped or busy. */
  readonly inbox: Stimulus[];
  /** The number of stimuli in `inbox` that the current turn of the event loop still has to handle. */
  turn: number;
  /** True if the process ran its timers last and will poll its input next. */
  hasRunTimers: boolean;
  /**
   * Output that the model has produced but its event loop has not yet written to the socket, in order. Only
   * used for models that set `writesWhenPolled` (see `deferredSocketWrites.ts`).
   */
  readonly unwritten: PendingWrite[];
  /** When input last woke the idle process. */
  wokenUs: number;
  /** The time until which the process is blocked. */
  busyUntilUs: number;
  /** When the process last ran. Only meaningful while it is stopped or down. */
  stoppedAtUs: number;
  /** True if SIGSTOP arrived while the process was still booting. */
  stopAtBoot: boolean;
  wakeAtUs: number;
  /** The time of the process's earliest wake-up in the event queue. */
  wakeQueuedUs: number;
}

export function specOf({ spec, nextSpec }: Program, { isReplaced, specChanges }: Process): unknown {
  const version = (isReplaced && nextSpec) || spec;
  return specChanges === undefined ? version : { ...(version as object), ...specChanges };
}

export interface PendingWrite {
  readonly end: End;
  readonly messages: unknown[];
}

export type Stimulus =
  | { readonly kind: 'accepted'; readonly connection: ConnectionId }
  | { readonly kind: 'connected'; readonly connection: ConnectionId }
  | { readonly kind: 'failed'; readonly connection: ConnectionId; readonly reason: ConnectFailure }
  | { readonly kind: 'closed'; readonly connection: ConnectionId; readonly reason: CloseReason }
  | { readonly kind: 'messages'; readonly connection: ConnectionId; readonly messages: unknown[] }
  | { readonly kind: 'stall-ended' }
  | { readonly kind: 'signal'; readonly signal: Signal };

export interface MachineState {
  readonly name: string;
  /** Changes when a pod is replaced or a container starts. */
  address: string;
  /** Wall clock minus monotonic clock, in microseconds. */
  clockOffsetUs: number;
  diskWritable: boolean;
}

/** What `docker network connect` gave a container. Without `address`, it gets a dynamic one. */
export interface Attachment {
  readonly names: readonly string[];
  readonly address?: string | undefined;
}

interface ContainerNetworkState extends Pick<PodNetworkState, 'owners' | 'released'> {
  /** Machine → its attachment, if that is not the deployment's. Null if it is detached. */
  readonly attachments: Map<number, Attachment | null>;
  /**
   * Machine → the address that replaces its first one in the pool, after a container that is not simulated
   * took that.
   */
  readonly substitutes: Map<number, string>;
  /** All assignments in order of time. Empty until an address changes. */
  readonly leases: { readonly address: string; readonly machine: number; readonly fromUs: number }[];
}

export interface WorldState {
  nowUs: number;
  readonly seed: number;
  readonly queue: EventQueue;
  readonly machines: MachineState[];
  readonly processes: Process[];
  /** All connections by id. An entry is null once both ends are closed. */
  readonly connections: (Connection | null)[];
  readonly network: Network;
  /** Hostname or IP address → IP address. */
  readonly names: Map<string, string>;
  /** Hostnames that do not resolve → the time that a lookup takes to fail, in microseconds. */
  readonly lostNames: Map<string, number>;
  readonly podNetwork: PodNetworkState | null;
  readonly containerNetwork?: ContainerNetworkState | undefined;
  /** Controller name → its state. */
  readonly controllers: Map<string, unknown>;
}

/**
 * The initial wall-clock time. A random fraction of a second is added, so that whole seconds start at an
 * arbitrary phase.
 */
const WALL_CLOCK_START_US = 1_000_000_000;

/** Creates the initial state, in which all processes are down. */
export function createWorldState(plan: WorldPlan): WorldState {
  const clockOffsetUs = WALL_CLOCK_START_US + below(bitsOf(plan.seed, 'wall-clock'), 1_000_000);
  const names = new Map([['localhost', LOOPBACK]]);
  for (const [alias, address] of plan.aliases) if (!isNumeric(alias)) names.set(alias, address);
  for (const { name, address } of plan.machines) {
    names.set(name, address);
    names.set(address, address);
  }
  return {
    nowUs: 0,
    seed: plan.seed,
    queue: createQueue(),
    machines: mapPacked(plan.machines, ({ name, address }) => ({
      name,
      address,
      clockOffsetUs,
      diskWritable: true,
    })),
    processes: mapPacked(plan.programs, (program) => ({
      name: program.name,
      machine: program.machine,
      port: program.port,
      tls: program.tls,
      status: 'down',
      incarnation: 0,
      startedUs: 0,
      state: null,
      disk: program.behaviour.format(program.spec),
      ends: [null],
      inbox: objectList(),
      hasRunTimers: false,
      unwritten: [],
      turn: 0,
      wokenUs: -1,
      busyUntilUs: 0,
      stoppedAtUs: 0,
      stopAtBoot: false,
      wakeAtUs: Number.POSITIVE_INFINITY,
      wakeQueuedUs: Number.POSITIVE_INFINITY,
    })),
    connections: objectList(),
    network: createNetwork(
      mapPacked(plan.machines, ({ name }) => name),
      plan.network,
      plan.seed,
    ),
    names,
    lostNames: new Map(),
    podNetwork: plan.podNetwork === undefined ? null : createPodNetworkState(plan.machines),
    containerNetwork:
      plan.containers && plan.podNetwork === undefined
        ? {
            owners: new Map(plan.machines.map(({ address }, machine) => [address, machine])),
            released: new Set(),
            attachments: new Map(),
            substitutes: new Map(),
            leases: [],
          }
        : undefined,
    controllers: new Map(),
  };
}
