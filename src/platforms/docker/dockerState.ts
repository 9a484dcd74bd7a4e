/** What Docker knows of its containers, as plain data inside the world's state. */

import type { RestartPolicy } from '../../domain/deployment/deployment.ts';
import type { World } from '../../engine/world.ts';
import type { HealthCheck } from '../containers/images/healthCheck.ts';
import { DOCKER } from '../runtime/containerRuntime.ts';

export interface DockerContainer {
  /** Its name in the runtime. */
  readonly runtimeName: string;
  /** Its servers and Sentinels. A container without any is taken to run and be healthy until it is stopped. */
  readonly nodes: readonly string[];
  readonly restart: RestartPolicy;
  readonly check: HealthCheck | null;
  /** Infinity if there is no limit. */
  readonly memoryBytes: number;
}

export interface Health {
  status: 'starting' | 'healthy' | 'unhealthy';
  failingStreak: number;
  last: { readonly exitCode: number; readonly output: string } | null;
  /** The id of the running check. */
  execId: number | null;
  /** Changes with each check, start, stop and pause, so that earlier timers can be ignored. */
  round: number;
}

export interface DockerContainerState {
  isRunning: boolean;
  isRemoved: boolean;
  isPaused: boolean;
  /** Set by `docker stop` and `docker kill`; disables the restart policy. */
  isStoppedByHand: boolean;
  startedUs: number;
  endedUs: number;
  exitCode: number;
  /** True if the last exit was a kill for exceeding the memory limit. */
  isOutOfMemory: boolean;
  /** Set from that kill until the exit. */
  isOverLimit: boolean;
  /** Automatic restarts since the last manual start, and since the back-off was last reset. */
  restarts: number;
  quickRestarts: number;
  /** Null if no restart is scheduled. */
  restartAtUs: number | null;
  readonly health: Health;
}

export type DockerTimer =
  | { readonly kind: 'restart' | 'measure-memory'; readonly container: string }
  | { readonly kind: 'check' | 'check-time-out'; readonly container: string; readonly round: number };

const createState = () => new Map<string, DockerContainerState>();

/** A container that Docker has not heard of has run since long ago. */
export function dockerStateOf(world: World, { runtimeName }: DockerContainer): DockerContainerState {
  const states = world.controllerState(DOCKER, createState);
  if (!states.has(runtimeName)) {
    states.set(runtimeName, {
      isRunning: true,
      isRemoved: false,
      isPaused: false,
      isStoppedByHand: false,
      startedUs: Number.NEGATIVE_INFINITY,
      endedUs: 0,
      exitCode: 0,
      isOutOfMemory: false,
      isOverLimit: false,
      restarts: 0,
      quickRestarts: 0,
      restartAtUs: null,
      health: { status: 'unhealthy', failingStreak: 0, last: null, execId: null, round: 0 },
    });
  }
  return states.get(runtimeName)!;
}

export function setDockerTimer(world: World, atUs: number, timer: DockerTimer): void {
  world.setTimer(DOCKER, Math.round(atUs), timer);
}
