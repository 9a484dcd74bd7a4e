/**
 * Converts a server started in a container into a deployment node, keeping the configuration lines it came
 * from.
 */

import { posix } from 'node:path';
import { defaultRedisConfig, type RedisConfig } from '../../../models/redis/config/config.ts';
import type { ConfLine, FileView } from '../../domain/deployment/config/confFile.ts';
import { expandIncludes, readConfLines } from '../../domain/deployment/config/confFile.ts';
import { type AnyConfig, applyConfigChanges } from '../../domain/deployment/config/configChanges.ts';
import { applyRedisLines } from '../../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/config/sentinelConf.ts';
import { shownDirective } from '../../domain/deployment/config/shownConfLine.ts';
import type { FileMount, RedisNode, ServerResources } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { BUNDLED } from '../../domain/deployment/versions/addedModules.ts';
import { readNamingVersion } from '../../domain/deployment/versions/assumedVersion.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import type { StartedServer } from '../../platforms/containers/container.ts';
import { entryOf, mountOf } from '../../platforms/containers/containerFiles.ts';
import type { Image } from '../../platforms/containers/images/image.ts';
import {
  parseServerCommandLine,
  type ServerCommandLine,
} from '../../platforms/containers/serverCommandLine.ts';
import {
  configMountKind,
  type DiagnosticContext,
  serverFileView,
} from '../../platforms/containers/serverFiles.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { readAsIntended } from '../conf/intendedLines.ts';
import { hasClosedFolder } from './closedFolder.ts';
import type { ComposeService } from './composeProject.ts';
import { reportUnusablePaths } from './configPathChecks.ts';
import { findCompatibleServer } from './serverHeuristics.ts';
import { reportUnsupportedServer } from './unsupportedServer.ts';

/** A started server with its service, image and source positions. */
export interface ServerSource {
  readonly service: Pick<ComposeService, 'name' | 'image' | 'at' | 'stopGraceMs'>;
  readonly image: Image;
  readonly server: StartedServer;
  /** The words with which the container starts. */
  readonly command: readonly string[];
  readonly positions: DiagnosticContext;
  /** Why the real container may have a path that the emulated one lacks, as a clause. Null if it cannot. */
  readonly whyMayExist?: (path: string) => string | null;
  readonly resourcesOf: (dataPath: string) => ServerResources;
}

/** The path of the data folder inside the container. */
export function dataPathOf(
  { server, image }: Pick<ServerSource, 'server' | 'image'>,
  config: RedisConfig,
): string {
  const workingFolder =
    image.vendor === 'bitnami' ? `/bitnami/${image.server?.product ?? 'redis'}/data` : server.folder;
  return posix.resolve(workingFolder, config.unmodelled.dir ?? '');
}

/**
 * A node that has no name yet. It is later named after its container, plus its port if the container runs
 * several servers.
 */
export type UnnamedNode = {
  readonly port: number;
  /** The announced address. Null if none is configured. */
  readonly announced: string | null;
} & (
  | { readonly kind: 'redis'; readonly named: (name: string) => RedisDraft }
  | { readonly kind: 'sentinel'; readonly named: (name: string) => SentinelDraft }
);

interface NodeInput {
  readonly lines: readonly ConfLine[];
  readonly configFile: FileMount;
  readonly server?: ServerVersion;
  readonly at: Position;
  readonly stopGraceMs: number;
}

/** The container's files, in which one that the real container may have is unknown rather than missing. */
function fileViewOf({ server, positions, whyMayExist }: ServerSource): FileView {
  const view = serverFileView(server, positions);
  const open: FileView['open'] = (name) => {
    const opened = view.open(name);
    if (!('error' in opened) || opened.isRefused) return opened;
    const path = posix.resolve(server.folder, name);
    const error = whyMayExist?.(path) ?? null;
    const hint = `mount a copy in an override file (-f) with volumes: [./${posix.basename(path)}:${path}]`;
    return error === null ? opened : { error, hint, isUnknown: true };
  };
  return { ...view, open };
}

/** The lines of the configuration file, followed by the command-line options (R-CONF-5). */
function linesOf(source: ServerSource, call: ServerCommandLine, problems: Problems): readonly ConfLine[] {
  const { positions } = source;
  const view = fileViewOf(source);
  const options = expandIncludes(call.options, view, problems);
  if (call.configPath === null) return options;
  return [...readConfLines(call.configPath, positions.commandAt, view, problems), ...options];
}

/** Applies the settings that scripts have changed with commands. */
function withSentSettings<Config extends AnyConfig>(config: Config, { sent }: StartedServer): Config {
  return sent === undefined ? config : applyConfigChanges(config, sent.before, sent.after);
}

/** A restart reruns only the container's own script, so a REPLICAOF from another container is not repeated. */
function toldBy({ sent }: StartedServer, read: RedisConfig, config: RedisConfig): Pick<RedisNode, 'told'> {
  if (sent === undefined || config.replicaof === read.replicaof) return {};
  return sent.isOwn ? { told: 'at-each-start' } : sent.isSaved ? {} : { told: 'once' };
}

/** They matter only if the config file has modules too, or can get them. */
function addedModulesOf(
  server: StartedServer,
  { at, configFile }: Omit<NodeInput, 'lines'>,
  config: RedisConfig,
): Pick<RedisNode, 'addedModules'> {
  const addedModules = parseServerCommandLine(server.words, at).options.flatMap(
    ({ text }) => /^loadmodule (.+)/i.exec(text)?.[1] ?? [],
  );
  if (server.isFromEntryPoint) addedModules.push(BUNDLED);
  return addedModules.length > 0 && (configFile === 'writable' || config.unmodelled.loadmodule)
    ? { addedModules }
    : {};
}

function redisOf(
  { image, server, resourcesOf }: ServerSource,
  { lines, ...rest }: NodeInput,
  problems: Problems,
): UnnamedNode {
  const { config: read, places } = readAsIntended(lines, problems, (each, all) =>
    readNamingVersion(rest.server, all, (found, version) => {
      const config = defaultRedisConfig();
      // The official images are built with protected mode off.
      config.protectedMode = image.vendor !== 'official';
      return { config, places: applyRedisLines(config, each, found, version) };
    }),
  );
  const config = withSentSettings(read, server);
  const told = toldBy(server, read, config);
  const modules = addedModulesOf(server, rest, config);
  const resources = resourcesOf(dataPathOf({ server, image }, config));
  return {
    kind: 'redis',
    port: config.port,
    announced: config.replicaAnnounceIp,
    named: (name) => ({
      node: { kind: 'redis', name, config, ...rest, ...told, ...modules, ...resources },
      places,
    }),
  };
}

/**
 * Reports an option that has no value and so consumes the next option. Redis still starts, for example with
 * an unintended password.
 */
function reportOptionWithoutValue({ options }: ServerCommandLine, problems: Problems): void {
  const option = options.find(({ words }) => words.length === 2 && words[1]!.text.startsWith('--'));
  if (option === undefined) return;
  const [name, value] = option.words.map(({ text }) => `--${shownDirective(text.replace(/^--/, ''))}`);
  addError(problems, option.at, `${name} has no value, so Redis reads ${value} as its value`, {
    shown: `${name} ${value}`,
    expected: `a value for ${name}`,
  });
}

/** S-PERSIST-8: a Sentinel needs a configuration file. */
function reportNoFile({ positions }: ServerSource, problems: Problems): void {
  const text = 'Sentinel needs config file on disk to save state. Exiting...';
  addError(problems, positions.commandAt, `Sentinel does not start: '${text}'`, {
    expected: 'redis-sentinel <file>',
    hint: 'mount a config file and add its path to the command',
  });
}

function sentinelOf(
  { server, image, command }: ServerSource,
  { lines, ...rest }: NodeInput,
  configPath: string,
  problems: Problems,
): UnnamedNode {
  const folder = hasClosedFolder(server, image, configPath, command) && { hasClosedFolder: true as const };
  const { config: read, places } = readAsIntended(lines, problems, (each, all) =>
    readNamingVersion(rest.server, all, (found, version) => readSentinelLines(each, found, version)),
  );
  const config = withSentSettings(read, server);
  return {
    kind: 'sentinel',
    port: config.port,
    announced: config.announceIp,
    named: (name) => ({ node: { kind: 'sentinel', name, config, ...rest, ...folder }, places }),
  };
}

/**
 * Whether the configuration file appears to be built into a third-party image, whose contents are unknown:
 * the path is neither among the container's known files nor mounted.
 */
function isInImage({ image, server }: ServerSource, { configPath }: ServerCommandLine): boolean {
  if (image.vendor !== 'other' || image.steps.length > 0 || configPath === null) return false;
  const path = posix.resolve(server.folder, configPath);
  return (
    configPath !== '-' && entryOf(server.files, path) === null && mountOf(server.files, path) === undefined
  );
}

function reportUnknownFile(
  { service, image, positions }: ServerSource,
  path: string,
  problems: Problems,
): void {
  addError(
    problems,
    positions.commandAt,
    `${path} cannot be read, because it exists only inside the image of ${service.name}`,
    {
      shown: image.name,
      expected: 'an image that the project builds, or a file that it mounts',
      hint: `mount a copy with volumes: [./${posix.basename(path)}:${path}]`,
      rule: UNSUPPORTED_RULE,
    },
  );
}

/**
 * Reads the node of a started server. Null if it cannot start or be simulated; the reason is added to
 * `problems`.
 */
export function nodeOf(source: ServerSource, problems: Problems): UnnamedNode | null {
  const { service, server, positions } = source;
  const call = parseServerCommandLine(server.words, positions.commandAt, source.image.server ?? undefined);
  reportOptionWithoutValue(call, problems);
  if (call.kind === 'sentinel' && call.configPath === null) {
    reportNoFile(source, problems);
    return null;
  }
  const product = findCompatibleServer(source.image.name);
  if (product !== undefined) {
    reportUnsupportedServer(service, product, problems);
    return null;
  }
  const isUnknown = isInImage(source, call);
  if (isUnknown) reportUnknownFile(source, call.configPath!, problems);
  const input: NodeInput = {
    lines: linesOf(source, isUnknown ? { ...call, configPath: null } : call, problems),
    configFile: configMountKind(server, call.configPath, source.image.server ?? undefined),
    ...(source.image.server === null ? {} : { server: source.image.server }),
    at: service.at,
    stopGraceMs: service.stopGraceMs,
  };
  reportUnusablePaths(input.lines, server, source.image, source.whyMayExist ?? (() => null), problems);
  return call.kind === 'redis'
    ? redisOf(source, input, problems)
    : sentinelOf(source, input, call.configPath!, problems);
}
