/** Servers that started in containers → the nodes of a deployment, with the lines that configured them. */
import { posix } from 'node:path';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import type { ConfLine } from '../../domain/deployment/confFile.ts';
import { expandIncludes, readLines } from '../../domain/deployment/confFile.ts';
import type { FileMount } from '../../domain/deployment/deployment.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { applyRedisLines } from '../../domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/sentinelConf.ts';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import { replacesItsFile } from '../../domain/deployment/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems, UNKNOWN } from '../../util/parsing/problems.ts';
import type { StartedServer } from '../docker/container.ts';
import { entryOf, mountOf } from '../docker/files.ts';
import type { Image } from '../docker/image.ts';
import { readServerCall, type ServerCall } from '../docker/serverCall.ts';
import { mountKind, type Surroundings, viewOf } from '../docker/serverFiles.ts';
import { relativeIn } from './meantServers.ts';
import { reportNamedFiles } from './namedFiles.ts';
import type { ComposeService } from './project.ts';
import { reportRelative } from './relatives.ts';

/** A server with all that is known of where it runs. */
export interface Source {
  readonly service: ComposeService;
  readonly image: Image;
  readonly server: StartedServer;
  readonly around: Surroundings;
}

/** A node before it has its name: that of its container, and its port where there are several in it. */
export type Unnamed = {
  readonly port: number;
  /** The address that it gives to others; null: its own. */
  readonly announced: string | null;
} & (
  | { readonly kind: 'redis'; readonly named: (name: string) => RedisDraft }
  | { readonly kind: 'sentinel'; readonly named: (name: string) => SentinelDraft }
);

interface Read {
  readonly lines: readonly ConfLine[];
  readonly configFile: FileMount;
  readonly server?: ServerVersion;
  readonly at: Position;
  readonly stopGraceMs: number;
}

/** The lines of its file, then those of its command line (R-CONF-5). */
function linesOf({ server, around }: Source, call: ServerCall, problems: Problems): readonly ConfLine[] {
  const view = viewOf(server, around);
  const options = expandIncludes(call.options, view, problems);
  if (call.configPath === null) return options;
  return [...readLines(call.configPath, around.commandAt, view, problems), ...options];
}

function redisOf({ image }: Source, { lines, ...rest }: Read, problems: Problems): Unnamed {
  const config = defaultRedisConfig();
  // The official images are built with protected mode off.
  config.protectedMode = image.flavour !== 'official';
  const places = applyRedisLines(config, lines, problems, rest.server);
  return {
    kind: 'redis',
    port: config.port,
    announced: config.replicaAnnounceIp,
    named: (name) => ({ node: { kind: 'redis', name, config, ...rest }, places }),
  };
}

/** Redis starts so, with a password that nobody meant. */
function reportTakenOption({ options }: ServerCall, problems: Problems): void {
  const taken = options.find(({ words }) => words.length === 2 && words[1]!.text.startsWith('--'));
  if (taken === undefined) return;
  const [name, value] = taken.words.map(({ text }) => text);
  addError(problems, taken.at, `--${name} has no value, so that Redis takes ${value} for it`, {
    found: `--${name} ${value}`,
    expected: `a value for --${name}`,
  });
}

/** S-PERSIST-8: a sentinel needs a file. */
function reportNoFile({ server, around }: Source, problems: Problems): void {
  const text = 'Sentinel needs config file on disk to save state. Exiting...';
  addError(problems, around.commandAt, `Sentinel does not start: '${text}'`, {
    found: server.words.join(' '),
    expected: 'redis-sentinel <file>',
    hint: 'name a mounted configuration file in the command',
  });
}

function sentinelOf({ lines, ...rest }: Read, problems: Problems): Unnamed {
  const { config, places } = readSentinelLines(lines, problems, rest.server);
  return {
    kind: 'sentinel',
    port: config.port,
    announced: config.announceIp,
    named: (name) => ({ node: { kind: 'sentinel', name, config, ...rest }, places }),
  };
}

/** How this version can rewrite a file that is mounted so. */
function rewritable(mount: FileMount, server: ServerVersion | null): FileMount {
  const isInPlace = server !== null && !replacesItsFile(server);
  return mount === 'not-replaceable' && isInPlace ? 'writable' : mount;
}

/** A file that is in an image of somebody, as far as one can tell: nothing is mounted there. */
function isInImage({ image, server }: Source, { configPath }: ServerCall): boolean {
  if (image.flavour !== 'other' || image.steps.length > 0 || configPath === null) return false;
  const path = posix.resolve(server.folder, configPath);
  return (
    configPath !== '-' && entryOf(server.files, path) === null && mountOf(server.files, path) === undefined
  );
}

function reportUnknownFile({ service, image, around }: Source, path: string, problems: Problems): void {
  addError(
    problems,
    around.commandAt,
    `what ${path} says is not known here: it is in the image of ${service.name}`,
    {
      found: image.name,
      expected: 'an image that the project builds, or a file that it mounts',
      hint: `mount a copy: volumes: [./${posix.basename(path)}:${path}]`,
      rule: UNKNOWN,
    },
  );
}

/** Null: it does not start, and `problems` say why. */
export function nodeOf(source: Source, problems: Problems): Unnamed | null {
  const { service, server, around } = source;
  const call = readServerCall(server.words, around.commandAt, source.image.server ?? undefined);
  reportTakenOption(call, problems);
  if (call.kind === 'sentinel' && call.configPath === null) {
    reportNoFile(source, problems);
    return null;
  }
  const relative = relativeIn(source.image.name);
  if (relative !== undefined) {
    reportRelative(service, relative, problems);
    return null;
  }
  const isUnknown = isInImage(source, call);
  if (isUnknown) reportUnknownFile(source, call.configPath!, problems);
  const read: Read = {
    lines: linesOf(source, isUnknown ? { ...call, configPath: null } : call, problems),
    configFile: rewritable(mountKind(server, call.configPath), source.image.server),
    ...(source.image.server === null ? {} : { server: source.image.server }),
    at: service.at,
    stopGraceMs: service.stopGraceMs,
  };
  reportNamedFiles(read.lines, server, source.image, problems);
  return call.kind === 'redis' ? redisOf(source, read, problems) : sentinelOf(read, problems);
}
