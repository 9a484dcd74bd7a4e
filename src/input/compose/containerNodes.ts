import type { ServerResources } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Container, StartedServer, StartResult } from '../../platforms/containers/container.ts';
import type { Mount } from '../../platforms/containers/containerFiles.ts';
import { mountOf } from '../../platforms/containers/containerFiles.ts';
import { bitnamiVariableFor } from '../../platforms/containers/images/bitnami/directiveVariables.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import { isSentinelCommand, parseServerCommandLine } from '../../platforms/containers/serverCommandLine.ts';
import type { DiagnosticContext } from '../../platforms/containers/serverFiles.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import type { ContainerCandidate } from './candidateContainers.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { withSkippedTool } from './emulationLimits.ts';
import { whyPathMayExist } from './imageContents.ts';
import { memoryLimit } from './parser/memoryLimit.ts';
import { withProgramAsConfigError } from './programAsConfigFile.ts';
import { nodeOf, type UnnamedNode } from './serverToNode.ts';
import type { ServiceInstance } from './serviceInstances.ts';
import { withCauseHints } from './startupFailures.ts';
import { leavesMasterKnown } from './unmonitoredServers.ts';

/** The container, image and server process behind a node. */
export interface NodeOrigin {
  readonly instance: ServiceInstance;
  readonly image: Image;
  readonly container: Container;
  readonly server: StartedServer;
  /** Whether the node's configuration rewrites survive a restart. Undefined if not tested. */
  readonly keepsFile: boolean | undefined;
  /** Whether the `loadmodule` lines of a rewrite survive a restart. */
  readonly keepsModules?: boolean | undefined;
  /** Environment variables of the container that have no effect. */
  readonly unusedVariables: readonly string[];
  /** Whether the node's role and its master can be told from its files, even if it does not start. */
  readonly isIntentKnown?: boolean;
}

/**
 * Returns a lookup from a configuration line to the position of the environment variable behind it. Only
 * Bitnami images generate their configuration from variables.
 */
function variableLocator(
  { yaml }: ComposeService,
  { vendor, server }: Image,
): DiagnosticContext['variableAt'] {
  if (vendor !== 'bitnami' || server === null) return () => undefined;
  const entries = new Map(entriesOf(child(yaml, 'environment')));
  return (line) => entries.get(bitnamiVariableFor(line, server.product) ?? '')?.keyAt;
}

/**
 * Whether the server's configuration file, if it has one, was read. The command line alone is not enough to
 * describe the node.
 */
function isFileRead(
  { words }: StartedServer,
  { vendor }: Image,
  { at }: ComposeService,
  places: RedisDraft['places'],
): boolean {
  const { configPath } = parseServerCommandLine(words, at);
  return (
    configPath === null ||
    vendor === 'bitnami' ||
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

/** The servers of one container get equal shares of its memory. */
function serviceResources(
  service: ComposeService,
  data: Mount | undefined,
  { servers }: StartResult,
  server: StartedServer,
): ServerResources {
  const limit = memoryLimit(service);
  const shares = servers.filter(({ words }) => !isSentinelCommand(words)).length || 1;
  // Earlier servers run in the background, and their container outlives them.
  const isRestarted = service.restart.name !== 'no' && server === servers.at(-1);
  return {
    ...(limit && { memoryLimit: { bytes: Math.floor(limit.bytes / shares), at: limit.at } }),
    ...(limit && isRestarted && { restart: service.restart }),
    ...(data?.isInMemory && { dataFolder: 'tmpfs' }),
    ...(data?.sizeBytes !== undefined && { diskLimit: { bytes: data.sizeBytes, at: data.at } }),
  };
}

export function nodesOf(
  { instance, image, container }: ContainerCandidate,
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
    const source = { service, image, project, server, command: container.call.words, positions };
    const whyMayExist = (path: string) => whyPathMayExist(source, server.files, path);
    const resourcesOf = (path: string) =>
      serviceResources(service, mountOf(server.files, path), start, server);
    const node = nodeOf({ ...source, whyMayExist, resourcesOf }, nodeProblems);
    diagnostics.push(
      ...withSkippedTool(withProgramAsConfigError(nodeProblems, server, service), source, start, commandAt),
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
          keepsModules: start.trialResults?.keepsModules[index],
          unusedVariables,
          isIntentKnown,
        } satisfies NodeOrigin,
      }
    );
  });
  if (start.servers.length > 0) problems.push(...service.problems, ...withCauseHints(diagnostics, service));
  return nodes.filter((node) => node !== null);
}
