/** The container runtime: starts and ends containers, and follows their main commands. */

import { below, bitsOf } from '../../../models/random.ts';
import type { VolumeMount } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Replacement } from '../../domain/scenario/nextVersion.ts';
import { type Controller, KILLED_STATUS } from '../../engine/controller.ts';
import type { World } from '../../engine/world.ts';
import type { CurrentDeployment } from '../../simulation/run/currentDeployment.ts';
import { type ScriptGap, scriptAssumption } from '../../simulation/run/scriptAssumptions.ts';
import type { ContainerFiles } from '../containers/containerFiles.ts';
import { findMainScript } from './adoptedScript.ts';
import { type ContainerIndex, currentIndexOf, type PlacedContainer } from './containerIndex.ts';
import {
  type AnyContainer,
  type AttachedCommand,
  type ContainerNotice,
  type ContainerRuntime,
  DOCKER,
  KUBELET,
  type StartNotice,
  type UserCommand,
} from './containerRuntime.ts';
import { ExecCommands } from './execCommands.ts';
import { FileStores, layerStore, volumeStore } from './fileStores.ts';
import { LiveFiles } from './liveFiles.ts';
import { replaceContainers } from './replaceContainers.ts';
import {
  type ContainerScript,
  type ContainerState,
  containerStateOf,
  type RuntimeTimer,
  runtimeStateOf,
  setRuntimeTimer,
} from './runtimeState.ts';
import { PROGRAM_START_US, type ScriptOwner, ScriptRunner } from './scriptRunner.ts';
import { repeatFirstStart, type StartContext, startServer } from './serverStart.ts';

/** A sidecar that has run since the first start begins within this time, which spreads the phase of a short loop. */
const SIDECAR_START_US = 10_000_000;
/** A server installs its signal handler as it starts, so SIGTERM waits for that. */
const BOOT_POLL_US = 20_000;

export class Runtime implements Controller, ContainerRuntime, ScriptOwner {
  readonly #world: World;
  readonly #index: ContainerIndex;
  readonly #context: StartContext;
  readonly #runner: ScriptRunner;
  readonly #commands: ExecCommands;

  constructor(world: World, current: CurrentDeployment) {
    this.#world = world;
    this.#index = currentIndexOf(world, current);
    this.#context = { world, index: this.#index, files: new LiveFiles(world, this.#index) };
    this.#runner = new ScriptRunner(this.#context, this);
    this.#commands = new ExecCommands(this.#context, this.#runner, (notice) => this.#notify(notice));
  }

  #stateOf(container: string): ContainerState {
    return containerStateOf(this.#world, container);
  }

  #mainOf(container: string): ContainerScript | undefined {
    return runtimeStateOf(this.#world).scripts.get(this.#stateOf(container).main ?? 0);
  }

  get #hasPods(): boolean {
    return this.#index.deployment.kubernetes !== undefined;
  }

  #notify(notice: ContainerNotice | StartNotice): void {
    this.#world.setTimer(this.#hasPods ? KUBELET : DOCKER, this.#world.nowUs, notice);
  }

  #setTimer(afterUs: number, kind: 'terminate' | 'kill', container: string): void {
    setRuntimeTimer(this.#world, afterUs, { kind, container, starts: this.#stateOf(container).starts });
  }

  isRunning(container: string): boolean {
    return this.#stateOf(container).isRunning;
  }

  assumptions(): readonly string[] {
    return [...runtimeStateOf(this.#world).assumptions];
  }

  formerSentinelIds(): ReadonlyMap<string, string> {
    return runtimeStateOf(this.#world).formerIds;
  }

  clearVolume(volume: string): void {
    this.#context.files.clear(volumeStore(volume));
  }

  clearMemoryVolumes(container: string): void {
    const mounts = this.#index.containers.get(container)?.definition.mounts ?? [];
    for (const { name, isInMemory } of this.#index.deployment.containerSetup!.volumes)
      if (isInMemory && mounts.some(({ volume }) => volume === name)) this.clearVolume(name);
  }

  clearLayer(container: string, kept?: readonly string[]): void {
    this.#context.files.clear(layerStore(container), kept);
  }

  filesOf(container: AnyContainer): ContainerFiles {
    const definition =
      typeof container === 'string' ? this.#index.containers.get(container)!.definition : container;
    return this.#context.files.viewOf(definition);
  }

  useHostFiles(files: ContainerFiles): void {
    runtimeStateOf(this.#world).host = { files, roots: new Map(), fromContainers: new Map() };
  }

  mountFromHost({ volume, subPath }: VolumeMount, path: string): void {
    const state = runtimeStateOf(this.#world);
    new FileStores(this.#index.deployment, state).moveToHost(volumeStore(volume), subPath, path);
  }

  isWrittenByContainer(path: string): boolean {
    const { host } = runtimeStateOf(this.#world);
    return host !== null && host.fromContainers.get(path) === host.files.written.get(path);
  }

  syncFiles(): void {
    this.#context.files.sync();
  }

  readAclFiles(): void {
    for (const node of this.#index.nodes) this.#context.files.readAclFile(node);
  }

  revertConfig(container: string): void {
    for (const node of this.#index.containers.get(container)!.nodes) this.#context.files.revertConfig(node);
  }

  replace(containers: readonly string[], replacement: Replacement): void {
    replaceContainers(this.#context, containers, replacement);
  }

  startsOf(container: string): ContainerState {
    return this.#stateOf(container);
  }

  // --- Starting

  /** Returns the container, unless it runs already or is not in the world. */
  #markRunning(name: string, isAdopted: boolean): PlacedContainer | undefined {
    const state = this.#stateOf(name);
    if (state.isRunning) return undefined;
    const container = this.#index.containers.get(name);
    state.isRunning = true;
    state.isStopping = false;
    state.isAdopted = state.hasServed =
      isAdopted && container?.runsCommand === true && container.nodes.length > 0;
    state.previousLogStart = state.starts++ === 0 ? null : state.logStart;
    state.logStart = isAdopted ? 0 : (this.#world.logs?.length ?? 0);
    state.startedUs = this.#world.nowUs;
    if (container !== undefined) this.#world.start(container.agent);
    if (!isAdopted && !this.#hasPods) this.#notify({ kind: 'container-started', container: name });
    return container;
  }

  #runMain({ definition: { name, command } }: PlacedContainer, afterUs: number): ContainerScript {
    const script = this.#runner.create(name, command, true);
    this.#stateOf(name).main = script.id;
    this.#runner.resumeIn(afterUs, script, null);
    return script;
  }

  adopt(name: string): void {
    const container = this.#markRunning(name, true);
    if (!container?.runsCommand || container.nodes.length > 0) return;
    const delayUs = below(bitsOf(this.#world.state.seed, `${name}/start`), SIDECAR_START_US);
    this.#runMain(container, PROGRAM_START_US + delayUs).needsPhase = true;
  }

  start(name: string): void {
    const container = this.#markRunning(name, false);
    if (container === undefined) return;
    // The kubelet creates a new container at each restart, whereas Docker starts the old one again.
    if (this.#hasPods) this.clearLayer(name);
    else this.clearMemoryVolumes(name);
    if (container.runsCommand) this.#runMain(container, PROGRAM_START_US);
    else for (const { process } of container.nodes) this.#world.start(process);
  }

  #areNodesDown(name: string): boolean {
    const { nodes } = this.#index.containers.get(name)!;
    return nodes.every(({ process }) => this.#world.state.processes[process]!.status === 'down');
  }

  startNode(name: string): void {
    if (this.#areNodesDown(name) && this.#stateOf(name).hasServed) this.kill(name);
    this.start(name);
  }

  startDirectly(name: string): boolean {
    const node = this.#index.nodes.find((each) => each.name === name && each.container.startsNodesDirectly);
    if (node === undefined || this.#world.state.processes[node.process]!.status !== 'down') return false;
    const { name: container, firstStart } = node.container;
    this.#markRunning(container, false);
    if (!this.#context.files.takeConfigChange(node)) return false;
    const call = firstStart!.calls.find((each) => each.node === name)!;
    const start = startServer(this.#context, this.#index.containers.get(container)!, call);
    if (start.kind === 'refused' && this.#areNodesDown(container)) this.#end(container, 1);
    if (start.kind !== 'unsimulated') return true;
    runtimeStateOf(this.#world).assumptions.add(
      scriptAssumption(`the start of ${name}`, start, 'do what it did at the first start'),
    );
    return false;
  }

  // --- Commands

  exec(container: string, words: readonly string[], timeoutUs: number | null): number {
    return this.#commands.exec(container, words, timeoutUs);
  }

  cancel(id: number): void {
    this.#commands.cancel(id);
  }

  attach(container: AnyContainer, command: UserCommand): AttachedCommand {
    return this.#commands.attach(container, command);
  }

  probeTcp(container: string, port: number, timeoutUs: number): number {
    return this.#commands.probeTcp(container, port, timeoutUs);
  }

  onExit(script: ContainerScript, status: number, output: string): void {
    if (!script.isMain) {
      this.#commands.end(script, status, output);
      return;
    }
    const [node] = this.#index.containers.get(script.container)!.nodes;
    if (node !== undefined && script.servers.length === 0) {
      this.#world.announce(node.process, this.#world.nowUs, 'exited', String(status));
    }
    this.#end(script.container, status);
  }

  /** What the simulation lacks is not the user's fault, so the command is taken to succeed. */
  onUnsimulated(script: ContainerScript, gap: ScriptGap): void {
    if (script.attached !== null) {
      script.attached.end = {
        stdout: script.attached.output,
        stderr: '',
        exitCode: 0,
        unsimulated: gap.reason,
      };
      this.#runner.cancel(script);
      return;
    }
    const container = this.#index.containers.get(script.container)!;
    const { name } = container.definition;
    const assume = (subject: string, assumption: string) =>
      runtimeStateOf(this.#world).assumptions.add(scriptAssumption(`${subject} of ${name}`, gap, assumption));
    if (!script.isMain) {
      assume('a probe or hook', 'succeed');
      this.#commands.end(script, 0);
      return;
    }
    this.#runner.cancel(script);
    const state = this.#stateOf(name);
    state.main = null;
    if (state.hasServed || (container.nodes.length === 0 && !container.isInit)) {
      assume('the script', 'keep running without an effect');
      return;
    }
    assume('the start script', 'do what it did at the first start');
    state.hasServed = container.nodes.length > 0;
    if (!repeatFirstStart(this.#context, container, script)) this.#end(name, 1);
    else if (container.isInit) this.#end(name, 0);
  }

  // --- Ending

  /** Returns the main script, which is first recovered if the container has run since the first start. */
  #knownMainOf(name: string): ContainerScript | undefined {
    const state = this.#stateOf(name);
    if (!state.isAdopted) return this.#mainOf(name);
    state.isAdopted = false;
    if (this.#index.containers.get(name)!.definition.firstStart?.calls[0]?.isAlone) return undefined;
    const found = findMainScript(
      this.#world,
      name,
      (copy) => new Runtime(copy, () => this.#index.deployment),
    );
    if (found === null) return undefined;
    const runtime = runtimeStateOf(this.#world);
    const script = { ...found, id: ++runtime.lastId };
    runtime.scripts.set(script.id, script);
    state.main = script.id;
    // Sets the timer of a sleep or wait.
    if (script.step!.request.do !== 'serve') this.#runner.answer(script);
    return script;
  }

  terminate(name: string): void {
    if (!this.isRunning(name)) return;
    this.#stateOf(name).isStopping = true;
    const nodes = this.#index.containers.get(name)?.nodes ?? [];
    const script = this.#knownMainOf(name);
    const { request, trapsTerm = false, defersTerm = false } = script?.step ?? {};
    if (script === undefined && nodes.length === 0) this.#end(name, 0);
    else if (script === undefined || (request?.do === 'serve' && request.as === 'main')) {
      const { processes } = this.#world.state;
      if (nodes.some(({ process }) => processes[process]!.status === 'booting'))
        this.#setTimer(BOOT_POLL_US, 'terminate', name);
      else
        for (const { process } of nodes)
          if (processes[process]!.status !== 'down') this.#world.signal(process, 'TERM');
    } else if (request === undefined) {
      // A sidecar that waits for its phase has really been running, with its traps set.
      script.isTermPending = true;
      this.#runner.resumeIn(0, script, null);
    } else if (trapsTerm) this.#runner.resumeIn(0, script, { kind: 'terminated' });
    else if (defersTerm) script.isTermPending = true;
  }

  stop(name: string, graceUs: number): void {
    this.#stateOf(name).isStopping = true;
    this.#setTimer(graceUs, 'kill', name);
    this.terminate(name);
  }

  kill(name: string): void {
    this.#stateOf(name).isStopping = true;
    this.#end(name, KILLED_STATUS);
  }

  #end(name: string, status: number): void {
    const container = this.#index.containers.get(name);
    if (!this.#markEnded(name, status) || container === undefined) return;
    for (const { process } of container.nodes) this.#world.kill(process);
    this.#world.kill(container.agent);
  }

  /** Returns false if the container was not running. */
  #markEnded(container: string, status: number): boolean {
    const state = this.#stateOf(container);
    if (!state.isRunning) return false;
    state.isRunning = state.isAdopted = false;
    state.main = null;
    const { scripts } = runtimeStateOf(this.#world);
    for (const { id, isMain, attached, step } of [...scripts.values()].filter(
      (script) => script.container === container,
    )) {
      // A command such as `redis-cli shutdown`, which ends its own container, still prints its result.
      if (step?.request.do === 'delegate') continue;
      scripts.delete(id);
      if (attached !== null) attached.end = { stdout: attached.output, stderr: '', exitCode: KILLED_STATUS };
      else if (!isMain)
        this.#notify({
          kind: 'exec-ended',
          container,
          id,
          status: KILLED_STATUS,
          isTimedOut: false,
          output: '',
        });
    }
    this.#notify({ kind: 'container-exited', container, status });
    return true;
  }

  onProcessEnd(process: number, status: number | null): void {
    const name = this.#index.containerByProcess.get(process);
    if (name === undefined || !this.isRunning(name)) return;
    const node = this.#index.containers.get(name)!.nodes.find((each) => each.process === process);
    if (status === null || node === undefined) this.#markEnded(name, KILLED_STATUS);
    else
      setRuntimeTimer(this.#world, 0, {
        kind: 'node-ended',
        container: name,
        node: node.name,
        starts: this.#stateOf(name).starts,
        status,
      });
  }

  // --- Timers

  onTimer(data: unknown): void {
    const timer = data as RuntimeTimer;
    if ('script' in timer) {
      const script = runtimeStateOf(this.#world).scripts.get(timer.script);
      if (script !== undefined) this.#onScriptTimer(script, timer);
      return;
    }
    const { container } = timer;
    const state = this.#stateOf(container);
    if (timer.starts !== state.starts) return;
    if (timer.kind !== 'node-ended') this[timer.kind](container);
    else if (state.isRunning) {
      const script = this.#knownMainOf(container);
      const { startsNodesDirectly } = this.#index.containers.get(container)!.definition;
      if (script !== undefined) this.#runner.onNodeEnded(script, timer.node, timer.status);
      else if (!startsNodesDirectly || this.#areNodesDown(container)) this.#end(container, timer.status);
    }
  }

  #onScriptTimer(script: ContainerScript, timer: Extract<RuntimeTimer, { script: number }>): void {
    if (timer.kind === 'time-out') this.#commands.timeOut(script);
    else if (timer.step !== script.answers.length) return;
    else if (timer.kind === 'connect') this.#runner.connect(script, timer.address, timer.spentUs);
    else if (timer.answer === null && script.step !== null) return;
    // A TCP probe has no command.
    else if (script.words.length === 0 && timer.answer?.kind === 'replies')
      this.#commands.end(script, timer.answer.failure === null ? 0 : 1);
    else this.#runner.resume(script, timer.answer);
  }
}
