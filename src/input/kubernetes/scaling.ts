/** Turns `--change replicas=` and `sentinels=` into the `replicas` of a workload, as `kubectl scale` sets them. */

import { uniq } from 'es-toolkit';
import { countedNodes, nodeCountOf, nodeCountsText } from '../../domain/deployment/changes/nodeCounts.ts';
import { hasMixedPods, MIXED_PODS_TEXT } from '../../domain/deployment/changes/podChanges.ts';
import { placeOfChange } from '../../domain/deployment/changes/shownChange.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Change } from '../../domain/deployment/loadOptions.ts';
import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { addError, type Problems, toInputError } from '../../util/parsing/problems.ts';
import type { YamlMapping, YamlNode } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import { field } from './fields.ts';
import type { KubernetesObject, Manifests } from './objects.ts';

/** The number of pods, by the kind, namespace and name of a workload. */
export type WorkloadSizes = Readonly<Record<string, number>>;

const BY_HAND = 'edit replicas in a copy of the manifests, and compare the two with sentinelsim explore';

const keyOf = ({ kind, namespace, name }: Workload | KubernetesObject): string =>
  `${kind}/${namespace}/${name}`;

function refuse(change: Change, message: string, hint: string, problems: Problems = []): never {
  addError(problems, placeOfChange(change), message, { hint });
  throw toInputError(problems);
}

const nodesOf = ({ redis, sentinels }: DeploymentDraft): Pick<Deployment, 'redis' | 'sentinels'> => ({
  redis: redis.map(({ node }) => node),
  sentinels: sentinels.map(({ node }) => node),
});

/** The workload of each node, so that one with several nodes is repeated. */
function workloadsOf(nodes: readonly string[], { kubernetes, containerSetup }: DeploymentDraft): Workload[] {
  return nodes.flatMap((node) => {
    const container = containerSetup!.containers.find((each) => each.nodes.includes(node));
    return kubernetes!.workloads.filter(({ pods }) => pods.some(({ name }) => name === container?.machine));
  });
}

function podCountFor(change: Change, draft: DeploymentDraft): [key: string, pods: number] {
  if (draft.chart !== undefined || draft.release !== undefined)
    refuse(
      change,
      `the chart's values decide the number of ${change.name}`,
      'set the number of pods in a values file, and add that file with -f',
    );
  const counted = countedNodes(nodesOf(draft), change.name).map(({ name }) => name);
  const isOfServers = change.name === 'replicas';
  const ofKind = (isOfServers ? draft.redis : draft.sentinels).map(({ node }) => node.name);
  // Without a replica, more pods of the master's workload may give some.
  const [workload, ...others] = uniq(workloadsOf(counted.length > 0 ? counted : ofKind, draft));
  if (workload === undefined) {
    const errors = draft.problems.filter(({ severity }) => severity === 'error');
    refuse(change, `no pod runs ${isOfServers ? 'a server' : 'a Sentinel'}`, BY_HAND, errors);
  }
  if (others.length > 0) {
    const names = formatList([workload, ...others].map(({ name }) => name));
    refuse(change, `${names} each have ${change.name}, so it is unclear which to scale`, BY_HAND);
  }
  if (!isOfServers && nodeCountOf(change) === 0 && hasMixedPods({ ...draft, ...nodesOf(draft) }))
    refuse(
      change,
      `${MIXED_PODS_TEXT}, so the servers would go too`,
      'remove the container in a copy of the manifests',
    );
  const nodes = workloadsOf(ofKind, draft).filter((each) => each === workload).length;
  const nodesPerPod = Math.ceil(nodes / workload.pods.length);
  return [keyOf(workload), Math.ceil((nodes - counted.length + nodeCountOf(change)!) / nodesPerPod)];
}

const isUnmet = (change: Change, draft: DeploymentDraft): boolean =>
  countedNodes(nodesOf(draft), change.name).length !== nodeCountOf(change);

/**
 * Empty if the files have these numbers of nodes.
 * @throws InputError for a chart, and if no single workload has the nodes.
 */
export function podCountsFor(counts: readonly Change[], draft: DeploymentDraft): WorkloadSizes {
  return Object.fromEntries(
    counts.filter((each) => isUnmet(each, draft)).map((each) => podCountFor(each, draft)),
  );
}

/** The scripts decide what a new pod runs. If one has failed, its own error says more. */
export function assertNodeCounts(counts: readonly Change[], scaled: DeploymentDraft): void {
  const unmet = counts.find((each) => isUnmet(each, scaled));
  if (unmet === undefined) return;
  const nodes = nodesOf(scaled);
  const result = nodeCountsText(nodes);
  if (counts.length > 1 && hasMixedPods({ ...scaled, ...nodes }))
    refuse(unmet, `${MIXED_PODS_TEXT}, so scaling gives ${result}`, 'change only replicas or only sentinels');
  if (scaled.problems.every(({ severity }) => severity !== 'error'))
    refuse(unmet, `with the same scripts, scaling gives ${result}`, BY_HAND);
}

function withEntry(mapping: YamlNode, key: string, value: YamlNode): YamlMapping {
  const { at, entries } = mapping as YamlMapping;
  return {
    kind: 'mapping',
    at,
    entries: new Map(entries).set(key, { keyAt: at, ...entries.get(key), value }),
  };
}

export function withPodCounts(manifests: Manifests, podCounts: WorkloadSizes): Manifests {
  const objects = manifests.objects.map((object) => {
    const count = podCounts[keyOf(object)];
    if (count === undefined) return object;
    const spec = field(object.root, 'spec')!;
    const { at } = field(spec, 'replicas') ?? spec;
    const replicas: YamlNode = {
      kind: 'scalar',
      at,
      value: count,
      text: String(count),
      textColumn: at.column,
    };
    return { ...object, root: withEntry(object.root, 'spec', withEntry(spec, 'replicas', replicas)) };
  });
  return { ...manifests, objects };
}
