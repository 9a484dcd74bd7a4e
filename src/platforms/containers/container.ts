/** Types for emulating a container's startup: the container, its command, and the result. */

import type { AnyConfig } from '../../domain/deployment/config/configChanges.ts';
import type { VolumeMount } from '../../domain/deployment/platforms/containerSetup.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { shownProgram } from '../../domain/shown/shownPrograms.ts';
import type { ContainerFiles, FileLayer } from './containerFiles.ts';
import type { BuildStep } from './images/image.ts';
import type { PodAddressing } from './podNetwork.ts';

/** A program invocation: the program's name and arguments, and the process state that it inherits. */
export interface Invocation {
  readonly words: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly folder: string;
  readonly isRoot: boolean;
  /** Set if the entry point has switched to the image's user: the folder that it gave to that user, or null. */
  readonly owned?: string | null;
  /** Set if the official entry point has taken the program for the server. */
  readonly isFromEntryPoint?: true;
  /** The user to whom a wrapper such as `gosu` has switched. */
  readonly user?: string;
  /** The program's standard input. */
  readonly input: string;
}

/** A `depends_on` condition: the state that a service must reach before a dependent container starts. */
export type ServiceDependency = {
  readonly service: string;
  readonly until: 'started' | 'healthy' | 'completed';
};

/**
 * A container's identity, addresses and dependencies in its project, which start scripts need to reach other
 * containers.
 */
export interface ContainerPlacement {
  /** The display name, such as `sentinel-2`. */
  readonly name: string;
  readonly service: string;
  /** Containers on the same machine reach each other at 127.0.0.1. */
  readonly machine: string;
  readonly addresses: readonly string[];
  /** `extra_hosts`: maps a hostname to an address. */
  readonly extraHosts: ReadonlyMap<string, string>;
  /** Maps a published host port to the container's port. */
  readonly published: ReadonlyMap<number, number>;
  /** The server in the image. Null if the image has no known Redis-compatible server. */
  readonly version: ServerVersion | null;
  readonly needs: readonly ServiceDependency[];
  /** Whether Docker restarts the container when it exits. */
  readonly isRestarted: boolean;
}

/** What the first start needs to know of a container in a Kubernetes pod. */
export interface PodPlacement {
  readonly isInit: boolean;
  readonly hasReadinessProbe: boolean;
  readonly namespace: string;
  readonly network: PodAddressing;
  /** The entries of the pod's /etc/hosts. */
  readonly ownHosts: ReadonlyMap<string, readonly string[]>;
  /** The same map as `Container.hosts`. It changes as pods become ready. */
  readonly hosts: Map<string, readonly string[]>;
  /** The mounts of volumes that containers can write to. */
  readonly mounts: readonly VolumeMount[];
}

export interface Container {
  readonly placement: ContainerPlacement;
  readonly pod?: PodPlacement;
  /** The container's hostname; Docker's short container id if none is configured. */
  readonly hostname: string;
  readonly address: string;
  /**
   * The name that a reverse DNS lookup of the container's address returns, such as `project-redis-1.default`.
   */
  readonly fullName: string;
  /** Maps every hostname of the other containers on this container's networks to their addresses. */
  readonly hosts: ReadonlyMap<string, readonly string[]>;
  /** Whether the image is Alpine, where `sh` is BusyBox ash; in Debian it is dash. */
  readonly isAlpine: boolean;
  /** The text of all RUN steps of the image, which is searched for installed packages. */
  readonly installed: string;
  readonly files: ContainerFiles;
  /** The image's build steps that are still to run, starting with the first one that needs a shell. */
  readonly build: readonly BuildStep[];
  readonly call: Invocation;
  /**
   * Variables to test for an effect by starting the container again (`startupTrials.ts`). If omitted, the
   * container starts only once.
   */
  readonly trialVariables?: readonly string[];
}

/** A Redis server or Sentinel that a container starts. */
export interface StartedServer extends Pick<Invocation, 'owned' | 'isFromEntryPoint'> {
  /** The command line: the program name as invoked, then the arguments. */
  readonly words: readonly string[];
  readonly folder: string;
  readonly input: string;
  readonly isRoot: boolean;
  /** A snapshot of the container's files when the server started. */
  readonly files: ContainerFiles;
  /** Set if it became PID 1 and no part of the script went on beside it. */
  readonly isAlone?: true;
  /** Set if scripts changed its configuration with commands. */
  readonly sent?: SentSettings;
}

export interface SentSettings {
  readonly before: AnyConfig;
  readonly after: AnyConfig;
  /** True if only its own container sent them, which does so again at each start. */
  readonly isOwn: boolean;
  /** True if the server then rewrote its file. */
  readonly isSaved: boolean;
}

/** The result of starting a container. */
export interface StartResult {
  /** The servers that started, in start order. */
  readonly servers: readonly StartedServer[];
  /** True if its script changed the configuration of a server. */
  readonly configures?: true;
  /** The distinct redis-cli invocations of the start script. */
  readonly queries?: readonly string[];
  /**
   * True if the start script asks other containers for the current master at every start and uses the answer.
   */
  readonly findsMaster?: boolean;
  /** Why no server started; null if one did. */
  readonly failure: StartFailure | null;
  /** Set if the container was started again to test its restart and its variables (see `trialVariables`). */
  readonly trialResults?: TrialResults;
  /** What its script went on without, such as `it calls curl, which is not simulated`. */
  readonly skipped?: readonly SkippedCall[];
  /** For a container of a pod: the writable volumes after all pods have started. */
  readonly volumes?: ReadonlyMap<string, FileLayer>;
}

/**
 * What further starts of a container showed: whether config rewrites survive a restart, and which variables
 * are unused.
 */
export interface TrialResults {
  /** For each server, whether its rewritten configuration file takes effect after a restart. */
  readonly keepsFile: readonly boolean[];
  /** For each server, whether the `loadmodule` lines of a rewrite are still in its file then. */
  readonly keepsModules: readonly boolean[];
  /** Environment variables that have no effect. */
  readonly unusedVariables: readonly string[];
}

/** The server that a start script was last waiting for. */
export interface AwaitedServer {
  readonly host: string;
  readonly port: number;
  /** The name of the container at that address. Null if there is none. */
  readonly container: string | null;
  readonly why: /** No container has that hostname. */
    | 'unknown'
    /** The container runs, but nothing listens on that port. */
    | 'no-server'
    /** The address is that of a Kubernetes Service without a ready pod on that port. */
    | 'no-endpoint'
    /** The container has exited, or its server does not start. */
    | 'ended'
    /** The container has not started yet, because it depends on other services. */
    | 'not-started'
    /** The container's own start script is waiting for another server. */
    | 'waits'
    /** The server replies, but the script is waiting for a different reply. */
    | 'answers';
  /**
   * Detail for `why`: the server's reply, the open ports, the host that the container waits for, or the
   * service that it depends on.
   */
  readonly detail: string;
}

export type StartFailure =
  /** The container runs a program that is unrelated to Redis. */
  | { readonly why: 'other-program'; readonly program: string }
  /** The server daemonizes, so the container's first process exits and the container stops. */
  | { readonly why: 'daemon'; readonly program: string }
  /** The container exits with this status and message. */
  | {
      readonly why: 'ended';
      readonly status: number;
      readonly message: string;
      readonly awaited?: AwaitedServer;
      /** The last program that the script called, if the emulation does not know it. */
      readonly unknown?: string;
    }
  /** The startup loops or exceeds the time limit. `message` is the script's last output, if any. */
  | { readonly why: 'endless'; readonly message?: string; readonly awaited?: AwaitedServer };

/** Describes the server that an invocation starts, with a snapshot of the current files. */
export function startedServerOf(
  { words, folder, input, isRoot, owned, isFromEntryPoint }: Invocation,
  files: ContainerFiles,
): StartedServer {
  const snapshot = { ...files, written: new Map(files.written), read: new Set(files.read) };
  return {
    words,
    folder,
    input,
    isRoot,
    ...(owned === undefined ? {} : { owned }),
    ...(isFromEntryPoint && { isFromEntryPoint }),
    files: snapshot,
  };
}

/** Starts the output of an image's set-up that fails for a limit of the simulation. */
export const IMAGE_LIMIT = 'the simulated image cannot';

export function failedStart(failure: StartFailure): StartResult {
  return { servers: [], failure };
}

export interface SkippedCall {
  readonly reason: string;
  /** The program, or the option of a program, that the simulated shell lacks. */
  readonly program?: string;
  readonly option?: string | undefined;
  /** Set if a server's arguments or configuration cannot be known without it. */
  readonly isNeeded?: true;
  /** Set if the image has the program, so that it was assumed to succeed. */
  readonly isInstalled?: true;
  /** Set for a query: `minor` if the configuration cannot depend on it. */
  readonly query?: 'minor' | 'major';
}

/** What names a call in its id. An unknown word may be a password, unless the image has a program of that name. */
export function subjectOfCall({ program, option, isInstalled }: Partial<SkippedCall>): string | undefined {
  if (program === undefined) return option;
  return isInstalled ? program : shownProgram(program, 'unknown program');
}
