/** The static description of a simulated world: its machines, programs and network. */

import type { Behaviour } from '../../models/process.ts';
import type { Range } from '../../models/random.ts';
import type { TlsSettings } from '../../models/tls.ts';
import type { PodNetworkPlan } from './pods/podNetworkPlan.ts';
import type { Routes } from './routes.ts';

/** The port of a process that does not listen. Every machine refuses a connection to it. */
export const NO_PORT = 0;

/** The definition of a process: its behaviour, its machine and its start-up parameters. */
export interface Program {
  readonly name: string;
  readonly machine: number;
  /** The listening port, or {@link NO_PORT}. */
  readonly port: number;
  readonly tls?: TlsSettings | undefined;
  readonly neverStarts?: true | undefined;
  // biome-ignore lint/suspicious/noExplicitAny: a world holds behaviours of every kind side by side
  readonly behaviour: Behaviour<any, any, any>;
  readonly spec: unknown;
  /** Replaces `spec` once a rollout has set the process's `isReplaced`. */
  readonly nextSpec?: unknown;
  readonly bootUs: Range;
  readonly killTeardownUs: Range;
  /** Set for a process without a port that runs as long as its container, whose hostname then resolves. */
  readonly isContainer?: true;
}

export interface WorldPlan {
  readonly seed: number;
  readonly machines: readonly { readonly name: string; readonly address: string }[];
  /** Additional hostname or address → the address of its machine. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Absent if all machines are on one flat network. */
  readonly routes?: Routes | undefined;
  /** Set if machines are Kubernetes pods. It takes the place of `aliases` and `routes` for names and routing. */
  readonly podNetwork?: PodNetworkPlan | undefined;
  /** True if machines are containers, whose hostnames resolve only while they run. */
  readonly containers: boolean;
  /** An ideal network: a new pod keeps its address, and a hostname resolves while its node is down. */
  readonly ideal?: { readonly addresses?: true; readonly names?: true } | undefined;
  /** Groups of containers, by machine index, that take each other's addresses. The lowest address comes first. */
  readonly addressPools?: readonly (readonly number[])[];
  /** The machines with a configured address, which they lose when they are reconnected without one. */
  readonly fixedAddresses?: readonly number[];
  readonly programs: readonly Program[];
  readonly network: {
    readonly latencyUs: number;
    readonly jitterUs: number;
    readonly bandwidthBytesPerSecond?: number;
    readonly lossPerMillion: number;
  };
}
