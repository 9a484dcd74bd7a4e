/**
 * Finds the nodes of a compose project by emulating the startup of its containers and reading the servers
 * that run in them.
 */

import { isBitnamiVariable } from '../../containers/bitnami/bitnamiImage.ts';
import { bitnamiVariableFor } from '../../containers/bitnami/directiveVariables.ts';
import type { Container, StartedServer, StartResult } from '../../containers/container.ts';
import type { Image } from '../../containers/image.ts';
import { parseServerCommandLine } from '../../containers/serverCommandLine.ts';
import type { DiagnosticContext } from '../../containers/serverFiles.ts';
import { startContainers } from '../../containers/start.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { reportUnavailableBindAddress } from './bindAddressCheck.ts';
import { warnOfUnpinnedImages } from './bitnamiLatestWarning.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { containerOf } from './containerSpec.ts';
import { noteScale } from './documentedScale.ts';
import { withSkippedTool } from './emulationLimits.ts';
import { findStackNames } from './externalImageBuilds.ts';
import {
  redisWithExtraHosts,
  sentinelWithExtraHosts,
  warnOfDesktopHostnames,
  warnOfShadowedHostnames,
} from './extraHosts.ts';
import { noteGlobalMode } from './globalModeNote.ts';
import { whyPathMayExist } from './imageContents.ts';
import { withIntendedAddresses } from './intendedAddresses.ts';
import { mayStartServer } from './mayStartServer.ts';
import { intendedServers } from './mendedStarts.ts';
import { reportMissingProgram } from './missingProgram.ts';
import { type PlacedNode, wiringOf } from './networkWiring.ts';
import { reportPortConflicts } from './portConflicts.ts';
import { withProgramAsConfigError } from './programAsConfigFile.ts';
import { referencedHosts } from './referencedHosts.ts';
import { findRemoteAddresses } from './remoteAddresses.ts';
import { applyReplicaofCommands, type SentReplicaof } from './replicaofCommands.ts';
import type { CommandOverrides } from './sentinelsimExtension.ts';
import { looksLikeServer } from './serverHeuristics.ts';
import { nodeOf, type UnnamedNode } from './serverToNode.ts';
import { buildsOf, type ImageBuilds, imageOf, reportUnknownImages } from './serviceImages.ts';
import { createInstances, type ServiceInstance } from './serviceInstances.ts';
import {
  reportStartupFailure,
  warnOfBuildError,
  warnOfMissingFiles,
  withCauseHints,
} from './startupFailures.ts';
import {
  type ContainerReport,
  leavesMasterKnown,
  monitoredNodes,
  reportContainerProblems,
} from './unmonitoredServers.ts';
import { unrelatedServiceTest } from './unrelatedServices.ts';

/** The container, image and server process behind a node. */
export interface NodeOrigin {
  readonly instance: ServiceInstance;
  readonly image: Image;
  readonly container: Container;
  readonly server: StartedServer;
  /** Whether the node's configuration rewrites survive a restart. Undefined if not tested. */
  readonly keepsFile: boolean | undefined;
  /** Environment variables of the container that have no effect. */
  readonly unusedVariables: readonly string[];
  /** Whether the node's role and its master can be told from its files, even if it does not start. */
  readonly isIntentKnown?: boolean;
}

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

interface Candidate {
  readonly instance: ServiceInstance;
  readonly image: Image;
  readonly container: Container;
}

/** Applies the service's `x-sentinelsim.run` command, if it has one. */
function withCommandOverride(service: ComposeService, overrides: CommandOverrides): ComposeService {
  const override = overrides.get(service.name);
  return override == null
    ? service
    : { ...service, entrypoint: { ...override, words: [] }, command: override };
}

/** Matches environment variable names that look like Redis or Sentinel settings. */
const SETTING_NAME =
  /REDIS|VALKEY|SENTINEL|MASTER|PRIMARY|SLAVE|REPLICA|QUORUM|DOWN_?AFTER|FAILOVER|PASSW|MAX_?MEMORY|AOF|APPENDONLY/i;

/**
 * Selects the environment variables to test for an effect, which is done by emulating the container's startup
 * again. Skips variables whose effect that test could miss: `REDISCLI_AUTH`, which redis-cli reads in health
 * checks, and those of Bitnami's scripts, which are only partly emulated.
 */
function withVariableTrials(container: Container, { service }: ServiceInstance, image: Image): Container {
  const tried = [...service.environment.keys()].filter(
    (name) => SETTING_NAME.test(name) && name !== 'REDISCLI_AUTH' && !isBitnamiVariable(image, name),
  );
  return { ...container, trialVariables: tried };
}

/**
 * Prepares a container that may start a server. Null if it is unrelated to Redis, has errors (added to
 * `problems`) or has an unknown image (added to `unknownImageServices`).
 */
function candidateOf(
  instance: ServiceInstance,
  instances: readonly ServiceInstance[],
  builds: ImageBuilds,
  { hasOverride, isThorough }: { readonly hasOverride: boolean; readonly isThorough: boolean },
  unknownImageServices: ComposeService[],
  problems: Problems,
): Candidate | null {
  const { service } = instance;
  const imageProblems: Problems = [];
  const image = imageOf(service, builds, imageProblems);
  if (image === null) {
    if (looksLikeServer(service)) problems.push(...imageProblems);
    return null;
  }
  const container = containerOf(instance, instances, image);
  if (reportMissingProgram(service, image, container.call.words, problems)) return null;
  if (image.flavour === 'other' && /^(?:-.*)?$/.test(container.call.words[0] ?? '')) {
    unknownImageServices.push(service);
    return null;
  }
  if (!hasOverride && !mayStartServer(container, service, image)) return null;
  if (hasErrors(imageProblems) && image.server === null && !looksLikeServer(service)) {
    warnOfBuildError(imageProblems, problems);
    return null;
  }
  problems.push(...imageProblems);
  if (hasErrors(imageProblems)) return null;
  return {
    instance,
    image,
    container: isThorough ? withVariableTrials(container, instance, image) : container,
  };
}

/**
 * Returns a lookup from a configuration line to the position of the environment variable behind it. Only
 * Bitnami images generate their configuration from variables.
 */
function variableLocator(
  { yaml }: ComposeService,
  { flavour, server }: Image,
): DiagnosticContext['variableAt'] {
  if (flavour !== 'bitnami' || server === null) return () => undefined;
  const entries = new Map(entriesOf(child(yaml, 'environment')));
  return (line) => entries.get(bitnamiVariableFor(line, server.product) ?? '')?.keyAt;
}

/**
 * Whether the server's configuration file, if it has one, was read. The command line alone is not enough to
 * describe the node.
 */
function isFileRead(
  { words }: StartedServer,
  { flavour }: Image,
  { at }: ComposeService,
  places: RedisDraft['places'],
): boolean {
  const { configPath } = parseServerCommandLine(words, at);
  return (
    configPath === null ||
    flavour === 'bitnami' ||
    [...places.values()].some((line) => line.at.file !== at.file)
  );
}

/** Whether a node's role can be told although some of its lines are rejected. */
function showsIntent({ node }: RedisDraft | SentinelDraft, problems: Problems): boolean {
  if (node.kind === 'redis') return problems.every(leavesMasterKnown);
  const isAboutLine = ({ severity, rule = '' }: Diagnostic) =>
    severity !== 'error' || ['bad-directive', 'hostname-not-resolved'].includes(rule);
  return node.config.masters.length > 0 && problems.every(isAboutLine);
}

function nodesOf(
  { instance, image, container }: Candidate,
  start: StartResult,
  project: ComposeProject,
  problems: Problems,
): readonly (UnnamedNode & { readonly origin: NodeOrigin; readonly isRead: boolean })[] {
  const { service } = instance;
  const { file, folder } = project;
  const commandAt = (service.command ?? service.entrypoint)?.at ?? service.at;
  const diagnostics: Diagnostic[] = [];
  const positions = { file, folder, commandAt, variableAt: variableLocator(service, image) };
  const nodes = start.servers.map((server, index) => {
    const nodeProblems: Diagnostic[] = [];
    const source = { service, image, project, server, positions };
    const whyMayExist = (path: string) => whyPathMayExist(source, server.files, path);
    const node = nodeOf({ ...source, whyMayExist }, nodeProblems);
    diagnostics.push(
      ...withSkippedTool(withProgramAsConfigError(nodeProblems, server, service), source, commandAt),
    );
    const { keepsFile = [], unusedVariables = [] } = start.trialResults ?? {};
    const places = node?.named('').places ?? new Map();
    const isRead =
      node !== null &&
      (!hasErrors(diagnostics) || (places.size > 0 && isFileRead(server, image, service, places)));
    const isIntentKnown = node !== null && showsIntent(node.named(''), nodeProblems);
    // A container that looks up the master at every start does not need to persist its role.
    const keeps = start.findsMaster === true || keepsFile[index];
    return (
      node && {
        ...node,
        isRead,
        origin: {
          instance,
          image,
          container,
          server,
          keepsFile: keeps,
          unusedVariables,
          isIntentKnown,
        } satisfies NodeOrigin,
      }
    );
  });
  if (start.servers.length > 0) problems.push(...service.problems, ...withCauseHints(diagnostics, service));
  return nodes.filter((node) => node !== null);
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
  readonly placed: PlacedNode[];
  /** REPLICAOF commands sent by container scripts. */
  readonly replicaofCommands: SentReplicaof[];
  readonly reports: ContainerReport[];
}

/** Whether the container is a setup job that sent REPLICAOF commands and exited successfully. */
function isJob({ failure, replicaofCommands = [] }: StartResult): boolean {
  return failure?.why === 'ended' && failure.status === 0 && replicaofCommands.length > 0;
}

function collect(
  candidate: Candidate,
  start: StartResult,
  intended: readonly StartedServer[],
  project: ComposeProject,
  collected: CollectedNodes,
): void {
  const { instance, image, container } = candidate;
  const containerProblems: Problems = [];
  collected.replicaofCommands.push(
    ...(start.replicaofCommands ?? []).map((order) => ({ ...order, from: instance })),
  );
  if (start.failure !== null && !isJob(start)) {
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
    collected.placed.push({ node: name, port: node.port, instance, announced: node.announced });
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
  isThorough: boolean,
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
  const candidates = instances.flatMap((instance) => {
    const candidateProblems: Problems = [];
    const hasOverride = overrides.has(instance.service.name);
    const candidate = candidateOf(
      instance,
      instances,
      builds,
      { hasOverride, isThorough },
      unknownImageServices,
      candidateProblems,
    );
    if (candidate === null && hasErrors(candidateProblems))
      failedEarly.push({ service: instance.service, nodes: [], problems: candidateProblems });
    else problems.push(...candidateProblems);
    return candidate ?? [];
  });
  for (const { instance } of candidates) warnOfShadowedHostnames(instance.service, instances, problems);
  warnOfMissingFiles(
    services.filter((service) => !candidates.some(({ instance }) => instance.service === service)),
    problems,
  );
  const containers = candidates.map(({ container }) => container);
  const starts = startContainers(containers);
  const mended = isThorough ? intendedServers(containers, starts) : [];
  const collected: CollectedNodes = {
    redis: [],
    sentinels: [],
    origins: new Map(),
    failed: failedEarly.map(({ service }) => service.name),
    unread: [],
    placed: [],
    replicaofCommands: [],
    reports: failedEarly,
  };
  for (const [index, candidate] of candidates.entries()) {
    collect(candidate, starts[index]!, mended[index] ?? [], project, collected);
  }
  const { sentinels, origins, placed } = collected;
  warnOfUnpinnedImages(origins, problems);
  warnOfDesktopHostnames(sentinels, problems);
  const redis = applyReplicaofCommands(collected.redis, placed, collected.replicaofCommands);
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
  return {
    ...draft,
    redis: redis.filter(({ node }) => !ignored.some(({ nodes }) => nodes.includes(node.name))),
    // Use the addresses as adjusted in `intendedAddresses.ts`, because lint rules compare them with those in
    // the user's files.
    origins: new Map(
      intended.map(({ node, instance }) => [node, { ...origins.get(node)!, instance } satisfies NodeOrigin]),
    ),
    unrelated: unrelated.map(({ service }) => service.name),
    failed: collected.failed.filter((name) => !ignored.some(({ service }) => service.name === name)),
  };
}
