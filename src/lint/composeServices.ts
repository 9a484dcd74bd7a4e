/**
 * Reads facts about Compose services: their restart policy, and the Redis and Sentinel addresses that
 * applications are given.
 */
import { REDIS_PORT } from '../../models/network/ports.ts';
import type { PinnedApplication } from '../domain/deployment/deployment.ts';
import type { ComposeService } from '../input/compose/composeProject.ts';
import { applicationServices } from '../input/compose/usedLibraries.ts';
import { memoize } from '../util/memoize.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { child, entriesOf } from '../util/parsing/yamlTree.ts';
import { findHardcodedHost, ignoresVariable } from './applicationCode.ts';
import { readApplicationSettings } from './applicationSettings.ts';
import { isMeantFor, mayBeClient } from './clientEvidence.ts';
import { type ComposeContext, type LintContext, nameOf, serversOf } from './lintContext.ts';

/** Whether Docker restarts the service's containers after a crash. */
export function hasRestartPolicy({ restart }: ComposeService): boolean {
  return restart.name !== 'no';
}

export function restartPolicyPosition({ yaml, at }: ComposeService): Position {
  return (child(yaml, 'restart') ?? child(child(yaml, 'deploy'), 'restart_policy'))?.at ?? at;
}

/** An environment variable, command line or setting of an application, with its position. */
export interface ConfigValue {
  readonly name: string;
  readonly text: string;
  readonly at: Position;
  /** Whether the text is from the command line, which takes precedence over variables. */
  readonly isCommand: boolean;
}

export function configValuesOf(service: ComposeService): readonly ConfigValue[] {
  const variablePositions = new Map(
    entriesOf(child(service.yaml, 'environment')).map(([name, { keyAt }]) => [name, keyAt]),
  );
  const envFilePosition = child(service.yaml, 'env_file')?.at ?? service.at;
  const commands = [service.entrypoint, service.command].filter((each) => each !== null);
  return [
    ...[...service.environment].map(([name, text]) => ({
      name,
      text,
      at: variablePositions.get(name) ?? envFilePosition,
      isCommand: false,
    })),
    ...commands.map(({ words: all, at }) => ({ name: '', text: all.join(' '), at, isCommand: true })),
  ];
}

/** An address in an application's configuration, with the nodes it resolves to. */
export interface ClientEndpoint {
  readonly service: ComposeService;
  readonly nodes: readonly string[];
  /** The address as written, e.g. `redis-1:6379`. */
  readonly address: string;
  readonly host: string;
  /** Null if the address has no port. */
  readonly port: number | null;
  readonly at: Position;
  readonly isCommand: boolean;
}

/**
 * A bare word counts as a host only if the variable's name suggests one: `CACHE_DRIVER=redis` is not a host.
 */
const HOST_VARIABLE = /HOST|ADDR|UR[LI]|SERVER|NODE|ENDPOINT|BROKER|DSN|SENTINEL/i;
const NON_HOST_VARIABLE = /NAME$|GROUP|_SET$|PASS|PORT$|USER$/i;

/** Commands that only wait for a port to open are not clients, e.g. `wait-for-it redis:6379 -- app`. */
const WAIT_COMMAND = /\bwait[-_]?(?:for|4)|\bdockerize\b|\bnc\b|\bping\b/;

/** Extracts the addresses from a value: `redis://:pw@a:6379/0,b` → a:6379, b. */
export function parseAddresses({
  name,
  text,
}: ConfigValue): readonly { readonly host: string; readonly port: number | null }[] {
  const mayBeBare = HOST_VARIABLE.test(name) && !NON_HOST_VARIABLE.test(name);
  const matches = text.matchAll(/(\w+:\/\/(?:[^\s/@,]*@)?)?([A-Za-z0-9][\w.-]*)(?::(\d{2,5})\b)?/g);
  return [...matches]
    .filter(
      ([, scheme, , port]) =>
        mayBeBare ||
        (port !== undefined && !WAIT_COMMAND.test(text)) ||
        /^(?:redis|valkey|sentinel)/.test(scheme ?? ''),
    )
    .map(([, , host, port]) => ({ host: host!, port: port === undefined ? null : Number(port) }));
}

/** Returns the nodes that a hostname or IP address resolves to within the project. */
function resolveNodes(
  { origins }: ComposeContext,
  { draft }: LintContext,
  host: string,
  port: number | null,
): readonly string[] {
  const published = draft.wiring.published.get(`${host}:${port ?? REDIS_PORT}`);
  if (published !== undefined) return [published];
  const candidates = [...origins].filter(
    ([, { instance }]) =>
      instance.names.includes(host) ||
      [...instance.addresses.values()].some(({ address }) => address === host),
  );
  const containers = new Set(candidates.map(([, { instance }]) => instance));
  if (containers.size === candidates.length) return candidates.map(([name]) => name);
  const nodes = [...draft.redis, ...draft.sentinels].map(({ node }) => node);
  return candidates
    .map(([name]) => name)
    .filter((name) => nodes.find((node) => node.name === name)?.config.port === (port ?? REDIS_PORT));
}

/** Returns the node addresses that each application of the project is configured with. */
export const findClientEndpoints = memoize((context: LintContext): readonly ClientEndpoint[] => {
  const { compose } = context;
  if (compose === null) return [];
  const services = applicationServices(compose.project.services, compose.origins).filter(
    (service) => !compose.failed.includes(service.name) && mayBeClient(service),
  );
  const sentinels = new Set(context.draft.sentinels.map(nameOf));
  return services.flatMap((service) => {
    const endpointsIn = (value: ConfigValue): readonly ClientEndpoint[] =>
      parseAddresses(value).flatMap(({ host, port }) => {
        const nodes = resolveNodes(compose, context, host, port);
        const address = port === null ? host : `${host}:${port}`;
        return nodes.length === 0
          ? []
          : [{ service, nodes, address, host, port, at: value.at, isCommand: value.isCommand }];
      });
    const endpoints = configValuesOf(service).flatMap((value) => {
      const resolved = endpointsIn(value);
      if (resolved.length === 0 || !isMeantFor(service, value, compose)) return [];
      return !value.isCommand && ignoresVariable(service, value.name) ? [] : resolved;
    });
    if (endpoints.length === 0) {
      const hardcoded = sentinels.size === 0 ? null : findHardcodedHost(service);
      return hardcoded === null
        ? []
        : endpointsIn({ name: 'HOST', text: hardcoded.host, at: hardcoded.at, isCommand: false });
    }
    // Add the Sentinel addresses from the application's config files, since it may use those rather than its
    // environment variables. Redis server addresses in those files are ignored: they may serve another
    // purpose.
    const fromFiles = readApplicationSettings(service).flatMap((setting) =>
      endpointsIn({ ...setting, isCommand: false }),
    );
    return [...endpoints, ...fromFiles.filter(({ nodes }) => nodes.every((name) => sentinels.has(name)))];
  });
});

/** Returns the names of the servers that Sentinels monitor. */
export function monitoredServers({ groups }: LintContext): ReadonlySet<string> {
  return new Set(
    groups
      .filter(({ monitors }) => monitors.length > 0)
      .flatMap(serversOf)
      .map(nameOf),
  );
}

/**
 * Whether a variable such as `REDIS_SENTINEL_ENABLED=false` turns Sentinel off, even though Sentinel
 * addresses are given.
 */
function disablesSentinel({ environment }: ComposeService): boolean {
  return [...environment].some(
    ([name, value]) =>
      /SENTINEL/i.test(name) &&
      /ENABLE|_USE|^USE|MODE|ACTIVE/i.test(name) &&
      /^(?:false|0|no|off)$/i.test(value),
  );
}

/**
 * Returns the applications that connect directly to the server that starts as master, instead of finding the
 * master through Sentinel.
 */
export function pinnedApplications(context: LintContext): readonly PinnedApplication[] {
  const masters = new Set(context.groups.map(({ master }) => nameOf(master)));
  return findPinnedEndpoints(context).flatMap(({ service, nodes, address, at }) => {
    const node = nodes.find((name) => masters.has(name));
    return node === undefined ? [] : [{ service: service.name, node, address, at }];
  });
}

/**
 * Returns one endpoint for each application that is given a monitored server's address and does not use
 * Sentinel.
 */
export function findPinnedEndpoints(context: LintContext): readonly ClientEndpoint[] {
  const endpoints = findClientEndpoints(context);
  const servers = monitoredServers(context);
  return [...new Set(endpoints.map(({ service }) => service))].flatMap((service) => {
    const serviceEndpoints = endpoints.filter((each) => each.service === service);
    const usesSentinel =
      serviceEndpoints.some(({ nodes }) => nodes.some((name) => !servers.has(name))) &&
      !disablesSentinel(service);
    // An application that is given several servers in one setting is assumed to look for the master among
    // them, as proxies do.
    const isOneOfSeveral = ({ at }: ClientEndpoint) =>
      new Set(serviceEndpoints.filter((each) => each.at === at).flatMap(({ nodes }) => nodes)).size > 1;
    const pinned = serviceEndpoints.find(
      (each) =>
        each.nodes.some((name) => servers.has(name)) &&
        (each.isCommand || !usesSentinel) &&
        !isOneOfSeveral(each),
    );
    return pinned === undefined ? [] : [pinned];
  });
}
