/** Finds the frontends of haproxy.cfg that lead to Redis servers. Others, such as those for HTTP, are ignored. */

import type { HaproxyConfig } from '../../../models/haproxy/config.ts';
import type { HostPort } from '../../../models/network/address.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, addWarning, CHOICE_RULE, MAX_ERRORS, type Problems } from '../../util/parsing/problems.ts';
import { addNotChecked } from '../deployment/coverage.ts';
import { readBackend } from './readBackend.ts';
import {
  backendNamed,
  type CfgLine,
  type HaproxySection,
  linesOf,
  sectionsOf,
  splitAddress,
  timeoutUs,
  UnsimulatedLine,
} from './sections.ts';
import { type CfgFile, findStartErrors } from './startErrors.ts';
import { findIgnoredKeywords } from './unsimulatedKeywords.ts';

/** The lint rule that reports the errors of haproxy.cfg. */
export const PROXY_RULE = 'proxy-stops-writes';

export interface Frontend {
  readonly config: HaproxyConfig;
  /** One of the Redis servers behind it. */
  readonly server: string;
  readonly at: Position;
}

/** What an address in haproxy.cfg leads to. */
export type NodeFinder = (endpoint: HostPort) => { readonly name: string; readonly kind: string } | undefined;

/** All backends to which the frontend may send a connection, the first choice first. */
function backendsOf(frontend: HaproxySection, sections: readonly HaproxySection[]): HaproxySection[] {
  const named = [...linesOf(frontend, 'use_backend'), ...linesOf(frontend, 'default_backend').slice(-1)];
  const own = frontend.kind === 'listen' ? [frontend] : [];
  return [...named.flatMap(({ words }) => backendNamed(sections, words[0]) ?? []), ...own];
}

function readConfig(
  frontend: HaproxySection,
  port: number,
  sections: readonly HaproxySection[],
): HaproxyConfig {
  const conditional = linesOf(frontend, 'use_backend').find(({ words }) => words.length > 1);
  if (conditional !== undefined) throw new UnsimulatedLine(conditional.at, 'use_backend with a condition');
  const section = backendsOf(frontend, sections)[0]!;
  const backend = readBackend(section, port);
  const referenced = new Set(
    backend.rules.flatMap(({ conditions }) => conditions.map((each) => each.backend)),
  );
  const others = [...referenced].flatMap((name) =>
    name === backend.name ? [] : (backendNamed(sections, name) ?? []),
  );
  const timeoutsUs = [timeoutUs(frontend, 'client'), timeoutUs(section, 'server')].filter(
    (us) => us !== null,
  );
  return {
    port,
    idleTimeoutUs: timeoutUs(section, 'tunnel') ?? (timeoutsUs.length > 0 ? Math.min(...timeoutsUs) : null),
    backends: [backend, ...others.map((each) => readBackend(each, port))],
  };
}

function serverEndpointsOf(
  backend: HaproxySection,
  frontendPort: number,
): (HostPort & { readonly at: Position })[] {
  const templates = linesOf(backend, 'server-template').map(({ words, at }) => ({
    words: words.slice(1),
    at,
  }));
  return [...linesOf(backend, 'server'), ...templates].map(({ words, at }) => {
    const { host, port } = splitAddress(words[1] ?? '');
    return { host, port: port ?? frontendPort, at };
  });
}

function leadsToRedis(backend: HaproxySection, port: number, findNode: NodeFinder): boolean {
  return (
    serverEndpointsOf(backend, port).some((each) => findNode(each)?.kind === 'redis') ||
    backend.lines.some(({ words }) => words.includes('role:master'))
  );
}

function reportClosedRoute(route: readonly HaproxySection[], problems: Problems): void {
  const report = ({ kind, name }: HaproxySection, { at }: CfgLine, state: string, hint: string) =>
    addError(problems, at, `HAProxy's ${kind} ${name} is ${state}, so no Redis command gets through`, {
      hint,
      rule: PROXY_RULE,
    });
  const modeOf = (section: HaproxySection) => linesOf(section, 'mode').at(-1);
  const http = route.find((each) => modeOf(each)?.words[0] === 'http');
  if (http !== undefined)
    report(http, modeOf(http)!, 'in mode http', 'set mode tcp in the frontend and its backend');
  for (const section of new Set(route)) {
    const state = linesOf(section).findLast(({ words }) => /^(?:dis|en)abled$/.test(words[0]!));
    if (state?.words[0] === 'disabled') report(section, state, 'disabled', 'remove the line');
  }
}

/** The port of the first address that other containers can reach. */
function portOf(frontend: HaproxySection): number {
  const addresses = linesOf(frontend, 'bind').flatMap(({ words, at }) =>
    (words[0] ?? '').split(',').map((each) => ({ ...splitAddress(each), at })),
  );
  const open = addresses.find(
    ({ host, port }) => port !== null && !/^(?:127\.|localhost$|\[?::1\]?$)/.test(host),
  );
  if (open === undefined)
    throw new UnsimulatedLine(
      addresses[0]?.at ?? frontend.at,
      'no bind line with a port that other containers can reach',
    );
  return open.port!;
}

function readFrontend(
  frontend: HaproxySection,
  sections: readonly HaproxySection[],
  findNode: NodeFinder,
  problems: Problems,
): Frontend {
  const port = portOf(frontend);
  const backends = backendsOf(frontend, sections);
  const endpoints = backends.flatMap((backend) => serverEndpointsOf(backend, port));
  const server = endpoints.map(findNode).find((node) => node?.kind === 'redis');
  const config = readConfig(frontend, port, sections);
  const route = [frontend, ...config.backends.map(({ name }) => backendNamed(sections, name)!)];
  const ignored = findIgnoredKeywords(route, sections);
  // The name may well resolve on the real network, so HAProxy is not said to fail.
  const unknown = endpoints.find((endpoint) => findNode(endpoint) === undefined);
  if (unknown !== undefined || server === undefined)
    throw new UnsimulatedLine(
      unknown?.at ?? frontend.at,
      'a server that is not a Redis node of this deployment',
    );
  reportClosedRoute(route.slice(0, 2), problems);
  for (const { at, keyword, name } of ignored)
    addNotChecked(problems, at, keyword, `HAProxy is simulated without ${name}`);
  return { config, server: server.name, at: frontend.at };
}

function reportLeftOut(at: Position, subject: string, reason: string, problems: Problems): void {
  addWarning(problems, at, `could not simulate ${subject}: ${reason}`, {
    hint: 'the results hold only for clients that ask the Sentinels',
    rule: CHOICE_RULE,
    notChecked: 'haproxy',
  });
}

export interface HaproxyProgram extends Pick<CfgFile, 'isAtLeast'> {
  /** A script starts it, and may change the file first. */
  readonly isWrapped: boolean;
}

/** Returns whether HAProxy starts. */
function checkStart(file: CfgFile, isWrapped: boolean, problems: Problems): boolean {
  const errors = findStartErrors(file);
  const isCertain = !isWrapped && !file.lines.some(({ words }) => words[0] === '.if');
  for (const { at, reason, hint } of errors.slice(0, isCertain ? MAX_ERRORS : 1)) {
    if (isCertain)
      addError(problems, at, `HAProxy does not start, because ${reason}`, { hint, rule: PROXY_RULE });
    else reportLeftOut(at, 'HAProxy', `unless a script or condition changes this line, ${reason}`, problems);
  }
  return errors.length === 0;
}

/** A frontend that cannot be simulated is left out, with a warning. */
export function readFrontends(
  lines: readonly CfgLine[],
  findNode: NodeFinder,
  problems: Problems,
  { isAtLeast, isWrapped }: HaproxyProgram = { isAtLeast: () => true, isWrapped: false },
): Frontend[] {
  const sections = sectionsOf(lines);
  const isFrontend = ({ kind }: HaproxySection) => kind === 'frontend' || kind === 'listen';
  const backends = sections.filter((each) => leadsToRedis(each, REDIS_PORT, findNode));
  if (backends.length === 0 || !checkStart({ lines, sections, isAtLeast }, isWrapped, problems)) return [];
  const frontends = sections.filter(
    (each) => isFrontend(each) && backendsOf(each, sections).some((backend) => backends.includes(backend)),
  );
  if (frontends.length === 0)
    reportLeftOut(
      backends[0]!.at,
      `HAProxy's backend ${backends[0]!.name}`,
      'no frontend leads to it',
      problems,
    );
  return frontends.flatMap((frontend) => {
    try {
      return readFrontend(frontend, sections, findNode, problems);
    } catch (error) {
      if (!(error instanceof UnsimulatedLine)) throw error;
      reportLeftOut(error.at, `HAProxy's frontend ${frontend.name}`, `it has ${error.message}`, problems);
      return [];
    }
  });
}
