/** Creates the containers of a deployment, with their Docker names and the Redis nodes in each. */

import { resolve } from 'node:path';
import { machineOf } from '../../../../domain/deployment/addressResolution.ts';
import type { Deployment } from '../../../../domain/deployment/deployment.ts';
import type {
  ContainerDefinition,
  ContainerSetup,
} from '../../../../domain/deployment/platforms/containerSetup.ts';
import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';
import type { ComposeProject, ComposeService } from '../../../../input/compose/composeProject.ts';
import { readHealthCheck } from '../../../../input/compose/parser/healthCheck.ts';
import { memoryLimit } from '../../../../input/compose/parser/memoryLimit.ts';
import type { ComposeNodes } from '../../../../input/compose/readNodes.ts';
import { readProject } from '../../../../input/compose/readProject.ts';
import { directContainerOf } from '../../../../input/compose/scriptedContainers.ts';
import { buildsOf, imageOf } from '../../../../input/compose/serviceImages.ts';
import { createInstances, type ServiceInstance } from '../../../../input/compose/serviceInstances.ts';
import { readDeploymentSource } from '../../../../load/loadDeployment.ts';
import { healthCheckOf } from '../../../../platforms/containers/images/healthCheck.ts';
import type { Image } from '../../../../platforms/containers/images/image.ts';
import { imageVolumesOf } from '../../../../platforms/containers/images/image.ts';
import { memoize } from '../../../../util/memoize.ts';
import { fileStart } from '../../../../util/parsing/problems.ts';
import type { HostMounts } from '../../console/dockerStorage.ts';
import type { ComposeContainer } from './runningContainer.ts';

export interface ContainerSet {
  readonly project: ComposeProject | null;
  readonly containers: readonly ComposeContainer[];
  /** The deployment's own, and the definitions of the other containers with nodes. */
  readonly containerSetup?: ContainerSetup;
}

/**
 * Returns the nodes in a container. A single node has the container's name; several are named
 * `<name>-<port>`.
 */
function nodesIn({ name }: ServiceInstance, { redis, sentinels }: Deployment): string[] {
  const nodes = [...redis, ...sentinels];
  return nodes
    .filter((node) => node.name === name || node.name === `${name}-${node.config.port}`)
    .map((node) => node.name);
}

/** A container that has only the files of its base image. */
export function bareDefinitionOf(name: string, imageName: string, image: Image | null): ContainerDefinition {
  return {
    name,
    machine: name,
    hostname: '0123456789ab',
    image: image?.name ?? imageName,
    files: {},
    installed: '',
    command: [],
    environment: Object.fromEntries(image?.environment ?? []),
    workingFolder: image?.workingFolder || '/',
    isRoot: true,
    mounts: [],
    nodes: [],
    at: fileStart(''),
  };
}

function serviceDefinitionOf(
  { name, hostname, service }: ServiceInstance,
  image: Image | null,
): ContainerDefinition {
  const bare = bareDefinitionOf(name, service.image, image);
  const inline = service.mounts.flatMap(({ target, content }) =>
    content === null ? [] : [[target, { text: content, executable: false }] as const],
  );
  return {
    ...bare,
    hostname,
    files: Object.fromEntries(inline),
    environment: { ...bare.environment, ...Object.fromEntries(service.environment) },
    workingFolder: service.workingFolder ?? bare.workingFolder,
  };
}

/** Defines a container whose nodes start without a script. A node that `--change` added has no first start. */
function directSetupOf(
  own: ContainerDefinition,
  nodes: readonly string[],
  loaded: ComposeNodes,
  { wiring }: Deployment,
): ContainerSetup {
  const origins = new Map([...loaded.origins].filter(([node]) => nodes.includes(node)));
  if (origins.size === nodes.length) return directContainerOf(origins, loaded);
  const machine = machineOf(nodes[0]!, wiring);
  return { containers: [{ ...own, nodes, machine, startsNodesDirectly: true }], volumes: [] };
}

function mountsOf({ mounts, volumes }: ComposeService, { volumeNames }: ComposeProject): HostMounts {
  const binds = mounts.flatMap(({ target, source, content }) =>
    source === null || content !== null ? [] : [[target, resolve(source)] as const],
  );
  const named = [...volumes].map(([target, volume]) => [target, volumeNames.get(volume) ?? volume] as const);
  return new Map([...named, ...binds]);
}

function anonymousVolumesOf({ mounts, volumes }: ComposeService, image: Image | null): string[] {
  const own = mounts.filter(({ isRootOwned, target }) => isRootOwned && !volumes.has(target));
  return [...own.map(({ target }) => target), ...imageVolumesOf(image, mounts)];
}

/** Repeats the loading, which keeps only the containers with a start script. */
function readContainers({
  path,
  reading = {},
  isDeployment,
  scenario: { deployment },
}: PreparedRun): ContainerSet {
  const mayBeCompose = deployment.containers && deployment.kubernetes === undefined;
  const isCompose =
    mayBeCompose && (isDeployment || readProject([path, ...(reading.file ?? [])], {}, []) !== null);
  const compose = isCompose ? readDeploymentSource(path, reading).compose : undefined;
  if (compose === undefined) return { project: null, containers: [] };
  const { project } = compose;
  const builds = buildsOf(project);
  const services = [...project.services, ...project.inactive];
  const setups = deployment.containerSetup === undefined ? [] : [deployment.containerSetup];
  const containers = createInstances({ ...project, services }).map((place): ComposeContainer => {
    const { service } = place;
    const index = Number(/^-(\d+)$/.exec(place.name.slice(service.name.length))?.[1] ?? 1);
    const nodes = nodesIn(place, deployment);
    const image = imageOf(service, builds, []);
    const own = serviceDefinitionOf(place, image);
    const findDefinition = () =>
      setups.flatMap((each) => each.containers).find(({ name }) => name === place.name);
    if (nodes.length > 0 && findDefinition() === undefined)
      setups.push(directSetupOf(own, nodes, compose.nodes, deployment));
    return {
      name: service.containerName ?? `${project.name}-${service.name}-${index}`,
      runtimeName: place.name,
      id: place.hostname,
      service,
      index,
      place,
      image,
      definition: nodes.length > 0 ? findDefinition()! : own,
      mounts: mountsOf(service, project),
      competesForAddresses:
        nodes.length === 0 &&
        [...place.addresses].some(
          ([network, { isFixed }]) => !isFixed && deployment.wiring.dynamicAddresses?.has(network),
        ),
      anonymousVolumes: anonymousVolumesOf(service, image),
      restart: service.restart,
      check: healthCheckOf(image?.healthCheck ?? {}, readHealthCheck(service.yaml)),
      memoryBytes: memoryLimit(service)?.bytes ?? Number.POSITIVE_INFINITY,
      nodes,
      isCreated: nodes.length > 0 || project.services.includes(service),
    };
  });
  const containerSetup = {
    containers: setups.flatMap((each) => each.containers),
    volumes: setups.flatMap(({ volumes }) => volumes),
  };
  return { project, containers, containerSetup };
}

const containersOf = memoize(readContainers);

/**
 * Creates a deployment's Docker containers. There are none if the nodes run in pods or directly on hosts. The
 * services in `notCreated` have no container yet.
 */
export function createContainers(prepared: PreparedRun, notCreated: ReadonlySet<string>): ContainerSet {
  const set = containersOf(prepared);
  const containers = set.containers.map((each) =>
    notCreated.has(each.service.name) ? { ...each, isCreated: false } : each,
  );
  return { ...set, containers };
}
