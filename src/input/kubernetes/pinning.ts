/** Reads the fields that keep pods on certain Kubernetes nodes. Other node labels are assumed to fit enough nodes. */
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { field, listAt, type ManifestField, matchesSelector, scalarsAt, textAt } from './fields.ts';
import type { PlannedPod } from './pods.ts';

type Pinning = Workload['pinning'];

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

/** The values of a node label that a pod accepts, and the field that says so. Undefined if it names none. */
export function acceptedValues(
  spec: ManifestField,
  label: string,
):
  | { readonly field: string; readonly values: readonly string[]; readonly node: NonNullable<ManifestField> }
  | undefined {
  const isHost = label === HOSTNAME_LABEL;
  const path = isHost && textAt(spec, 'nodeName') ? ['nodeName'] : ['nodeSelector', label];
  const value = textAt(spec, ...path);
  if (value) return { field: path[0]!, values: [value], node: field(spec, ...path)! };
  const terms = listAt(spec, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms');
  const lists = terms.map((term) =>
    [
      ...listAt(term, 'matchExpressions').filter((each) => textAt(each, 'key') === label),
      ...(isHost ? listAt(term, 'matchFields') : []),
    ]
      .filter((each) => textAt(each, 'operator') === 'In')
      .map((each) => scalarsAt(each, 'values').map(({ text }) => text)),
  );
  if (terms.length === 0 || lists.some(({ length }) => length === 0)) return undefined;
  // A node must match all expressions of any one term.
  const values = lists.flatMap((all) => all[0]!.filter((each) => all.every((list) => list.includes(each))));
  return { field: 'nodeAffinity', values: [...new Set(values)], node: terms[0]! };
}

/** Hosts and zones share their names with the other targets of faults. */
export const isTakenName = (wanted: string, pods: readonly PlannedPod[]): boolean =>
  /^(?:app|master|replicas?|sentinels?|all)$/.test(wanted) ||
  pods.some(({ name }) => wanted.startsWith(name));

function byNodeName({ spec }: PlannedPod, pods: readonly PlannedPod[]): Pinning {
  const accepted = acceptedValues(spec, HOSTNAME_LABEL);
  if (accepted === undefined || accepted.values.length === 0) return undefined;
  return {
    field: accepted.field,
    hosts: accepted.values.map((host) => (isTakenName(host, pods) ? `node-${host}` : host)),
    at: accepted.node.at,
  };
}

function byPodAffinity(
  { spec, workload }: PlannedPod,
  pods: readonly PlannedPod[],
  problems: Problems,
): Pinning {
  const pinnings = listAt(spec, 'affinity', 'podAffinity', REQUIRED).flatMap((term) => {
    const selected = pods.filter(({ labels }) => matchesSelector(field(term, 'labelSelector'), labels));
    const key = textAt(term, 'topologyKey') ?? '';
    if (selected.length === 0 || !/\/(?:hostname|zone|region)$/.test(key))
      addNotChecked(
        problems,
        term.at,
        'podAffinity',
        `the podAffinity of ${workload.name} depends on other pods or on node labels, so its pods may share one node or stay Pending`,
      );
    if (selected.length === 0 || key !== HOSTNAME_LABEL) return [];
    const independent = selected.filter(
      (pod) =>
        pod.workload !== workload &&
        !listAt(pod.spec, 'affinity', 'podAffinity', REQUIRED).some(
          (each) => textAt(each, 'topologyKey') === key,
        ),
    );
    // Pods that all require each other follow the first one.
    const leaders = independent.length > 0 ? independent : selected.slice(0, 1);
    return { field: 'podAffinity', hosts: [...new Set(leaders.map(({ host }) => host))], at: term.at };
  });
  return pinnings.sort((a, b) => a.hosts.length - b.hosts.length)[0];
}

function pin(pods: readonly PlannedPod[], pinningOf: (pod: PlannedPod) => Pinning): readonly PlannedPod[] {
  // The pods that accept the same nodes take turns, also across workloads.
  const counts = new Map<string, number>();
  return pods.map((pod) => {
    const pinning = pinningOf(pod);
    if (pinning === undefined) return pod;
    const count = counts.get(pinning.hosts.join()) ?? 0;
    counts.set(pinning.hosts.join(), count + 1);
    return { ...pod, pinning, host: pinning.hosts[count % pinning.hosts.length]! };
  });
}

export function withPinning(pods: readonly PlannedPod[], problems: Problems): readonly PlannedPod[] {
  const named = pin(pods, (pod) => byNodeName(pod, pods));
  return pin(named, (pod) =>
    pod.pinning?.hosts.length === 1 ? undefined : byPodAffinity(pod, named, problems),
  );
}
