/** Applies timeline actions to Kubernetes pods. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import type { TargetGroups } from '../../domain/runResult/actions/actionDescriptions.ts';
import type { Action } from '../../domain/scenario/actionSyntax.ts';
import { actionRowOf, isKubeletAction, type KubeletActionName } from '../../domain/scenario/actionTable.ts';
import { cutsOffHosts } from '../../domain/scenario/podActionTime.ts';
import type { Target } from '../../domain/scenario/targets.ts';
import type { NodeNames } from '../../simulation/run/actionEffects.ts';
import type { Kubelet } from './kubelet.ts';

/** `hosts` are the Kubernetes nodes that the target names itself. One of them may have no pod left. */
type PodEffect = (kubelet: Kubelet, nodes: NodeNames, hosts: readonly string[]) => void;

const POD_EFFECTS: Readonly<Record<KubeletActionName, PodEffect>> = {
  kill: (kubelet, nodes) => kubelet.deletePods(nodes, { isForced: true, isHeld: true }),
  stop: (kubelet, nodes) => kubelet.deletePods(nodes, { isHeld: true }),
  start: (kubelet, nodes, hosts) => kubelet.release(nodes, hosts),
  'power-off': (kubelet, nodes, hosts) => kubelet.powerOff([...hosts, ...kubelet.hostsOf(nodes)]),
  'crash-container': (kubelet, nodes) => kubelet.crashContainers(nodes),
  'delete-pod': (kubelet, nodes) => kubelet.deletePods(nodes),
  drain: (kubelet, nodes, hosts) => kubelet.drain([...hosts, ...kubelet.hostsOf(nodes)]),
  'add-node': (kubelet, nodes) => kubelet.release(nodes, []),
  'remove-node': (kubelet, nodes) => kubelet.deletePods(nodes),
  rollout: (kubelet, nodes) => kubelet.rollOut(nodes),
};

/** Applies the action to those of the nodes that run in pods, and returns the others. */
export function applyPodAction(
  kubelet: Kubelet,
  deployment: Deployment,
  action: Action,
  groups: TargetGroups,
): TargetGroups {
  const [nodes = []] = groups;
  if (cutsOffHosts(action, deployment)) kubelet.cutOff(kubelet.hostsOf(nodes));
  if (action.do === 'rejoin') kubelet.reconnect(kubelet.hostsOf(nodes));
  if (!isKubeletAction(action.do) || !('target' in action)) return groups;
  const hosts = action.target.filter((word) => kubelet.isHost(word));
  POD_EFFECTS[action.do](kubelet, nodes, hosts);
  return [nodes.filter((node) => podOfNode(deployment, node) === undefined)];
}

/**
 * Returns the nodes that an action on pods affects now: all nodes of the target's pods, or of their Kubernetes
 * nodes. Null for any other action. `resolve` turns roles and host groups into names.
 */
export function nodesOfPodAction(
  kubelet: Kubelet,
  deployment: Deployment,
  action: Action,
  resolve: (target: Target) => NodeNames,
): NodeNames | null {
  const { onPods } = actionRowOf(action.do);
  if (onPods === null || !('target' in action)) return null;
  const isForHosts = onPods === 'host';
  // Pods move between Kubernetes nodes, whereas host groups describe the start of the run.
  const named = action.target.flatMap((word) =>
    isForHosts && kubelet.isHost(word) ? kubelet.nodesOn(word) : resolve([word]),
  );
  if (onPods === 'container' || onPods === 'workload') return [...new Set(named)];
  const hosts = kubelet
    .hostsOf(named)
    .filter((host) => isForHosts || (action.do === 'start' && kubelet.isLost(host)));
  const inPods = named.flatMap((node) => podOfNode(deployment, node)?.nodes ?? node);
  return [...new Set([...inPods, ...hosts.flatMap((host) => kubelet.nodesOn(host))])];
}
