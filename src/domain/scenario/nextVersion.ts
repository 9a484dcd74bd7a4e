/** The version of a deployment that the action `deploy` puts in place, node by node. */

import type { Deployment } from '../deployment/deployment.ts';
import type { Kubernetes } from '../deployment/platforms/kubernetes.ts';

/** What happens to a node's files. By default it is re-created, and keeps its volumes, data and saved config. */
export interface Replacement {
  readonly isAdded?: true | undefined;
  readonly isRemoved?: true | undefined;
  /** An operator also makes the change in the config that the node has saved. Not for pods. */
  readonly editsSavedConfig?: true | undefined;
  /** Set if only mounted files were edited, so that the container is restarted instead. */
  readonly keepsContainer?: true | undefined;
  /** The anonymous volumes of the container, which get what the former one had mounted there. */
  readonly keptFolders?: readonly string[] | undefined;
  /** The edited files and the new mounts, by their paths in the container. */
  readonly newPaths?: readonly string[] | undefined;
  /** For a node without a start script, whose files are not simulated. */
  readonly losesConfig?: true | undefined;
  readonly losesData?: true | undefined;
}

export interface NextVersion {
  /** Both versions declare the same nodes, the added and the removed ones too. */
  readonly deployment: Deployment;
  readonly replacements: Readonly<Record<string, Replacement>>;
}

export const nodesThat = (flag: 'isAdded' | 'isRemoved', next: NextVersion | undefined): string[] =>
  Object.entries(next?.replacements ?? {}).flatMap(([node, replacement]) => (replacement[flag] ? node : []));

/** Adds the extra pods of the second version to the workloads and Services of the first. */
export function mergePods(
  { kubernetes: own }: Deployment,
  { kubernetes: other }: Deployment,
  isExtra: (pod: string) => boolean,
): Pick<Deployment, 'kubernetes'> {
  if (own === undefined || other === undefined) return {};
  const merge = <
    Item extends { readonly name: string; readonly pods: readonly (string | { name: string })[] },
  >(
    items: readonly Item[],
    others: readonly Item[],
  ): Item[] =>
    items.map((item) => {
      const pods = others.find(({ name }) => name === item.name)?.pods ?? [];
      const extra = pods.filter((pod) => isExtra(typeof pod === 'string' ? pod : pod.name));
      return { ...item, pods: [...item.pods, ...extra] };
    });
  const blocked = (other.blockedTraffic ?? []).filter(
    ({ from, to }) => isExtra(from ?? '') || isExtra(to ?? ''),
  );
  const kubernetes = {
    ...own,
    workloads: merge(own.workloads, other.workloads),
    services: merge(own.services, other.services),
    ...(blocked.length > 0 && { blockedTraffic: [...(own.blockedTraffic ?? []), ...blocked] }),
  };
  return { kubernetes };
}

function mixPods(old: Kubernetes, next: Kubernetes, machines: ReadonlySet<string>): Kubernetes {
  const workloads = old.workloads.map((workload) => {
    const updated = next.workloads.find(({ name }) => name === workload.name) ?? workload;
    const pods = workload.pods.map(
      (pod) => updated.pods.find(({ name }) => name === pod.name && machines.has(name)) ?? pod,
    );
    // The controller follows the new strategy at once, but a pod keeps its grace period.
    const { terminationGraceMs } = pods.every(({ name }) => machines.has(name)) ? updated : workload;
    return { ...updated, terminationGraceMs, pods };
  });
  return { ...old, workloads };
}

/** The deployment during a rollout, when the nodes `replaced` and their containers or pods are new. */
export function mixVersions(old: Deployment, next: Deployment, replaced: readonly string[]): Deployment {
  const mix = <Item extends { readonly name: string }>(
    olds: readonly Item[],
    nexts: readonly Item[],
    isNew: (item: Item) => boolean = ({ name }) => replaced.includes(name),
  ): Item[] => olds.map((item) => (isNew(item) && nexts.find(({ name }) => name === item.name)) || item);
  const nodes = { redis: mix(old.redis, next.redis), sentinels: mix(old.sentinels, next.sentinels) };
  const [before, after] = [old.containerSetup, next.containerSetup];
  if (before === undefined || after === undefined) return { ...old, ...nodes };
  const direct = before.containers.filter((each) => each.nodes.some((node) => replaced.includes(node)));
  const machines = new Set(old.kubernetes === undefined ? [] : direct.map(({ machine }) => machine));
  const containers = mix(
    before.containers,
    after.containers,
    (each) => direct.includes(each) || machines.has(each.machine),
  );
  const mounted = new Set(
    containers
      .flatMap((each) => (after.containers.includes(each) ? each.mounts : []))
      .map(({ volume }) => volume),
  );
  const volumes = [
    ...before.volumes.filter(({ name }) => !mounted.has(name)),
    ...after.volumes.filter(({ name }) => mounted.has(name)),
  ];
  return {
    ...old,
    ...nodes,
    containerSetup: { containers, volumes },
    ...(old.kubernetes &&
      next.kubernetes && { kubernetes: mixPods(old.kubernetes, next.kubernetes, machines) }),
  };
}
