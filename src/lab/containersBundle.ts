/** Entry point of `containers.js`: containers and Kubernetes pods, loaded only if a run has them. */

export { PodNetwork } from '../engine/pods/podNetwork.ts';
export { podFindings } from '../explain/podFindings.ts';
export { podSteps } from '../explain/podSteps.ts';
export { PLATFORMS } from '../platforms/platforms.ts';
export { podHistoriesOf } from './podHistories.ts';
