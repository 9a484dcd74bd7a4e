/** Builds the deployment from the started pods: its nodes, names and addresses, containers and Kubernetes objects. */

import { listensOn } from '../../../models/tls.ts';
import { FLAT_NETWORK } from '../../domain/deployment/deployment.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addressPlaceholder } from '../../domain/deployment/inventedValues.ts';
import type { ContainerSetup, Volume } from '../../domain/deployment/platforms/containerSetup.ts';
import {
  DEFAULT_KUBERNETES_TIMING,
  type Workload,
  type Zones,
} from '../../domain/deployment/platforms/kubernetes.ts';
import type { FileLayer } from '../../platforms/containers/containerFiles.ts';
import { hostsIn, type PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { firstStartOf, storedFilesOf } from '../../platforms/containers/storedFiles.ts';
import { type Problems, uniqueDiagnostics } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { countAt, field, listAt, matchesSelector, textAt } from './fields.ts';
import { isOrdered, type StartedPod, terminationGraceMs } from './firstStart.ts';
import { checkHostnames } from './hostnameChecks.ts';
import { readBlockedTraffic } from './networkPolicies.ts';
import type { Manifests } from './objects.ts';
import { PREFERRED, REQUIRED } from './pinning.ts';
import { type PlannedPod, runningContainersOf, subdomainOf } from './pods.ts';
import { readBudgets } from './services.ts';
import { isAboutZones } from './spreadTerms.ts';
import { keepsZone, placeInZones } from './zones.ts';

const namesOf = ({ nodes }: StartedPod) => nodes.map(({ draft }) => draft.node.name);

function containerNamesOf({ workload, spec }: PlannedPod): string[] {
  const names = runningContainersOf(spec).flatMap((each) => textAt(each, 'name') ?? []);
  const annotations = field(workload.root, 'spec', 'template', 'metadata', 'annotations');
  const preferred = textAt(annotations, 'kubectl.kubernetes.io/default-container');
  return names.toSorted((a, b) => Number(b === preferred) - Number(a === preferred));
}

/** A spread over zones or regions separates only the pods of different ones. */
function antiAffinityOf({ spec, labels }: PlannedPod, hasOwnZones: boolean): Workload['antiAffinity'] {
  const selectsItself = (term: YamlNode | undefined) => matchesSelector(field(term, 'labelSelector'), labels);
  const separates = (term: YamlNode): boolean =>
    isAboutZones(term) ? hasOwnZones : !textAt(term, 'topologyKey')?.endsWith('/region');
  const rules = field(spec, 'affinity', 'podAntiAffinity');
  const spread = listAt(spec, 'topologySpreadConstraints').filter(selectsItself).filter(separates);
  const isStrict = (each: YamlNode) =>
    textAt(each, 'whenUnsatisfiable') !== 'ScheduleAnyway' && textAt(each, 'maxSkew') === '1';
  // Two pods cannot use the same port of one node either.
  const usesHostPort = runningContainersOf(spec).some((container) =>
    listAt(container, 'ports').some(
      (port) => field(port, 'hostPort') !== undefined || textAt(spec, 'hostNetwork') === 'true',
    ),
  );
  if (usesHostPort || listAt(rules, REQUIRED).some(selectsItself) || spread.some(isStrict)) return 'required';
  const preferred = listAt(rules, PREFERRED);
  return spread.length > 0 || preferred.some((each) => selectsItself(field(each, 'podAffinityTerm')))
    ? 'preferred'
    : 'none';
}

const UNREACHABLE_TAINT = 'node.kubernetes.io/unreachable';

/** Kubernetes adds its default only if no toleration names the taint. The first one that matches counts. */
function unreachableTolerationOf(
  { spec }: PlannedPod,
  problems: Problems,
): Workload['unreachableTolerationMs'] {
  const named = listAt(spec, 'tolerations').filter(
    (each) =>
      (textAt(each, 'key') || UNREACHABLE_TAINT) === UNREACHABLE_TAINT &&
      (textAt(each, 'effect') || 'NoExecute') === 'NoExecute',
  );
  if (named.length === 0) return undefined;
  const matching = named.find((each) => textAt(each, 'operator') === 'Exists' || !textAt(each, 'value'));
  if (matching === undefined || textAt(matching, 'tolerationSeconds')?.startsWith('-')) return 0;
  if (field(matching, 'tolerationSeconds') === undefined) return null;
  return 1000 * countAt(matching, 'tolerationSeconds', 0, problems);
}

function workloadOf(pods: readonly StartedPod[], zones: Zones | undefined, problems: Problems): Workload {
  const { pod: first } = pods[0]!;
  const { kind, name, namespace, root, at } = first.workload;
  const strategy = textAt(root, 'spec', kind === 'StatefulSet' ? 'updateStrategy' : 'strategy', 'type');
  const partition = countAt(field(root, 'spec', 'updateStrategy', 'rollingUpdate'), 'partition', 0, problems);
  const unreachableTolerationMs = unreachableTolerationOf(first, problems);
  const ownZones = Object.values(zones?.pods ?? {}).filter((names) =>
    pods.some(({ pod }) => names.includes(pod.name)),
  );
  return {
    kind: kind === 'StatefulSet' ? kind : 'Deployment',
    name,
    namespace,
    subdomain: subdomainOf(first.workload),
    podManagement: isOrdered(first.workload) ? 'OrderedReady' : 'Parallel',
    updateStrategy: strategy === 'OnDelete' || strategy === 'Recreate' ? strategy : 'RollingUpdate',
    ...(partition > 0 && { partition }),
    minReadyMs: 1000 * countAt(field(root, 'spec'), 'minReadySeconds', 0, problems),
    terminationGraceMs: terminationGraceMs(first, problems),
    ...(unreachableTolerationMs !== undefined && { unreachableTolerationMs }),
    antiAffinity: antiAffinityOf(first, ownZones.length === pods.length),
    ...(zones && keepsZone(first) && { keepsZone: true }),
    ...(first.pinning && { pinning: first.pinning }),
    pods: pods.map(({ pod, containers }) => ({
      name: pod.name,
      host: pod.host,
      labels: Object.fromEntries(pod.labels),
      containerNames: containerNamesOf(pod),
      initContainers: containers.filter(({ isInit }) => isInit).map(({ definition }) => definition.name),
      containers: containers.flatMap(({ isInit, isNativeSidecar, definition, checks }, index) => {
        const sidecarAfter = containers.slice(0, index).filter((each) => each.isInit).length;
        return isInit
          ? []
          : { container: definition.name, ...(isNativeSidecar && { sidecarAfter }), ...checks };
      }),
    })),
    at,
  };
}

function withContents(volume: Volume, contents: FileLayer | undefined): Volume {
  if (contents === undefined) return volume;
  const entries = [...contents].map(([path, entry]) => [path.slice(1), entry] as const);
  const folders = entries.flatMap(([path, { kind }]) => (kind === 'folder' ? path : []));
  return { ...volume, files: storedFilesOf(entries), ...(folders.length === 0 ? {} : { folders }) };
}

function containerSetupOf(pods: readonly StartedPod[]): ContainerSetup {
  const volumes = pods.flatMap(({ containers, volumes: contents }) =>
    containers.flatMap((container) =>
      container.volumes.map(
        ({ volume }) => [volume.name, withContents(volume, contents.get(volume.name))] as const,
      ),
    ),
  );
  return {
    containers: pods.flatMap(({ containers, nodes }) =>
      containers.map((container) => {
        const { definition } = container;
        const own = nodes.filter((node) => node.container === container);
        const servers = new Map(own.map(({ draft, server }) => [draft.node.name, server]));
        const targets = definition.mounts.map(({ target }) => target);
        return { ...definition, nodes: [...servers.keys()], ...firstStartOf(servers, targets) };
      }),
    ),
    volumes: [...new Map(volumes).values()],
  };
}

/** The names and addresses of the first start. A Service stands for the first of its pods. */
function addressingOf(
  all: readonly StartedPod[],
  network: PodAddressing,
  { objects }: Manifests,
): Pick<DeploymentDraft, 'aliases' | 'addresses' | 'wiring'> {
  const statedIps = objects.map(({ root }) => textAt(root, 'spec', 'clusterIP'));
  const pods = all.filter(({ nodes }) => nodes.length > 0);
  const podAt = new Map(pods.map(({ pod }) => [pod.address, pod.name]));
  const invented = new Map([...podAt].map(([address, pod]) => [address, addressPlaceholder(pod)]));
  for (const { name, clusterIp } of network.services)
    if (clusterIp !== null && !statedIps.includes(clusterIp))
      invented.set(clusterIp, addressPlaceholder(`the Service ${name}`));
  const aliases = new Map<string, string>();
  const published = new Map<string, string>();
  const publishedTls: string[] = [];
  const hosts = [...new Set(pods.map(({ pod }) => pod.workload.namespace))].flatMap((namespace) => [
    ...hostsIn(namespace, network, () => 'ready'),
  ]);
  for (const { clusterIp, pods: selected, ports } of network.services) {
    const first = pods.find(({ pod }) => selected.includes(pod.name));
    if (clusterIp === null || first === undefined) continue;
    podAt.set(clusterIp, first.pod.name);
    aliases.set(clusterIp, first.pod.name);
    const names = [
      clusterIp,
      ...hosts.filter(([, addresses]) => addresses[0] === clusterIp).map(([name]) => name),
    ];
    for (const { port, targetPort } of ports) {
      const node = first.nodes.find(({ draft }) => listensOn(draft.node.config, targetPort))?.draft.node;
      if (port === targetPort || node === undefined) continue;
      for (const name of names) {
        published.set(`${name}:${port}`, node.name);
        if (targetPort !== node.config.port) publishedTls.push(`${name}:${port}`);
      }
    }
  }
  const nodes = new Set(pods.flatMap(namesOf));
  for (const [name, addresses] of hosts) {
    const pod = podAt.get(addresses[0]!);
    if (pod !== undefined && !nodes.has(name) && !aliases.has(name)) aliases.set(name, pod);
  }
  return {
    aliases,
    addresses: new Map(
      pods.flatMap((each) => namesOf(each).map((name) => [name, each.pod.address] as const)),
    ),
    wiring: {
      ...FLAT_NETWORK,
      invented,
      published,
      ...(publishedTls.length > 0 && { publishedTls }),
      shared: new Map(
        pods.filter(({ nodes }) => nodes.length > 1).map((each) => [each.pod.name, namesOf(each)]),
      ),
    },
  };
}

/** The pods of a workload mostly have the same problems, and a note is said only once. */
function withoutRepeats(problems: Problems): Problems {
  return uniqueDiagnostics(problems).filter(
    (problem, index, all) =>
      problem.severity !== 'note' || all.findIndex(({ message }) => message === problem.message) === index,
  );
}

export function assembleDraft(
  file: string,
  started: readonly StartedPod[],
  network: PodAddressing,
  manifests: Manifests,
  earlier: Problems,
): DeploymentDraft {
  const problems = [...earlier, ...started.flatMap((pod) => pod.problems)];
  const { pods, zones } = placeInZones(started, problems);
  const drafts = pods.flatMap(({ nodes }) => nodes.map(({ draft }) => draft));
  const names = new Set(pods.map(({ pod }) => pod.name));
  const blockedTraffic = readBlockedTraffic(pods, network.services, manifests, problems);
  const kubernetes = {
    clusterDomain: network.clusterDomain,
    workloads: [...new Set(pods.map(({ pod }) => pod.workload))].map((workload) =>
      workloadOf(
        pods.filter(({ pod }) => pod.workload === workload),
        zones,
        problems,
      ),
    ),
    services: network.services.map((service) => ({
      ...service,
      pods: service.pods.filter((pod) => names.has(pod)),
    })),
    budgets: readBudgets(
      manifests,
      pods.map(({ pod }) => pod),
      problems,
    ),
    ...(blockedTraffic.length > 0 && { blockedTraffic }),
    ...(zones && { zones }),
    timing: DEFAULT_KUBERNETES_TIMING,
  };
  return {
    file,
    redis: drafts.filter((draft): draft is RedisDraft => draft.node.kind === 'redis'),
    sentinels: drafts.filter((draft): draft is SentinelDraft => draft.node.kind === 'sentinel'),
    ...addressingOf(pods, network, manifests),
    unknownNames: checkHostnames(pods, network, problems),
    containerSetup: containerSetupOf(pods),
    kubernetes,
    problems: withoutRepeats(problems),
  };
}
