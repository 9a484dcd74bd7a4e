/** Describes an action on pods by what it does there: `kill` takes a whole pod down, and `power-off` its node. */

import { uniq } from 'es-toolkit';
import { formatList } from '../../../util/text/format.ts';
import type { Deployment } from '../../deployment/deployment.ts';
import { podOfNode } from '../../deployment/platforms/pods.ts';
import { isKubeletAction, isPowerLoss, type KubeletActionName } from '../../scenario/actionTable.ts';

const SINGLE_ROLE_TEXTS: ReadonlyMap<string, string> = new Map([
  ['@master', 'the master'],
  ['@leader', 'the leader'],
  ['@selected', 'the selected replica'],
]);
const ROLE_TEXTS: ReadonlyMap<string, string> = new Map([
  ...SINGLE_ROLE_TEXTS,
  ['@replicas', 'each replica'],
  ['@sentinels', 'each Sentinel'],
]);

const wordText = (word: string) => ROLE_TEXTS.get(word) ?? word;

type DescribePodAction = (target: readonly string[], deployment: Deployment) => string;

function ofPods(outcome: string): DescribePodAction {
  return (target, deployment) => {
    const pods = uniq(target.map((word) => podOfNode(deployment, word)?.pod.name ?? word));
    const isNamed = target.every((word) => podOfNode(deployment, word) !== undefined);
    const article = SINGLE_ROLE_TEXTS.has(pods[0]!) ? 'the' : 'each';
    if (!isNamed) return `${article} pod of ${formatList(pods.map(wordText))} is ${outcome}`;
    return pods.length === 1 ? `pod ${pods[0]} is ${outcome}` : `pods ${formatList(pods)} are ${outcome}`;
  };
}

/** Host groups have made-up names, so a Kubernetes node is named by its first pod. */
function ofHosts(outcome: string): DescribePodAction {
  return (target, deployment) => {
    const words = target.flatMap(
      (word) => deployment.sites?.get(word) ?? deployment.boxes.get(word)?.[0] ?? word,
    );
    const hostOf = (word: string) => podOfNode(deployment, word)?.host ?? word;
    const firsts = words.filter(
      (word, index) => words.findIndex((each) => hostOf(each) === hostOf(word)) === index,
    );
    const names = formatList(firsts.map((word) => podOfNode(deployment, word)?.pod.name ?? wordText(word)));
    return firsts.length > 1 ? `the nodes of ${names} are ${outcome}` : `the node of ${names} is ${outcome}`;
  };
}

const DESCRIPTIONS: Readonly<Record<Exclude<KubeletActionName, 'start'>, DescribePodAction>> = {
  kill: ofPods('killed'),
  stop: ofPods('terminated'),
  'delete-pod': ofPods('deleted'),
  'add-node': ofPods('added'),
  'remove-node': ofPods('removed'),
  'power-off': ofHosts('lost'),
  drain: ofHosts('drained'),
  'crash-container': (target) =>
    target.length === 1
      ? `the container of ${wordText(target[0]!)} crashes`
      : `the containers of ${formatList(target.map(wordText))} crash`,
  rollout(target, deployment) {
    const names = target.map(
      (word) => podOfNode(deployment, word)?.workload.name ?? `the workload of ${wordText(word)}`,
    );
    return `a rolling update replaces the pods of ${formatList(uniq(names))}`;
  },
};

/** Returns a clause such as `pod redis-0 is deleted`. Null without pods, or if pods make no difference to the action. */
export function podActionText(
  name: string,
  target: readonly string[],
  deployment: Deployment | undefined,
): string | null {
  if (
    deployment?.kubernetes === undefined ||
    target.length === 0 ||
    !isKubeletAction(name) ||
    name === 'start'
  )
    return null;
  return DESCRIPTIONS[name](target, deployment);
}

/** Describes `start` on pods. `faultName` is the action that it ends. */
export function podRepairText(faultName: string, target: readonly string[], deployment: Deployment): string {
  if (isPowerLoss(faultName)) return ofHosts('back')(target, deployment);
  return (faultName === 'drain' ? ofHosts('uncordoned') : ofPods('free to be replaced'))(target, deployment);
}

export function partitionedHostText(target: readonly string[], deployment: Deployment): string {
  return ofHosts('partitioned')(target, deployment);
}
