/**
 * The kubelets and controllers of a Kubernetes cluster, as one controller of the world. As in Kubernetes, an
 * action or timer only changes the state, and `sync` then takes whatever steps that state calls for.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { releaseAddress } from '../../engine/addressTable.ts';
import { type Controller, KILLED_STATUS } from '../../engine/controller.ts';
import type { World } from '../../engine/world.ts';
import { NO_PORT } from '../../engine/worldPlan.ts';
import type { CurrentDeployment } from '../../simulation/run/currentDeployment.ts';
import { memoize } from '../../util/memoize.ts';
import { type ContainerNotice, KUBELET } from '../runtime/containerRuntime.ts';
import {
  adoptContainer,
  isActive,
  onCheckEnded,
  onContainerExited,
  onContainerTimer,
} from './containerLifecycle.ts';
import {
  cutOffHost,
  drainHost,
  isEvictionDue,
  loseHost,
  podsOnHost,
  reconnectHost,
  restoreHost,
  syncDisruptions,
} from './hostDisruptions.ts';
import { KubernetesContext } from './kubernetesContext.ts';
import { type KubernetesPlan, kubernetesPlanOf, type NodeProcesses, type PodPlan } from './kubernetesPlan.ts';
import type { KubeletTimer } from './kubernetesState.ts';
import { killPod, syncPod, terminatePod } from './podLifecycle.ts';
import { type PodStatus, podStatusOf } from './podStatus.ts';
import { passesProbes } from './probes.ts';
import { syncWorkload } from './workloadControllers.ts';

export interface Deletion {
  /** Skips the hooks and the grace period, and also removes a pod from a lost host. */
  readonly isForced?: boolean;
  /** The pod is replaced only at `release`. */
  readonly isHeld?: boolean;
}

/** Methods take the names of nodes, and act on their containers, pods or workloads. */
export class Kubelet implements Controller {
  readonly #context: KubernetesContext;

  constructor(world: World, planOf: (world: World) => KubernetesPlan) {
    this.#context = new KubernetesContext(world, planOf);
  }

  /** Takes over the containers of the first start, and begins to probe them. */
  adoptPods(): void {
    const context = this.#context;
    for (const container of context.plan.containers.values())
      if (this.#isMember(context.podOf(container))) adoptContainer(context, container);
    for (const pod of context.plan.pods.values()) {
      if (this.#isMember(pod)) continue;
      Object.assign(context.pod(pod), { phase: 'absent', readySinceUs: null });
      context.world.state.podNetwork!.endpoints[pod.machine] = 'absent';
      releaseAddress(context.world.state, pod.machine);
    }
  }

  crashContainers(nodes: readonly string[]): void {
    const context = this.#context;
    for (const container of context.plan.containers.values()) {
      if (isActive(context, container) && container.nodes.some((node) => nodes.includes(node)))
        context.runtime.kill(container.container);
    }
  }

  deletePods(nodes: readonly string[], { isForced = false, isHeld = false }: Deletion = {}): void {
    const context = this.#context;
    for (const pod of this.#podsOf(nodes)) {
      context.pod(pod).isHeld ||= isHeld;
      if (isForced) killPod(context, pod);
      else terminatePod(context, pod, 'pod-terminating', 'deleted');
    }
    this.#sync();
  }

  /** Lets held pods be replaced, and brings back `hosts` and the hosts that these pods are on or had to leave. */
  release(nodes: readonly string[], hosts: readonly string[]): void {
    const context = this.#context;
    const restored = new Set(hosts);
    for (const state of this.#podsOf(nodes).map((pod) => context.pod(pod))) {
      if (state.isHeld && state.phase === 'absent') state.deletedUs = null;
      state.isHeld = false;
      for (const host of [state.host, ...state.leftHosts.splice(0)]) restored.add(host);
    }
    for (const host of restored) restoreHost(context, host);
    this.#sync();
  }

  rollOut(nodes: readonly string[]): void {
    const context = this.#context;
    for (const { workload } of this.#podsOf(nodes)) {
      // An added pod that has yet to start has the new template already.
      for (const pod of context.plan.workloads.get(workload)!.slice(workload.partition))
        context.pod(pod).isOutdated =
          context.pod(pod).phase === 'started' || context.world.state.processes[pod.process]!.incarnation > 0;
    }
    this.#sync();
  }

  drain(hosts: readonly string[]): void {
    for (const host of hosts) drainHost(this.#context, host);
    this.#sync();
  }

  get hasDueEviction(): boolean {
    return [...this.#context.plan.pods.values()].some((pod) => isEvictionDue(this.#context, pod));
  }

  powerOff(hosts: readonly string[]): void {
    for (const host of hosts) loseHost(this.#context, host);
    this.#sync();
  }

  cutOff(hosts: readonly string[]): void {
    for (const host of hosts) cutOffHost(this.#context, host);
  }

  reconnect(hosts: readonly string[]): void {
    const cutOff = hosts.filter((host) => this.#context.state.hosts.get(host)!.cutOffUs !== null);
    for (const host of cutOff) reconnectHost(this.#context, host);
    if (cutOff.length > 0) this.#sync();
  }

  isHost(name: string): boolean {
    return this.#context.state.hosts.has(name);
  }

  isLost(host: string): boolean {
    return this.#context.state.hosts.get(host)!.lostUs !== null;
  }

  /** Returns the hosts that the pods of these nodes are on now, or were on last. */
  hostsOf(nodes: readonly string[]): string[] {
    return [...new Set(this.#podsOf(nodes).map((pod) => this.#context.pod(pod).host))];
  }

  nodesOn(host: string): string[] {
    return podsOnHost(this.#context, host).flatMap(({ nodes }) => nodes);
  }

  /** Returns the status of each pod that exists now. */
  podStatuses(): PodStatus[] {
    const context = this.#context;
    const pods = [...context.plan.pods.values()].filter((pod) => context.pod(pod).phase !== 'absent');
    return pods.map((pod) => podStatusOf(context, pod));
  }

  areProbesPassing(): boolean {
    return [...this.#context.plan.containers.values()].every(
      (each) => !this.#isMember(this.#context.podOf(each)) || passesProbes(this.#context, each),
    );
  }

  hostStatuses(): { readonly name: string; readonly isLost: boolean; readonly isCordoned: boolean }[] {
    return [...this.#context.state.hosts].map(([name, { isCordoned }]) => ({
      name,
      isLost: this.isLost(name),
      isCordoned,
    }));
  }

  onTimer(timer: unknown): void {
    this.#handle(timer as KubeletTimer | ContainerNotice);
    this.#sync();
  }

  /** Without pods, the timeline says when a process is killed. Here the kubelet decides, so it needs an event. */
  onProcessEnd(process: number, status: number | null): void {
    const context = this.#context;
    if (status === KILLED_STATUS && context.world.plan.programs[process]!.port > NO_PORT)
      context.setTimer(context.nowUs, { kind: 'process-killed', process });
  }

  #handle(timer: KubeletTimer | ContainerNotice): void {
    const context = this.#context;
    if (timer.kind === 'sync') return;
    if (timer.kind === 'process-killed') {
      context.world.announce(timer.process, context.nowUs, 'exited', String(KILLED_STATUS));
      return;
    }
    const container = context.plan.containers.get(timer.container);
    if (container === undefined) return;
    const { token } = context.container(container);
    if (timer.kind === 'container-exited') onContainerExited(context, container, timer.status);
    else if (timer.kind === 'exec-ended') {
      const check = context.state.checks.get(timer.id);
      context.state.checks.delete(timer.id);
      if (check?.token === token) onCheckEnded(context, container, check, timer);
    } else if (timer.token === token) onContainerTimer(context, container, timer.kind);
  }

  #sync(): void {
    const context = this.#context;
    const { pods, workloads } = context.plan;
    for (const pod of pods.values()) {
      syncDisruptions(context, pod);
      syncPod(context, pod);
    }
    for (const [workload, members] of workloads)
      syncWorkload(
        context,
        workload,
        members.filter((pod) => this.#isMember(pod)),
      );
  }

  #isMember({ process }: PodPlan): boolean {
    return !this.#context.world.state.processes[process]!.isAbsent;
  }

  #podsOf(nodes: readonly string[]): PodPlan[] {
    return [...this.#context.plan.pods.values()].filter((pod) =>
      pod.nodes.some((node) => nodes.includes(node)),
    );
  }
}

export function addKubelet(world: World, current: CurrentDeployment, processes: NodeProcesses): void {
  const planOf = memoize((deployment: Deployment) => kubernetesPlanOf(deployment, world.plan, processes));
  world.addController(KUBELET, (own) => new Kubelet(own, (each) => planOf(current(each))));
}

/** Undefined unless the world has pods. */
export function kubeletOf(world: World): Kubelet | undefined {
  return world.controller<Kubelet | undefined>(KUBELET);
}
