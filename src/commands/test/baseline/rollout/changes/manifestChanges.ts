/** Judges the changes of the Kubernetes objects that concern the pods. */

import { posix } from 'node:path';
import { SCRIPT_ITEM, whyNotChecked } from '../../../../../domain/deployment/coverage.ts';
import type { DisruptionBudget } from '../../../../../domain/deployment/platforms/kubernetes.ts';
import { podsOf } from '../../../../../domain/deployment/platforms/pods.ts';
import { API_FIELDS } from '../../../../../input/kubernetes/apiFields.ts';
import { coverageKeyOf, FIELD_COVERAGE } from '../../../../../input/kubernetes/fieldCoverage.ts';
import {
  field,
  isTrueAt,
  listAt,
  type ManifestField,
  scalarsBelow,
  textAt,
} from '../../../../../input/kubernetes/fields.ts';
import type { KubernetesObject } from '../../../../../input/kubernetes/objects.ts';
import { sourcesBelow } from '../../../../../input/kubernetes/otherObjects.ts';
import { parseMilliQuantity } from '../../../../../input/kubernetes/resources.ts';
import {
  changeOf,
  REASONS,
  type RolloutComparison,
  type Side,
  type UncheckedChange,
  whyApplicationVariable,
} from './comparison.ts';
import { type TreeEdit, treeEditsOf } from './treeEdits.ts';

const IMMUTABLE =
  /^(?:StatefulSet spec\.(?:selector|serviceName|podManagementPolicy|volumeClaimTemplates)|Deployment spec\.selector|Service spec\.clusterIPs?|Secret type|PersistentVolumeClaim spec\.(?!volumeAttributes)\w+)\b/;
const DEFAULT_VALUE =
  /(?:podManagementPolicy=OrderedReady|volumeMode=Filesystem|^type=Opaque|revisionHistoryLimit=10|ordinals\.start=0|Templates\.(?:apiVersion|kind|status\.\w+)=.*)$/;
/** A value that suits a new cluster suits a rollout too. The limits of a server are compared for each node. */
const STATELESS_FIELD =
  /^(?:annotations|labels|finalizers|limits|requests|resources|emptyDir|max(?:Unavailable|Surge)|\w+Affinity|nodeSelector|topologyKey|minDomains|serviceAccount\w*|priority\w*|schedulerName|os|\w+Policy|runAsNonRoot|capabilities|\w+Profile|defaultMode|options|protocol|whenScaled|httpGet|hostPath|stopSignal)$/;
/** What decides whether a container that is not simulated starts and passes its probes. */
const CONTAINER_START =
  /ontainers\.(?:command|args|lifecycle\.postStart|\w+Probe\.(?:exec|httpGet|tcpSocket|grpc))\b/;

export const isSameQuantity = ({ before = '', after = '' }: TreeEdit): boolean =>
  parseMilliQuantity(before) !== null && parseMilliQuantity(before) === parseMilliQuantity(after);

/** Whether the pods may no longer fit the nodes that they are on. */
export const narrowsPlacement = ({ path, before, after }: TreeEdit): boolean =>
  /\.tolerations\.(?!tolerationSeconds)/.test(path)
    ? before !== undefined
    : /\.(?:nodeSelector|nodeName|nodeAffinityPreset|\w+Affinity\.required)/.test(path) &&
      after !== 'linux' &&
      (after !== undefined || path.endsWith('.values'));

/** Matches `path=value` if a path that ends in one of the keys has a value besides the harmless ones. */
const otherThan = (harmless: Readonly<Record<string, string>>): RegExp =>
  new RegExp(
    Object.entries(harmless)
      .map(([key, values]) => `^[^=]*${key}=(?!(?:${values})$).`)
      .join('|'),
  );

/** Patterns of `path=value`. These values work only in some clusters, or only with certain other fields. */
const DEMANDING_VALUES: readonly (readonly [RegExp, string])[] = [
  [/\.(?:hostUsers=false|hostIPC=true)$/, REASONS.refused],
  [/\.(?:loadBalancerClass|healthCheckNodePort|(?:windows|seLinux)Options\.\w+)=./, REASONS.refused],
  [
    otherThan({
      procMount: 'Default',
      supplementalGroupsPolicy: 'Merge',
      fsGroupChangePolicy: 'Always|OnRootMismatch',
      seLinuxChangePolicy: 'Recursive',
      recursiveReadOnly: 'Disabled',
      mountPropagation: 'None|HostToContainer',
      '(?:emptyDir|persistence).medium': 'Memory',
      terminationMessagePolicy: 'File|FallbackToLogsOnError',
      terminationMessagePath: '/(?:dev|tmp|var/log)/[\\w.-]*termination[\\w.-]*',
      'fieldRef.apiVersion': 'v1',
      nodeTaintsPolicy: 'Honor|Ignore',
      'Execution.weight': '[1-9]\\d?|100',
    }),
    REASONS.refused,
  ],
  [otherThan({ nodeAffinityPolicy: 'Honor' }), REASONS.placement],
  [
    otherThan({ 'Constraints.matchLabelKeys': '(?:pod-template|controller-revision)-hash' }),
    'pods that differ in this label are no longer spread',
  ],
  [otherThan({ ipFamilyPolicy: 'SingleStack' }), 'the names may resolve to addresses of another family'],
  [
    otherThan({ externalTrafficPolicy: 'Cluster', hostIP: '0.0.0.0', allocateLoadBalancerNodePorts: 'true' }),
    REASONS.route,
  ],
  [
    /\.(?:sessionAffinity=ClientIP|trafficDistribution=.+)$/,
    'a client that reconnects returns to the same pod, whatever its role',
  ],
  [/\.whenDeleted=Delete$/, REASONS.claims],
  [/\.volumeAttributesClassName=./, 'the volume may become too slow'],
  [/\.fsGroup=$/, REASONS.group],
];

/** Whether the API server refuses a workload for fields that are harmless alone. */
function hasConflict({ path, items: [container] }: TreeEdit, root: ManifestField): boolean {
  if (/^spec\.(?:progressDeadline|minReady)Seconds$/.test(path))
    return (
      Number(textAt(root, 'spec', 'progressDeadlineSeconds')) <=
      Number(textAt(root, 'spec', 'minReadySeconds') ?? 0)
    );
  const context = field(container, 'securityContext');
  const added = listAt(context, 'capabilities', 'add').map((each) => textAt(each));
  return (
    /\.(?:allowPrivilegeEscalation|privileged|capabilities\.add)$/.test(path) &&
    (isTrueAt(context, 'privileged') || added.includes('CAP_SYS_ADMIN')) &&
    textAt(context, 'allowPrivilegeEscalation') === 'false'
  );
}

/** For manifests and Helm values alike: fields that a new cluster can do without, but a running one may rely on. */
export function whyReliedOn(
  { path, keys, items: [item], before, after = '' }: TreeEdit,
  oldRoot: ManifestField,
): string | null {
  const demanding = DEMANDING_VALUES.find(([pattern]) => pattern.test(`${path}=${after}`));
  if (demanding) return demanding[1];
  // An empty list admits every address.
  if (path.endsWith('.loadBalancerSourceRanges') && (before || listAt(oldRoot, ...keys).length === 0))
    return REASONS.route;
  // A first value replaces the one that the cluster has chosen.
  if (/\.(?:nodePorts?|loadBalancerIP)\b/.test(path)) return REASONS.route;
  if (
    path.endsWith('.appProtocol') &&
    !/^(?:tcp|redis|)$/i.test(after) &&
    !/metrics|exporter|http/.test(textAt(item, 'name') ?? '')
  )
    return 'a mesh or load balancer may expect another protocol';
  if (before === undefined) return null;
  if (path.endsWith('.supplementalGroups')) return REASONS.group;
  if (path.endsWith('.nodeTaintsPolicy') && before === 'Honor') return REASONS.placement;
  if (/\.(?:externalIPs|loadBalancerClass|hostIP)\b/.test(path)) return REASONS.route;
  return /\.(?:imageP|p)ullSecrets\b/.test(path) ? 'a new pod may be unable to pull its image' : null;
}

function whyField(kind: string, { keys }: TreeEdit, { uncheckedItems }: RolloutComparison): string | null {
  let type = kind;
  for (const name of keys) {
    const known = API_FIELDS.get(type)?.get(name);
    if (known === undefined) return REASONS.unknown;
    const key = coverageKeyOf(type, name, known.use === 'read');
    const why = key === undefined ? null : whyNotChecked(FIELD_COVERAGE, key);
    if (why !== null && uncheckedItems.has(name)) return why;
    if (why !== null && !STATELESS_FIELD.test(name)) return REASONS.unknown;
    if (!API_FIELDS.has(known.type)) break;
    type = known.type;
  }
  return null;
}

/** A service account that the files lack may have any role. */
const mayUseApi = ({ old, uncheckedItems }: RolloutComparison): boolean =>
  [SCRIPT_ITEM, 'serviceAccountName'].some((item) => uncheckedItems.has(item)) ||
  old.draft.objects!.some(({ kind }) => kind.endsWith('RoleBinding'));

function hasContainer({ draft }: Side, name: string): boolean {
  return draft
    .objects!.map(({ root }) => field(root, 'spec', 'template', 'spec'))
    .flatMap((pod) => [...listAt(pod, 'containers'), ...listAt(pod, 'initContainers')])
    .some((container) => textAt(container, 'name') === name);
}

function whyPodField(
  { kind, root }: KubernetesObject,
  edit: TreeEdit,
  comparison: RolloutComparison,
): string | null {
  const { old, next, uncheckedItems } = comparison;
  const {
    path,
    items: [container, variable],
    before,
    after,
  } = edit;
  const isCommand =
    /ontainers\.(?:command|args|env|lifecycle)/.test(path) && textAt(variable, 'name') !== 'TZ';
  const name = textAt(container, 'name') ?? '';
  const isSimulated = ({ deployment }: Side): boolean =>
    deployment.containerSetup!.containers.some((each) => each.name.endsWith(`/${name}`));
  if (/\.(?:initC|c)ontainers\./.test(path) && ![old, next].some(isSimulated)) {
    const claims = listAt(root, 'spec', 'volumeClaimTemplates').map((each) =>
      textAt(each, 'metadata', 'name'),
    );
    const writesClaim = listAt(container, 'volumeMounts').some(
      (each) => claims.includes(textAt(each, 'name')) && !isTrueAt(each, 'readOnly'),
    );
    if (isCommand && (writesClaim || uncheckedItems.has(name))) return REASONS.job;
    if (after !== undefined) return CONTAINER_START.test(path) ? REASONS.unready : null;
    return /ontainers\.(?:command|args)\b/.test(path) && hasContainer(next, name) ? REASONS.unready : null;
  }
  if (path.endsWith('.runAsUser')) return REASONS.owner;
  if (path.endsWith('.runAsGroup') && before !== undefined) return REASONS.group;
  if (kind === 'StatefulSet' && path === 'spec.revisionHistoryLimit') return REASONS.history;
  const losesToken = path.endsWith('.automountServiceAccountToken')
    ? after === 'false'
    : path.includes('.serviceAccountToken.') && before !== undefined;
  if (losesToken && mayUseApi(comparison)) return 'a script or sidecar may need the Kubernetes API';
  if (narrowsPlacement(edit)) return REASONS.placement;
  if (/\.secret\w*\.(?:name|secretName|key)$/.test(path) && before && after) {
    const isKnown = (side: Side, value: string): boolean =>
      side.draft.objects!.some(
        (each) =>
          each.kind === 'Secret' &&
          (each.name === value || ['data', 'stringData'].some((key) => field(each.root, key, value))),
      );
    if (!isKnown(old, before) || !isKnown(next, after)) return REASONS.secret;
  }
  if (isCommand && uncheckedItems.has(textAt(variable, 'name') ?? '')) return REASONS.unknown;
  return isCommand && uncheckedItems.has(SCRIPT_ITEM) ? REASONS.script : whyField(kind, edit, comparison);
}

/** `used`: the pods depend on it. `unchecked`: it may act on them in a way that is not simulated. `route`: it leads to them. */
type ManifestRole = 'workload' | 'route' | 'used' | 'unchecked';

function rolesOf({
  draft: { objects = [], kubernetes: own },
  deployment,
}: Side): Map<KubernetesObject, ManifestRole> {
  const pods = [...podsOf(deployment).values()];
  const workloads = objects.filter(({ kind, name, namespace }) =>
    pods.some(
      ({ workload }) => workload.kind === kind && workload.name === name && workload.namespace === namespace,
    ),
  );
  const unchecked = objects.filter((object) =>
    deployment.notes.some(
      ({ notChecked, at }) =>
        notChecked === object.kind && at.file === object.at.file && at.line === object.at.line,
    ),
  );
  const sourcesOf = (users: readonly KubernetesObject[]): KubernetesObject[] => {
    const names = users.flatMap(({ root }) => sourcesBelow(root));
    return objects.filter(
      ({ kind, name, root }) =>
        /^(?:ConfigMap|\w*Secret(?:Store)?|Certificate)$/.test(kind) &&
        names.includes(textAt(root, 'spec', 'target', 'name') ?? textAt(root, 'spec', 'secretName') ?? name),
    );
  };
  const words = workloads.flatMap(({ root }) => scalarsBelow(root).map(({ text }) => text));
  const used = objects.filter(({ kind, name }) =>
    kind === 'Service'
      ? own?.services.some((each) => each.name === name)
      : kind === 'PersistentVolumeClaim' && words.includes(name),
  );
  const routes = objects.filter(
    ({ kind, root }) =>
      /^(?:(?:TCP|TLS)?Route|IngressRouteTCP)$/.test(kind) &&
      scalarsBelow(field(root, 'spec')).some(({ text }) => own?.services.some(({ name }) => name === text)),
  );
  const sources = sourcesOf(workloads);
  const as = (role: ManifestRole, all: readonly KubernetesObject[]): [KubernetesObject, ManifestRole][] =>
    all.map((each) => [each, role]);
  return new Map([
    ...as('unchecked', [...unchecked, ...sourcesOf(unchecked)]),
    ...as('used', [...used, ...sources, ...sourcesOf(sources)]),
    ...as('route', routes),
    ...as('workload', workloads),
  ]);
}

function editChange(
  object: KubernetesObject,
  role: ManifestRole | undefined,
  edit: TreeEdit,
  comparison: RolloutComparison,
): UncheckedChange[] {
  const { kind, name, root } = object;
  const { path, keys, before, after, items, at } = edit;
  const report = (
    reason: string | null,
    subject = path.replace(/^spec\.(?:template\.spec\.)?/, ''),
  ): UncheckedChange[] => changeOf(`${subject} of the ${kind} ${name}`, reason, at);
  const isData = /^(?:data|stringData|binaryData)\./.test(path);
  if (
    `${path}=${after}` === 'spec.unhealthyPodEvictionPolicy=AlwaysAllow' &&
    comparison.next.deployment.kubernetes!.budgets.some((each) => each.name === name)
  )
    return report('a drain can then evict a pod that is syncing, whatever the budget');
  if (role === undefined) {
    const variable =
      kind === 'ConfigMap' ? keys[1] : path.endsWith('.env.value') && textAt(items.at(-1), 'name');
    return variable ? report(whyApplicationVariable(variable, before, after, comparison), variable) : [];
  }
  if (role === 'route') return report(keys[0] === 'spec' && before !== undefined ? REASONS.route : null);
  const isDefault = [before, after].every(
    (value) => value === undefined || DEFAULT_VALUE.test(`${path}=${value}`),
  );
  const isSize = path.endsWith('.requests.storage');
  const isExpansion =
    kind === 'PersistentVolumeClaim' && parseMilliQuantity(after ?? '')! > parseMilliQuantity(before ?? '')!;
  if (isDefault || (isSize && (isSameQuantity(edit) || isExpansion))) return [];
  const immutable = IMMUTABLE.exec(`${kind} ${path}`)?.[0].split(/[ .]/).at(-1);
  if (immutable || (isTrueAt(root, 'immutable') && (isData || path === 'immutable')))
    return report(REASONS.immutable, immutable);
  if (role === 'workload') return report(whyReliedOn(edit, root) ?? whyPodField(object, edit, comparison));
  if (role === 'unchecked' || !API_FIELDS.has(kind)) {
    const isDescriptive = /(?:^|\.)metadata\.|^status\.|refreshInterval$/.test(path) && kind !== 'Namespace';
    return isDescriptive ? [] : report(role === 'used' ? REASONS.secret : REASONS.job);
  }
  if (isData && comparison.opaqueFiles.some((file) => posix.basename(file) === keys[1]))
    return report(REASONS.contents);
  if (isData && comparison.uncheckedItems.has(SCRIPT_ITEM) && !/\.(?:conf|acl)$/.test(path))
    return report(REASONS.script);
  if (path === 'spec.type' && before !== undefined && before !== 'ClusterIP') return report(REASONS.route);
  return report(whyReliedOn(edit, root) ?? whyField(kind, edit, comparison));
}

/** No run drains two hosts at once. A budget may admit a first eviction, and more if the cluster grows. */
export function budgetChanges({ old, next }: RolloutComparison): UncheckedChange[] {
  const evictionsOf = ({ pods, minAvailable }: DisruptionBudget): number => pods.length - minAvailable;
  const isAsStrict = (after: DisruptionBudget, before: DisruptionBudget): boolean =>
    evictionsOf(after) <= Math.max(1, evictionsOf(before)) ||
    (after.minAvailable >= before.minAvailable && after.minAvailable > evictionsOf(after));
  const { budgets, workloads } = next.deployment.kubernetes!;
  return workloads
    .flatMap(({ pods }) => pods)
    .flatMap(({ name }) => {
      const before = old.deployment.kubernetes?.budgets.find(({ pods }) => pods.includes(name));
      const after = budgets.find(({ pods }) => pods.includes(name));
      if (!before?.minAvailable || (after?.minAvailable && isAsStrict(after, before))) return [];
      return changeOf(
        `the disruption budget ${before.name}`,
        'more pods can be evicted at once',
        (after ?? before).at,
      );
    });
}

export function manifestChanges(comparison: RolloutComparison): UncheckedChange[] {
  const { old, next } = comparison;
  const [olds, nexts] = [old.draft.objects, next.draft.objects];
  if (olds === undefined || nexts === undefined) return [];
  const roles = new Map([...rolesOf(old), ...rolesOf(next)]);
  const sources = nexts.flatMap((each) => (roles.get(each) === 'workload' ? sourcesBelow(each.root) : []));
  const pairIn = (
    objects: readonly KubernetesObject[],
    { kind, name, namespace }: KubernetesObject,
  ): KubernetesObject | undefined => {
    const alike = objects.filter((each) => each.kind === kind && each.name === name);
    return alike.find((each) => each.namespace === namespace) ?? alike[0];
  };
  const added = nexts.filter(
    (each) =>
      roles.get(each) === 'unchecked' && !pairIn(olds, each) && comparison.uncheckedItems.has(each.kind),
  );
  return [
    ...olds.flatMap((before): UncheckedChange[] => {
      const { kind, name, at } = before;
      const after = pairIn(nexts, before);
      const role = roles.get(before) ?? (after && roles.get(after));
      if (after === undefined && role === 'route') return changeOf(`the ${kind} ${name}`, REASONS.route, at);
      if (after === undefined)
        return role === 'used' && (kind === 'PersistentVolumeClaim' || sources.includes(name))
          ? [{ text: `the ${kind} ${name} is removed, and the pods may need it`, at: [at] }]
          : [];
      if (role === 'workload' && before.namespace !== after.namespace)
        return changeOf(
          `the namespace of ${name}`,
          REASONS.installation,
          (field(after.root, 'metadata', 'namespace') ?? after).at,
        );
      return treeEditsOf(before.root, after.root).flatMap((edit) =>
        role === 'workload' && edit.after !== undefined && hasConflict(edit, after.root)
          ? changeOf(`${edit.keys.at(-1)} of the ${kind} ${name}`, REASONS.refused, edit.at)
          : editChange(before, role, edit, comparison),
      );
    }),
    ...added.map(({ kind, name, at }) => ({
      text: `the ${kind} ${name} is new, and ${REASONS.job}`,
      at: [at],
    })),
  ];
}
