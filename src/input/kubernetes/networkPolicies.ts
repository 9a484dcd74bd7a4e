/** Works out which traffic of the simulated pods the NetworkPolicies drop. Policies are assumed to be enforced. */
import { portsOf, servicePortOf } from '../../../models/tls.ts';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { BlockedTraffic, Service } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import {
  field,
  labelsAt,
  listAt,
  type ManifestField,
  matchesSelector,
  type ObjectLabels,
  scalarsAt,
  scalarsBelow,
  textAt,
} from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import { isWorkload, type KubernetesObject, type Manifests, wordsOf } from './objects.ts';
import { podSpecOf, runningContainersOf, templateLabelsOf } from './pods.ts';
import { portNumber } from './services.ts';

interface PolicyPeer {
  readonly name: string;
  readonly namespace: string;
  readonly labels: ObjectLabels;
  readonly workload?: KubernetesObject;
}

type Direction = 'ingress' | 'egress';

/** Ordered, so that `Math.max` is "or" and `Math.min` is "and". */
const [NO, UNKNOWN, YES] = [0, 1, 2];
const answer = (holds: boolean): number => (holds ? YES : NO);

const DNS: PolicyPeer = { name: 'DNS', namespace: 'kube-system', labels: new Map([['k8s-app', 'kube-dns']]) };
const DNS_PORT = 53;
const NAME_LABEL = 'kubernetes.io/metadata.name';

/** Calico and Antrea have kinds of the same name. */
export function isNetworkPolicy({ kind, root }: KubernetesObject): boolean {
  return (
    kind === 'NetworkPolicy' &&
    /^(?:networking\.k8s\.io\/|extensions\/|$)/.test(textAt(root, 'apiVersion') ?? '')
  );
}

export function policySelects({ root }: KubernetesObject, labels: ObjectLabels): boolean {
  const selector = field(root, 'spec', 'podSelector');
  return selector === undefined || matchesSelector(selector, labels);
}

function policiesOn(
  pod: PolicyPeer,
  direction: Direction,
  { objects }: Manifests,
): readonly KubernetesObject[] {
  return objects.filter((policy) => {
    if (!isNetworkPolicy(policy) || policy.namespace !== pod.namespace || !policySelects(policy, pod.labels))
      return false;
    const types = scalarsAt(policy.root, 'spec', 'policyTypes').map(({ text }) => text.toLowerCase());
    if (types.length > 0) return types.includes(direction);
    return direction === 'ingress' || listAt(policy.root, 'spec', 'egress').length > 0;
  });
}

function matchesNamespace(
  selector: YamlNode,
  { namespace, workload }: PolicyPeer,
  { objects }: Manifests,
): number {
  const object = objects.find(({ kind, name }) => kind === 'Namespace' && name === namespace);
  const labels = new Map([...labelsAt(object?.root, 'metadata', 'labels'), [NAME_LABEL, namespace]]);
  if (matchesSelector(selector, labels)) return YES;
  const keys = [
    ...labelsAt(selector, 'matchLabels').keys(),
    ...listAt(selector, 'matchExpressions').map((each) => textAt(each, 'key')),
  ];
  // `kubectl -n` may choose any namespace, though hardly that of the system.
  const isNameOpen =
    workload !== undefined &&
    !textAt(workload.root, 'metadata', 'namespace') &&
    namespace === 'default' &&
    !scalarsBelow(selector).some(({ text }) => text === DNS.namespace);
  return isNameOpen || (object === undefined && keys.some((key) => key !== NAME_LABEL)) ? UNKNOWN : NO;
}

function matchesPeer(entry: YamlNode, peer: PolicyPeer, namespace: string, manifests: Manifests): number {
  const [block, namespaces, pods] = ['ipBlock', 'namespaceSelector', 'podSelector'].map((key) =>
    field(entry, key),
  );
  // Whether a block matches pods depends on the network plugin. In Cilium not even 0.0.0.0/0 does.
  if (block !== undefined) return UNKNOWN;
  const result = Math.min(
    namespaces === undefined
      ? answer(peer.namespace === namespace)
      : matchesNamespace(namespaces, peer, manifests),
    answer(pods === undefined || matchesSelector(pods, peer.labels)),
  );
  // Distributions differ in the namespace and the labels of their DNS pods.
  const mayBeDns =
    peer === DNS && namespaces !== undefined && scalarsBelow(entry).some(({ text }) => /dns/.test(text));
  return mayBeDns ? Math.max(result, UNKNOWN) : result;
}

/** The `from` or `to` entries of the rules that open a port. Undefined stands for everyone. */
function entriesFor(
  policies: readonly KubernetesObject[],
  direction: Direction,
  to: PolicyPeer,
  port: number,
): readonly ManifestField[] {
  const covers = (entry: YamlNode) => {
    if ((textAt(entry, 'protocol') ?? 'TCP') !== (to === DNS ? 'UDP' : 'TCP')) return false;
    const text = textAt(entry, 'port');
    // OpenShift's DNS pods listen on 5353.
    if (text === undefined || (to === DNS && ['dns', '5353'].includes(text))) return true;
    const first = portNumber(text, runningContainersOf(to.workload && podSpecOf(to.workload)));
    return first !== undefined && first <= port && port <= Number(textAt(entry, 'endPort') ?? first);
  };
  return policies
    .flatMap(({ root }) => listAt(root, 'spec', direction))
    .filter((rule) => listAt(rule, 'ports').length === 0 || listAt(rule, 'ports').some(covers))
    .map((rule) => listAt(rule, direction === 'ingress' ? 'from' : 'to'))
    .flatMap((entries): readonly ManifestField[] => (entries.length === 0 ? [undefined] : entries));
}

/** Undefined if both ends allow the connection. */
function findObstacle(
  from: PolicyPeer,
  to: PolicyPeer,
  port: number,
  manifests: Manifests,
): { readonly policy: KubernetesObject; readonly allowed: number } | undefined {
  const sides = [
    ['ingress', to, from],
    ['egress', from, to],
  ] as const;
  return sides
    .flatMap(([direction, own, other]) => {
      const policies = policiesOn(own, direction, manifests);
      const answers = entriesFor(policies, direction, to, port).map((entry) =>
        entry === undefined ? YES : matchesPeer(entry, other, own.namespace, manifests),
      );
      const allowed = Math.max(NO, ...answers);
      const policy = policies.find(({ root }) => listAt(root, 'spec', direction).length > 0) ?? policies[0];
      return policy === undefined || allowed === YES ? [] : { policy, allowed };
    })
    .sort((a, b) => a.allowed - b.allowed)[0];
}

/** The other workloads that name a Service of the pods. */
function applicationsOf(
  pods: readonly PolicyPeer[],
  services: readonly Service[],
  manifests: Manifests,
): readonly PolicyPeer[] {
  return manifests.objects
    .filter((object) => isWorkload(object) && !pods.some(({ workload }) => workload === object))
    .filter((object) =>
      services.some(
        ({ name, pods: selected }) => selected.length > 0 && wordsOf(podSpecOf(object)).has(name),
      ),
    )
    .map((workload) => ({ ...workload, workload, labels: templateLabelsOf(workload) }));
}

export function readBlockedTraffic(
  started: readonly StartedPod[],
  services: readonly Service[],
  manifests: Manifests,
  problems: Problems,
): readonly BlockedTraffic[] {
  if (!manifests.objects.some(isNetworkPolicy)) return [];
  const pods = started.map(({ pod, nodes }) => {
    const configs = nodes.map(({ draft }) => draft.node.config);
    const isProxy = configs.length === 0;
    const ports = isProxy
      ? services
          .filter((each) => each.pods.includes(pod.name))
          .flatMap((each) => each.ports.map(({ targetPort }) => targetPort))
      : configs.flatMap(portsOf);
    return {
      ...pod,
      namespace: pod.workload.namespace,
      isProxy,
      ports: new Set(ports),
      needed: configs.map(servicePortOf),
    };
  });
  const applications = applicationsOf(pods, services, manifests);
  const blocked: BlockedTraffic[] = [];
  const doubts = new Map<KubernetesObject, string>();
  const connect = (from: PolicyPeer, to: PolicyPeer, port: number, isNeeded: boolean) => {
    const { policy, allowed } = findObstacle(from, to, port, manifests) ?? {};
    if (policy === undefined) return;
    if (allowed === NO && !applications.includes(from))
      blocked.push({
        from: from.name,
        to: to === DNS ? null : to.name,
        port,
        policy: policy.name,
        at: policy.at,
      });
    else if (isNeeded) doubts.set(policy, `may keep ${from.name} from port ${port} of ${to.name}`);
  };
  const mayExcludeApplications = (entry: ManifestField) =>
    field(entry, 'ipBlock') !== undefined ||
    (field(entry, 'namespaceSelector') === undefined &&
      scalarsBelow(field(entry, 'podSelector')).length > 0 &&
      pods.some(({ labels }) => matchesSelector(field(entry, 'podSelector'), labels)));
  const hasProxy = pods.some(({ isProxy }) => isProxy);
  for (const from of [...pods, ...applications]) connect(from, DNS, DNS_PORT, true);
  for (const to of pods) {
    const policies = policiesOn(to, 'ingress', manifests);
    const [policy] = policies;
    for (const port of to.ports) {
      const isNeeded = to.needed.includes(port);
      for (const from of pods) if (from !== to) connect(from, to, port, isNeeded);
      for (const from of applications) connect(from, to, port, isNeeded && !hasProxy);
      if (policy === undefined) continue;
      // The simulated application has no labels, so any rule for the port admits it.
      const entries = entriesFor(policies, 'ingress', to, port);
      if (entries.length === 0)
        blocked.push({ from: null, to: to.name, port, policy: policy.name, at: policy.at });
      else if (isNeeded && !hasProxy && applications.length === 0 && entries.every(mayExcludeApplications))
        doubts.set(
          policy,
          `opens port ${port} only to pods with the labels of Redis or to an ipBlock, which may exclude applications`,
        );
    }
  }
  for (const [{ name, at }, doubt] of doubts)
    addNotChecked(problems, at, 'NetworkPolicy', `the NetworkPolicy ${name} ${doubt}`);
  return blocked;
}
