/** Where a document is rehearsed: a cluster in time, and the containers that it runs in. */

import { machineMemory, type RedisState } from '../../../../models/redis/index.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { Action } from '../../../domain/scenario/actionSyntax.ts';
import type { ComposeProject } from '../../../input/compose/project.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import type { Simulation } from '../../../simulation/run/simulation.ts';
import { SECOND_US } from '../../../util/time.ts';
import type { RunningContainer } from './box.ts';
import type { Boxes } from './boxes.ts';
import { noRestarts, planRestart } from './restarts.ts';

/** How often somebody looks whether a container has ended: Docker hears it at once, and takes a moment to start it again. */
const LOOK_US = 250_000;
/** How exactly somebody sees that something is so. */
const STEP_US = 50_000;
/** What a command of Docker's takes. */
const COMMAND_US = 100_000;

/** Of a process that SIGKILL ended: 128 and the number of the signal. */
const KILLED = 137;

export class DockerRuntime {
  readonly play: Simulation;
  readonly project: ComposeProject | null;
  readonly boxes: readonly RunningContainer[];
  /** Called when a server is about to start, often while time passes, and when it has passed. */
  onStart: (node: string) => void = () => {};
  onLook: () => void = () => {};
  onPassed: () => void = () => {};

  constructor(play: Simulation, { project, boxes }: Boxes) {
    this.play = play;
    this.project = project;
    this.boxes = boxes;
  }

  get deployment(): Deployment {
    return this.play.cluster.scenario.deployment;
  }

  /** In ms after time zero. */
  get nowMs(): number {
    return this.play.nowUs / 1000;
  }

  /** What Docker calls a volume of the deployment. */
  volumeName(volume: string): string {
    return this.project?.volumeNames.get(volume) ?? volume;
  }

  networkNames(): readonly string[] {
    return [...(this.project?.networkNames.values() ?? [])];
  }

  isUp(node: string): boolean {
    return processOf(this.play.cluster, node).status !== 'down';
  }

  isRunning(box: RunningContainer): boolean {
    if (box.isRemoved) return false;
    return box.nodes.length === 0 ? box.status === 'running' : box.nodes.some((node) => this.isUp(node));
  }

  /** A server that hangs answers nobody. */
  isFrozen({ nodes }: RunningContainer): boolean {
    return nodes.some((node) => processOf(this.play.cluster, node).status === 'stopped');
  }

  boxOf(node: string): RunningContainer | undefined {
    return this.boxes.find(({ nodes }) => nodes.includes(node));
  }

  stateOf(node: string): RedisState | null {
    const process = processOf(this.play.cluster, node);
    return process.status === 'down' ? null : (process.state as RedisState);
  }

  /** Lets time pass; containers that end by themselves are started again as their policy says. */
  pass(us: number): void {
    const untilUs = this.play.nowUs + us;
    while (this.play.nowUs < untilUs) {
      this.play.runTo(Math.min(untilUs, this.play.nowUs + LOOK_US));
      this.#look();
    }
    this.onPassed();
  }

  #look(): void {
    for (const box of this.boxes) {
      const isTooBig = this.#memoryOf(box) > box.memoryBytes;
      if (isTooBig) this.do({ do: 'kill', target: box.nodes });
      const isRunning = this.isRunning(box);
      const { restarts } = box;
      if (isRunning) restarts.atMs = null;
      if (isRunning !== box.wasRunning) {
        box.wasRunning = isRunning;
        if (isRunning) box.startedMs = this.nowMs;
        else this.#ended(box, isTooBig);
      } else if (restarts.atMs !== null && this.nowMs >= restarts.atMs) {
        restarts.atMs = null;
        this.#begin(box);
      }
    }
    this.onLook();
  }

  /** Nobody asks for it where there is no limit. */
  #memoryOf({ nodes, memoryBytes }: RunningContainer): number {
    if (memoryBytes === Number.POSITIVE_INFINITY) return 0;
    const states = this.deployment.redis
      .filter(({ name }) => nodes.includes(name))
      .map(({ name }) => this.stateOf(name));
    return states.reduce((sum, state) => sum + (state === null ? 0 : machineMemory(state)), 0);
  }

  /** It counts as running at once: it may end again before anybody looks. */
  #begin(box: RunningContainer): void {
    box.wasRunning = true;
    box.startedMs = this.nowMs;
    this.startNodes(box.nodes);
  }

  #ended(box: RunningContainer, isOutOfMemory: boolean): void {
    box.isOutOfMemory = isOutOfMemory;
    if (box.nodes.length > 0 && !box.isStoppedByHand) box.exitCode = this.#statusOf(box);
    box.endedMs = this.nowMs;
    planRestart(box, this.nowMs);
  }

  /** A process that ends by itself says with which status; one that was killed says nothing. */
  #statusOf({ nodes, startedMs }: RunningContainer): number {
    const { recorder, zeroUs } = this.play;
    const last = recorder.announcements.findLast(
      ({ node, event, atUs }) =>
        event === 'exited' && nodes.includes(node) && atUs - zeroUs >= startedMs * 1000,
    );
    return last === undefined ? KILLED : Number(last.message);
  }

  passCommand(): void {
    this.pass(COMMAND_US);
  }

  /** Lets time pass until something is so; false: it never was. */
  passUntil(isSo: () => boolean, longestMs: number): boolean {
    const untilUs = this.play.nowUs + longestMs * 1000;
    while (!isSo() && this.play.nowUs < untilUs) this.pass(STEP_US);
    return isSo();
  }

  do(verb: Action): void {
    this.play.do(verb);
  }

  /** What `docker stop` does, and how long it takes. */
  stop(boxes: readonly RunningContainer[], graceMs: number | null): void {
    const running = boxes.filter((box) => this.isRunning(box));
    for (const { restarts } of boxes) restarts.atMs = null;
    for (const box of running) {
      this.unpause(box);
      box.isStoppedByHand = true;
      box.status = 'exited';
      box.exitCode = 0;
    }
    const nodes = running.flatMap((box) => box.nodes).filter((node) => this.isUp(node));
    if (nodes.length > 0) this.do({ do: 'stop', target: nodes });
    const ended = () => nodes.every((node) => !this.isUp(node));
    const fromMs = this.nowMs;
    if (graceMs !== null && !this.passUntil(ended, graceMs)) {
      for (const box of running) if (this.isRunning(box)) box.exitCode = KILLED;
      this.do({ do: 'kill', target: nodes });
    }
    this.passUntil(ended, 60 * 1000);
    for (const box of running)
      if (box.nodes.length > 0 && this.nowMs - fromMs >= box.service.stopGraceMs) box.exitCode = KILLED;
    this.passCommand();
  }

  kill(boxes: readonly RunningContainer[]): void {
    const nodes = boxes.flatMap((box) => box.nodes).filter((node) => this.isUp(node));
    for (const box of boxes) {
      this.unpause(box);
      box.restarts.atMs = null;
      box.isStoppedByHand = true;
      box.status = 'exited';
      box.exitCode = KILLED;
    }
    if (nodes.length > 0) this.do({ do: 'kill', target: nodes });
    this.passCommand();
  }

  start(boxes: readonly RunningContainer[]): void {
    for (const box of boxes) {
      const isUp = this.isRunning(box);
      box.isRemoved = false;
      box.isStoppedByHand = false;
      box.status = 'running';
      if (isUp) continue;
      Object.assign(box.restarts, noRestarts());
      this.#begin(box);
    }
    this.passCommand();
  }

  startNodes(names: readonly string[]): void {
    const nodes = names.filter((node) => !this.isUp(node));
    for (const node of nodes) this.onStart(node);
    if (nodes.length > 0) this.do({ do: 'start', target: nodes });
  }

  /** What a node had on its disk is gone. */
  forget(node: string): void {
    const { cluster } = this.play;
    const { behaviour, spec } = cluster.world.plan.programs[cluster.processByName.get(node)!]!;
    processOf(cluster, node).disk = behaviour.format(spec);
  }

  pause(box: RunningContainer): void {
    box.isPaused = true;
    const nodes = box.nodes.filter((node) => this.isUp(node));
    if (nodes.length > 0) this.do({ do: 'pause', target: nodes, forUs: null });
  }

  unpause(box: RunningContainer): void {
    if (!box.isPaused) return;
    box.isPaused = false;
    if (box.nodes.length > 0) this.do({ do: 'resume', target: box.nodes });
  }
}

export const seconds = (count: number): number => Math.round(count * SECOND_US);
