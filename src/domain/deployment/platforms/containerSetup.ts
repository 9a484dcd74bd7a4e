/**
 * The containers whose commands run during a simulation: those of pods, and Compose containers with a start
 * script. Everything is JSON, so that it can be stored in a scenario and passed to workers and the lab.
 */
import type { Position } from '../../../util/parsing/diagnostic.ts';

/** Stands for the pod's current IP address in commands and variables (`status.podIP`). */
export const POD_ADDRESS = '<pod-address>';

export interface StoredFile {
  readonly text: string;
  readonly executable: boolean;
  /** The target, if this is a symbolic link. */
  readonly linkTo?: string | undefined;
}

/** Path → file. */
export type StoredFiles = Readonly<Record<string, StoredFile>>;

export interface Volume {
  /** Unique in the deployment, such as `redis-0/data`. */
  readonly name: string;
  /** `config` is a ConfigMap, Secret or downward API volume; `persistent` a claim, or a Docker volume. */
  readonly kind: 'emptyDir' | 'persistent' | 'config';
  /** A tmpfs, which a restart of its container empties under Docker, and a restart of its host in a pod. */
  readonly isInMemory?: true;
  /** The files after the first start, by relative path. Data files belong to the server model instead. */
  readonly files: StoredFiles;
  /** The folders that the first start created, by relative path. They may be empty. */
  readonly folders?: readonly string[];
  readonly at: Position;
}

export interface VolumeMount {
  readonly volume: string;
  readonly target: string;
  /** The mounted file or folder within the volume; empty for all of it. */
  readonly subPath: string;
  readonly readOnly: boolean;
  readonly at: Position;
}

/** How a container's first start ran one of its nodes. */
export interface FirstCall {
  readonly node: string;
  readonly words: readonly string[];
  readonly folder: string;
  readonly input: string;
  /** Set if the server became PID 1 and no part of the script went on beside it. */
  readonly isAlone?: true;
  /** The settings that commands changed after the start, as `changedSettings` names them. */
  readonly sent?: readonly string[];
}

export interface ContainerDefinition {
  /** Unique in the deployment: the name of a Compose container, or `pod/container`. */
  readonly name: string;
  /** The simulated machine: the pod, or the container itself. */
  readonly machine: string;
  readonly hostname: string;
  /** The image name; for a build, the base image. */
  readonly image: string;
  /** The files that a build or the kubelet added to the image, by absolute path. */
  readonly files: StoredFiles;
  /** The folders that it added. */
  readonly folders?: readonly string[];
  /** The text of the build's RUN steps, in which installed packages are looked up. */
  readonly installed: string;
  /** The entry point and its arguments, with `$(NAME)` expanded. */
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly workingFolder: string;
  readonly isRoot: boolean;
  readonly mounts: readonly VolumeMount[];
  /** The servers, Sentinels and proxies that the command starts. */
  readonly nodes: readonly string[];
  /** The hostnames that resolve in the container but belong to no simulated machine. */
  readonly otherHosts?: readonly string[];
  /** Set for a Compose container with a restart policy. */
  readonly isRestarted?: true;
  /**
   * Set if the timeline starts its nodes one by one, without the command. Only `rehearse` and `shell` define such
   * containers, for their files and `exec`.
   */
  readonly startsNodesDirectly?: true;
  /** What the first start left: the files and folders outside volumes, by absolute path, and the call of each node. */
  readonly firstStart?: {
    readonly written: StoredFiles;
    readonly folders?: readonly string[];
    /** With Compose, the files that it created in mounts, beside those of the user and of jobs. */
    readonly created?: readonly string[];
    readonly calls: readonly FirstCall[];
  };
  readonly at: Position;
}

export interface ContainerSetup {
  /** Set if all its texts are those of a built-in example, so that they may be stored. */
  readonly isShipped?: true;
  readonly containers: readonly ContainerDefinition[];
  readonly volumes: readonly Volume[];
}
