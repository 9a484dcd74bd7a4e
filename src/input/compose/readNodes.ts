/**
 * Finds the nodes of a compose project by emulating the startup of its containers and reading the servers
 * that run in them.
 */

import { tlsOf } from '../../../models/tls.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { withBlockedStarts } from '../../domain/deployment/validation/blockedStarts.ts';
import type { StartedServer, StartResult } from '../../platforms/containers/container.ts';
import { startContainers } from '../../platforms/containers/start.ts';
import { addLimit, addNote, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { pluralize } from '../../util/text/format.ts';
import { reportUnavailableBindAddress } from './bindAddressCheck.ts';
import { warnOfUnpinnedImages } from './bitnamiLatestWarning.ts';
import { type ContainerCandidate, candidateOf, withoutSetupJobs } from './candidateContainers.ts';
import { reportCommandingServices } from './commandingServices.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { type NodeOrigin, nodesOf } from './containerNodes.ts';
import { noteScale } from './documentedScale.ts';
import { overrideHint } from './emulationLimits.ts';
import { findStackNames } from './externalImageBuilds.ts';
import {
  announcedAsMonitored,
  noteUnmappedHostnames,
  redisAsMonitored,
  redisWithExtraHosts,
  sentinelWithExtraHosts,
  warnOfDesktopHostnames,
  warnOfShadowedHostnames,
} from './extraHosts.ts';
import { withIntendedAddresses } from './intendedAddresses.ts';
import { intendedServers } from './intendedServers.ts';
import { withLifecycle } from './lifecycles.ts';
import { mayStartServer } from './mayStartServer.ts';
import { type NetworkedNode, wiringOf } from './networkWiring.ts';
import { findGlobalMode } from './parser/countAndStopGrace.ts';
import { reportPortConflicts } from './portConflicts.ts';
import { referencedHosts } from './referencedHosts.ts';
import { findRemoteAddresses } from './remoteAddresses.ts';
import type { CommandOverrides } from './sentinelsimExtension.ts';
import { reportSentSettings } from './sentSettings.ts';
import { isServerName, looksLikeServer } from './serverHeuristics.ts';
import type { UnnamedNode } from './serverToNode.ts';
import { buildsOf, reportUnknownImages } from './serviceImages.ts';
import { createInstances, type ServiceInstance } from './serviceInstances.ts';
import { reportStartupFailure, warnOfMissingFiles } from './startupFailures.ts';
import { findUnmetDependencies } from './unmetDependencies.ts';
import { type ContainerReport, monitoredNodes, reportContainerProblems } from './unmonitoredServers.ts';
import { unrelatedServiceTest } from './unrelatedServices.ts';

export type { NodeOrigin };

/** The nodes that were found, in file order. */
export interface ComposeNodes extends DeploymentDraft {
  readonly origins: ReadonlyMap<string, NodeOrigin>;
  /** Services that should run a server but exit before it starts, or whose configuration cannot be read. */
  readonly failed: readonly string[];
  /** Services with servers that have nothing to do with the monitored groups. They are not judged. */
  readonly unrelated?: readonly string[];
}

export interface ComposeDeployment {
  readonly project: ComposeProject;
  readonly nodes: ComposeNodes;
  /** The profiles that were chosen because the user gave none. */
  readonly chosenProfiles?: readonly string[];
}

/** Applies the service's `x-sentinelsim.run` command, if it has one. */
function withCommandOverride(service: ComposeService, overrides: CommandOverrides): ComposeService {
  const override = overrides.get(service.name);
  return override == null
    ? service
    : { ...service, entrypoint: { ...override, words: [] }, command: override };
}

/** The node name: the container name, plus the port if the container runs several servers. */
function nameOf(instance: ServiceInstance, { port }: UnnamedNode, nodes: readonly UnnamedNode[]): string {
  return nodes.length === 1 ? instance.name : `${instance.name}-${port}`;
}

interface CollectedNodes {
  readonly redis: RedisDraft[];
  readonly sentinels: SentinelDraft[];
  readonly origins: Map<string, NodeOrigin>;
  readonly failed: string[];
  readonly unread: string[];
  readonly placed: NetworkedNode[];
  readonly reports: ContainerReport[];
}

/** Whether the container only sends commands to servers, so that it needs none of its own. */
function isJob(
  { onlyConfigures, container, instance, image }: ContainerCandidate,
  { failure, configures }: StartResult,
): boolean {
  if (onlyConfigures) return true;
  if (failure?.why === 'ended' && failure.status === 0 && configures === true) return true;
  const { service } = instance;
  const mayBeJob =
    failure?.why === 'endless' ||
    (failure?.why === 'ended' && (container.placement.isRestarted || !isServerName(service.name)));
  return (
    mayBeJob && mayStartServer(container, service, image) && !mayStartServer(container, service, image, true)
  );
}

/**
 * `deploy.mode: global` runs one container per swarm machine, and Compose files do not state their number. Notes the
 * assumed count, for a service that runs a Redis server or Sentinel.
 */
function noteGlobalMode({ name, count, yaml }: ComposeService, problems: Problems): void {
  const mode = findGlobalMode(yaml);
  if (mode === undefined) return;
  addNote(
    problems,
    mode.at,
    `${name} runs on every swarm host (mode: global). The simulation assumes ${pluralize(count, 'host')}`,
    {
      hint: `change the count with an override file (-f) that contains services: { ${name}: { scale: 5 } }`,
    },
  );
}

function collect(
  candidate: ContainerCandidate,
  start: StartResult,
  intended: readonly StartedServer[],
  project: ComposeProject,
  collected: CollectedNodes,
): void {
  const { instance, image, container } = candidate;
  const containerProblems: Problems = [];
  const lacksServer = start.servers.length === 0 && !isJob(candidate, start);
  const refusal = start.skipped?.findLast(
    ({ option, isNeeded }) => isNeeded || (lacksServer && option !== undefined),
  );
  if (
    refusal !== undefined &&
    (image.server !== null || start.servers.length > 0 || looksLikeServer(instance.service))
  ) {
    const { service } = instance;
    addLimit(
      containerProblems,
      (service.command ?? service.entrypoint ?? service).at,
      service.name,
      refusal.reason,
      { hint: overrideHint(service.name) },
    );
    collected.failed.push(service.name);
    collected.reports.push({ service, nodes: [], problems: containerProblems });
    return;
  }
  reportSentSettings(candidate, start, containerProblems);
  if (start.failure !== null && !isJob(candidate, start)) {
    if (
      reportStartupFailure(
        { service: instance.service, image, project },
        container,
        start.failure,
        containerProblems,
      )
    )
      collected.failed.push(instance.service.name);
  }
  const servers = start.failure === null ? start.servers : intended;
  const nodes = nodesOf(candidate, { ...start, servers }, project, containerProblems);
  if (nodes.length > 0) {
    reportPortConflicts(instance.service, project, containerProblems);
    noteGlobalMode(instance.service, containerProblems);
    noteScale(instance.service, containerProblems);
  }
  const { extraHosts } = instance.service;
  for (const node of nodes) {
    const name = nameOf(instance, node, nodes);
    if (!node.isRead) {
      collected.failed.push(instance.service.name);
      collected.unread.push(name);
    }
    const tls = tlsOf(node.named(name).node.config);
    collected.placed.push({ node: name, port: node.port, tls, instance, announced: node.announced });
    collected.origins.set(name, node.origin);
    reportUnavailableBindAddress(node.named(name), instance, project, containerProblems);
    if (node.kind === 'redis') {
      const draft = redisWithExtraHosts(node.named(name), extraHosts);
      const told = start.findsMaster ? { told: 'by-sentinels' as const } : {};
      collected.redis.push({ ...draft, node: { ...draft.node, ...told } });
    } else collected.sentinels.push(sentinelWithExtraHosts(node.named(name), extraHosts));
  }
  const names = nodes.map((node) => nameOf(instance, node, nodes));
  collected.reports.push({ service: instance.service, nodes: names, problems: containerProblems });
}

export function readNodes(
  project: ComposeProject,
  overrides: CommandOverrides,
  problems: Problems,
  collectsAllErrors: boolean,
): ComposeNodes {
  const services = project.services
    .filter(({ name }) => overrides.get(name) !== null)
    .map((service) => withCommandOverride(service, overrides));
  const isForSwarm = services.some(({ yaml }) => child(yaml, 'deploy') !== undefined);
  const instances = createInstances(
    { ...project, services },
    isForSwarm ? findStackNames(project.folder) : [],
  );
  const builds = buildsOf(project);
  const failedEarly: ContainerReport[] = [];
  const unknownImageServices: ComposeService[] = [];
  const prepared = instances.flatMap((instance) => {
    const candidateProblems: Problems = [];
    const hasOverride = overrides.has(instance.service.name);
    const candidate = candidateOf(
      instance,
      instances,
      builds,
      { hasOverride, collectsAllErrors },
      unknownImageServices,
      candidateProblems,
    );
    if (candidate === null && hasErrors(candidateProblems))
      failedEarly.push({ service: instance.service, nodes: [], problems: candidateProblems });
    else problems.push(...candidateProblems);
    return candidate ?? [];
  });
  const candidates = withoutSetupJobs(prepared, instances, builds);
  for (const { instance } of candidates) warnOfShadowedHostnames(instance.service, instances, problems);
  warnOfMissingFiles(
    services.filter((service) => !candidates.some(({ instance }) => instance.service === service)),
    problems,
  );
  const containers = candidates.map(({ container }) => container);
  const starts = startContainers(containers);
  const servers = collectsAllErrors ? intendedServers(containers, starts) : [];
  const collected: CollectedNodes = {
    redis: [],
    sentinels: [],
    origins: new Map(),
    failed: failedEarly.map(({ service }) => service.name),
    unread: [],
    placed: [],
    reports: failedEarly,
  };
  for (const [index, candidate] of candidates.entries()) {
    collect(candidate, starts[index]!, servers[index] ?? [], project, collected);
  }
  const { origins } = collected;
  const sentinels = collected.sentinels.map((each) => withLifecycle(each, origins, services));
  const redis = collected.redis.map((each) =>
    redisAsMonitored(withLifecycle(each, origins, services), sentinels),
  );
  const placed = collected.placed.map((each) => ({
    ...each,
    announced: each.announced && announcedAsMonitored(each.announced, sentinels),
  }));
  warnOfUnpinnedImages(origins, problems);
  warnOfDesktopHostnames(sentinels, problems);
  noteUnmappedHostnames(collected, origins, problems);
  const hosts = referencedHosts(redis, sentinels, true);
  const intended = withIntendedAddresses(project, placed, instances, { redis, sentinels }, hosts, problems);
  const readPaths = [...origins.values()].flatMap(({ server }) => [...server.files.read]);
  const remoteHosts = findRemoteAddresses(redis, sentinels, intended);
  const needed = [...referencedHosts(redis, sentinels, false)];
  const localHosts = new Set(needed.filter((host) => !remoteHosts.has(host)));
  const network = wiringOf(project, intended, localHosts, [...project.files, ...readPaths], problems);
  const draft = { file: project.file, problems, redis, sentinels, unread: collected.unread, ...network };
  const monitored = monitoredNodes(draft);
  const members = [...monitored, ...sentinels.map(({ node }) => node.name)].map(
    (name) => origins.get(name)!.instance,
  );
  const isUnrelated = unrelatedServiceTest(draft, monitored, members, instances);
  const ignored = reportContainerProblems(draft, collected.reports, isUnrelated, problems);
  const isComplete = redis.length > 0 && sentinels.length > 0;
  collected.failed.push(
    ...reportUnknownImages([...new Set(unknownImageServices)], isComplete, isUnrelated, problems),
  );
  const unrelated = [
    ...ignored,
    ...collected.reports.filter(({ service, nodes }) => nodes.length > 0 && isUnrelated(service)),
  ];
  const ofMembers = new Map([...origins].filter(([, { instance }]) => members.includes(instance)));
  const blocked = hasErrors(problems)
    ? []
    : findUnmetDependencies({ instances, containers, origins: ofMembers, builds }, problems);
  const senders = candidates.flatMap(({ instance, container }, index) => {
    const { configures, failure } = starts[index]!;
    const isRetried = failure?.why === 'ended' && failure.status !== 0 && container.placement.isRestarted;
    return configures && failure?.why !== 'endless' && !isRetried ? instance : [];
  });
  if (isComplete)
    reportCommandingServices(
      { instances, builds, origins, members, senders, failed: collected.failed },
      problems,
    );
  const marked = withBlockedStarts(draft, blocked);
  return {
    ...marked,
    redis: marked.redis.filter(({ node }) => !ignored.some(({ nodes }) => nodes.includes(node.name))),
    // Use the addresses as adjusted in `intendedAddresses.ts`, because lint rules compare them with those in
    // the user's files.
    origins: new Map(
      intended.map(({ node, instance }) => [node, { ...origins.get(node)!, instance } satisfies NodeOrigin]),
    ),
    unrelated: unrelated.map(({ service }) => service.name),
    failed: collected.failed.filter((name) => !ignored.some(({ service }) => service.name === name)),
  };
}
