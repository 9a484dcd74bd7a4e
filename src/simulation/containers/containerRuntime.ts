/**
 * What the kubelet and timeline actions can do with containers. Containers and volumes are named as in
 * `ContainerSetup`.
 */
import type { World } from '../../engine/world.ts';

/** The runtime's name among the world's controllers. */
export const RUNTIME = 'runtime';
/** The controller that receives each `ContainerNotice` as a timer, if the world has it. */
export const KUBELET = 'kubelet';

/** The name of the process that sends the queries of a container's scripts, and logs their output. */
export const agentNameOf = (container: string) => `scripts@${container}`;

const ASSUMED = '); it is assumed to ';

/** The entry of a run result's `unmodelled` for a script that needs something that is not simulated. */
export function scriptAssumption(script: string, reason: string, assumption: string): string {
  return `${script} is not simulated (${reason}${ASSUMED}${assumption}`;
}

export const isScriptAssumption = (text: string) => text.includes(ASSUMED);

export type ContainerNotice =
  /** The container's main command has ended, for any reason. Sent once for each start. */
  | { readonly kind: 'container-exited'; readonly container: string; readonly status: number }
  /** The result of `exec` or `probeTcp`. Sent once for each call. */
  | {
      readonly kind: 'exec-ended';
      readonly container: string;
      readonly id: number;
      /** 0 is success. 137 if the container ended first or was not running. */
      readonly status: number;
      readonly isTimedOut: boolean;
      readonly output: string;
    };

export interface ContainerRuntime {
  /**
   * Counts a container as running since the first start, with its nodes already started. A sidecar's script
   * begins within its first seconds.
   */
  adopt(container: string): void;
  /** Runs the main command of a container that is not running, and powers its machine on if needed. */
  start(container: string): void;
  isRunning(container: string): boolean;
  /** Runs a command in a container. Returns the id of its `exec-ended` notice. */
  exec(container: string, words: readonly string[], timeoutUs: number | null): number;
  /** Connects to a port at the address of the container's machine. Returns the id of its `exec-ended` notice. */
  probeTcp(container: string, port: number, timeoutUs: number): number;
  /** Sends SIGTERM to PID 1. */
  terminate(container: string): void;
  /** Sends SIGKILL to all of the container's processes. */
  kill(container: string): void;
  /** Empties a volume, including the data files of servers. */
  clearVolume(volume: string): void;
  /** Discards a container's writable layer, as removing it and creating it again does. */
  clearLayer(container: string): void;
  /** Absolute path → text, for the files in a container's volumes and writable layer. */
  filesOf(container: string): ReadonlyMap<string, string>;
  /** When a container started last, and the indexes in `World.logs` at which that start and the one before begin. */
  startsOf(container: string): {
    readonly startedUs: number;
    readonly logStart: number;
    readonly previousLogStart: number | null;
  };
  /** Starts a Compose container as `docker start` does, or restarts it if it has outlived its node. */
  startNode(container: string): void;
  /** Sends SIGTERM, and SIGKILL after the grace period. */
  stop(container: string, graceUs: number): void;
  /** What was assumed for scripts that could not be simulated. */
  assumptions(): readonly string[];
  /** Id → node, for the ids that Sentinels had before a restart. */
  formerSentinelIds(): ReadonlyMap<string, string>;
}

/** Only a world whose deployment has a `containerSetup` has a runtime. */
export function runtimeOf(world: World): ContainerRuntime {
  return world.controller<ContainerRuntime>(RUNTIME);
}
