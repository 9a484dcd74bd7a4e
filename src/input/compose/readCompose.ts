/**
 * Loads a Docker Compose project with the user's load options and finds the nodes that run in its containers.
 */

import { dirname, relative, resolve } from 'node:path';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import { hasUnfixableErrors } from '../../domain/deployment/validation/assumedFixes.ts';
import { assertAtMost } from '../../domain/deployment/validation/deploymentLimits.ts';
import { LIMITS } from '../../util/limits.ts';
import { memoizeText } from '../../util/memoize.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import {
  addNote,
  addWarning,
  CHOICE_RULE,
  fileStart,
  hasErrors,
  type Problems,
  toInputError,
} from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { formatList } from '../../util/text/format.ts';
import { isComplete, monitorsAnyServer } from './completeness.ts';
import type { ComposeProject, ComposeService } from './composeProject.ts';
import { findNearbyComposeFiles, listSubfolders } from './nearbyComposeFiles.ts';
import { isOverlayOf } from './overlayFiles.ts';
import { findDefaultComposeFile, listRedisComposeFiles } from './parser/findFiles.ts';
import {
  findMachineFiles,
  formOneCluster,
  MACHINE_MARKS,
  mergeMachines,
  usesHostNetwork,
} from './perMachineProjects.ts';
import { assertProfilesExist, withBestProfiles } from './profileChoice.ts';
import { hasBridgedNodes, mayBeOneHost } from './publishedMachines.ts';
import { type ComposeDeployment, readNodes } from './readNodes.ts';
import { type ProjectOptions, readProject } from './readProject.ts';
import { withReplicaFiles } from './replicaFiles.ts';
import { type CommandOverrides, readCommandOverrides, withSettings } from './sentinelsimExtension.ts';
import { looksLikeServer } from './serverHeuristics.ts';
import { serviceArgs } from './serviceArgs.ts';

/** A parsed project whose containers have not been emulated yet. */
interface ParsedProject {
  readonly project: ComposeProject;
  readonly overrides: CommandOverrides;
  readonly problems: Problems;
}

function assertContainers(services: readonly ComposeService[], limit: number, things: string): void {
  const containers = services.reduce((sum, { count }) => sum + count, 0);
  assertAtMost(containers, limit, things, () => services.reduce((a, b) => (b.count > a.count ? b : a)).at);
}

function looksLikeSentinel(service: ComposeService): boolean {
  return /(redis|valkey)-sentinel(?![\w-])|--sentinel\b/.test(
    [service.image, ...serviceArgs(service)].join(' '),
  );
}

/** Precedes the slow emulation of startups. Nodes that names and commands do not reveal are counted after the startup. */
function assertProjectSize(services: readonly ComposeService[]): void {
  const servers = services.filter(looksLikeServer);
  assertContainers(services, LIMITS.projectContainers, 'containers');
  assertContainers(servers, LIMITS.nodes, 'Redis and Sentinel containers');
  assertContainers(servers.filter(looksLikeSentinel), LIMITS.sentinels, 'Sentinels');
}

function parseProject(
  path: string,
  { file = [], profile = [], set = [], asIfMended }: LoadOptions,
  projectOptions: ProjectOptions,
): ParsedProject {
  const problems: Problems = [];
  const base = readProject(
    [path, ...file],
    { profiles: profile, asIfMended: asIfMended === true, ...projectOptions },
    problems,
  );
  if (base === null) throw toInputError(problems);
  assertProjectSize(base.services);
  const project = { ...base, extension: withSettings(base.extension, set) };
  const services = [...project.services, ...project.inactive].map(({ name }) => name);
  const overrides = readCommandOverrides(project.extension, services, problems);
  return { project, overrides, problems };
}

function emulateStartup(
  { project, overrides, problems }: ParsedProject,
  collectsAllErrors = false,
): ComposeDeployment {
  return { project, nodes: readNodes(project, overrides, problems, collectsAllErrors) };
}

/** Whether two projects attach to a network of the same Docker name. */
function shareNetwork(one: ComposeProject, other: ComposeProject): boolean {
  const namesOf = ({ networks, networkNames }: ComposeProject) =>
    [...networks.keys()].map((key) => networkNames.get(key) ?? key);
  return namesOf(one).some((name) => namesOf(other).includes(name));
}

/**
 * Whether a nearby file is a deployment of its own. It is still related to a project that has only
 * applications and joins its network.
 */
function isUnrelated(file: string, first: ComposeDeployment): boolean {
  const alone = unlessInputError(() => emulateStartup(parseProject(file, {}, {})));
  if (alone === null || !monitorsAnyServer(alone)) return false;
  return first.nodes.origins.size > 0 || !shareNetwork(first.project, alone.project);
}

/** How many nearby files are tried for the missing servers or Sentinels. */
const CANDIDATES_MAX = 8;

/**
 * Completes the project with a nearby compose file that has the missing Redis servers or Sentinels. Null if
 * no file fits.
 */
function withNearbyFile(
  path: string,
  options: LoadOptions,
  first: ComposeDeployment,
  collectsAllErrors = false,
): ComposeDeployment | null {
  const { file, folder } = first.project;
  for (const nearbyFile of findNearbyComposeFiles(file).slice(0, CANDIDATES_MAX)) {
    if (!options.isStored && isUnrelated(nearbyFile, first)) continue;
    const both = unlessInputError(() =>
      isOverlayOf(nearbyFile, file)
        ? readWithProfiles(
            path,
            { ...options, file: [...(options.file ?? []), nearbyFile] },
            collectsAllErrors,
          )
        : emulateStartup(parseProject(path, options, { siblingFiles: [nearbyFile] })),
    );
    // Accept Sentinels that only fail because hostname resolution is off: they are still the intended ones.
    if (both === null || !isComplete(both) || hasUnfixableErrors(both.nodes.problems)) continue;
    if (!monitorsAnyServer(both)) continue;
    const missing = first.nodes.redis.length === 0 ? 'no Redis node' : 'no Sentinel';
    const chosen = { deployment: both, files: [nearbyFile] };
    const { deployment, files } = isOverlayOf(nearbyFile, file)
      ? chosen
      : withReplicaFiles(chosen, {
          withSiblings: (siblingFiles) => emulateStartup(parseProject(path, options, { siblingFiles })),
          alone: (each) => emulateStartup(parseProject(each, {}, {})),
        });
    const names = formatList(files.map((each) => relative(folder, each)));
    const text = `this file has ${missing}, so it is read together with ${names}`;
    addWarning(deployment.nodes.problems, fileStart(file), text, { rule: CHOICE_RULE });
    return deployment;
  }
  return null;
}

/** Reads a folder that has no compose file but one subfolder per machine. Null if the layout is different. */
export function readMachineFolders(
  folder: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
): ComposeDeployment | null {
  const read = (file: string) => emulateStartup(parseProject(file, options, {}), collectsAllErrors);
  const tryRead = memoizeText((file) => unlessInputError(() => read(file)));
  for (const mark of MACHINE_MARKS) {
    const files = findMachineFiles(folder, mark);
    const machines = files.flatMap((file) => tryRead(file) ?? []);
    // Applications that publish ports are no part of a cluster on the hosts' networks.
    if (!files.every(usesHostNetwork) && !machines.some(hasBridgedNodes)) continue;
    if (!formOneCluster(machines.filter(({ nodes }) => nodes.origins.size > 0))) continue;
    // Read again if a file was rejected, so that its error is thrown and no machine is silently dropped.
    const all = machines.length === files.length ? machines : files.map(read);
    return mergeMachines(folder, all, options.hosts ?? new Map());
  }
  return null;
}

/**
 * Reads the compose file of one machine together with those in the sibling folders. Null if there are no
 * other machines. Without `alone`, the project as read by itself, only host networking counts.
 */
export function readWithSiblingMachines(
  path: string,
  options: LoadOptions,
  collectsAllErrors: boolean,
  alone?: ComposeDeployment,
): ComposeDeployment | null {
  const folder = pathKind(path) === 'folder' ? path : dirname(path);
  const defaultFile = findDefaultComposeFile(folder);
  const isStandalone =
    defaultFile === undefined || (folder !== path && resolve(defaultFile) !== resolve(path));
  if (isStandalone || (options.file ?? []).length > 0) return null;
  // Most projects publish ports, so their siblings are read only if the project is no cluster by itself.
  if (!(alone ? hasBridgedNodes(alone) && mayBeOneHost(alone) : usesHostNetwork(defaultFile))) return null;
  const root = dirname(resolve(folder));
  const all = readMachineFolders(relative('', root) || '.', options, collectsAllErrors);
  if (all === null || !all.project.files.some((file) => resolve(file) === resolve(defaultFile))) return null;
  const text = `this file describes one of several hosts. The other hosts are read from the sibling folders`;
  addNote(all.nodes.problems, fileStart(defaultFile), text);
  return all;
}

/** The default compose files in the subfolders that mention Redis, Valkey or Sentinel. */
export function findSubfolderProjects(folder: string): readonly string[] {
  return listSubfolders(folder).flatMap((subfolder) => {
    const file = findDefaultComposeFile(subfolder);
    return file !== undefined && listRedisComposeFiles(subfolder).includes(file) ? [file] : [];
  });
}

/**
 * Reads a folder that has no compose file, but Redis servers in one subfolder and Sentinels in another. Null
 * if the layout is different.
 */
export function readSplitProject(folder: string, options: LoadOptions): ComposeDeployment | null {
  const [file] = findSubfolderProjects(folder);
  const first =
    file === undefined ? null : unlessInputError(() => emulateStartup(parseProject(file, options, {})));
  return first === null || isComplete(first) ? null : withNearbyFile(file!, options, first);
}

function readWithProfiles(path: string, options: LoadOptions, collectsAllErrors: boolean): ComposeDeployment {
  const read = (profiles: readonly string[]) =>
    emulateStartup(
      parseProject(path, options, { profiles, isTolerant: collectsAllErrors }),
      collectsAllErrors,
    );
  const { profile = [], isStored = false } = options;
  const first = read(profile);
  assertProfilesExist(profile, first.project);
  const tryProfiles = (profiles: readonly string[]) => unlessInputError(() => read(profiles));
  return (profile.length > 0 ? null : withBestProfiles(first, tryProfiles, isStored)) ?? first;
}

function completed(
  path: string,
  options: LoadOptions,
  first: ComposeDeployment,
  collectsAllErrors = false,
): ComposeDeployment {
  // If there are errors, the missing nodes probably failed to start, so do not look in other files.
  if (isComplete(first) || hasErrors(first.nodes.problems)) return first;
  return withNearbyFile(path, options, first, collectsAllErrors) ?? first;
}

/**
 * Reads a compose deployment. With `collectsAllErrors`, reading continues after errors, and each container's startup
 * is emulated several times to find variables without effect and configuration that a restart loses.
 */
export function readCompose(
  path: string,
  options: LoadOptions,
  collectsAllErrors = false,
): ComposeDeployment {
  return completed(path, options, readWithProfiles(path, options, collectsAllErrors), collectsAllErrors);
}

/** Like {@link readCompose}, for a search. It finds the file with the Sentinels anyway, so only that is completed. */
export function readForSearch(path: string, options: LoadOptions): ComposeDeployment {
  const first = readWithProfiles(path, options, false);
  return first.nodes.sentinels.length === 0 ? first : completed(path, options, first);
}
