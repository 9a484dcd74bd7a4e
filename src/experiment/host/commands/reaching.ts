/** Whom redis-cli reaches from the host: Docker passes on what comes to a published port, and nothing else. */
import { isLoopback, isNumeric } from '../../../../models/network/address.ts';
import { REDIS_PORT } from '../../../../models/network/ports.ts';
import { processOf } from '../../../simulation/run/roles.ts';
import type { DockerHost } from '../dockerHost.ts';
import { readOptions } from '../shell/call.ts';

const VALUES = 'h p a n u s i r d user pass';

/** The place that a call of redis-cli names. */
export function targetIn(args: readonly string[]): { readonly host: string; readonly port: number } {
  const { all } = readOptions(args, VALUES);
  const given = new Map(all);
  const [, host, port] = /^rediss?:\/\/(?:[^@]*@)?([^:/]+)(?::(\d+))?/.exec(given.get('u') ?? '') ?? [];
  return { host: host ?? given.get('h') ?? '127.0.0.1', port: Number(port ?? given.get('p') ?? REDIS_PORT) };
}

/** The call as it would be typed beside its node. */
function besideNode(args: readonly string[], port: number): readonly string[] {
  const { all, rest } = readOptions(args, VALUES);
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

type Way = { readonly node: string; readonly args: readonly string[] } | { readonly refusal: string };

export function wayFromHost({ site }: DockerHost, args: readonly string[]): Way {
  const { host, port } = targetIn(args);
  const { redis, sentinels } = site.deployment;
  const nodes = [...redis, ...sentinels];
  const { cluster } = site.play;
  const addressOf = (name: string) => cluster.world.state.machines[processOf(cluster, name).machine]!.address;
  const refusal = (why: string) => ({ refusal: `Could not connect to Redis at ${host}:${port}: ${why}` });
  const isPlain = site.boxes.length === 0;
  const isLocal =
    isLoopback(host) || (isNumeric(host) && !nodes.some(({ name }) => addressOf(name) === host));
  if (!isLocal && !isNumeric(host) && !isPlain) return refusal('Name or service not known');
  const published = site.boxes.flatMap((box) =>
    box.nodes.filter((name) => {
      const own = nodes.find((node) => node.name === name)!.config.port;
      if (box.place.sharesWith === 'host') return own === port;
      return box.service.ports.some((each) => each.published === port && each.target === own);
    }),
  );
  const found = isPlain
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
  const node = found.find((name) => site.isUp(name));
  if (node === undefined) return refusal('Connection refused');
  return { node, args: besideNode(args, nodes.find(({ name }) => name === node)!.config.port) };
}
