/**
 * Reads a deployment laid out as one subfolder per machine, each with its own compose file that uses host
 * networking or publishes its ports.
 */

import { basename, resolve } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { isLoopback } from '../../../models/network/address.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { type Problems, throwIfErrors, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { readText } from '../../util/parsing/readFiles.ts';
import { toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { draftFromNodes, type UnplacedNode } from '../conf/draftFromNodes.ts';
import type { HostReference } from '../conf/nodePlacement.ts';
import { HOST_GATEWAY } from './extraHosts.ts';
import { listSubfolders } from './nearbyComposeFiles.ts';
import { findDefaultComposeFile } from './parser/findFiles.ts';
import { merge } from './parser/merge.ts';
import { hasBridgedNodes, mastersOf, mayBeOneHost, onPublishedPort } from './publishedMachines.ts';
import type { ComposeDeployment, NodeOrigin } from './readNodes.ts';

/** With more subfolders than this, the folder is treated as a collection of projects, not as one cluster. */
const MACHINES_MAX = 12;

const HOST_MODE = /network_mode:\s*["']?host/;

/** What the text of a machine's compose file has: any way to be reached, or else only host networking. */
export const MACHINE_MARKS = [new RegExp(`${HOST_MODE.source}|\\bports:`), HOST_MODE] as const;

/** Whether a compose file has the mark, and mentions Redis, Valkey or Sentinel. */
function hasMark(file: string, mark: RegExp): boolean {
  const opened = readText(file);
  return 'text' in opened && mark.test(opened.text) && /redis|valkey|sentinel/i.test(opened.text);
}

export const usesHostNetwork = (file: string): boolean => hasMark(file, HOST_MODE);

/**
 * The compose files in subfolders that may each describe one machine. Empty unless there are 2 to
 * `MACHINES_MAX` of them.
 */
export function findMachineFiles(folder: string, mark: RegExp = MACHINE_MARKS[0]): readonly string[] {
  const files = listSubfolders(folder).flatMap((subfolder) => findDefaultComposeFile(subfolder) ?? []);
  const onHost = files.filter((file) => hasMark(file, mark));
  return onHost.length > 1 && onHost.length <= MACHINES_MAX ? onHost : [];
}

function nodesOf({ nodes: { redis, sentinels } }: ComposeDeployment): readonly NodeDraft[] {
  return [...redis, ...sentinels];
}

const publishedNodesOf = (machine: ComposeDeployment, problems: Problems): readonly NodeDraft[] =>
  nodesOf(machine).map((draft) =>
    onPublishedPort(draft, machine.nodes.origins.get(draft.node.name)!, problems),
  );

/**
 * The masters (`host:port`) that the machine's nodes monitor or replicate from, except loopback addresses.
 */
function mastersNamedBy(machine: ComposeDeployment): readonly string[] {
  const endpoints = nodesOf(machine).flatMap(mastersOf);
  return endpoints.filter(({ host }) => !isLoopback(host)).map(({ host, port }) => `${host}:${port}`);
}

/** Whether all machines refer to a common master. One machine, the master's own, may refer to none. */
function haveCommonMaster(machines: readonly ComposeDeployment[]): boolean {
  const mastersByMachine = machines.map(mastersNamedBy);
  const nonEmpty = mastersByMachine.filter((masters) => masters.length > 0);
  const [first = []] = nonEmpty;
  return (
    nonEmpty.length >= mastersByMachine.length - 1 &&
    first.some((each) => nonEmpty.every((all) => all.includes(each)))
  );
}

/** True for a whole cluster on loopback addresses, which needs no other machine. */
function isSelfContained(machine: ComposeDeployment): boolean {
  const { redis, sentinels } = machine.nodes;
  return redis.length > 1 && sentinels.length > 1 && mastersNamedBy(machine).length === 0;
}

export function formOneCluster(machines: readonly ComposeDeployment[]): boolean {
  // A port of the host that is used twice shows that there are several machines. Otherwise all nodes might
  // run on one, and this layout is not assumed.
  const ports = machines.flatMap((machine) =>
    publishedNodesOf(machine, []).map(({ node }) => node.config.port),
  );
  const fitOneMachine = new Set(ports).size === ports.length;
  return (
    machines.length > 1 &&
    !fitOneMachine &&
    !machines.some(isSelfContained) &&
    machines.every((machine) => !hasBridgedNodes(machine) || mayBeOneHost(machine)) &&
    haveCommonMaster(machines)
  );
}

/** Returns a naming function that prefixes the folder name to node names used on several machines. */
function uniqueNamer(
  machines: readonly ComposeDeployment[],
): (machine: ComposeDeployment, name: string) => string {
  const all = machines.flatMap((machine) => nodesOf(machine).map(({ node }) => node.name));
  const isShared = (name: string) => all.indexOf(name) !== all.lastIndexOf(name);
  return ({ project }, name) => (isShared(name) ? `${basename(project.folder)}-${name}` : name);
}

/**
 * Renames a node. An image that announces its own address was started with the stand-in for the Docker host's,
 * which is dropped so that the node announces the address of its machine.
 */
function onMachine({ node, places }: NodeDraft, name: string): NodeDraft {
  const key = node.kind === 'redis' ? 'replicaAnnounceIp' : 'announceIp';
  const announced = node.kind === 'redis' ? node.config.replicaAnnounceIp : node.config.announceIp;
  const config =
    announced === HOST_GATEWAY ? { ...node.config, [key]: node.kind === 'redis' ? '' : null } : node.config;
  return { node: { ...node, name, config }, places } as NodeDraft;
}

const ENDPOINT = /\b(\d{1,3}(?:\.\d{1,3}){3}):(\d+)\b/g;

/**
 * Infers each machine's server address from the list of Sentinel addresses in an application's environment.
 * Assumes that each Sentinel shares a machine with a server, and that the list has the same order as the
 * machine folders.
 */
function mentionsFromEnvironment(machines: readonly ComposeDeployment[]): readonly HostReference[] {
  const withSentinels = machines.filter(({ nodes }) => nodes.sentinels.length > 0);
  const [server] = withSentinels[0]?.nodes.redis ?? [];
  if (server === undefined || withSentinels.some(({ nodes }) => nodes.redis.length === 0)) return [];
  const { port } = server.node.config;
  const ports = new Set(
    withSentinels.flatMap(({ nodes }) => nodes.sentinels.map(({ node }) => node.config.port)),
  );
  for (const { project } of machines) {
    for (const { environment, at } of project.services) {
      for (const value of environment.values()) {
        const endpoints = [...value.matchAll(ENDPOINT)].filter(([, , at]) => ports.has(Number(at)));
        if (endpoints.length !== withSentinels.length) continue;
        return endpoints.map(([line, host]) => ({ host: host!, port, isMaster: false, at, line }));
      }
    }
  }
  return [];
}

/** Each host may have an `x-sentinelsim` section. Equal ones count once. */
function mergedExtensionOf(machines: readonly ComposeDeployment[]): YamlNode | null {
  const sections = machines.flatMap(({ project: { extension } }) =>
    extension?.kind === 'mapping' ? extension : [],
  );
  const distinct = uniqBy(sections, (section) => JSON.stringify(toPlain(section)));
  return distinct.length === 0 ? null : distinct.reduce(merge);
}

/** Merges all machines into one deployment. `root` is the parent of the machine folders. */
export function mergeMachines(
  root: string,
  machines: readonly ComposeDeployment[],
  hosts: Hosts,
): ComposeDeployment {
  const problems = machines.flatMap(({ nodes }) => nodes.problems);
  const nameOn = uniqueNamer(machines);
  const mentions = mentionsFromEnvironment(machines);
  const unplaced = machines.flatMap((machine) =>
    publishedNodesOf(machine, problems).map((draft): UnplacedNode => {
      const name = nameOn(machine, draft.node.name);
      const entry = { draft: onMachine(draft, name), folder: basename(machine.project.folder) };
      return draft.node.kind === 'sentinel' ? { ...entry, mentions } : entry;
    }),
  );
  const origins = machines.flatMap((each) => {
    const machine = basename(each.project.folder);
    return [...each.nodes.origins].map(([name, origin]): [string, NodeOrigin] => [
      nameOn(each, name),
      { ...origin, instance: { ...origin.instance, machine } },
    ]);
  });
  const placement: Problems = [];
  const draft = draftFromNodes(root, unplaced, hosts, placement);
  const isUnplaced = ({ rule }: Diagnostic) => rule === UNSUPPORTED_RULE;
  // A server that does not start cannot be placed either, and its own error says more.
  if (machines.every(({ nodes }) => nodes.failed.length === 0)) throwIfErrors(placement.filter(isUnplaced));
  const [{ project }] = machines as [ComposeDeployment];
  return {
    project: {
      ...project,
      name: basename(resolve(root)),
      folder: root,
      extension: mergedExtensionOf(machines),
      invocations: machines.flatMap((machine) => machine.project.invocations),
      files: machines.flatMap((machine) => machine.project.files),
      services: machines.flatMap((machine) => machine.project.services),
      inactive: machines.flatMap((machine) => machine.project.inactive),
    },
    nodes: {
      ...draft,
      problems: [...problems, ...placement.filter((each) => !isUnplaced(each))],
      origins: new Map(origins),
      failed: machines.flatMap(({ nodes }) => nodes.failed),
    },
  };
}
