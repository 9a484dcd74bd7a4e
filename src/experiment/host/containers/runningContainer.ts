/** The run-time state of a container on the simulated Docker host. */

import type { HealthCheck } from '../../../containers/healthCheck.ts';
import type { Image } from '../../../containers/image.ts';
import type { ComposeService } from '../../../input/compose/composeProject.ts';
import type { ServiceInstance } from '../../../input/compose/serviceInstances.ts';

/** Start time of the initial containers: they have been up for two minutes at time zero. */
export const INITIAL_START_MS = -120_000;

/** State of a container's automatic restarts. */
export interface RestartState {
  /** Automatic restarts since the last manual start. */
  count: number;
  waitMs: number;
  /** Time of the next automatic restart. Null if none is scheduled. */
  atMs: number | null;
}

/** A Docker container or a Kubernetes pod, whether running, stopped or removed. */
export interface RunningContainer {
  /** The container name in Docker. */
  readonly name: string;
  readonly id: string;
  readonly service: ComposeService;
  /** Replica number within the Compose service, starting at 1. */
  readonly index: number;
  readonly place: ServiceInstance;
  /** Null if the image is unknown. */
  readonly image: Image | null;
  /** Null if the container has no health check. */
  readonly check: HealthCheck | null;
  /** The memory limit. Infinity if there is none. */
  readonly memoryBytes: number;
  /** Names of the Redis servers and Sentinels in the container. */
  readonly nodes: readonly string[];
  /**
   * The status of a container without Redis nodes. For other containers, the nodes' processes determine
   * whether it is running.
   */
  status: 'running' | 'exited';
  /** Set by `docker compose down` and `docker rm`. */
  isRemoved: boolean;
  isPaused: boolean;
  /** Set by `docker stop` and `docker kill`; disables the restart policy. */
  isStoppedByHand: boolean;
  /** Whether the container was running at the last poll, and the times of its last start and exit. */
  wasRunning: boolean;
  startedMs: number;
  endedMs: number;
  /** Exit code of the last exit. */
  exitCode: number;
  /** True if the last exit was a kill for exceeding the memory limit. */
  isOutOfMemory: boolean;
  readonly restarts: RestartState;
}

/** The words of a container's main command. As in Docker, a service's entrypoint discards the image's command. */
export function commandLineOf({ service: { entrypoint, command }, image }: RunningContainer): string[] {
  const defaultCommand = entrypoint == null ? image?.command : [];
  return [...(entrypoint?.words ?? image?.entrypoint ?? []), ...(command?.words ?? defaultCommand ?? [])];
}
