/**
 * Finds the node that redis-cli reaches from the Docker host: through a published port or at the node's IP
 * address.
 */
import { isLoopback, isNumeric } from '../../../../models/network/address.ts';
import { REDIS_PORT } from '../../../../models/network/ports.ts';
import { processOf } from '../../../simulation/run/nodeRoles.ts';
import { forwardedNode } from '../containers/portForwards.ts';
import type { DockerHost } from '../dockerHost.ts';
import { parseOptions } from '../shell/command.ts';

const VALUE_OPTIONS = 'h p a n u s i r d user pass';

/** Returns the host and port that a redis-cli command line connects to. */
export function cliTargetOf(args: readonly string[]): { readonly host: string; readonly port: number } {
  const { all } = parseOptions(args, VALUE_OPTIONS);
  const values = new Map(all);
  const [, host, port] = /^rediss?:\/\/(?:[^@]*@)?([^:/]+)(?::(\d+))?/.exec(values.get('u') ?? '') ?? [];
  return {
    host: host ?? values.get('h') ?? '127.0.0.1',
    port: Number(port ?? values.get('p') ?? REDIS_PORT),
  };
}

/** Rewrites redis-cli arguments for running on the target node itself: no host, and the node's own port. */
function toLocalArgs(args: readonly string[], port: number): readonly string[] {
  const { all, rest } = parseOptions(args, VALUE_OPTIONS);
  const kept = all
    .filter(([name]) => !/^[hpu]$/.test(name))
    .flatMap(([name, value]) => [
      name.length === 1 ? `-${name}` : `--${name}`,
      ...(value === 'true' ? [] : [value]),
    ]);
  const [, user, password] = /^rediss?:\/\/(?:([^:@]*):)?([^@]*)@/.exec(new Map(all).get('u') ?? '') ?? [];
  const login = password === undefined ? [] : [...(user ? ['--user', user] : []), '--pass', password];
  return ['-p', String(port), ...login, ...kept, ...rest];
}

type Route = { readonly node: string; readonly args: readonly string[] } | { readonly refusal: string };

export function routeFromHost({ runtime }: DockerHost, args: readonly string[]): Route {
  const { host, port } = cliTargetOf(args);
  const { redis, sentinels } = runtime.deployment;
  const nodes = [...redis, ...sentinels];
  const { cluster } = runtime.simulation;
  const addressOf = (name: string) => cluster.world.state.machines[processOf(cluster, name).machine]!.address;
  const refusal = (reason: string) => ({
    refusal: `Could not connect to Redis at ${host}:${port}: ${reason}`,
  });
  const hasNoContainers = runtime.containers.length === 0;
  const isLocal =
    isLoopback(host) || (isNumeric(host) && !nodes.some(({ name }) => addressOf(name) === host));
  if (runtime.deployment.kubernetes !== undefined) {
    const forwarded = isLoopback(host) ? forwardedNode(runtime, port) : undefined;
    if (forwarded !== undefined)
      return { node: forwarded.name, args: toLocalArgs(args, forwarded.config.port) };
  }
  if (!isLocal && !isNumeric(host) && !hasNoContainers) return refusal('Name or service not known');
  const published = runtime.containers.flatMap((container) =>
    container.nodes.filter((name) => {
      const nodePort = nodes.find((node) => node.name === name)!.config.port;
      if (container.place.sharesWith === 'host') return nodePort === port;
      return container.service.ports.some((each) => each.published === port && each.target === nodePort);
    }),
  );
  const candidates = hasNoContainers
    ? nodes
        .filter(
          ({ name, config }) =>
            config.port === port && (isLocal || name === host || addressOf(name) === host),
        )
        .map(({ name }) => name)
    : isLocal
      ? published
      : nodes
          .filter(({ name, config }) => addressOf(name) === host && config.port === port)
          .map(({ name }) => name);
  const node = candidates.find((name) => runtime.isUp(name));
  if (node === undefined) return refusal('Connection refused');
  return { node, args: toLocalArgs(args, nodes.find(({ name }) => name === node)!.config.port) };
}
