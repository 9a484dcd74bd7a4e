/** What the parts of the Kubernetes model share: the plan, the state, timers, random draws and events. */
import type { PodEventName } from '../../../models/events.ts';
import { bitsOf, type Range, within } from '../../../models/random.ts';
import type { World } from '../../engine/world.ts';
import { type ContainerRuntime, KUBELET, runtimeOf } from '../runtime/containerRuntime.ts';
import type { ContainerPlan, KubernetesPlan, PodPlan } from './kubernetesPlan.ts';
import {
  type ContainerTimerKind,
  createKubernetesState,
  type HostState,
  type KubeletTimer,
  type KubernetesState,
  type PodContainerState,
  type PodState,
} from './kubernetesState.ts';

export class KubernetesContext {
  readonly world: World;
  readonly #planOf: (world: World) => KubernetesPlan;
  readonly #createState = () => createKubernetesState(this.plan);

  constructor(world: World, planOf: (world: World) => KubernetesPlan) {
    this.world = world;
    this.#planOf = planOf;
  }

  /** It changes as a rollout replaces pods. */
  get plan(): KubernetesPlan {
    return this.#planOf(this.world);
  }

  get state(): KubernetesState {
    return this.world.controllerState(KUBELET, this.#createState);
  }

  get runtime(): ContainerRuntime {
    return runtimeOf(this.world);
  }

  get nowUs(): number {
    return this.world.nowUs;
  }

  pod({ name }: PodPlan): PodState {
    return this.state.pods.get(name)!;
  }

  container({ container }: ContainerPlan): PodContainerState {
    return this.state.containers.get(container)!;
  }

  hostOf(pod: PodPlan): HostState {
    return this.state.hosts.get(this.pod(pod).host)!;
  }

  podOf({ pod }: ContainerPlan): PodPlan {
    return this.plan.pods.get(pod)!;
  }

  /** Has all pods and workloads looked at again at this time, which it returns. */
  syncAt(atUs: number): number {
    this.setTimer(atUs, { kind: 'sync' });
    return atUs;
  }

  /** Has the kubelet compute the pod's status by this time. */
  reportBy(pod: PodPlan, atUs: number): void {
    const state = this.pod(pod);
    if (state.reportAtUs === null || atUs < state.reportAtUs) state.reportAtUs = this.syncAt(atUs);
  }

  /** Sets a timer that is dropped if the container ends first. */
  after(delayUs: number, kind: ContainerTimerKind, container: ContainerPlan): void {
    const { token } = this.container(container);
    this.setTimer(this.nowUs + delayUs, { kind, container: container.container, token });
  }

  setTimer(atUs: number, timer: KubeletTimer): void {
    this.world.setTimer(KUBELET, atUs, timer);
  }

  /** Draws a value that stays the same until the container ends. */
  draw(container: ContainerPlan, concern: string, range: Range): number {
    const name = `${container.container}/${this.container(container).token}/${concern}`;
    return within(bitsOf(this.world.plan.seed, name), range);
  }

  announce({ process }: PodPlan | ContainerPlan, event: PodEventName, message = ''): void {
    this.world.announce(process, this.nowUs, event, message);
  }

  /** Announces why a pod waits, unless that was the last reason too. */
  announceWait(pod: PodPlan, event: 'pod-waiting' | 'eviction-blocked', reason: string): void {
    if (this.pod(pod).waitsFor !== reason) this.announce(pod, event, reason);
    this.pod(pod).waitsFor = reason;
  }
}
