/**
 * Finds the node that redis-cli reaches from the Docker host: through a published port or at the node's IP
 * address.
 */

import { isLoopback, isNumeric } from '../../../../../models/network/address.ts';
import { listensOn, portsOf } from '../../../../../models/tls.ts';
import type { ProxyFrontend } from '../../../../domain/deployment/platforms/proxy.ts';
import { type CliOptions, parseCli } from '../../../../domain/redis-cli/cliOptions.ts';
import { redisCli } from '../../../../domain/redis-cli/redisCli.ts';
import { processOf } from '../../../../simulation/run/nodeRoles.ts';
import { forwardedNode } from '../containers/portForwards.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import type { CommandCall, CommandResult } from '../shell/hostCommand.ts';

/** The host and port that a redis-cli command line connects to. Null if it ends before it connects. */
export function cliTargetOf(args: readonly string[]): Pick<CliOptions, 'host' | 'port'> | null {
  const parsed = parseCli(args, undefined);
  return 'options' in parsed && !/^(?:version|help)$/.test(parsed.options.mode ?? '') ? parsed.options : null;
}

/** Rewrites redis-cli arguments for running on the target node itself: no host, and the node's own port. */
function toLocalArgs(args: readonly string[], port: number): readonly string[] {
  const parsed = parseCli(args, undefined);
  if (!('options' in parsed)) return args;
  const { options, typed, words } = parsed;
  const { user, password, database, usesTls } = options;
  const ofUri = [
    ...(usesTls ? ['--tls'] : []),
    ...(user === null ? [] : ['--user', user]),
    ...(password === null ? [] : ['--pass', password]),
    ...(database === 0 ? [] : ['-n', String(database)]),
  ];
  const kept = typed.filter(([name]) => name !== '-h' && name !== '-p');
  return ['-p', String(port), ...kept.flatMap((option) => (option[0] === '-u' ? ofUri : option)), ...words];
}

type RoutingFailure = 'refused' | 'unresolvable';

type CliRoute =
  | { readonly node: string | undefined; readonly args: readonly string[] }
  | { readonly refusal: RoutingFailure }
  /** Why it is unknown what answers. */
  | { readonly gap: string };

/** Whether a container publishes `port`, and if `target` is given, leads it there. */
function publishes({ service, index }: RunningContainer, port: number, target?: number): boolean {
  return service.ports.some(
    (each) =>
      each.published !== null &&
      each.published + (each.isOneOfRange === true ? index - 1 : 0) === port &&
      (target === undefined || each.target === target),
  );
}

/** The HAProxy frontend that listens on a container's port. Undefined if none is simulated. */
export function proxyIn(
  { runtime }: DockerHost,
  { place }: RunningContainer,
  port: number,
): ProxyFrontend | undefined {
  return runtime.deployment.proxies?.find(
    ({ instances, endpoint }) =>
      endpoint.port === port && instances.some(({ machine }) => machine === place.name),
  );
}

/** The host has no simulated client, so a Sentinel's machine stands in for it towards a proxy. */
function routeThroughProxy(host: DockerHost, args: readonly string[], port: number): CliRoute | undefined {
  const { runtime } = host;
  const node = runtime.deployment.sentinels.find(({ name }) => runtime.isUp(name))?.name;
  for (const container of runtime.containers.filter((each) => each.state.isRunning)) {
    const target = container.service.ports.find(({ published }) => published === port)?.target;
    const proxy = target === undefined ? undefined : proxyIn(host, container, target);
    if (proxy !== undefined && node !== undefined)
      return { node, args: ['-h', proxy.endpoint.host, ...toLocalArgs(args, target!)] };
  }
  return undefined;
}

/** Explains why something that is not simulated may answer at an address. Undefined if nothing can. */
function unknownListener(dockerHost: DockerHost, host: string, port: number): string | undefined {
  const { runtime, foreignNames, setting } = dockerHost;
  const other = runtime.containers.find(
    (each) =>
      each.nodes.length === 0 &&
      each.state.isRunning &&
      (publishes(each, port) || each.place.sharesWith === 'host'),
  );
  if (other !== undefined) return dockerHost.unknownContentsOf(other);
  const isOwnName = runtime.containers.some(({ place }) => place.names.includes(host));
  if (setting.isLenient === true && !isLoopback(host) && !isOwnName)
    return `${host} is not part of the deployment`;
  const isElsewhere = setting.isDefinedElsewhere?.(`${port}:`, runtime.project) === true;
  return (
    foreignNames.get(`port ${port}`) ??
    (isElsewhere ? `another Compose file publishes port ${port}` : undefined)
  );
}

export function routeFromHost(dockerHost: DockerHost, args: readonly string[]): CliRoute {
  const { runtime } = dockerHost;
  const target = cliTargetOf(args);
  if (target === null) return { node: undefined, args };
  const { host, port } = target;
  const { redis, sentinels } = runtime.deployment;
  const nodes = [...redis, ...sentinels];
  const { cluster } = runtime.simulation;
  const addressOf = (name: string) => cluster.world.state.machines[processOf(cluster, name).machine]!.address;
  const refusal = (reason: RoutingFailure, isOwnPort = false): CliRoute => {
    const gap = isOwnPort ? undefined : unknownListener(dockerHost, host, port);
    return gap === undefined ? { refusal: reason } : { gap };
  };
  const hasNoContainers = !runtime.hasContainers;
  const isLocal =
    isLoopback(host) ||
    host === 'host.docker.internal' ||
    (isNumeric(host) && !nodes.some(({ name }) => addressOf(name) === host));
  if (runtime.deployment.kubernetes !== undefined) {
    const forwarded = isLoopback(host) ? forwardedNode(runtime, port) : undefined;
    if (forwarded !== undefined)
      return { node: forwarded.name, args: toLocalArgs(args, forwarded.config.port) };
  }
  if (!isLocal && !isNumeric(host) && !hasNoContainers) return refusal('unresolvable');
  const published = runtime.containers.flatMap((container) =>
    container.nodes.filter((name) => {
      const { config } = nodes.find((node) => node.name === name)!;
      if (container.place.sharesWith === 'host') return listensOn(config, port);
      return portsOf(config).some((each) => publishes(container, port, each));
    }),
  );
  let candidates = hasNoContainers
    ? nodes
        .filter(
          ({ name, config }) =>
            listensOn(config, port) && (isLocal || name === host || addressOf(name) === host),
        )
        .map(({ name }) => name)
    : isLocal
      ? published
      : nodes
          .filter(({ name, config }) => addressOf(name) === host && listensOn(config, port))
          .map(({ name }) => name);
  if (hasNoContainers && isLocal && !isLoopback(host) && candidates.length > 1) {
    candidates = candidates.filter((name) => !runtime.deployment.addresses.has(name));
    if (candidates.length !== 1) return { gap: `the files do not say which node has the address ${host}` };
  }
  const node = candidates.find((name) => runtime.isUp(name));
  if (node === undefined)
    return (
      (isLocal ? routeThroughProxy(dockerHost, args, port) : undefined) ??
      refusal('refused', candidates.length > 0)
    );
  return { node, args: toLocalArgs(args, nodes.find(({ name }) => name === node)!.config.port) };
}

/** Runs redis-cli on the Docker host. */
export function cliFromHost(host: DockerHost, name: string, call: CommandCall): CommandResult {
  const option: string | undefined = call.args.find((arg) => /^(?:-v|--version|--help)$/.test(arg));
  if (option !== undefined) return host.notSimulated(`${name} ${option}`);
  const route = routeFromHost(host, call.args);
  if ('node' in route) return host.cli(route.node, name, { ...call, args: route.args }, call.isStdoutTty);
  if ('gap' in route) return host.notFollowed(route.gap, 'data');
  return refusedCli(host, name, call, route.refusal);
}

/** Runs redis-cli where none of its connections succeeds. */
export function refusedCli(
  host: DockerHost,
  name: string,
  call: CommandCall,
  failure: RoutingFailure,
): CommandResult {
  const { args, env, stdin, isStdoutTty } = call;
  const run = redisCli(args, { env, version: null, tty: isStdoutTty, readInput: () => stdin });
  let step = run.next();
  while (!step.done) step = run.next({ replies: [], failure });
  const result = step.value;
  if (result.unsimulated !== undefined) return host.notSimulated(`${name} ${result.unsimulated}`, 'data');
  host.record(name, call.args, null, result, call.isCondition);
  return result;
}
