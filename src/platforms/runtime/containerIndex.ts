/** Connects the containers of a deployment with the machines and processes of a world. */
import { posix } from 'node:path';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { ContainerDefinition, Volume } from '../../domain/deployment/platforms/containerSetup.ts';
import type { World } from '../../engine/world.ts';
import type { WorldPlan } from '../../engine/worldPlan.ts';
import type { CurrentDeployment } from '../../simulation/run/currentDeployment.ts';
import { memoize } from '../../util/memoize.ts';
import { agentNameOf } from './containerRuntime.ts';

export interface PlacedContainer {
  readonly definition: ContainerDefinition;
  readonly machine: number;
  /** The process that opens the connections of its scripts. It runs while the container does. */
  readonly agent: number;
  readonly nodes: readonly PlacedNode[];
  /** False if its nodes start without the main command, or that is taken as running, as an exporter's is. */
  readonly runsCommand: boolean;
  readonly isInit: boolean;
}

export interface PlacedNode {
  readonly name: string;
  readonly process: number;
  readonly container: ContainerDefinition;
  /** Null for a proxy. */
  readonly server: RedisNode | SentinelNode | null;
}

export interface ContainerIndex {
  readonly deployment: Deployment;
  readonly containers: ReadonlyMap<string, PlacedContainer>;
  readonly nodes: readonly PlacedNode[];
  /** The process of an agent or node → the name of its container. */
  readonly containerByProcess: ReadonlyMap<number, string>;
}

const volumesOf = memoize(
  ({ containerSetup }: Deployment): ReadonlyMap<string, Volume> =>
    new Map(containerSetup!.volumes.map((volume) => [volume.name, volume])),
);

const CLIENT_PROGRAM = /\b(?:redis|valkey)-cli\b/;

/** Whether the command, or a file that it names, calls redis-cli. */
function talksToRedis({ command, files, mounts }: ContainerDefinition, deployment: Deployment): boolean {
  const text = command.join(' ');
  const stores = [files, ...mounts.map(({ volume }) => volumesOf(deployment).get(volume)?.files ?? {})];
  const named = stores
    .flatMap((each) => Object.entries(each))
    .filter(([path]) => text.includes(posix.basename(path)));
  return CLIENT_PROGRAM.test(text) || named.some(([, file]) => CLIENT_PROGRAM.test(file.text));
}

/** The containers without nodes whose commands run: `true` for an init container, `false` for a sidecar. */
const helpersOf = memoize((deployment: Deployment): ReadonlyMap<string, boolean> => {
  const pods = deployment.kubernetes?.workloads.flatMap((workload) => workload.pods) ?? [];
  const sidecars = deployment.containerSetup!.containers.filter((each) => talksToRedis(each, deployment));
  return new Map([
    ...sidecars.map(({ name }) => [name, false] as const),
    ...pods.flatMap(({ initContainers }) => initContainers.map((name) => [name, true] as const)),
  ]);
});

function indexContainers(deployment: Deployment, { programs }: WorldPlan): ContainerIndex {
  const processes = new Map(programs.map(({ name }, index) => [name, index]));
  const servers = new Map([...deployment.redis, ...deployment.sentinels].map((node) => [node.name, node]));
  const containers = new Map<string, PlacedContainer>();
  for (const definition of deployment.containerSetup!.containers) {
    const agent = processes.get(agentNameOf(definition.name));
    if (agent === undefined) continue;
    // A change such as `--change sentinels=1` removes nodes but not their containers.
    const nodes = definition.nodes.flatMap((name): PlacedNode[] => {
      const process = processes.get(name);
      return process === undefined
        ? []
        : [{ name, process, container: definition, server: servers.get(name) ?? null }];
    });
    const runsCommand =
      definition.nodes.length > 0
        ? !definition.startsNodesDirectly && nodes.some(({ server }) => server !== null)
        : helpersOf(deployment).has(definition.name);
    containers.set(definition.name, {
      definition,
      machine: programs[agent]!.machine,
      agent,
      nodes,
      runsCommand,
      isInit: helpersOf(deployment).get(definition.name) === true,
    });
  }
  const containerByProcess = new Map(
    [...containers].flatMap(([name, { agent, nodes }]) =>
      [agent, ...nodes.map(({ process }) => process)].map((process) => [process, name] as const),
    ),
  );
  return {
    deployment,
    containers,
    nodes: [...containers.values()].flatMap(({ nodes }) => nodes),
    containerByProcess,
  };
}

/** An index that follows a rollout. */
export function currentIndexOf(world: World, current: CurrentDeployment): ContainerIndex {
  let index = indexContainers(current(world), world.plan);
  const updated = (): ContainerIndex => {
    if (index.deployment !== current(world)) index = indexContainers(current(world), world.plan);
    return index;
  };
  return {
    get deployment() {
      return current(world);
    },
    get containers() {
      return updated().containers;
    },
    get nodes() {
      return updated().nodes;
    },
    containerByProcess: index.containerByProcess,
  };
}
