/** What a user can ask of Docker and the runtime in a running simulation. Each operation advances its time. */
import { posix } from 'node:path';
import type { RedisDisk, RedisState } from '../../../../models/redis/index.ts';
import type { Deployment, RedisNode } from '../../../domain/deployment/deployment.ts';
import type { ContainerDefinition } from '../../../domain/deployment/platforms/containerSetup.ts';
import type { Action } from '../../../domain/scenario/actionSyntax.ts';
import { KILLED_STATUS } from '../../../engine/controller.ts';
import type { Attachment } from '../../../engine/worldState.ts';
import {
  type ContainerFiles,
  type FileEntry,
  isInside,
} from '../../../platforms/containers/containerFiles.ts';
import { type ApplyAction, Docker } from '../../../platforms/docker/docker.ts';
import {
  type DockerContainer,
  type DockerContainerState,
  dockerStateOf,
} from '../../../platforms/docker/dockerState.ts';
import {
  type AnyContainer,
  type ContainerRuntime,
  DOCKER,
  runtimeOf,
} from '../../../platforms/runtime/containerRuntime.ts';
import { runtimeStateOf } from '../../../platforms/runtime/runtimeState.ts';
import { applyAction } from '../../../simulation/run/applyAction.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import { isScriptedNode } from '../../../simulation/run/scriptedNodes.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';
import { DataFiles } from './dataFiles.ts';
import { DockerStorage, type HostMounts, isVolume, type MountSource, sourceOf } from './dockerStorage.ts';

/** Time step when waiting for a condition. */
const WAIT_STEP_US = 50_000;
/** Duration of a Docker command. */
const COMMAND_DURATION_US = 100_000;
const STOP_TIMEOUT_MS = 60_000;
/** Containers that exit within this time are restarted together. */
const RESTART_WINDOW_MS = 1000;
/** The containers have been up for two minutes at time zero, and were checked a second before it. */
export const INITIAL_UPTIME_US = 120_000_000;
const INITIAL_CHECK_US = 1_000_000;

export interface ContainerSpec extends DockerContainer {
  /** The world has it if the container has nodes. */
  readonly definition: ContainerDefinition;
  readonly mounts: HostMounts;
  /** True if it has no nodes, and takes a dynamic address on a network of theirs. */
  readonly competesForAddresses: boolean;
  /** The mount points of its anonymous volumes. */
  readonly anonymousVolumes: readonly string[];
  /** False if it does not exist at time zero. */
  readonly isCreated: boolean;
}

export interface ContainerHandle {
  readonly state: DockerContainerState;
  /** How the runtime is asked for its files and commands. */
  readonly inRuntime: AnyContainer;
}

export class DockerDaemon<Spec extends ContainerSpec> {
  readonly simulation: Simulation;
  readonly containers: readonly (Spec & ContainerHandle)[];
  readonly storage: DockerStorage;
  readonly data: DataFiles;
  /** Called before a node starts. */
  onStart: (node: string) => void = () => {};
  /** The nodes of each container that was told to stop, whether or not it was running. */
  readonly stopped: string[] = [];
  removalCount = 0;
  readonly #files: ContainerFiles;
  #oneOffCount = 0;

  /** Advances a simulation that has just been created to time zero. Without containers, the nodes use `files`. */
  constructor(simulation: Simulation, specs: readonly Spec[], files: ContainerFiles) {
    const { cluster } = simulation;
    const { world } = cluster;
    this.simulation = simulation;
    this.#files = files;
    this.storage = new DockerStorage(files, () => this.#runtime);
    if (specs.length > 0) {
      const apply: ApplyAction = (own, action) => {
        if (own !== world) applyAction({ ...cluster, world: own }, [action.target], action);
        else {
          if (action.do === 'start') this.#prepareStart(action.target);
          simulation.add({ atUs: Math.max(simulation.nowUs, 0) + 1, verb: action });
        }
      };
      const { deployment } = this;
      world.addController(DOCKER, (own) => new Docker(own, deployment, specs, apply));
      this.#runtime.useHostFiles(files);
    }
    this.containers = specs.map((spec) => this.#adopt(spec));
    this.data = new DataFiles(cluster, (node) => {
      const container = this.containerOf(node.name);
      if (container !== undefined)
        return { files: this.filesOf(container), folder: dataFolderOf(node, container) };
      return this.hasContainers ? null : { files, folder: posix.join('/var/lib/redis', node.name) };
    });
    this.advance(-simulation.nowUs);
  }

  #adopt(spec: Spec): Spec & ContainerHandle {
    const { zeroUs, cluster } = this.simulation;
    const { nodes, runtimeName, isCreated, mounts } = spec;
    const definition = this.storage.mount(spec.definition, mounts);
    const state = dockerStateOf(cluster.world, spec);
    const isRunning = isCreated && (nodes.length === 0 || nodes.some((node) => this.#isActive(node)));
    const startedUs = zeroUs - INITIAL_UPTIME_US;
    Object.assign(state, { isRunning, isRemoved: !isCreated, startedUs, endedUs: startedUs });
    if (isCreated) this.storage.createVolumes(mounts.values());
    if (isRunning) {
      if (nodes.length > 0) this.#runtime.adopt(runtimeName);
      this.#docker.adopt(spec, startedUs, Math.max(cluster.world.nowUs, zeroUs - INITIAL_CHECK_US));
    } else if (isCreated) state.exitCode = 1;
    this.#docker.watchMemory(spec);
    return { ...spec, state, inRuntime: nodes.length > 0 ? runtimeName : definition };
  }

  get #runtime(): ContainerRuntime {
    return runtimeOf(this.simulation.cluster.world);
  }

  get #docker(): Docker {
    return this.simulation.cluster.world.controller<Docker>(DOCKER);
  }

  get deployment(): Deployment {
    return this.simulation.cluster.scenario.deployment;
  }

  /** False if the nodes run directly on hosts. */
  get hasContainers(): boolean {
    return this.containers.length > 0 || this.deployment.kubernetes !== undefined;
  }

  /** Milliseconds since time zero. */
  get nowMs(): number {
    return this.simulation.nowUs / 1000;
  }

  /** Converts a time of a container's state to milliseconds since time zero. */
  toMs(worldUs: number): number {
    return (worldUs - this.simulation.zeroUs) / 1000;
  }

  isUp(node: string): boolean {
    return processOf(this.simulation.cluster, node).status !== 'down';
  }

  /** True also while the node's container runs its start script. */
  #isActive(node: string): boolean {
    return this.isUp(node) || (isScriptedNode(this.deployment, node) && this.#runtime.isRunning(node));
  }

  containerOf(node: string): (Spec & ContainerHandle) | undefined {
    return this.containers.find(({ nodes }) => nodes.includes(node));
  }

  stateOf(node: string): RedisState | null {
    const process = processOf(this.simulation.cluster, node);
    return process.status === 'down' ? null : (process.state as RedisState);
  }

  filesOf({ inRuntime }: ContainerHandle): ContainerFiles {
    return this.#runtime.filesOf(inRuntime);
  }

  /** Whether a container, and not the user, wrote what is now at this path of the host. */
  isWrittenByContainer(path: string): boolean {
    return this.containers.length > 0 && this.#runtime.isWrittenByContainer(path);
  }

  /** The volumes of servers' data, and the bind mounts that have data files. They outlive their containers. */
  keptData(containers: readonly ContainerSpec[] = this.containers): MountSource[] {
    const sources = this.deployment.redis.flatMap((node) => {
      const container = containers.find(({ nodes }) => nodes.includes(node.name));
      const source = container && sourceOf(container.mounts, dataFolderOf(node, container));
      if (source === undefined) return [];
      const exists = isVolume(source)
        ? this.storage.volumes().includes(source)
        : this.data.hasFiles(node.name);
      return exists ? source : [];
    });
    return [...new Set(sources)];
  }

  /** Brings the files up to date with what the nodes have saved. */
  refreshFiles(): void {
    this.data.refresh();
    if (this.containers.length > 0) this.#runtime.syncFiles();
  }

  advance(us: number): void {
    this.simulation.runTo(this.simulation.nowUs + us);
    this.refreshFiles();
  }

  advanceOneCommand(): void {
    this.advance(COMMAND_DURATION_US);
  }

  /** Advances time until a condition holds. Returns false if the timeout expires first. */
  advanceUntil(condition: () => boolean, timeoutMs: number): boolean {
    const untilUs = this.simulation.nowUs + timeoutMs * 1000;
    while (!condition() && this.simulation.nowUs < untilUs) this.advance(WAIT_STEP_US);
    return condition();
  }

  do(action: Action): void {
    this.simulation.do(action);
  }

  /** Turns the restart policy off, and returns the nodes that are still to end. */
  #beginStop(containers: readonly (Spec & ContainerHandle)[], exitCode: number): string[] {
    for (const container of containers) {
      Object.assign(container.state, { isStoppedByHand: true, restartAtUs: null });
      this.stopped.push(...container.nodes);
      this.unpause(container);
      if (container.nodes.length === 0 && container.state.isRunning) this.#docker.onExit(container, exitCode);
    }
    return containers.flatMap(({ nodes }) => nodes).filter((node) => this.#isActive(node));
  }

  /** Stops containers like `docker stop`, and waits until they exit. A null `graceMs` means the service's own. */
  stop(containers: readonly (Spec & ContainerHandle)[], graceMs: number | null): void {
    const nodes = this.#beginStop(containers, 0);
    if (nodes.length > 0) this.do({ do: 'stop', target: nodes });
    const haveExited = () => nodes.every((node) => !this.#isActive(node));
    if (graceMs !== null && !this.advanceUntil(haveExited, graceMs)) this.do({ do: 'kill', target: nodes });
    this.advanceUntil(haveExited, STOP_TIMEOUT_MS);
    this.advanceOneCommand();
  }

  kill(containers: readonly (Spec & ContainerHandle)[]): void {
    const nodes = this.#beginStop(containers, KILLED_STATUS);
    if (nodes.length > 0) this.do({ do: 'kill', target: nodes });
    this.advanceOneCommand();
  }

  /** Restarts containers side by side, as Compose does. One that is slow to stop does not hold up the others. */
  restart(containers: readonly (Spec & ContainerHandle)[], graceMs: number | null): void {
    const killAtMs = this.nowMs + (graceMs ?? STOP_TIMEOUT_MS);
    const target = this.#beginStop(containers, 0);
    if (target.length > 0) this.do({ do: 'stop', target });
    const hasExited = ({ state }: ContainerHandle) => !state.isRunning;
    for (let pending = containers; pending.length > 0; ) {
      if (this.nowMs >= killAtMs) this.kill(pending);
      this.advanceUntil(() => pending.every(hasExited), RESTART_WINDOW_MS);
      this.advanceOneCommand();
      const exited = this.nowMs > killAtMs + STOP_TIMEOUT_MS ? pending : pending.filter(hasExited);
      pending = pending.filter((each) => !exited.includes(each));
      this.start(exited);
    }
  }

  /** What `docker network connect` gave a container. Null if it is detached, and undefined if it is as created. */
  attachmentOf({ nodes: [node] }: Spec): Attachment | null | undefined {
    const { cluster } = this.simulation;
    return node === undefined
      ? undefined
      : cluster.world.state.containerNetwork?.attachments.get(processOf(cluster, node).machine);
  }

  /** Stops and removes containers. Named volumes and bind mounts stay, and anonymous volumes if it is for a replacement. */
  remove(containers: readonly (Spec & ContainerHandle)[], keepsVolumes = false): void {
    this.stop(containers, null);
    this.removalCount++;
    for (const container of containers) {
      const { state, runtimeName, definition, mounts } = container;
      state.isRemoved = true;
      if (this.attachmentOf(container) !== undefined) {
        this.do({ do: 'isolate', target: container.nodes, forUs: null, detach: true });
        this.do({ do: 'rejoin', target: container.nodes });
      }
      const kept = keepsVolumes ? container.anonymousVolumes : [];
      const isKept = (path: string) =>
        sourceOf(mounts, path) !== undefined || kept.some((each) => isInside(path, each));
      this.#runtime.clearLayer(runtimeName, kept);
      for (const { volume, target } of definition.mounts)
        if (!mounts.has(target) && !kept.includes(target)) this.#runtime.clearVolume(volume);
      for (const node of this.deployment.redis.filter(({ name }) => container.nodes.includes(name)))
        if (!isKept(dataFolderOf(node, container))) this.#formatDisk(node.name);
    }
  }

  /** The configuration file may be elsewhere, and outlive the data. */
  #formatDisk(node: string): void {
    const { cluster } = this.simulation;
    const { behaviour, spec } = cluster.world.plan.programs[cluster.processByName.get(node)!]!;
    const process = processOf(cluster, node);
    process.disk = { ...(behaviour.format(spec) as RedisDisk), config: (process.disk as RedisDisk).config };
  }

  /** Gives the nodes of a stopped container their original roles. */
  revertConfig({ nodes, runtimeName }: Spec): void {
    if (nodes.length > 0) this.#runtime.revertConfig(runtimeName);
  }

  /** Starts containers together, so that they get their addresses in any order. */
  start(containers: readonly (Spec & ContainerHandle)[]): void {
    const starting: string[] = [];
    const others = containers.filter(
      ({ competesForAddresses, state }) => competesForAddresses && !state.isRunning,
    );
    for (const container of containers) {
      const { state, nodes, mounts } = container;
      Object.assign(state, { isRemoved: false, isStoppedByHand: false });
      if (state.isRunning) continue;
      Object.assign(state, { restarts: 0, quickRestarts: 0, restartAtUs: null });
      this.storage.createVolumes(mounts.values());
      if (nodes.length === 0) this.#docker.onStart(container);
      starting.push(...nodes);
    }
    this.startNodes(starting, others.length);
    this.advanceOneCommand();
  }

  #prepareStart(nodes: readonly string[]): void {
    this.refreshFiles();
    for (const node of nodes) {
      this.onStart(node);
      this.data.beforeStart(node);
    }
  }

  /**
   * Gives each running node's disk what is now in its files, for starts that a timeline causes without Docker.
   * A container that starts again has the command and variables with which it was created.
   */
  loadFiles(): void {
    this.refreshFiles();
    for (const { name } of [...this.deployment.redis, ...this.deployment.sentinels]) {
      if (!this.hasContainers) this.onStart(name);
      this.data.beforeStart(name);
    }
  }

  /** Each entry that was written on the host or in a container. A later write replaces the entry. Null for a server's data. */
  writtenEntries(): (FileEntry | null)[] {
    const stores = this.hasContainers ? runtimeStateOf(this.simulation.cluster.world).stores.values() : [];
    return [this.#files.written, ...stores]
      .flatMap((store) => [...store.values()])
      .map((entry) => (this.data.isDataFile(entry) ? null : entry));
  }

  startNodes(names: readonly string[], others = 0): void {
    const nodes = names.filter((node) => !this.isUp(node));
    this.#prepareStart(nodes);
    if (nodes.length > 0) this.do({ do: 'start', target: nodes, ...(others > 0 && { others }) });
  }

  pause(container: Spec & ContainerHandle): void {
    if (!container.state.isRunning) return;
    this.#docker.setPaused(container, true);
    const nodes = container.nodes.filter((node) => this.isUp(node));
    if (nodes.length > 0) this.do({ do: 'pause', target: nodes, forUs: null });
  }

  unpause(container: Spec & ContainerHandle): void {
    if (!container.state.isPaused) return;
    this.#docker.setPaused(container, false);
    if (container.nodes.length > 0) this.do({ do: 'resume', target: container.nodes });
  }

  /** Creates a container for one command, as `docker run --rm` does. */
  createOneOff(definition: ContainerDefinition, mounts: HostMounts): ContainerDefinition {
    this.storage.createVolumes(mounts.values());
    const name = `one-off ${++this.#oneOffCount}`;
    return this.storage.mount({ ...definition, name, nodes: [], mounts: [] }, mounts);
  }
}

function dataFolderOf({ name, config }: RedisNode, { definition }: ContainerSpec): string {
  const call = definition.firstStart?.calls.find(({ node }) => node === name);
  return posix.resolve('/', call?.folder ?? definition.workingFolder, config.unmodelled.dir ?? '');
}
