/** A folder with a folder for each machine, each with a compose file of its own whose containers are on the network of the host. */
import { basename, resolve } from 'node:path';
import { isLoopback } from '../../../models/network/address.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Hosts } from '../../domain/deployment/loadOptions.ts';
import { readText } from '../../util/parsing/source.ts';
import type { Mention } from '../conf/confHosts.ts';
import { draftOf, type Found } from '../conf/onMachines.ts';
import { foldersIn } from './neighbours.ts';
import { HOST } from './placing.ts';
import type { ComposeProject } from './project.ts';
import { usualFile } from './reading/findFiles.ts';
import type { ComposeNodes, Origin } from './readNodes.ts';

/** What `docker compose up` starts on one machine. */
export interface Machine {
  readonly project: ComposeProject;
  readonly nodes: ComposeNodes;
}

type Draft = RedisDraft | SentinelDraft;

/** More than these are a collection, and no cluster. */
const MACHINES_MAX = 12;

/** Whether a compose file may have servers on the network of their machine. */
export function isOnHost(file: string): boolean {
  const opened = readText(file);
  if ('error' in opened) return false;
  return /network_mode:\s*["']?host/.test(opened.text) && /redis|valkey|sentinel/i.test(opened.text);
}

/** The compose files of folders below that may each be one machine's; none: they are not so many. */
export function machineFiles(folder: string): readonly string[] {
  const files = foldersIn(folder).flatMap((below) => usualFile(below) ?? []);
  const onHost = files.filter(isOnHost);
  return onHost.length > 1 && onHost.length <= MACHINES_MAX ? onHost : [];
}

function nodesOf({ nodes: { redis, sentinels } }: Machine): readonly Draft[] {
  return [...redis, ...sentinels];
}

/** Masters that it watches or follows, but on itself. */
function mastersNamedBy(machine: Machine): readonly string[] {
  const places = nodesOf(machine).flatMap(({ node }) =>
    node.kind === 'sentinel' ? node.config.masters : (node.config.replicaof ?? []),
  );
  return places.filter(({ host }) => !isLoopback(host)).map(({ host, port }) => `${host}:${port}`);
}

/** They belong together where all speak of one master; it alone may speak of nobody. */
function haveOneMaster(machines: readonly Machine[]): boolean {
  const named = machines.map(mastersNamedBy);
  const speaking = named.filter((masters) => masters.length > 0);
  const [first = []] = speaking;
  return (
    speaking.length >= named.length - 1 && first.some((each) => speaking.every((all) => all.includes(each)))
  );
}

export function areMachines(machines: readonly Machine[]): boolean {
  const areOnHost = ({ nodes: { origins } }: Machine) =>
    [...origins.values()].every(({ place }) => place.sharesWith === HOST);
  // Two servers cannot listen on one port of one machine.
  const ports = machines.flatMap((machine) => nodesOf(machine).map(({ node }) => node.config.port));
  const isOne = new Set(ports).size === ports.length;
  return machines.length > 1 && !isOne && machines.every(areOnHost) && haveOneMaster(machines);
}

/** A name that several machines have is told apart by the folder. */
function namesIn(machines: readonly Machine[]): (machine: Machine, name: string) => string {
  const all = machines.flatMap((machine) => nodesOf(machine).map(({ node }) => node.name));
  const isShared = (name: string) => all.indexOf(name) !== all.lastIndexOf(name);
  return ({ project }, name) => (isShared(name) ? `${basename(project.folder)}-${name}` : name);
}

function renamed(draft: Draft, name: string): Draft {
  const { node, places } = draft;
  return { node: { ...node, name }, places } as Draft;
}

const ENDPOINT = /\b(\d{1,3}(?:\.\d{1,3}){3}):(\d+)\b/g;

/** Applications are told where the Sentinels are: beside the servers as a rule, and in the order of the folders. */
function toldBy(machines: readonly Machine[]): readonly Mention[] {
  const watching = machines.filter(({ nodes }) => nodes.sentinels.length > 0);
  const [server] = watching[0]?.nodes.redis ?? [];
  if (server === undefined || watching.some(({ nodes }) => nodes.redis.length === 0)) return [];
  const { port } = server.node.config;
  const ports = new Set(watching.flatMap(({ nodes }) => nodes.sentinels.map(({ node }) => node.config.port)));
  for (const { project } of machines) {
    for (const { environment, at } of project.services) {
      for (const value of environment.values()) {
        const found = [...value.matchAll(ENDPOINT)].filter(([, , at]) => ports.has(Number(at)));
        if (found.length !== watching.length) continue;
        return found.map(([line, host]) => ({ host: host!, port, isMaster: false, at, line }));
      }
    }
  }
  return [];
}

/** All machines as one deployment; `root`: the folder that theirs are in. */
export function joinMachines(root: string, machines: readonly Machine[], hosts: Hosts): Machine {
  const problems = machines.flatMap(({ nodes }) => nodes.problems);
  const nameOn = namesIn(machines);
  const mentions = toldBy(machines);
  const found = machines.flatMap((machine) =>
    nodesOf(machine).map((draft): Found => {
      const name = nameOn(machine, draft.node.name);
      const own = { draft: renamed(draft, name), folder: basename(machine.project.folder) };
      return draft.node.kind === 'sentinel' ? { ...own, mentions } : own;
    }),
  );
  const origins = machines.flatMap((each) => {
    const machine = basename(each.project.folder);
    return [...each.nodes.origins].map(([name, origin]): [string, Origin] => [
      nameOn(each, name),
      { ...origin, place: { ...origin.place, machine } },
    ]);
  });
  const [{ project }] = machines as [Machine];
  return {
    project: {
      ...project,
      name: basename(resolve(root)),
      folder: root,
      files: machines.flatMap((machine) => machine.project.files),
      services: machines.flatMap((machine) => machine.project.services),
      inactive: machines.flatMap((machine) => machine.project.inactive),
    },
    nodes: {
      ...draftOf(root, found, hosts, problems),
      origins: new Map(origins),
      failed: machines.flatMap(({ nodes }) => nodes.failed),
    },
  };
}
