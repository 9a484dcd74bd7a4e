/** The actions that need a deployment with Kubernetes pods. Apart from their syntax, which the lab's page lacks. */
export const POD_ACTION_NAMES = ['crash-container', 'delete-pod', 'drain', 'rollout'] as const;
export type PodActionName = (typeof POD_ACTION_NAMES)[number];

export function isPodAction(name: string): name is PodActionName {
  return POD_ACTION_NAMES.includes(name as PodActionName);
}
