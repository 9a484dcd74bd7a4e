/** The state of the container runtime, as plain data inside the world's state. */

import type { AclDisk } from '../../../models/acl/user.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import type { World } from '../../engine/world.ts';
import type { ContainerFiles, FileEntry } from '../containers/containerFiles.ts';
import type { ScriptAnswer, ScriptStep } from '../containers/scriptSteps.ts';
import { RUNTIME, type UserCommand, type UserCommandEnd } from './containerRuntime.ts';

export interface ScriptServer {
  /** Null once it has ended. */
  node: string | null;
  /** The exit status that the script has not been told yet. */
  status: number | null;
}

/** A command that runs in a container. */
export interface ContainerScript {
  readonly id: number;
  readonly container: string;
  readonly words: readonly string[];
  /** The machine's address when the command began. */
  readonly address: string;
  readonly isMain: boolean;
  readonly answers: ScriptAnswer[];
  /** What the script waits for. Null before its first step. */
  step: ScriptStep | null;
  /** SIGTERM has arrived, and the script has not run its trap yet. */
  isTermPending: boolean;
  /** One for each of its `serve` requests. */
  readonly servers: ScriptServer[];
  /** The paths that it has written. */
  readonly written: Set<string>;
  queriesSinceSleep: number;
  /** True for a sidecar that has run since the first start, until a random part of its period has been skipped. */
  needsPhase: boolean;
  /** The child that has outlived the command, which was killed at its time-out. */
  orphan: number | null;
  /** Null unless a user waits for it. */
  attached: Attached | null;
}

export interface Attached {
  readonly command: UserCommand;
  /** Set if the container has no machine in the world. */
  readonly outside: ContainerDefinition | null;
  /** What it has printed so far. */
  output: string;
  end: UserCommandEnd | null;
}

export interface ContainerState {
  isRunning: boolean;
  /** Counts starts, so that timers of an earlier one can be ignored. */
  starts: number;
  /** The id of the main script. Null if the container runs without one: PID 1 is then its node, or is not simulated. */
  main: number | null;
  /** True while the container has run since the first start, and its main script is not known. */
  isAdopted: boolean;
  /** True once a node has been started in it. */
  hasServed: boolean;
  /** True once it was told to stop, so that Docker does not restart it. */
  isStopping: boolean;
  startedUs: number;
  /** The length of `World.logs` at its last start, and at the one before. */
  logStart: number;
  previousLogStart: number | null;
}

/** A path within a volume or a container's writable layer. */
export interface FileLocation {
  readonly store: string;
  /** Relative, and empty for the store's root. */
  readonly path: string;
}

/** Where a node keeps its files. */
export interface NodeFiles {
  /** The path of its configuration file in the container. */
  readonly configPath: string | null;
  readonly rdb: FileLocation | null;
  readonly aof: FileLocation | null;
  /** The saved configuration that the file's text reflects. The model replaces that object at each rewrite. */
  synced: object | null;
  /** The text that the node last wrote or was started with. Null if that is the text of the first start. */
  text: string | null;
  /** The text of its last rewrite since it was handed a configuration. */
  rewritten: string | null;
  /** Its ACL file, with the text and the users that the node's disk reflects. */
  readonly acl?: { readonly path: string; text?: string | null; users?: AclDisk['users'] };
  /** True from a change of the file until the node has accepted it. */
  isUnread?: boolean;
}

/** The files of the Docker host, which hold bind mounts and named volumes in `rehearse` and `shell`. */
export interface HostFiles {
  readonly files: ContainerFiles;
  /** Store → the path within it that is mounted, and the path of that on the host. */
  readonly roots: Map<string, { readonly subPath: string; readonly path: string }>;
  /** What containers wrote last, by path. */
  readonly fromContainers: Map<string, FileEntry>;
}

export interface RuntimeState {
  lastId: number;
  readonly scripts: Map<number, ContainerScript>;
  readonly containers: Map<string, ContainerState>;
  /** The stores that have changed since the first start: name → path → entry. */
  readonly stores: Map<string, Map<string, FileEntry>>;
  host: HostFiles | null;
  readonly nodes: Map<string, NodeFiles>;
  /** Id → node, for the ids that Sentinels had before a restart. */
  readonly formerIds: Map<string, string>;
  readonly assumptions: Set<string>;
}

/** The runtime's timers. `step` is the number of answers that the script had when the timer was set. */
export type RuntimeTimer =
  | {
      readonly kind: 'resume';
      readonly script: number;
      readonly step: number;
      readonly answer: ScriptAnswer | null;
    }
  | {
      readonly kind: 'connect';
      readonly script: number;
      readonly step: number;
      readonly address: string;
      readonly spentUs: number;
    }
  | { readonly kind: 'time-out'; readonly script: number }
  | {
      readonly kind: 'node-ended';
      readonly container: string;
      readonly node: string;
      readonly starts: number;
      readonly status: number;
    }
  | { readonly kind: 'terminate' | 'kill'; readonly container: string; readonly starts: number };

const createState = (): RuntimeState => ({
  lastId: 0,
  scripts: new Map(),
  containers: new Map(),
  stores: new Map(),
  host: null,
  nodes: new Map(),
  formerIds: new Map(),
  assumptions: new Set(),
});

export function runtimeStateOf(world: World): RuntimeState {
  return world.controllerState(RUNTIME, createState);
}

export function containerStateOf(world: World, name: string): ContainerState {
  const { containers } = runtimeStateOf(world);
  let state = containers.get(name);
  if (state === undefined) {
    state = {
      isRunning: false,
      starts: 0,
      main: null,
      isAdopted: false,
      hasServed: false,
      isStopping: false,
      startedUs: 0,
      logStart: 0,
      previousLogStart: null,
    };
    containers.set(name, state);
  }
  return state;
}

export function setRuntimeTimer(world: World, afterUs: number, timer: RuntimeTimer): void {
  world.setTimer(RUNTIME, world.nowUs + afterUs, timer);
}
