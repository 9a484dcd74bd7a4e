/** Reads Kubernetes manifests: finds the workloads that run Redis, starts their pods, and returns the nodes. */

import { uniqBy } from 'es-toolkit';
import { addNotChecked } from '../../domain/deployment/coverage.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  throwIfErrors,
  toInputError,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import { readApplications } from './applications.ts';
import { assembleDraft } from './assemble.ts';
import { checkFields } from './checkFields.ts';
import { roleOf } from './containerRoles.ts';
import { scalarsBelow } from './fields.ts';
import { type SimulatedContainer, type StartedPod, startPods } from './firstStart.ts';
import { rejectInjectedFiles } from './injectedFiles.ts';
import { connectedSets, findInstallations, textOf, type Workloads } from './installations.ts';
import type { ManifestFile } from './manifestFiles.ts';
import { moreManifests, readSettings } from './manifestOptions.ts';
import { assertSecretsSuffice, withFittingSecrets } from './missingSecrets.ts';
import { isWorkload, type KubernetesObject, type Manifests, parseManifests } from './objects.ts';
import { reportOtherObjects } from './otherObjects.ts';
import { withPinning } from './pinning.ts';
import { readContainers } from './podContainers.ts';
import { type PlannedPod, planPods } from './pods.ts';
import { withoutUnrelated } from './relatedManifests.ts';
import { type WorkloadSizes, withPodCounts } from './scaling.ts';
import { readServices } from './services.ts';
import { reportUnreadObjects } from './unreadObjects.ts';
import { reportUnrendered } from './unrendered.ts';
import { checkUsedObjects } from './usedObjects.ts';

interface Started {
  readonly draft: DeploymentDraft;
  readonly pods: readonly StartedPod[];
  readonly network: PodAddressing;
}

function planContainers(
  pods: readonly PlannedPod[],
  manifests: Manifests,
  problems: Problems,
): { readonly network: PodAddressing; readonly containers: readonly SimulatedContainer[] } {
  const network = {
    clusterDomain: manifests.clusterDomain,
    services: readServices(manifests, pods, problems),
    pods: new Map(pods.map(({ name, address, label }) => [name, { address, label }])),
  };
  const containers = pods
    .flatMap((pod) => readContainers(pod, network.services, manifests))
    .map((container) => ({ ...container, role: roleOf(container, network) }))
    .filter(({ role }) => role !== 'unrelated');
  return { network, containers };
}

const runsServer = ({ role }: SimulatedContainer) => role === 'server' || role === 'unknown-server';

/** HAProxy is also a common ingress, which has nothing to do with Redis. */
function isRelevant(containers: readonly SimulatedContainer[]): boolean {
  const isProxy = containers.some(({ role }) => role === 'proxy');
  return (
    containers.some(runsServer) ||
    (isProxy && containers.some((each) => /6379|role:master|\bPING\b/.test(textOf(each))))
  );
}

/** The workloads with a server or a proxy, each with the simulated containers of its first pod. */
function findWorkloads(manifests: Manifests): ReadonlyMap<KubernetesObject, readonly SimulatedContainer[]> {
  const workloads = manifests.objects
    .filter(isWorkload)
    .map(
      (object) =>
        [object, planContainers(planPods([object], []).slice(0, 1), manifests, []).containers] as const,
    );
  return new Map(workloads.filter(([, containers]) => isRelevant(containers)));
}

/** Reads objects that are known to form one deployment. */
export function readObjects(path: string, manifests: Manifests): DeploymentDraft {
  const started = start(path, [...findWorkloads(manifests).keys()], manifests);
  const notChecked = checkUsedObjects(started.pods, manifests).filter(
    (each) => each.notChecked !== undefined,
  );
  return { ...started.draft, problems: [...started.draft.problems, ...notChecked] };
}

/**
 * A script that went on without a program may have come to a wrong result. That result is used only if it has
 * replicas, and one master for each monitored name; otherwise the missing program is the only thing that can be said.
 */
function withLimits({ draft, pods }: Started, causes: Problems): DeploymentDraft {
  const limits = uniqBy(
    pods.flatMap((pod) => pod.limits),
    ({ at, message }) => `${lineText(at)} ${message}`,
  );
  if (limits.length === 0) return draft;
  const masters = draft.redis.filter(({ node }) => node.config.replicaof === null);
  const names = new Set(draft.sentinels.flatMap(({ node }) => node.config.masters.map(({ name }) => name)));
  const isSound =
    !hasErrors(draft.problems) &&
    !draft.unknownNames?.size &&
    masters.length === names.size &&
    draft.redis.length > masters.length;
  if (!isSound) throw toInputError([...uniqBy(limits, ({ at }) => lineText(at)), ...causes]);
  const problems = [...draft.problems];
  for (const { at, item, message } of limits)
    addNotChecked(problems, at, item, `${message}. The first start went on without it`);
  return { ...draft, problems };
}

/** `kubectl apply` creates all workloads at once. If that fails, the servers are given time to start first. */
function start(path: string, workloads: Workloads, manifests: Manifests): Started {
  const problems: Problems = [];
  const { network, containers } = planContainers(
    withPinning(planPods(workloads, problems), problems),
    manifests,
    problems,
  );
  const startWith = (first: ReadonlySet<KubernetesObject>): Started => {
    const pods = startPods(containers, network, manifests, first);
    return { draft: assembleDraft(path, pods, network, manifests, problems), pods, network };
  };
  const atOnce = startWith(new Set());
  const withServers = atOnce.pods.filter(({ nodes }) =>
    nodes.some(({ draft }) => draft.node.kind === 'redis'),
  );
  const first = new Set(withServers.map(({ pod }) => pod.workload));
  const error = atOnce.draft.problems.find(({ severity }) => severity === 'error');
  if (error === undefined || first.size === 0 || first.size === workloads.length) return atOnce;
  const inOrder = startWith(first);
  if (hasErrors(inOrder.draft.problems)) return inOrder;
  const names = formatList([...first].map(({ name }) => name));
  addWarning(
    inOrder.draft.problems,
    error.at,
    `the pods start only if those of ${names} are ready before the others are created. Otherwise: ${error.message}`,
    {
      hint: 'make the script wait until it has found the master',
      rule: 'does-not-start',
    },
  );
  return inOrder;
}

export const firstWorkloadNameOf = ({ kubernetes }: DeploymentDraft): string | undefined =>
  kubernetes?.workloads[0]?.name;

const fullNameOf = ({ namespace, name }: KubernetesObject) => `${namespace}/${name}`;

/** Chooses the set with the wanted workload, or else the first, and says which others there are. */
function choose(
  sets: readonly Workloads[],
  wanted: KubernetesObject | undefined,
  problems: Problems,
): Workloads {
  const chosen = sets.find((set) => wanted !== undefined && set.includes(wanted));
  if (chosen !== undefined) return chosen;
  const [first = [], ...others] = sets;
  if (others.length > 0) {
    const options = others.map(
      (set) => `--set workload=${fullNameOf(set.find((each) => !first.includes(each)) ?? set[0]!)}`,
    );
    const text = `the manifests have ${sets.length} separate installations, and only that of ${fullNameOf(first[0]!)} is read. For another, add ${options.join(' or ')}`;
    addWarning(problems, first[0]!.at, text, { rule: CHOICE_RULE });
  }
  return first;
}

/** The workloads of one namespace, and of those that it refers to. Namespaces that mention Sentinel are preferred. */
function chooseNamespaces(
  found: ReturnType<typeof findWorkloads>,
  wanted: KubernetesObject | undefined,
  problems: Problems,
): Workloads {
  const texts = new Map(
    [...found].map(([workload, containers]) => [workload, containers.map(textOf).join('\n')]),
  );
  const refersTo = (from: KubernetesObject, { namespace }: KubernetesObject) =>
    from.namespace === namespace ||
    texts
      .get(from)!
      .split(/[^\w.-]+/)
      .some((word) => `${word}.`.includes(`.${namespace}.`));
  const sets = connectedSets([...found.keys()], refersTo);
  const hasSentinel = (workload: KubernetesObject) =>
    workload === wanted || /sentinel/i.test(texts.get(workload)!);
  const withSentinels = sets.filter((set) => set.some(hasSentinel));
  return choose(withSentinels.length > 0 ? withSentinels : sets, wanted, problems);
}

/** Installations are simulated together, unless one is wanted or their masters have the same name. */
function chooseInstallations(
  { draft, pods, network }: Started,
  wanted: KubernetesObject | undefined,
  problems: Problems,
): Workloads | null {
  const installations = findInstallations(draft, pods, network);
  const sets = installations.map(({ workloads }) => workloads);
  if (sets.length === 0 || (wanted !== undefined && !sets.flat().includes(wanted))) return null;
  const masters = installations.flatMap((each) => each.masters);
  return wanted === undefined && new Set(masters).size === masters.length
    ? sets.flat()
    : choose(sets, wanted, problems);
}

function findWanted(
  name: string | undefined,
  workloads: Workloads,
  problems: Problems,
): KubernetesObject | undefined {
  const wanted = workloads.find((each) => each.name === name || fullNameOf(each) === name);
  if (name !== undefined && wanted === undefined) {
    addError(problems, fileStart(`--set workload=${name}`), `no workload ${name} runs Redis`, {
      expected: workloads.map(fullNameOf).join(', '),
    });
    throw toInputError(problems);
  }
  return wanted;
}

function rejectWithoutRedis(path: string, manifests: Manifests, problems: Problems): never {
  reportUnreadObjects(manifests, false, problems);
  // A misspelt field may hide the server.
  for (const object of manifests.objects.filter(isWorkload))
    if (scalarsBelow(object.root).some(({ text }) => /redis|valkey/.test(text)))
      checkFields(object, manifests, new Set(), problems);
  if (!hasErrors(problems)) {
    addError(
      problems,
      fileStart(path),
      'no StatefulSet or Deployment in these manifests runs Redis or Sentinel',
      {
        expected: 'a container with an image of Redis or Valkey, or whose command starts one',
        hint: 'pass the folder with all manifests',
        rule: UNSUPPORTED_RULE,
        code: 'no-server',
      },
    );
  }
  throw toInputError(problems);
}

/**
 * `files` are the manifests of `path`; they need not be on disk.
 * @throws InputError if they are malformed, or nothing in them runs Redis.
 */
export function readManifests(
  path: string,
  files: readonly ManifestFile[],
  options: LoadOptions,
  podCounts: WorkloadSizes = {},
): DeploymentDraft {
  const problems: Problems = [];
  const settings = readSettings(options, problems);
  const allFiles = withoutUnrelated([...files, ...moreManifests(options, problems)]);
  reportUnrendered(allFiles, problems);
  throwIfErrors(problems);
  const manifests = withPodCounts(parseManifests(allFiles, settings.namespace, problems), podCounts);
  throwIfErrors(problems);
  const found = findWorkloads(manifests);
  if ([...found.values()].flat().every((container) => !runsServer(container)))
    rejectWithoutRedis(path, manifests, problems);
  const wanted = findWanted(settings.workload, [...found.keys()], problems);
  const candidates = chooseNamespaces(found, wanted, problems);
  const startAll = (workloads: Workloads) =>
    withFittingSecrets((assumedSecret) => start(path, workloads, { ...manifests, assumedSecret }));
  const all = startAll(candidates);
  const chosen = chooseInstallations(all, wanted, problems) ?? candidates;
  const others = candidates.filter((workload) => !chosen.includes(workload));
  const started = others.length === 0 ? all : startAll(candidates.filter((each) => chosen.includes(each)));
  assertSecretsSuffice(started.draft);
  if (hasErrors(started.draft.problems)) rejectInjectedFiles(chosen.flatMap((each) => found.get(each) ?? []));
  const fieldProblems = checkUsedObjects(started.pods, manifests);
  problems.push(...fieldProblems);
  const draft = withLimits(started, fieldProblems);
  reportOtherObjects(started.pods, [...found.keys()], manifests, problems);
  const applications = readApplications({ ...draft, problems }, manifests);
  if (others.length > 0 && wanted === undefined && !problems.some(({ rule }) => rule === CHOICE_RULE)) {
    addNote(
      problems,
      others[0]!.at,
      `no Sentinel was found for ${formatList(others.map(({ name }) => name))}, so ${others.length === 1 ? 'it is' : 'they are'} not simulated`,
    );
  }
  reportUnreadObjects(
    manifests,
    hasErrors(draft.problems) || (draft.redis.length > 0 && draft.sentinels.length > 0),
    problems,
  );
  return { ...draft, applications, objects: manifests.objects, problems: [...problems, ...draft.problems] };
}
