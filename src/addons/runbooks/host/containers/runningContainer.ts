/** A container of the simulated Docker host, with its names and its Compose service. */

import type { ComposeService } from '../../../../input/compose/composeProject.ts';
import type { ServiceInstance } from '../../../../input/compose/serviceInstances.ts';
import type { Image } from '../../../../platforms/containers/images/image.ts';
import type { Health } from '../../../../platforms/docker/dockerState.ts';
import type { ContainerHandle, ContainerSpec } from '../../console/dockerDaemon.ts';

export interface ComposeContainer extends ContainerSpec {
  /** The container name in Docker. */
  readonly name: string;
  readonly id: string;
  readonly service: ComposeService;
  /** Replica number within the Compose service, starting at 1. */
  readonly index: number;
  readonly place: ServiceInstance;
  /** Null if the image is unknown. */
  readonly image: Image | null;
}

/** A container with its state, whether running, stopped or removed. */
export type RunningContainer = ComposeContainer & ContainerHandle;

/** The words of a container's main command. As in Docker, a service's entrypoint discards the image's command. */
export function commandLineOf({ service: { entrypoint, command }, image }: RunningContainer): string[] {
  const defaultCommand = entrypoint == null ? image?.command : [];
  return [...(entrypoint?.words ?? image?.entrypoint ?? []), ...(command?.words ?? defaultCommand ?? [])];
}

/** Null if the container has no health check. */
export function healthOf({ check, state }: RunningContainer): Health['status'] | null {
  return check === null ? null : state.health.status;
}
