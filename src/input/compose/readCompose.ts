/** A Docker Compose project, with what its owner says beside it → the nodes that run in its containers. */
import { dirname, relative, resolve } from 'node:path';
import { redisAt } from '../../domain/deployment/draft.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { hasOtherErrors } from '../../domain/deployment/mend.ts';
import type { Place } from '../../domain/deployment/whereabouts.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import {
  addNote,
  addWarning,
  hasErrors,
  inputError,
  type Problems,
  startOf,
} from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/source.ts';
import { readSaidCommands, type SaidCommands, withSettings } from './extension.ts';
import { areMachines, isOnHost, joinMachines, machineFiles } from './machineFolders.ts';
import { foldersIn, neighboursOf } from './neighbours.ts';
import type { ComposeProject } from './project.ts';
import { composeFilesIn, usualFile } from './reading/findFiles.ts';
import { type ComposeNodes, readNodes } from './readNodes.ts';
import { type Options, readProject } from './readProject.ts';

export interface ComposeDeployment {
  readonly project: ComposeProject;
  readonly nodes: ComposeNodes;
}

/** What is written, before a container starts. */
interface Written {
  readonly project: ComposeProject;
  readonly said: SaidCommands;
  readonly problems: Problems;
}

function written(path: string, { file = [], set = [] }: LoadOptions, options: Options): Written {
  const problems: Problems = [];
  const found = readProject([path, ...file], options, problems);
  if (found === null) throw inputError(problems);
  const project = { ...found, extension: withSettings(found.extension, set) };
  const services = [...project.services, ...project.inactive].map(({ name }) => name);
  const said = readSaidCommands(project.extension, services, problems);
  return { project, said, problems };
}

function started({ project, said, problems }: Written, isThorough = false): ComposeDeployment {
  return { project, nodes: readNodes(project, said, problems, isThorough) };
}

function isComplete({ nodes: { redis, sentinels } }: ComposeDeployment): boolean {
  return redis.length > 0 && sentinels.length > 0;
}

/** Where Redis or its sentinels wait for a profile, it is asked for; if none has both, one that says why. */
function withProfile(path: string, reading: LoadOptions, first: ComposeDeployment): ComposeDeployment | null {
  const profiles = new Set(first.project.inactive.flatMap((service) => service.profiles));
  let unclear: ComposeDeployment | null = null;
  for (const profile of profiles) {
    const other = started(written(path, reading, { profiles: [profile] }));
    if (!isComplete(other)) {
      if (!hasErrors(first.nodes.problems) && hasErrors(other.nodes.problems)) unclear ??= other;
      continue;
    }
    const { file } = other.project;
    addNote(other.nodes.problems, startOf(file), `as after: docker compose --profile ${profile} up`);
    return other;
  }
  return unclear;
}

/** A server of Redis Cluster is nobody whom Sentinels watch. */
function watchesSomebody({ nodes }: ComposeDeployment): boolean {
  const isWatched = (master: Place, from: string) => {
    const server = redisAt(nodes, master, from)?.node;
    return server !== undefined && server.config.unmodelled['cluster-enabled'] !== 'yes';
  };
  return nodes.sentinels.some(({ node }) =>
    node.config.masters.some((master) => isWatched(master, node.name)),
  );
}

/** Where Redis or its sentinels are in another file of the repository, both are taken. */
function withNeighbour(
  path: string,
  reading: LoadOptions,
  first: ComposeDeployment,
): ComposeDeployment | null {
  const { file, folder } = first.project;
  for (const neighbour of neighboursOf(file)) {
    const both = quietly(() => started(written(path, reading, { beside: [neighbour] })));
    // Sentinels that exit as they may not look up a name are those that were meant.
    if (both === null || !isComplete(both) || hasOtherErrors(both.nodes.problems)) continue;
    if (!watchesSomebody(both)) continue;
    const missing = first.nodes.redis.length === 0 ? 'no Redis node' : 'no sentinel';
    const text = `this file alone has ${missing}: it is read together with ${relative(folder, neighbour)}`;
    addWarning(both.nodes.problems, startOf(file), text);
    return both;
  }
  return null;
}

/** Null: the two files do not go together. */
function quietly(read: () => ComposeDeployment): ComposeDeployment | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** A folder without a compose file, where each folder below has that of one machine; null: it is no such folder. */
export function readMachineFolders(
  folder: string,
  reading: LoadOptions,
  isThorough: boolean,
): ComposeDeployment | null {
  const read = (file: string) => started(written(file, reading, {}), isThorough);
  const files = machineFiles(folder);
  const machines = files.flatMap((file) => quietly(() => read(file)) ?? []);
  if (!areMachines(machines.filter(({ nodes }) => nodes.origins.size > 0))) return null;
  // One that Compose refuses is missing, which is worth an error.
  const all = machines.length === files.length ? machines : files.map(read);
  return joinMachines(folder, all, reading.hosts ?? new Map());
}

/** The compose file of one machine, with those of the others in the folders beside it; null: there are no others. */
export function readMachinesBeside(
  path: string,
  reading: LoadOptions,
  isThorough: boolean,
): ComposeDeployment | null {
  const folder = pathKind(path) === 'folder' ? path : dirname(path);
  const own = usualFile(folder);
  const isWhole = own === undefined || (folder !== path && resolve(own) !== resolve(path));
  if (isWhole || (reading.file ?? []).length > 0 || !isOnHost(own)) return null;
  const root = dirname(resolve(folder));
  const all = readMachineFolders(relative('', root) || '.', reading, isThorough);
  if (all === null || !all.project.files.some((file) => resolve(file) === resolve(own))) return null;
  const text = `this is one machine of several: those in the folders beside it are read, too`;
  addNote(all.nodes.problems, startOf(own), text);
  return all;
}

/** Compose files of the folders below that speak of Redis. */
export function projectsBelow(folder: string): readonly string[] {
  return foldersIn(folder).flatMap((below) => {
    const file = usualFile(below);
    return file !== undefined && composeFilesIn(below).includes(file) ? [file] : [];
  });
}

/** A folder without a compose file, where one folder below has the servers and another the Sentinels; null: it has no such two. */
export function readFoldersBelow(folder: string, reading: LoadOptions): ComposeDeployment | null {
  const [file] = projectsBelow(folder);
  const first = file === undefined ? null : quietly(() => started(written(file, reading, {})));
  return first === null || isComplete(first) ? null : withNeighbour(file!, reading, first);
}

/** `isThorough`: for whoever wants to know all that is wrong. Then errors do not end it, and containers start several times. */
export function readCompose(path: string, reading: LoadOptions, isThorough = false): ComposeDeployment {
  const first = started(written(path, reading, { isTolerant: isThorough }), isThorough);
  if (isComplete(first)) return first;
  // What does not start is missing here, and not elsewhere.
  const isWhole = hasErrors(first.nodes.problems);
  return withProfile(path, reading, first) ?? (isWhole ? null : withNeighbour(path, reading, first)) ?? first;
}
