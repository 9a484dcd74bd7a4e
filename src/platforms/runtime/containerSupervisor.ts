import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import type { World } from '../../engine/world.ts';
import type { Supervisor } from '../../simulation/run/platform.ts';
import { isScriptedNode } from '../../simulation/run/scriptedNodes.ts';
import { runtimeOf } from './containerRuntime.ts';

/** Supervises the nodes in Compose containers with a start script. Each such container has its node's name. */
export function containerSupervisor(world: World, deployment: Deployment): Supervisor {
  const runtime = runtimeOf(world);
  const isScripted = (node: string) => isScriptedNode(deployment, node);
  const nodeNamed = (node: string) =>
    [...deployment.redis, ...deployment.sentinels].find(({ name }) => name === node)!;
  return {
    onTimer() {},
    adopt(nodes) {
      for (const node of nodes.filter(isScripted)) runtime.adopt(node);
    },
    affectedNodes: () => null,
    apply: (_, targets) => targets,
    control(node, command) {
      if (!isScripted(node)) return command === 'start' && runtime.startDirectly(node);
      if (command === 'start') runtime.startNode(node);
      else if (command === 'stop') runtime.stop(node, nodeNamed(node).stopGraceMs * 1000);
      else runtime.kill(node);
      return true;
    },
    remove(node) {
      if (!isScripted(node)) return false;
      const { losesConfig, anonymousVolumes = [] } = nodeNamed(node).lifecycle ?? {};
      const { mounts } = deployment.containerSetup!.containers.find(({ name }) => name === node)!;
      runtime.syncFiles();
      if (losesConfig === 'to-job') runtime.revertConfig(node);
      runtime.clearLayer(node);
      for (const { volume, target } of mounts)
        if (anonymousVolumes.includes(target)) runtime.clearVolume(volume);
      return true;
    },
    replace(node, replacement) {
      if (isScripted(node)) runtime.replace([node], replacement);
      return isScripted(node);
    },
    empty(node) {
      const { containers, volumes } = deployment.containerSetup!;
      const pod = podOfNode(deployment, node)?.pod.name;
      for (const { name, machine, nodes, mounts, firstStart } of containers) {
        if (machine !== pod && !nodes.includes(node)) continue;
        runtime.clearLayer(name);
        for (const path of firstStart?.created ?? [])
          runtime.filesOf(name).written.set(path, { kind: 'gone' });
        for (const volume of volumes)
          if (pod && volume.kind !== 'config' && mounts.some((mount) => mount.volume === volume.name))
            runtime.clearVolume(volume.name);
      }
    },
    revertConfig(node) {
      if (!isScripted(node)) return false;
      runtime.syncFiles();
      runtime.revertConfig(node);
      return true;
    },
    readAclFiles: () => runtime.readAclFiles(),
    isRunning: (node) => (isScripted(node) ? runtime.isRunning(node) : undefined),
    pods: () => [],
    assumptions: () => runtime.assumptions(),
    formerSentinelIds: () => runtime.formerSentinelIds(),
  };
}
