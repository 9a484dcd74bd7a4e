/** Turns the HAProxy containers of a Compose project or of manifests into the proxies of a deployment. */

import { compare } from 'compare-versions';
import type { HostPort } from '../../../models/network/address.ts';
import { type DeploymentDraft, findNodeName } from '../../domain/deployment/deploymentDraft.ts';
import type { ProxyFrontend } from '../../domain/deployment/platforms/proxy.ts';
import { type HaproxyProgram, type NodeFinder, readFrontends } from '../../domain/haproxy/readFrontends.ts';
import { splitCfgLines } from '../../domain/haproxy/sections.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addNote, CHOICE_RULE } from '../../util/parsing/problems.ts';

/** A Compose service or a workload that runs HAProxy. */
export interface HaproxyService {
  readonly name: string;
  readonly at: Position;
  /** Its containers or pods. */
  readonly instances: ProxyFrontend['instances'];
  readonly image: string;
  readonly command: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Null if the container has no such file. */
  readFile(path: string): { readonly text: string; positionOf(line: number): Position } | null;
  /** Where applications reach a port of HAProxy. */
  endpointOf(port: number): HostPort;
}

/** Where the official, haproxytech, Bitnami and Debian builds keep their configuration. */
const DEFAULT_PATHS = [
  '/usr/local/etc/haproxy/haproxy.cfg',
  '/bitnami/haproxy/conf/haproxy.cfg',
  '/etc/haproxy/haproxy.cfg',
];

export function runsHaproxy(image: string, command: readonly string[]): boolean {
  return (
    /(^|\/)haproxy(-(alpine|debian|ubuntu))?([:@]|$)/.test(image) || /(^|\/)haproxy$/.test(command[0] ?? '')
  );
}

/** A tag without a version stands for the latest. In another image, the version is unknown. */
function programOf({ image, command }: HaproxyService): HaproxyProgram {
  const [, major, minor = '99'] = /:v?(\d+)(?:\.(\d+))?[^/]*$/.exec(image.replace(/@.*/, '')) ?? [];
  return {
    isAtLeast: (version) =>
      runsHaproxy(image, []) && (major === undefined || compare(`${major}.${minor}`, version, '>=')),
    isWrapped: !/^(?:-.*|(?:.*\/)?haproxy|docker-entrypoint\.sh|)$/.test(command[0] ?? ''),
  };
}

/** Processes need distinct names, and the simulated application is called `app`. */
const processName = (name: string): string => (name === 'app' ? 'app-haproxy' : name);

export function readProxies(service: HaproxyService, draft: DeploymentDraft): ProxyFrontend[] {
  const { name, instances, command, environment } = service;
  const given = [...command.join(' ').matchAll(/(?:^|\s)-f\s+(\S+)/g)].map(([, path]) =>
    service.readFile(path!),
  );
  const files = given.length > 0 ? given : [DEFAULT_PATHS.map(service.readFile).find(Boolean) ?? null];
  const [first] = instances;
  if (first === undefined) return [];
  if (files.includes(null)) {
    const message = `could not simulate HAProxy in ${name}: its configuration file was not found`;
    addNote(draft.problems, service.at, message, { rule: CHOICE_RULE, notChecked: 'haproxy' });
    return [];
  }
  const lines = files.flatMap((file) =>
    file!.text.split('\n').map((text, index, all) => ({
      text,
      at: file!.positionOf(index + 1),
      isUnterminated: index === all.length - 1 && text !== '',
    })),
  );
  const frontends = readFrontends(
    splitCfgLines(lines, environment),
    (endpoint) => findNode(draft, endpoint, first.machine),
    draft.problems,
    programOf(service),
  );
  return frontends.map((frontend, index) => {
    const { port } = frontend.config;
    const suffix = index === 0 ? '' : `-${port}`;
    return {
      ...frontend,
      name: name + suffix,
      endpoint: service.endpointOf(port),
      instances: instances.map((instance) => ({ ...instance, name: processName(instance.name + suffix) })),
    };
  });
}

export function findNode(draft: DeploymentDraft, endpoint: HostPort, from: string): ReturnType<NodeFinder> {
  const name = findNodeName(draft, endpoint, from);
  const found = [...draft.redis, ...draft.sentinels].find(({ node }) => node.name === name);
  return found && { name: found.node.name, kind: found.node.kind };
}
