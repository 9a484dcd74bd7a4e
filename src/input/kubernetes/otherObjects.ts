/** Reports the objects that may act on the simulated pods in ways that are not simulated. */

import { listensOn } from '../../../models/tls.ts';
import { addNotChecked, coverageTable, whyNotChecked } from '../../domain/deployment/coverage.ts';
import type { Problems } from '../../util/parsing/problems.ts';
import { entriesOf } from '../../util/parsing/yamlTree.ts';
import { mayChangeRedis } from '../compose/jobCommands.ts';
import {
  field,
  hasLabels,
  isTrueAt,
  labelsAt,
  listAt,
  type ManifestField,
  scalarsBelow,
  textAt,
} from './fields.ts';
import type { StartedPod } from './firstStart.ts';
import { isNetworkPolicy } from './networkPolicies.ts';
import { type KubernetesObject, type Manifests, wordsOf } from './objects.ts';
import { type PlannedPod, runningContainersOf, templateLabelsOf } from './pods.ts';
import { addressesController } from './riskyValues.ts';
import { portNumber, selectedPods } from './services.ts';

export const KIND_COVERAGE = coverageTable({
  simulated: {
    'its fields are classified one by one':
      'StatefulSet Deployment Service ConfigMap Secret PodDisruptionBudget NetworkPolicy PersistentVolumeClaim',
  },
  irrelevant: {
    'it only observes':
      'ServiceMonitor PodMonitor PodMonitoring Probe PrometheusRule ScrapeConfig VMServiceScrape VMPodScrape VMRule AlertmanagerConfig GrafanaDashboard Telemetry Event VolumeSnapshot',
    'it only grants rights or defines a class':
      'ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding PriorityClass RuntimeClass IngressClass StorageClass CustomResourceDefinition',
    'it routes connections from outside the cluster':
      'Ingress IngressRoute IngressRouteTCP Route Gateway HTTPRoute TCPRoute TLSRoute',
    'it provides a Secret, whose contents are a stated assumption':
      'ExternalSecret SealedSecret SecretStore ClusterSecretStore Certificate Issuer ClusterIssuer',
    'it says how objects are installed':
      'Kustomization Component Application HelmRelease HelmChart HelmRepository OCIRepository GitRepository ControllerRevision',
  },
  'not-checked': {
    'it may reject or change the pods':
      'Namespace ResourceQuota LimitRange PodSecurityPolicy Policy ClusterPolicy MutatingWebhookConfiguration ValidatingWebhookConfiguration ValidatingAdmissionPolicy MutatingAdmissionPolicy',
    'it may add, remove or evict pods': 'HorizontalPodAutoscaler VerticalPodAutoscaler ScaledObject',
    'it may block or redirect connections':
      'PeerAuthentication AuthorizationPolicy DestinationRule VirtualService Sidecar EnvoyFilter CiliumNetworkPolicy CiliumClusterwideNetworkPolicy GlobalNetworkPolicy AdminNetworkPolicy Endpoints EndpointSlice',
    'it may tie pods to one node or folder': 'PersistentVolume',
    'its commands may change Redis or its pods': 'Job CronJob Pod DaemonSet ReplicaSet ReplicationController',
  },
});

/** Kinds that apply to every pod in their scope, unless a selector says otherwise. */
const APPLIES_TO_ALL = /Policy$|Quota$|Chaos$|^(?:LimitRange|PeerAuthentication|Sidecar|EnvoyFilter)$/;
const COMMAND_KEYS = ['command', 'args'];
/** The address of a server may come from a Secret, or from the variables of a Service. */
const VARIABLE_ADDRESS = /\s-[hu] +["']?\$|\b(?:environ|getenv|process\.env)\b/;

interface ManifestScope {
  readonly started: readonly StartedPod[];
  readonly pods: readonly PlannedPod[];
  readonly manifests: Manifests;
  /** The names of the pods, their workloads and Services, and the values of their labels. */
  readonly names: readonly string[];
}

function selectorsBelow(node: ManifestField): readonly ManifestField[] {
  return entriesOf(node).flatMap(([key, { value }]) =>
    /^(?:pod|endpoint|workload)?selector$/i.test(key) ? [value] : selectorsBelow(value),
  );
}

function touchesPods(
  { kind, name, namespace, root }: KubernetesObject,
  { pods, names }: ManifestScope,
): boolean {
  const namespaces = pods.map(({ workload }) => workload.namespace);
  const body = entriesOf(root).filter(([key]) => !['apiVersion', 'kind', 'metadata', 'status'].includes(key));
  const words = new Set(body.flatMap(([, { value }]) => [...wordsOf(value)]));
  const target = field(root, 'spec', 'scaleTargetRef') ?? field(root, 'spec', 'targetRef');
  const isInScope =
    !textAt(root, 'metadata', 'namespace') ||
    namespace === 'istio-system' ||
    namespaces.some((each) => each === namespace || words.has(each));
  if (!isInScope || textAt(root, 'spec', 'updatePolicy', 'updateMode') === 'Off') return false;
  if (target !== undefined) return [...names, ...namespaces].includes(textAt(target, 'name') ?? '');
  // The controller's own endpoints, in an export, refer to their pods.
  if (kind.startsWith('Endpoint'))
    return (
      !words.has('Pod') &&
      [name, ...labelsAt(root, 'metadata', 'labels').values()].some((each) => names.includes(each))
    );
  if (kind === 'PersistentVolume')
    return (
      ['local', 'hostPath', 'nfs'].some((key) => field(root, 'spec', key)) &&
      pods.some(({ workload }) =>
        listAt(workload.root, 'spec', 'volumeClaimTemplates').some(
          (each) => textAt(each, 'spec', 'storageClassName') === textAt(root, 'spec', 'storageClassName'),
        ),
      )
    );
  if (
    [...names, ...namespaces, 'pods', 'Pod', 'statefulsets', 'StatefulSet', '6379', '26379'].some(
      (each) => each !== 'default' && words.has(each),
    )
  )
    return true;
  const selectsAll = (selector: ManifestField) =>
    scalarsBelow(selector).every(({ text }) => ['all()', ...namespaces].includes(text));
  const selectors = selectorsBelow(field(root, 'spec'));
  return selectors.length > 0
    ? selectors.some(selectsAll)
    : APPLIES_TO_ALL.test(kind) || textAt(root, 'spec', 'host')?.startsWith('*') === true;
}

/** One line for each value, and for each command with its arguments. */
function linesOf(node: ManifestField): string[] {
  if (node?.kind === 'scalar') return [node.text];
  if (node?.kind === 'list') return node.items.flatMap(linesOf);
  const words = COMMAND_KEYS.flatMap((key) => scalarsBelow(field(node, key))).map(({ text }) => text);
  const rest = entriesOf(node).flatMap(([key, { value }]) =>
    COMMAND_KEYS.includes(key) ? [] : linesOf(value),
  );
  return [words.join(' '), ...rest];
}

/** The names of the ConfigMaps and Secrets that it mounts or takes variables from, among other words. */
export function sourcesBelow(node: ManifestField): string[] {
  if (node?.kind === 'list') return node.items.flatMap(sourcesBelow);
  return entriesOf(node).flatMap(([key, { value }]) =>
    /^(?:configMap|secret)/.test(key) ? scalarsBelow(value).map(({ text }) => text) : sourcesBelow(value),
  );
}

/** A workload that only reads from Redis, or uses it through a library, is an application. */
function sendsCommands(spec: ManifestField, { manifests, names }: ManifestScope): boolean {
  const sources = sourcesBelow(spec);
  const scripts = manifests.objects
    .filter(({ kind, name }) => ['ConfigMap', 'Secret'].includes(kind) && sources.includes(name))
    .map(({ kind, root }) => field(root, kind === 'Secret' ? 'stringData' : 'data'));
  const text = [spec, ...scripts].flatMap(linesOf).join('\n').replaceAll('\\\n', ' ');
  if (/\biptables\b.*6379/.test(text)) return true;
  const isNamed = text.split(/[^\w-]+/).some((word) => names.includes(word));
  return (
    (isNamed && /\bkubectl\b/.test(text)) ||
    ((isNamed || VARIABLE_ADDRESS.test(text)) && mayChangeRedis(text))
  );
}

/** Covers the requirements of the Pod Security Standards that manifests of Redis commonly miss. */
function violatesLevel(level: string | undefined, { spec }: PlannedPod): boolean {
  if (level !== 'baseline' && level !== 'restricted') return false;
  if (
    ['hostNetwork', 'hostPID', 'hostIPC'].some((key) => isTrueAt(spec, key)) ||
    listAt(spec, 'volumes').some((each) => field(each, 'hostPath'))
  )
    return true;
  return [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')].some((container) => {
    const setting = (...keys: string[]) =>
      field(container, 'securityContext', ...keys) ?? field(spec, 'securityContext', ...keys);
    const isRestricted =
      isTrueAt(setting('runAsNonRoot')) &&
      textAt(setting('allowPrivilegeEscalation')) === 'false' &&
      /^(?:RuntimeDefault|Localhost)$/.test(textAt(setting('seccompProfile', 'type')) ?? '') &&
      wordsOf(setting('capabilities', 'drop')).has('ALL');
    return (
      isTrueAt(setting('privileged')) ||
      listAt(setting('capabilities', 'add')).length > 0 ||
      listAt(container, 'ports').some((each) => field(each, 'hostPort')) ||
      (level === 'restricted' && !isRestricted)
    );
  });
}

function namespaceMatters({ name, root }: KubernetesObject, { pods }: ManifestScope): boolean {
  const metadata = field(root, 'metadata');
  const level = textAt(metadata, 'labels', 'pod-security.kubernetes.io/enforce');
  return pods.some(
    (pod) =>
      pod.workload.namespace === name &&
      (addressesController(metadata, 'labels') ||
        addressesController(metadata, 'annotations') ||
        violatesLevel(level, pod)),
  );
}

/** The simulated application may reach the pods by their own names, so no run needs to use this Service. */
function serviceRisk(service: KubernetesObject, { started, pods, manifests }: ManifestScope): string | null {
  const { root, namespace } = service;
  const ports = listAt(root, 'spec', 'ports').filter((each) => /^2?6379$/.test(textAt(each, 'port') ?? ''));
  if (ports.length === 0 || pods.every(({ workload }) => workload.namespace !== namespace)) return null;
  const selector = labelsAt(root, 'spec', 'selector');
  const selected = started.filter(({ pod }) => selectedPods(service, [pod]).length > 0);
  const stranger = manifests.objects.find(
    (each) =>
      selector.size > 0 &&
      each.namespace === namespace &&
      !isOwned(each) &&
      hasLabels(templateLabelsOf(each), selector) &&
      pods.every(({ workload }) => workload !== each),
  );
  if (selected.length === 0)
    return stranger === undefined ? 'it selects no pod, so applications that use it may reach nothing' : null;
  if (textAt(root, 'spec', 'clusterIP') === 'None' || selected.some(({ nodes }) => nodes.length === 0))
    return null;
  for (const entry of ports) {
    const [port, target = port] = [textAt(entry, 'port')!, textAt(entry, 'targetPort')];
    if (stranger !== undefined && /^\d+$/.test(target)) return `it also selects the pods of ${stranger.name}`;
    const answers = selected.flatMap(({ pod, nodes }) => {
      const number = portNumber(target, runningContainersOf(pod.spec));
      return number === undefined
        ? []
        : nodes.some(
            ({ draft: { node } }) =>
              listensOn(node.config, number) && (port === '6379' || node.kind === 'sentinel'),
          );
    });
    if (answers.length === 0 || answers.includes(false))
      return `in the simulation, its port ${port} does not always lead to a ${port === '6379' ? 'server' : 'Sentinel'}`;
  }
  return null;
}

/** In an export, a Pod, ReplicaSet or Job repeats its owner. */
const isOwned = ({ root }: KubernetesObject): boolean =>
  listAt(root, 'metadata', 'ownerReferences').length > 0;

/** Helm creates a hook outside the release. Only one that precedes the install and then stays is like any object. */
function isTransientHook(object: KubernetesObject, { pods }: ManifestScope): boolean {
  const annotations = labelsAt(object.root, 'metadata', 'annotations');
  const hook = annotations.get('helm.sh/hook');
  if (hook === undefined || hook.includes('test') || KIND_COVERAGE.get(object.kind)?.class !== 'simulated')
    return false;
  const isUsed = pods.some(
    ({ workload }) =>
      workload === object ||
      sourcesBelow(workload.root).includes(object.name) ||
      ['Service', 'NetworkPolicy', 'PodDisruptionBudget'].includes(object.kind),
  );
  const isDeleted = annotations.get('helm.sh/hook-delete-policy')?.includes('hook-succeeded') === true;
  return isUsed && (isDeleted || !hook.includes('pre-install'));
}

function riskOf(object: KubernetesObject, scope: ManifestScope): string | null {
  const { kind, root } = object;
  if (kind === 'Service') return serviceRisk(object, scope);
  const spec = [
    field(root, 'spec'),
    field(root, 'spec', 'template', 'spec'),
    field(root, 'spec', 'jobTemplate', 'spec', 'template', 'spec'),
  ].find((each) => field(each, 'containers'));
  if (spec !== undefined)
    return !isOwned(object) && sendsCommands(spec, scope) ? whyNotChecked(KIND_COVERAGE, 'Job') : null;
  const risk = whyNotChecked(
    KIND_COVERAGE,
    kind === 'NetworkPolicy' && !isNetworkPolicy(object) ? 'GlobalNetworkPolicy' : kind,
  );
  return risk !== null && (kind === 'Namespace' ? namespaceMatters : touchesPods)(object, scope)
    ? risk
    : null;
}

/** `known` are the workloads that run Redis, whether or not they are simulated. */
export function reportOtherObjects(
  started: readonly StartedPod[],
  known: readonly KubernetesObject[],
  manifests: Manifests,
  problems: Problems,
): void {
  const pods = started.map(({ pod }) => pod);
  const services = manifests.objects.filter(
    (each) => each.kind === 'Service' && selectedPods(each, pods).length > 0,
  );
  const names = [
    ...services.map(({ name }) => name),
    ...pods.flatMap(({ name, workload }) => [name, workload.name, ...templateLabelsOf(workload).values()]),
  ].filter((name) => name !== '');
  for (const object of manifests.objects) {
    const scope = { started, pods, manifests, names };
    if (isTransientHook(object, scope)) {
      const message = `the ${object.kind} ${object.name} is a hook of Helm, so it may not exist when the pods need it`;
      addNotChecked(problems, object.at, 'hook', message);
    }
    const risk = known.includes(object) ? null : riskOf(object, scope);
    if (risk !== null)
      addNotChecked(problems, object.at, object.kind, `the ${object.kind} ${object.name}: ${risk}`);
  }
}
