/**
 * Finds the objects that a `kubectl` call names. The simulation has only the workloads of Redis, so a name is
 * reported as missing only if it looks like one of them; any other call is skipped.
 */
import type { Pod, Workload } from '../../../../../domain/deployment/platforms/kubernetes.ts';
import { podsOf } from '../../../../../domain/deployment/platforms/pods.ts';
import { kubeletOf } from '../../../../../platforms/kubernetes/kubelet.ts';
import type { PodStatus } from '../../../../../platforms/kubernetes/podStatus.ts';
import { hasOption, optionOf } from '../../shell/hostCommand.ts';
import { KubectlError, type KubectlRequest, NotFoundError, Unsimulated } from './request.ts';

export interface LivePod extends PodStatus {
  readonly pod: Pod;
  readonly workload: Workload;
  readonly nodes: readonly string[];
}

const KINDS = {
  pod: /^(?:po|pods?)$/,
  statefulset: /^(?:sts|statefulsets?)(?:\.apps)?$/,
  deployment: /^(?:deploy|deployments?)(?:\.apps)?$/,
  service: /^(?:svc|services?)$/,
  node: /^(?:no|nodes?)$/,
  secret: /^secrets?$/,
};
export type ResourceKind = keyof typeof KINDS;

/** The objects of one kind, as in `pod a b` or `pod/a pod/b`. Without names, all that the options select. */
export interface Reference {
  readonly kind: ResourceKind;
  readonly names: readonly string[];
}

export function parseReference(verb: string, operands: readonly string[]): Reference {
  const [first = '', ...rest] = operands;
  const [word = ''] = first.split('/');
  const kind = (Object.keys(KINDS) as ResourceKind[]).find((each) => KINDS[each].test(word.toLowerCase()));
  if (kind === undefined) throw new Unsimulated(`kubectl ${verb} for this kind of object`);
  return {
    kind,
    names: first.includes('/') ? operands.map((each) => each.slice(each.indexOf('/') + 1)) : rest,
  };
}

/** Manifests often leave the namespace to the command that installs them, so `default` matches any. */
export function isInNamespace(
  { options }: KubectlRequest,
  { namespace }: { readonly namespace: string },
): boolean {
  const asked = hasOption(options, 'A', 'all-namespaces') ? undefined : optionOf(options, 'n', 'namespace');
  return asked === undefined || namespace === 'default' || namespace === asked;
}

/** The pods that exist now in the namespace. */
export function livePods(request: KubectlRequest): LivePod[] {
  const { simulation, deployment } = request.host.runtime;
  const placed = podsOf(deployment);
  return kubeletOf(simulation.cluster.world)!
    .podStatuses()
    .map((status) => ({ ...placed.get(status.name)!, ...status }))
    .filter(({ workload }) => isInNamespace(request, workload));
}

const LIKE_REDIS = /redis|valkey|sentinel/i;

export const notFound = (kind: string, name: string) =>
  new NotFoundError(`Error from server (NotFound): ${kind} "${name}" not found`);

function missingPod({ kubernetes }: KubectlRequest, name: string): Error {
  const [, set] = /^(.*)-\d{1,2}$/.exec(name) ?? [];
  const isKnown = kubernetes.workloads.some(
    (each) => each.name === set || each.pods.some((pod) => pod.name === name),
  );
  return isKnown || LIKE_REDIS.test(set ?? '')
    ? notFound('pods', name)
    : new Unsimulated(`the pod ${name} (kubectl get pods lists the simulated ones)`);
}

export function findPod(request: KubectlRequest, name: string): LivePod {
  if (name === '') throw new KubectlError('error: resource name may not be empty');
  const pod = livePods(request).find((each) => each.name === name);
  if (pod === undefined) throw missingPod(request, name);
  return pod;
}

const REQUIREMENT = /^(!?)([\w./-]+)\s*(?:(!=|==?)\s*([\w.-]*)|\s(in|notin)\s*\((.*)\))?$/;

/** The label selectors of `kubectl -l`. */
function matchesLabels(selector: string, labels: Readonly<Record<string, string>>): boolean {
  return selector.split(/,(?![^(]*\))/).every((requirement) => {
    const match = REQUIREMENT.exec(requirement.trim());
    if (match === null) throw new KubectlError(`error: unable to parse requirement: ${requirement}`);
    const [, not, key = '', comparison, value, membership, list] = match;
    const isSet = Object.hasOwn(labels, key);
    if (comparison === undefined && membership === undefined) return isSet !== (not === '!');
    const values = list?.split(',').map((each) => each.trim()) ?? [value];
    return (isSet && values.includes(labels[key])) !== (comparison === '!=' || membership === 'notin');
  });
}

/** The named pods, or those that `-l` selects. */
export function selectPods(request: KubectlRequest, names: readonly string[]): LivePod[] {
  if (hasOption(request.options, 'field-selector')) throw new Unsimulated('kubectl --field-selector');
  if (names.length > 0) return names.map((name) => findPod(request, name));
  const selector = optionOf(request.options, 'l', 'selector');
  if (selector === undefined) return livePods(request);
  const matches = ({ labels = {} }: Pod) => matchesLabels(selector, labels);
  if (!LIKE_REDIS.test(selector) && !request.kubernetes.workloads.some(({ pods }) => pods.some(matches))) {
    throw new Unsimulated('pods with these labels');
  }
  return livePods(request).filter(({ pod }) => matches(pod));
}

/** The named workloads, or those whose pods `-l` selects. */
export function selectWorkloads(request: KubectlRequest, { kind, names }: Reference): Workload[] {
  const all = request.kubernetes.workloads.filter((each) => isInNamespace(request, each));
  const ofKind = all.filter((each) => each.kind.toLowerCase() === kind);
  const selector = optionOf(request.options, 'l', 'selector');
  if (names.length === 0) {
    return ofKind.filter(
      ({ pods }) => selector === undefined || matchesLabels(selector, pods[0]?.labels ?? {}),
    );
  }
  return names.map((name) => {
    const workload = ofKind.find((each) => each.name === name);
    if (workload !== undefined) return workload;
    // A Deployment with Redis in its name may be an exporter or a dashboard.
    const isRedis =
      request.kubernetes.workloads.some((each) => each.name === name) ||
      (kind === 'statefulset' && LIKE_REDIS.test(name));
    throw isRedis ? notFound(`${kind}s.apps`, name) : new Unsimulated(`the ${kind} ${name}`);
  });
}

export function findService(request: KubectlRequest, name: string) {
  const service = request.kubernetes.services.find(
    (each) => each.name === name && isInNamespace(request, each),
  );
  if (service === undefined)
    throw LIKE_REDIS.test(name) ? notFound('services', name) : new Unsimulated(`the service ${name}`);
  return service;
}

/** The pod behind `name`, `pod/name`, `sts/name` or `svc/name`. Like kubectl, prefers a ready one. */
export function findOnePod(request: KubectlRequest, verb: string, target: string): LivePod {
  const reference = parseReference(verb, [target.includes('/') ? target : `pod/${target}`]);
  const [name = ''] = reference.names;
  if (reference.kind === 'pod') return findPod(request, name);
  const members =
    reference.kind === 'service'
      ? findService(request, name).pods
      : selectWorkloads(request, reference).flatMap(({ pods }) => pods.map((pod) => pod.name));
  const pods = livePods(request).filter((pod) => members.includes(pod.name));
  const pod = pods.find(({ isReady }) => isReady) ?? pods[0];
  if (pod === undefined) throw new KubectlError('error: timed out waiting for the condition');
  return pod;
}

export const shortName = (container: string) => container.slice(container.indexOf('/') + 1);

/** The names within the pod of all its containers, except init containers. */
export function containerNamesOf({ containerNames, containers }: Pod): readonly string[] {
  return containerNames ?? containers.map(({ container }) => shortName(container));
}
