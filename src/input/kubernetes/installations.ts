/** Finds the workloads that belong together, because manifests may hold several Redis installations. */

import { type DeploymentDraft, findNodeName } from '../../domain/deployment/deploymentDraft.ts';
import type { PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { hasErrors } from '../../util/parsing/problems.ts';
import { field, scalarsBelow } from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import type { KubernetesObject } from './objects.ts';
import type { PlannedContainer } from './podContainers.ts';

export type Workloads = readonly KubernetesObject[];

/** The connected sets of `workloads`, in the order of their first members. */
export function connectedSets(
  workloads: Workloads,
  isLinked: (a: KubernetesObject, b: KubernetesObject) => boolean,
): readonly Workloads[] {
  const left = new Set(workloads);
  const sets: Workloads[] = [];
  for (const first of left) {
    const members = new Set([first]);
    for (const member of members) {
      left.delete(member);
      for (const other of left) if (isLinked(member, other) || isLinked(other, member)) members.add(other);
    }
    sets.push(workloads.filter((workload) => members.has(workload)));
  }
  return sets;
}

/** Everything that a container is told in the manifests: its command, variables and files. */
export function textOf({ yaml, definition, volumes }: PlannedContainer): string {
  const variables = Object.values(definition.environment);
  const files = volumes.flatMap(({ sources }) => [...sources.values()]);
  return [
    ...[...scalarsBelow(field(yaml, 'env')), ...files].map(({ text }) => text),
    ...definition.command,
    ...variables,
  ].join('\n');
}

/** Whether a container of `from` names a pod of `to`, or a Service that leads there. */
function mentions(
  from: KubernetesObject,
  to: KubernetesObject,
  pods: readonly StartedPod[],
  { services }: PodAddressing,
): boolean {
  const targets = pods.filter(({ pod }) => pod.workload === to).map(({ pod }) => pod.name);
  const names = services
    .filter((service) => service.pods.some((pod) => targets.includes(pod)))
    .map(({ name }) => name);
  const text =
    pods
      .find(({ pod }) => pod.workload === from)
      ?.containers.map(textOf)
      .join('\n') ?? '';
  const words = new Set(text.match(/(?<![\w/-])[a-z][a-z\d-]*(?![\w/-]|\.conf)/g));
  return [...names, ...targets].some(
    (name) => words.has(name) || text.includes(`${name.toUpperCase().replaceAll('-', '_')}_SERVICE_`),
  );
}

export interface Installation {
  readonly workloads: Workloads;
  /** The names of the masters that its Sentinels monitor. */
  readonly masters: readonly string[];
}

/**
 * The sets of workloads that have servers and Sentinels, linked by replication and monitoring. A proxy, or a
 * workload that does not start, belongs to each set that it names or that names it.
 */
export function findInstallations(
  draft: DeploymentDraft,
  pods: readonly StartedPod[],
  network: PodAddressing,
): readonly Installation[] {
  const nodes = pods.flatMap(({ pod, nodes: own }) =>
    own.map(({ draft: { node } }) => ({ node, workload: pod.workload })),
  );
  const links = nodes.flatMap(({ node, workload }) =>
    (node.kind === 'redis' ? [node.config.replicaof ?? []].flat() : node.config.masters).map((endpoint) => {
      const name = findNodeName(draft, endpoint, node.name);
      return { from: workload, to: nodes.find((each) => each.node.name === name)?.workload };
    }),
  );
  const all = [...new Set(pods.map(({ pod }) => pod.workload))];
  const isUnlinked = (workload: KubernetesObject) =>
    links.some(({ from, to }) => from === workload && to === undefined) ||
    pods.some(
      ({ pod, nodes: own, problems }) =>
        pod.workload === workload && (own.length === 0 || hasErrors(problems)),
    );
  return connectedSets(all, (a, b) => links.some(({ from, to }) => from === a && to === b)).flatMap((set) => {
    const own = nodes.filter(({ workload }) => set.includes(workload)).map(({ node }) => node);
    const masters = own.flatMap((node) =>
      node.kind === 'sentinel' ? node.config.masters.map(({ name }) => name) : [],
    );
    if (masters.length === 0 || own.every(({ kind }) => kind === 'sentinel')) return [];
    const isRelated = (other: KubernetesObject) =>
      isUnlinked(other) &&
      set.some((member) => mentions(other, member, pods, network) || mentions(member, other, pods, network));
    return {
      workloads: all.filter((each) => set.includes(each) || isRelated(each)),
      masters: [...new Set(masters)],
    };
  });
}
