import { NO_PORT } from '../../../../engine/worldPlan.ts';
import { nodeAt } from '../../../../simulation/run/addressResolution.ts';
import { secondsToUs } from '../containers/dockerRuntime.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  errorResult,
  optionOf,
  parseOptions,
  type ShellCommand,
  successResult,
} from '../shell/hostCommand.ts';

/** Simulates `ping`. Without `-c` it ends after 3 s, as if the user had pressed Ctrl-C. */
export const ping =
  (host: DockerHost, sourceNode: () => string | undefined): ShellCommand =>
  ({ args }) => {
    const options = parseOptions(args, 'c i W w s', true);
    const [name = ''] = options.rest;
    const { cluster } = host.runtime.simulation;
    const resolverNode = sourceNode() ?? host.runtime.deployment.redis[0]!.name;
    const address = cluster.world.state.names.get(name) ?? name;
    const node = nodeAt(cluster, { host: name, port: NO_PORT }, resolverNode);
    const isNodeUp = node !== undefined && host.runtime.isUp(node);
    const container = host.runtime.containers.find(
      (each) => each.place.names.includes(name) || each.name === name,
    );
    host.runtime.advance(secondsToUs(Math.min(Number(optionOf(options, 'c') ?? 3), 10)));
    if (node === undefined && container === undefined && name.includes('.'))
      return host.notSimulated(`the host ${name}`);
    if (!isNodeUp && (container === undefined || !container.state.isRunning))
      return errorResult(`ping: bad address '${name}'`);
    return successResult(
      `PING ${name} (${address}): 56 data bytes\n64 bytes from ${address}: seq=0 ttl=64 time=0.094 ms\n`,
    );
  };
