/** Represents the containers of pods that run nodes, for `kubectl exec`. The kubelet starts and stops them. */
import { imageFromName } from '../../../containers/knownImages.ts';
import type { ContainerDefinition } from '../../../domain/deployment/containerSetup.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { ComposeService } from '../../../input/compose/composeProject.ts';
import { mapping } from '../../../input/compose/parser/yamlNodes.ts';
import { initialRestartState } from './restartPolicy.ts';
import { INITIAL_START_MS, type RunningContainer } from './runningContainer.ts';

function serviceOf({
  name,
  image,
  environment,
  workingFolder,
  hostname,
  at,
}: ContainerDefinition): ComposeService {
  return {
    name,
    at,
    yaml: mapping({}, at),
    image,
    build: null,
    entrypoint: null,
    command: null,
    environment: new Map(Object.entries(environment)),
    unset: [],
    mounts: [],
    workingFolder,
    user: null,
    containerName: name,
    hostname,
    volumes: new Map(),
    networkMode: null,
    networks: [],
    extraHosts: new Map(),
    links: new Map(),
    ports: [],
    dependsOn: [],
    count: 1,
    stopGraceMs: 0,
    restart: { name: 'no', retriesMax: 0 },
    profiles: [],
    problems: [],
  };
}

export function podContainersOf({ containerSetup, redis, sentinels }: Deployment): RunningContainer[] {
  const names = [...redis, ...sentinels].map(({ name }) => name);
  return containerSetup!.containers.flatMap((definition): RunningContainer[] => {
    const { name, hostname } = definition;
    const nodes = definition.nodes.filter((node) => names.includes(node));
    if (nodes.length === 0) return [];
    const service = serviceOf(definition);
    return [
      {
        name,
        id: name,
        service,
        index: 1,
        place: { service, name, hostname, names: [hostname], addresses: new Map(), sharesWith: null },
        image: imageFromName(definition.image),
        check: null,
        memoryBytes: Number.POSITIVE_INFINITY,
        nodes,
        status: 'running',
        isRemoved: false,
        isPaused: false,
        isStoppedByHand: false,
        wasRunning: true,
        startedMs: INITIAL_START_MS,
        endedMs: INITIAL_START_MS,
        exitCode: 0,
        isOutOfMemory: false,
        restarts: initialRestartState(),
      },
    ];
  });
}
