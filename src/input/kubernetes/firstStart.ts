/** Starts the pods for the first time, and reads the servers and Sentinels that then run in them. */

import { posix } from 'node:path';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { ServiceDependency, StartedServer, StartResult } from '../../platforms/containers/container.ts';
import { reportUncheckedVariables } from '../../platforms/containers/images/variableCoverage.ts';
import { LineOrigins, type SourceLine } from '../../platforms/containers/lineOrigins.ts';
import type { PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { startContainers } from '../../platforms/containers/start.ts';
import { startedConfigOf } from '../../platforms/containers/startedConfig.ts';
import { addNote, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import type { YamlScalar } from '../../util/parsing/yamlTree.ts';
import { reportAofEdit, reportCommandingLoop, reportRareSidecar } from '../compose/commandingServices.ts';
import { nodeOf, type UnnamedNode } from '../compose/serverToNode.ts';
import type { ContainerRole } from './containerRoles.ts';
import { emulatedContainer } from './emulatedContainer.ts';
import { countAt, scalarsAt, textAt } from './fields.ts';
import type { KubernetesObject, Manifests } from './objects.ts';
import type { PlannedContainer } from './podContainers.ts';
import type { PlannedPod } from './pods.ts';
import { serverResourcesOf } from './serverResources.ts';
import {
  limitsOf,
  reportFailedStart,
  reportMissingConfig,
  reportUnknownServer,
  type ScriptLimit,
} from './startFailures.ts';

export interface SimulatedContainer extends PlannedContainer {
  readonly role: ContainerRole;
}

export interface StartedNode {
  readonly draft: RedisDraft | SentinelDraft;
  readonly container: SimulatedContainer;
  readonly server: StartedServer;
}

export interface StartedPod {
  readonly pod: PlannedPod;
  /** Without the init containers that cannot be emulated. */
  readonly containers: readonly SimulatedContainer[];
  readonly nodes: readonly StartedNode[];
  readonly volumes: NonNullable<StartResult['volumes']>;
  readonly problems: Problems;
  /** What its scripts need and the emulation lacks. */
  readonly limits: readonly ScriptLimit[];
}

const DEFAULT_GRACE_SEC = 30;

export function terminationGraceMs({ spec }: PlannedPod, problems: Problems): number {
  return 1000 * countAt(spec, 'terminationGracePeriodSeconds', DEFAULT_GRACE_SEC, problems);
}

export function isOrdered({ kind, root }: KubernetesObject): boolean {
  return kind === 'StatefulSet' && textAt(root, 'spec', 'podManagementPolicy') !== 'Parallel';
}

/** The lines of a value, at their own positions if it is a block. */
function linesOf({ text, at }: YamlScalar, { lines }: Manifests): readonly SourceLine[] {
  return text.split('\n').map((line, index) => {
    const written = lines.lineAt(at, index + 1);
    return written?.text.trim() === line.trim() ? { ...written, file: at.file } : { text: line, ...at };
  });
}

/** The texts that a server's configuration may come from. A file of the same name is the most likely. */
function sourcesOf(
  own: SimulatedContainer,
  server: StartedServer,
  inPod: readonly SimulatedContainer[],
): readonly YamlScalar[] {
  const { path, kind } = startedConfigOf(server);
  const containers = [own, ...inPod.filter(({ isInit }) => isInit)];
  const files = containers.flatMap(({ volumes }) => volumes.flatMap(({ sources }) => [...sources]));
  const rank = (name: string) => {
    if (name === posix.basename(path ?? '')) return 0;
    return name.includes('sentinel') === (kind === 'sentinel') ? 1 : 2;
  };
  const ranked = (wanted: number) =>
    files.filter(([name]) => rank(name) === wanted).map(([, value]) => value);
  const commands = containers.flatMap(({ yaml }) => [
    ...scalarsAt(yaml, 'command'),
    ...scalarsAt(yaml, 'args'),
  ]);
  return [...new Set([...ranked(0), ...commands, ...ranked(1), ...ranked(2)])];
}

function readNode(
  container: SimulatedContainer,
  server: StartedServer,
  inPod: readonly SimulatedContainer[],
  manifests: Manifests,
  problems: Problems,
): UnnamedNode | null {
  const { pod, image, definition, commandAt } = container;
  if (reportMissingConfig(container, server, problems)) return null;
  const origins = new LineOrigins(
    sourcesOf(container, server, inPod).flatMap((value) => linesOf(value, manifests)),
    commandAt,
  );
  const { file } = commandAt;
  const service = {
    name: pod.workload.name,
    image: image.name,
    at: definition.at,
    stopGraceMs: terminationGraceMs(pod, problems),
  };
  // No file beside the manifests is visible in a pod, so the manifest stands in for the folder.
  const positions = {
    file,
    folder: file,
    commandAt,
    variableAt: (line: string) => (/^\s*(?:#|$)/.test(line) ? commandAt : origins.placeOf(line)),
  };
  reportUncheckedVariables(image, Object.entries(definition.environment), () => definition.at, problems);
  const resourcesOf = (path: string) => serverResourcesOf(container, path, pod, manifests);
  return nodeOf({ service, image, server, command: definition.command, positions, resourcesOf }, problems);
}

/** A pod's first server, or else its first Sentinel, has the pod's name. */
function nodeName({ name }: PlannedPod, node: UnnamedNode, all: readonly UnnamedNode[]): string {
  if (node === (all.find(({ kind }) => kind === 'redis') ?? all[0])) return name;
  const isOnlySentinel =
    node.kind === 'sentinel' && all.filter(({ kind }) => kind === 'sentinel').length === 1;
  return `${name}-${isOnlySentinel ? 'sentinel' : node.port}`;
}

function readPod(
  pod: PlannedPod,
  containers: readonly SimulatedContainer[],
  starts: ReadonlyMap<SimulatedContainer, StartResult>,
  network: PodAddressing,
  manifests: Manifests,
): StartedPod {
  const problems = containers.flatMap((container) => container.problems);
  for (const container of containers)
    if (container.role === 'unknown-server') reportUnknownServer(container, problems);
  const limits: ScriptLimit[] = [];
  const skipped = new Set<SimulatedContainer>();
  const found: (Omit<StartedNode, 'draft'> & { readonly node: UnnamedNode })[] = [];
  // The first failure of the pod's definition or of an init container explains those after it.
  let isBlocked = hasErrors(problems);
  for (const container of containers) {
    const start = starts.get(container);
    if (container.role === 'sidecar')
      reportRareSidecar(emulatedContainer(container, network), container.commandAt, problems);
    if (container.role === 'sidecar' || start !== undefined)
      reportAofEdit(emulatedContainer(container, network), container.commandAt, problems);
    if (start === undefined || isBlocked) continue;
    const failures: Problems = [];
    const own = limitsOf(container, start);
    limits.push(...own);
    for (const { reason, query } of start.skipped ?? [])
      if (query === 'minor')
        addNote(problems, container.commandAt, `a start script is simulated in part: ${reason}`);
    if (start.servers.length > 0 && start.skipped?.length)
      reportCommandingLoop(emulatedContainer(container, network), container.commandAt, problems);
    reportFailedStart(container, start, network, failures);
    if (container.isInit && own.length > 0 && hasErrors(failures)) {
      skipped.add(container);
      continue;
    }
    problems.push(...failures);
    isBlocked = container.isInit && hasErrors(failures);
    for (const server of start.servers) {
      const node = readNode(container, server, containers, manifests, problems);
      if (node !== null) found.push({ node, container, server });
    }
  }
  const nodes = found.map(({ node }) => node);
  return {
    pod,
    containers: containers.filter((container) => !skipped.has(container)),
    nodes: found.map(({ node, ...rest }) => ({ ...rest, draft: node.named(nodeName(pod, node, nodes)) })),
    volumes: containers.map((container) => starts.get(container)?.volumes).find(Boolean) ?? new Map(),
    problems,
    limits,
  };
}

/** The workloads in `first` become ready before the others are created. Without any, all are created at once. */
export function startPods(
  containers: readonly SimulatedContainer[],
  network: PodAddressing,
  manifests: Manifests,
  first: ReadonlySet<KubernetesObject>,
): readonly StartedPod[] {
  const emulated = containers.filter(({ role }) => role === 'server' || role === 'init');
  const needsOf = ({ pod }: SimulatedContainer, index: number): readonly ServiceDependency[] =>
    emulated.flatMap(
      ({ pod: other, isInit, isNativeSidecar, definition, checks }, otherIndex): ServiceDependency[] => {
        const service = definition.name;
        if (other === pod) {
          if (otherIndex >= index || !(isInit || isNativeSidecar)) return [];
          return [{ service, until: isInit ? 'completed' : checks.startupProbe ? 'healthy' : 'started' }];
        }
        const isEarlier =
          other.workload === pod.workload
            ? isOrdered(pod.workload) && other.index === pod.index - 1
            : first.has(other.workload) && !first.has(pod.workload);
        return isEarlier && !isInit ? [{ service, until: 'healthy' }] : [];
      },
    );
  const results = startContainers(
    emulated.map((each, index) => emulatedContainer(each, network, needsOf(each, index))),
  );
  const starts = new Map(emulated.map((container, index) => [container, results[index]!]));
  return [...new Set(containers.map(({ pod }) => pod))].map((pod) =>
    readPod(
      pod,
      containers.filter((container) => container.pod === pod),
      starts,
      network,
      manifests,
    ),
  );
}
