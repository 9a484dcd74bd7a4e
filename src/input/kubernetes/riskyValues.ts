/** Decides which values of the fields in `fieldCoverage.ts` are reported. Without an entry here, every value is. */

import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { SHARED_VOLUMES } from './apiFields.ts';
import {
  field,
  isTrueAt,
  labelsAt,
  listAt,
  type ManifestField,
  matchesSelector,
  scalarsBelow,
  textAt,
} from './fields.ts';
import { isWorkload, type KubernetesObject, type Manifests } from './objects.ts';
import { acceptedValues, HOSTNAME_LABEL, REQUIRED } from './pinning.ts';
import { podSpecOf, templateLabelsOf } from './pods.ts';
import { parseMilliQuantity } from './resources.ts';
import { isAboutZones } from './spreadTerms.ts';

interface FieldUse {
  readonly value: YamlNode;
  /** The mapping that has the field. */
  readonly parent: YamlNode;
  readonly object: KubernetesObject;
  readonly manifests: Manifests;
  readonly isInDataVolume: boolean;
}

type IsRisky = (use: FieldUse) => boolean;

const mentions = (node: ManifestField, pattern: RegExp): boolean =>
  scalarsBelow(node).some(({ text }) => pattern.test(text));
const ifMentions =
  (pattern: RegExp): IsRisky =>
  ({ value }) =>
    mentions(value, pattern);
const unless =
  (harmless: RegExp): IsRisky =>
  ({ value }) =>
    !mentions(value, harmless);
const isDefined = ({ objects }: Manifests, kind: string, name: ManifestField): boolean =>
  objects.some((each) => each.kind === kind && each.name === textAt(name));
const unlessDefined =
  (kind: string, builtIn: RegExp): IsRisky =>
  ({ value, manifests }) =>
    !mentions(value, builtIn) && !isDefined(manifests, kind, value);

const replicasOf = ({ root }: KubernetesObject): number => Number(textAt(root, 'spec', 'replicas') ?? 1);

/** These keys address a mesh, an injector, a network plugin or the like. */
const CONTROLLER_KEY =
  /inject|sidecar|istio|linkerd|consul|kuma|mesh|dapr|vault|\bcni\b|cilium|calico|bandwidth|chaos|monkey|janitor|downscal|keda|kueue|apparmor|node-selector|service-proxy-name/i;

/** Prefixes of tools that only install, describe or observe an object, or route to it from outside. */
const INERT_PREFIX =
  /(?:^|\.)(?:(?:kubectl|app|deployment|config|pv|volume|service|external-dns|cluster-autoscaler)\.(?:alpha\.|beta\.)?kubernetes\.io|helm\.sh|argocd\.argoproj\.io|fluxcd\.io|kompose\.io|prometheus\.io|datadoghq\.com|grafana\.com|newrelic\.com|fluentbit\.io|co\.elastic\.\w+|reloader\.stakater\.com|cert-manager\.io|metallb\.[\w.]+|kube-linter\.io|checkov\.io|a8r\.io)\//;
const INERT_KEY =
  /^(?:kubernetes\.io\/(?:description|change-cause)|cloud\.google\.com\/neg|karpenter\.sh\/do-not-|backup\.velero\.io\/)|\/(?:owner|team|contact|description)$/;

/** By convention, a key without a domain belongs to the user, and one with a domain to a tool. */
const isForUnknownTool = (key: string): boolean =>
  /\..*\//.test(key) && !INERT_PREFIX.test(key) && !INERT_KEY.test(key);

/** Labels mostly serve selectors, so an unknown one is not reported. */
export function isForController(key: string, value: string, section: 'labels' | 'annotations'): boolean {
  if (key.startsWith('checksum/')) return false;
  return CONTROLLER_KEY.test(key)
    ? !/^(?:false|disabled|none|unconfined|runtime\/default)$/i.test(value)
    : section === 'annotations' && isForUnknownTool(key);
}

export function addressesController(metadata: ManifestField, section: 'labels' | 'annotations'): boolean {
  return [...labelsAt(metadata, section)].some(([key, value]) => isForController(key, value, section));
}

/** Assumed bounds, outside which a quantity is more likely a mistake than a choice. */
const MIN_BYTES = 16 * 2 ** 20;
const MIN_VOLUME_BYTES = 64 * 2 ** 10;
const MIN_CPUS = 0.01;
const NODE_CAPACITY: Readonly<Record<string, number>> = {
  cpu: 48,
  memory: 200 * 2 ** 30,
  'ephemeral-storage': 2 ** 40,
  storage: Infinity,
};

const amountOf = (node: ManifestField): number =>
  (parseMilliQuantity(textAt(node) ?? '') ?? Number.NaN) / 1000;
const isAtMost = (node: ManifestField, least: number): boolean =>
  amountOf(node) > 0 && amountOf(node) <= least;
const exceedsNode = (amounts: ManifestField, overrides?: ManifestField): boolean =>
  entriesOf(amounts).some(
    ([name, { value }]) =>
      field(overrides, name) === undefined && amountOf(value) > (NODE_CAPACITY[name] ?? 0),
  );

/** The containers that the field applies to, each with the user that it starts as: '' if the image decides. */
function containersOf({
  object,
  parent,
}: FieldUse): readonly { container: YamlNode; user: string; vendor: string }[] {
  const spec = podSpecOf(object);
  const all = [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')];
  const own = all.filter((each) => field(each, 'securityContext') === parent);
  return (own.length > 0 ? own : all).map((container) => ({
    container,
    user:
      textAt(container, 'securityContext', 'runAsUser') ?? textAt(spec, 'securityContext', 'runAsUser') ?? '',
    vendor: imageFromName(textAt(container, 'image') ?? '').vendor,
  }));
}

const isRoot = (user: string): boolean => user === '' || user === '0';
const hasFsGroup = ({ object }: FieldUse): boolean =>
  field(podSpecOf(object), 'securityContext', 'fsGroup') !== undefined;

function mayNotOwnClaim(use: FieldUse): boolean {
  const claims = listAt(use.object.root, 'spec', 'volumeClaimTemplates').map((each) =>
    textAt(each, 'metadata', 'name'),
  );
  if (hasFsGroup(use) || mentions(field(podSpecOf(use.object), 'initContainers'), /\bch(?:own|mod)\b/))
    return false;
  return containersOf(use).some(
    ({ container, user }) =>
      !isRoot(user) &&
      listAt(container, 'volumeMounts').some((each) => claims.includes(textAt(each, 'name'))),
  );
}

/** The files belong to root. The official entry point changes to the user `redis`. */
function mayBeUnreadable(use: FieldUse): boolean {
  const text = (textAt(use.value) ?? '').replace('o', '');
  if (hasFsGroup(use) || Number.parseInt(text, text.startsWith('0') ? 8 : 10) & 0o004) return false;
  const volume = listAt(podSpecOf(use.object), 'volumes').find((each) =>
    entriesOf(each).some(([, { value }]) => value === use.parent),
  );
  return containersOf(use).some(
    ({ container, user, vendor }) =>
      (!isRoot(user) || vendor === 'bitnami' || field(container, 'command') === undefined) &&
      listAt(container, 'volumeMounts').some((each) => textAt(each, 'name') === textAt(volume, 'name')),
  );
}

/** A cluster is assumed to have a node for each pod, unless the pod accepts fewer. `zones.ts` judges the zones. */
function lacksDomains(object: KubernetesObject, key = HOSTNAME_LABEL): boolean {
  const count =
    acceptedValues(podSpecOf(object), key)?.values.length ?? (/\/hostname$/.test(key) ? Infinity : 1);
  return count < replicasOf(object);
}

function isSharedOrMissing({ value, object, manifests }: FieldUse): boolean {
  const claim = field(value, 'claimName');
  if (
    replicasOf(object) > 1 ||
    isTrueAt(value, 'readOnly') ||
    !isDefined(manifests, 'PersistentVolumeClaim', claim)
  )
    return true;
  return manifests.objects.some(
    (other) =>
      other !== object &&
      isWorkload(other) &&
      listAt(podSpecOf(other), 'volumes').some(
        (each) => textAt(each, 'persistentVolumeClaim', 'claimName') === textAt(claim),
      ),
  );
}

/** By the name of the field. */
export const RISKY_VALUES: Readonly<Record<string, IsRisky>> = {
  annotations: ({ parent }) => addressesController(parent, 'annotations'),
  labels: ({ parent }) => addressesController(parent, 'labels'),
  finalizers: ({ parent, object }) => parent === field(object.root, 'spec', 'template', 'metadata'),
  maxUnavailable: unless(/^(?:0%?|1|25%)$/),
  maxSurge: unless(/^(?:0%?|1|25%)$/),

  schedulerName: unless(/^default-scheduler$/),
  os: unless(/^linux$/),
  nodeSelector: ifMentions(/^windows$/),
  nodeAffinity: ({ object }) =>
    acceptedValues(podSpecOf(object), HOSTNAME_LABEL)?.values.length === 0 ||
    acceptedValues(podSpecOf(object), 'kubernetes.io/os')?.values.includes('linux') === false,
  podAntiAffinity: ({ value, object }) =>
    listAt(value, REQUIRED).some(
      (term) =>
        matchesSelector(field(term, 'labelSelector'), templateLabelsOf(object)) &&
        !isAboutZones(term) &&
        lacksDomains(object, textAt(term, 'topologyKey')),
    ),
  hostPort: ({ object }) => lacksDomains(object, HOSTNAME_LABEL),
  topologyKey: ({ value, parent }) =>
    textAt(parent, 'whenUnsatisfiable') === 'DoNotSchedule' &&
    !mentions(value, /\/(?:hostname|zone|region)$/),
  minDomains: ({ value, parent, object }) =>
    !isAboutZones(parent) && Number(textAt(value)) > replicasOf(object),
  namespaces: ({ value, object }) => scalarsBelow(value).every(({ text }) => text !== object.namespace),
  serviceAccountName: unlessDefined('ServiceAccount', /^default$/),
  serviceAccount: unlessDefined('ServiceAccount', /^default$/),
  priority: unless(/^0$/),
  preemptionPolicy: unless(/^PreemptLowerPriority$/),
  priorityClassName: unlessDefined('PriorityClass', /^system-(?:cluster|node)-critical$/),
  imagePullPolicy: ifMentions(/^Never$/),
  // A missing request is set to the limit.
  limits: ({ value, parent }) =>
    isAtMost(field(value, 'memory'), MIN_BYTES) ||
    isAtMost(field(value, 'ephemeral-storage'), MIN_BYTES) ||
    isAtMost(field(value, 'cpu'), MIN_CPUS) ||
    exceedsNode(value, field(parent, 'requests')),
  requests: ({ value }) => exceedsNode(value),

  runAsNonRoot: (use) =>
    containersOf(use).some(
      ({ container, user }) =>
        textAt(container, 'securityContext', 'runAsNonRoot') !== 'false' &&
        (user === '0' || (user === '' && !mentions(field(container, 'image'), /bitnami|exporter/))),
    ),
  runAsUser: mayNotOwnClaim,
  defaultMode: mayBeUnreadable,
  // As root, the official entry point changes the owner of the data and then the user.
  capabilities: (use) =>
    ['SETUID', 'SETGID', 'CHOWN'].some(
      (name) =>
        mentions(field(use.value, 'drop'), new RegExp(`^(?:ALL|${name})$`, 'i')) &&
        !mentions(field(use.value, 'add'), new RegExp(name)),
    ) &&
    containersOf(use).some(
      ({ container, user, vendor }) =>
        isRoot(user) && vendor === 'official' && field(container, 'command') === undefined,
    ),
  seccompProfile: ifMentions(/^Localhost$/),
  appArmorProfile: ifMentions(/^Localhost$/),
  restartPolicy: unless(/^Always$/),
  stopSignal: unless(/^SIGTERM$/),
  // HAProxy answers HTTP, and Redis does not.
  httpGet: ({ value, object }) =>
    mentions(field(value, 'port'), /6379|redis|sentinel/) ||
    !listAt(podSpecOf(object), 'containers').some((each) => mentions(field(each, 'image'), /haproxy/)),

  dnsPolicy: unless(/^ClusterFirst/),
  options: ({ value }) =>
    listAt(value).some((each) =>
      /^(?:timeout|attempts|use-vc|ndots [01]$)/.test(`${textAt(each, 'name')} ${textAt(each, 'value')}`),
    ),
  ipFamilies: ({ value }) => textAt(listAt(value)[0]) !== 'IPv4',
  internalTrafficPolicy: unless(/^Cluster$/),
  protocol: unless(/^TCP$/),

  emptyDir: ({ value, isInDataVolume }) =>
    isAtMost(field(value, 'sizeLimit'), isInDataVolume ? MIN_BYTES : MIN_VOLUME_BYTES),
  resources: ({ value, isInDataVolume }) =>
    isAtMost(field(value, 'requests', 'storage'), isInDataVolume ? MIN_BYTES : MIN_VOLUME_BYTES),
  accessModes: unless(/^ReadWrite/),
  whenScaled: ifMentions(/^Delete$/),
  volumeMode: unless(/^Filesystem$/),
  volumeName: ({ object }) => replicasOf(object) > 1,
  hostPath: unless(/^\/(?:sys|proc|etc\/localtime|usr\/share\/zoneinfo)\b/),
  ...Object.fromEntries(SHARED_VOLUMES.map((name) => [name, isSharedOrMissing])),
};

export function isRiskyValue(name: string, type: string, use: FieldUse): boolean {
  const isUnset =
    type === 'bool'
      ? !isTrueAt(use.value)
      : scalarsBelow(use.value).every(({ text, value }) => text === '' || value === null);
  return !isUnset && (RISKY_VALUES[name]?.(use) ?? true);
}
