/** Represents the pods of a Helm chart as containers, each with its own data volume. */

import { imageFromName } from '../../../containers/knownImages.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { ComposeService } from '../../../input/compose/composeProject.ts';
import { mapping } from '../../../input/compose/parser/yamlNodes.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { initialRestartState } from './restartPolicy.ts';
import { INITIAL_START_MS, type RunningContainer } from './runningContainer.ts';

const IMAGE = 'bitnami/redis:latest';

function serviceOf(pod: string, file: string, password: string): ComposeService {
  return {
    name: pod,
    at: fileStart(file),
    yaml: mapping({}, fileStart(file)),
    image: IMAGE,
    build: null,
    entrypoint: null,
    command: null,
    environment: new Map([['REDIS_PASSWORD', password]]),
    unset: [],
    mounts: [],
    workingFolder: '/',
    user: null,
    containerName: pod,
    hostname: pod,
    volumes: new Map([['/data', `redis-data-${pod}`]]),
    networkMode: null,
    networks: [],
    extraHosts: new Map(),
    links: new Map(),
    ports: [],
    dependsOn: [],
    count: 1,
    stopGraceMs: 30_000,
    restart: { name: 'always', retriesMax: 0 },
    profiles: [],
    problems: [],
  };
}

export function podsOf({ wiring, redis }: Deployment, file: string): RunningContainer[] {
  return [...wiring.shared].map(([pod, nodes]): RunningContainer => {
    const password = redis.find(({ name }) => nodes.includes(name))?.config.requirepass ?? '';
    const service = serviceOf(pod, file, password);
    return {
      name: pod,
      id: pod,
      service,
      index: 1,
      place: { service, name: pod, hostname: pod, names: [pod], addresses: new Map(), sharesWith: null },
      image: imageFromName(IMAGE),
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
    };
  });
}
