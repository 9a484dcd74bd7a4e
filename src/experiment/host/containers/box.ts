import type { Place } from '../../../input/compose/placing.ts';
import type { ComposeService } from '../../../input/compose/project.ts';
import type { HealthCheck } from '../../../input/docker/healthCheck.ts';
import type { Image } from '../../../input/docker/image.ts';

/** Whoever opens a document has started the containers some minutes ago. */
export const UP_SINCE_MS = -120_000;

/** What Docker does when it ends by itself. */
export interface Restarts {
  /** Since somebody started it by hand. */
  count: number;
  waitMs: number;
  /** When it is due; null: it runs, or stays as it is. */
  atMs: number | null;
}

/** A container, or a pod. */
export interface RunningContainer {
  /** As Docker calls it. */
  readonly name: string;
  readonly id: string;
  readonly service: ComposeService;
  /** Counted from 1 within its service. */
  readonly index: number;
  readonly place: Place;
  /** Null: it cannot be known. */
  readonly image: Image | null;
  /** Null: nobody asks whether it is well. */
  readonly check: HealthCheck | null;
  /** How much memory it may have; Infinity: all that there is. */
  readonly memoryBytes: number;
  /** Servers and Sentinels that run in it. */
  readonly nodes: readonly string[];
  /** Of what runs in it beside Redis. */
  status: 'running' | 'exited';
  /** `docker compose down`, or `docker rm`. */
  isRemoved: boolean;
  isPaused: boolean;
  /** No restart policy brings it back. */
  isStoppedByHand: boolean;
  /** Whether it ran when somebody last looked; when it was started last, and when it ended. */
  wasRunning: boolean;
  startedMs: number;
  endedMs: number;
  /** With which it ended last. */
  exitCode: number;
  /** The kernel ended it last, as it took more memory than it may have. */
  isOutOfMemory: boolean;
  readonly restarts: Restarts;
}
