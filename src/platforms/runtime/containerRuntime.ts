/**
 * What Docker, the kubelet and timeline actions can do with containers. Containers and volumes are named as in
 * `ContainerSetup`.
 */

import type { ContainerDefinition, VolumeMount } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Replacement } from '../../domain/scenario/nextVersion.ts';
import type { World } from '../../engine/world.ts';
import type { ContainerFiles } from '../containers/containerFiles.ts';
import type {
  CommandOutput,
  ExecAttachment,
  ScriptAnswer,
  ScriptRequest,
} from '../containers/scriptSteps.ts';

/** The runtime's name among the world's controllers. */
export const RUNTIME = 'runtime';
/** The controllers that receive each `ContainerNotice` as a timer. A world has one of them. */
export const KUBELET = 'kubelet';
export const DOCKER = 'docker';

/** The name of the process that sends the queries of a container's scripts, and logs their output. */
export const agentNameOf = (container: string) => `scripts@${container}`;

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

/** Tells Docker of a start, which a timeline can cause without it. */
export interface StartNotice {
  readonly kind: 'container-started';
  readonly container: string;
}

/**
 * The name of a container of the deployment, or the definition of one that has no machine in the world, such as
 * an application's. That one has files and commands, but no network.
 */
export type AnyContainer = string | ContainerDefinition;

/** A command that a user runs in a container. */
export interface UserCommand extends ExecAttachment {
  readonly words: readonly string[];
  /** What differs from the container's main command. */
  readonly changes: Partial<Pick<ContainerDefinition, 'environment' | 'workingFolder' | 'isRoot'>>;
}

/** A command that is not run to its end has the output so far. */
export interface UserCommandEnd extends CommandOutput {
  readonly unsimulated?: string;
}

export interface AttachedCommand {
  /** What it waits for. Null before its first step and after its end. */
  readonly request: ScriptRequest | null;
  /** Null while it runs. */
  readonly end: UserCommandEnd | null;
  /** Answers a `delegate` or `skip` request. */
  answer(answer: ScriptAnswer): void;
  interrupt(status: number): void;
}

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
  /** Ends a command of `exec` without a notice. */
  cancel(id: number): void;
  /** Starts a command that a user waits for. It advances with the world. */
  attach(container: AnyContainer, command: UserCommand): AttachedCommand;
  /** Connects to a port at the address of the container's machine. Returns the id of its `exec-ended` notice. */
  probeTcp(container: string, port: number, timeoutUs: number): number;
  /** Sends SIGTERM to PID 1. */
  terminate(container: string): void;
  /** Sends SIGKILL to all of the container's processes. */
  kill(container: string): void;
  /** Empties a volume, including the data files of servers. */
  clearVolume(volume: string): void;
  clearMemoryVolumes(container: string): void;
  /** Discards a container's writable layer, as removing it and creating it again does. */
  clearLayer(container: string, keptFolders?: readonly string[]): void;
  /** The files that a process in the container sees. They can be read and written as long as the world lasts. */
  filesOf(container: AnyContainer): ContainerFiles;
  /** Makes these files part of the world. The caller then keeps the servers' data files in the containers. */
  useHostFiles(files: ContainerFiles): void;
  /** Keeps a mount's files at a path of the host from now on, where other containers and the user see them. */
  mountFromHost(mount: VolumeMount, path: string): void;
  /** Whether a container wrote what is now at this path of the host. */
  isWrittenByContainer(path: string): boolean;
  /** Brings the configuration files up to date with the nodes' rewrites, for readers on the host. */
  syncFiles(): void;
  /** Makes the edits of ACL files visible to ACL LOAD. */
  readAclFiles(): void;
  /** Undoes the rewrites of a container's configuration files. */
  revertConfig(container: string): void;
  /** Gives containers that do not run, such as those of one pod, their next version. */
  replace(containers: readonly string[], replacement: Replacement): void;
  /** When a container started last, and the indexes in `World.logs` at which that start and the one before begin. */
  startsOf(container: string): {
    readonly startedUs: number;
    readonly logStart: number;
    readonly previousLogStart: number | null;
    /** Whether that start got as far as a node, and whether the container was told to stop since. */
    readonly hasServed: boolean;
    readonly isStopping: boolean;
  };
  /**
   * Called as a node is about to start without its container's command. Returns false if that is still to do;
   * a node whose configuration file was changed is started here, or refuses to start.
   */
  startDirectly(node: string): boolean;
  /** Starts a Compose container as `docker start` does, or restarts it if it has outlived its node. */
  startNode(container: string): void;
  /** Sends SIGTERM, and SIGKILL after the grace period. */
  stop(container: string, graceUs: number): void;
  /** What was assumed for scripts that could not be simulated. */
  assumptions(): readonly string[];
  /** Id → node, for the ids that Sentinels had before a restart. */
  formerSentinelIds(): ReadonlyMap<string, string>;
}

/** Only a world with a `containerSetup` has a runtime. */
export function runtimeOf(world: World): ContainerRuntime {
  return world.controller<ContainerRuntime>(RUNTIME);
}
