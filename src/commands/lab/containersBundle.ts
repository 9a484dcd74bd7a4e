/** Entry point of `containers.js`: containers and Kubernetes pods, loaded only if a run has them. */

export { podFindings } from '../../analysis/explain/podFindings.ts';
export { podSteps } from '../../analysis/explain/podSteps.ts';
export { PodNetwork } from '../../engine/pods/podNetwork.ts';
export { addRuntime, containerPrograms } from '../../simulation/containers/containerSupport.ts';
export { addDocker } from '../../simulation/docker/docker.ts';
export { addKubelet, kubeletOf } from '../../simulation/kubernetes/kubelet.ts';
export { podNetworkPlanOf } from '../../simulation/kubernetes/kubernetesPlan.ts';
export { affectedPods, applyPodAction, nodesOfPodAction } from '../../simulation/run/podActions.ts';
export { podHistoriesOf } from './podHistories.ts';
