/** Entry point of `containers.js`: containers and Kubernetes pods, loaded only if a run has them. */

export { podFindings } from '../../analysis/explain/podFindings.ts';
export { podSteps } from '../../analysis/explain/podSteps.ts';
export { PodNetwork } from '../../engine/pods/podNetwork.ts';
export { PLATFORMS } from '../../platforms/platforms.ts';
export { podHistoriesOf } from './podHistories.ts';
