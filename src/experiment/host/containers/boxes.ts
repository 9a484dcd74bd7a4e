/** The containers of a deployment as Docker has them: by name, with what runs in each. */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { buildsOf, imageOf } from '../../../input/compose/images.ts';
import { type Place, placeContainers } from '../../../input/compose/placing.ts';
import type { ComposeProject } from '../../../input/compose/project.ts';
import { readHealthCheck } from '../../../input/compose/reading/healthCheck.ts';
import { memoryLimit } from '../../../input/compose/reading/memoryLimit.ts';
import { readProject } from '../../../input/compose/readProject.ts';
import { healthCheckOf } from '../../../input/docker/healthCheck.ts';
import { type RunningContainer, UP_SINCE_MS } from './box.ts';
import { podsOf } from './pods.ts';
import { noRestarts } from './restarts.ts';

export interface Boxes {
  readonly project: ComposeProject | null;
  readonly boxes: readonly RunningContainer[];
}

/** A container's only server has its name; of several each has its port behind it. */
function nodesIn({ name }: Place, { redis, sentinels }: Deployment): string[] {
  const nodes = [...redis, ...sentinels];
  return nodes
    .filter((node) => node.name === name || node.name === `${name}-${node.config.port}`)
    .map((node) => node.name);
}

/** None: the nodes run on machines of their own. */
export function boxesOf(path: string, deployment: Deployment): Boxes {
  const project = deployment.containers ? readProject([path], {}, []) : null;
  if (project === null)
    return { project: null, boxes: deployment.containers ? podsOf(deployment, path) : [] };
  const builds = buildsOf(project);
  const services = [...project.services, ...project.inactive];
  const boxes = placeContainers({ ...project, services }).map((place): RunningContainer => {
    const { service } = place;
    const index = Number(/^-(\d+)$/.exec(place.name.slice(service.name.length))?.[1] ?? 1);
    const nodes = nodesIn(place, deployment);
    const image = imageOf(service, builds, []);
    const starts = nodes.length > 0 || project.services.includes(service);
    return {
      name: service.containerName ?? `${project.name}-${service.name}-${index}`,
      id: place.hostname,
      service,
      index,
      place,
      image,
      check: healthCheckOf(image?.healthCheck ?? {}, readHealthCheck(service.yaml)),
      memoryBytes: memoryLimit(service)?.bytes ?? Number.POSITIVE_INFINITY,
      nodes,
      status: starts ? 'running' : 'exited',
      isRemoved: !starts,
      isPaused: false,
      isStoppedByHand: false,
      wasRunning: starts,
      startedMs: UP_SINCE_MS,
      endedMs: UP_SINCE_MS,
      exitCode: 0,
      isOutOfMemory: false,
      restarts: noRestarts(),
    };
  });
  return { project, boxes };
}
