/** The programs in a container that the host runs itself, so that the history and the timeline have them. */

import { isLoopback } from '../../../../../models/network/address.ts';
import type { Action } from '../../../../domain/scenario/actionSyntax.ts';
import { child } from '../../../../util/parsing/yamlTree.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import { errorResult, type ShellCommand, successResult } from '../shell/hostCommand.ts';
import { cliFromHost, cliTargetOf, proxyIn, refusedCli } from './cliRouting.ts';
import { ping } from './ping.ts';

/** Where a command runs. */
export interface CommandPlace {
  /** The nodes in the container. */
  readonly nodes: readonly string[];
  /** Undefined in a pod or a one-off container. */
  readonly container?: RunningContainer;
  /** The network of a one-off container, by its name in Docker. */
  readonly network?: string;
}

/** A container without nodes has no machine, so a node on one of its networks stands in for it. */
function sourceNodeOf(
  { runtime }: DockerHost,
  { nodes, container, network }: CommandPlace,
): string | undefined {
  if (nodes.length > 0) return nodes[0];
  const networks =
    container === undefined
      ? [...(runtime.project?.networkNames ?? [])].filter(([, name]) => name === network).map(([key]) => key)
      : [...container.place.addresses.keys()];
  return runtime.containers.find(
    (each) => each.nodes.length > 0 && networks.some((key) => each.place.addresses.has(key)),
  )?.nodes[0];
}

const cli =
  (host: DockerHost, place: CommandPlace, name: string): ShellCommand =>
  (call) => {
    const node = sourceNodeOf(host, place);
    const { redis, sentinels } = host.runtime.deployment;
    const version = [...redis, ...sentinels].find((each) => each.name === place.nodes[0])?.server;
    const run = () => host.cli(node, name, call, call.isStdoutTty, version ?? place.container?.image?.server);
    const destination = cliTargetOf(call.args);
    if (destination === null) return run();
    const { host: address, port } = destination;
    const target = isLoopback(address)
      ? place.container
      : host.runtime.containers.find((each) => each.place.names.includes(address));
    // A container without nodes may run a proxy, or a server that is not simulated.
    const isProxy = target !== undefined && !isLoopback(address) && proxyIn(host, target, port) !== undefined;
    if (target?.nodes.length === 0 && target.state.isRunning && !isProxy)
      return host.notFollowed(host.unknownContentsOf(target), 'data');
    const foreign = host.foreignNames.get(address);
    if (foreign !== undefined) return host.notFollowed(foreign, 'data');
    if (place.network === 'host' || address === 'host.docker.internal') return cliFromHost(host, name, call);
    if (place.nodes.length > 0 || (node !== undefined && !isLoopback(address))) return run();
    return refusedCli(host, name, call, isLoopback(address) ? 'refused' : 'unresolvable');
  };

const server =
  (host: DockerHost, { nodes }: CommandPlace): ShellCommand =>
  ({ args }) => {
    const { runtime } = host;
    if (/^(?:-v|--version)$/.test(args[0] ?? '')) return host.notSimulated('redis-server --version');
    if (nodes.length === 0) return host.notSimulated('this redis-server', 'state');
    const port = /--port\s+(\d+)/.exec(args.join(' '))?.[1];
    const down = nodes.filter((node) => !runtime.isUp(node));
    const target = down.find((node) => node.endsWith(`-${port}`)) ?? down[0];
    if (target === undefined)
      return errorResult('Could not create server TCP listening socket *:6379: bind: Address already in use');
    runtime.startNodes([target]);
    runtime.advanceOneCommand();
    return successResult();
  };

/** Null if the servers ignore the signal. */
function actionOfSignal(signal: string, target: readonly string[], isPod: boolean): Action | null {
  if (/^(?:CONT|18)$/.test(signal)) return { do: 'resume', target };
  if (/^(?:STOP|19)$/.test(signal)) return { do: 'pause', target, forUs: null };
  // On pods, `kill` and `stop` would delete the pod. Here only the process ends, and the kubelet restarts it.
  if (signal === 'KILL') return { do: isPod ? 'crash-container' : 'kill', target };
  if (!/^(?:TERM|INT)$/.test(signal)) return null;
  return isPod ? { do: 'command', target, words: ['SHUTDOWN'] } : { do: 'stop', target };
}

function isServerPid1(container: RunningContainer | undefined): boolean {
  if (container === undefined) return false;
  const { service, definition } = container;
  const hasOtherPid1 = ['init', 'pid'].some((key) => child(service.yaml, key) !== undefined);
  return definition.firstStart?.calls[0]?.isAlone === true && !hasOtherPid1;
}

/** Gets a signal's name, and `servers` or a process id, from the shell's `kill`, `pkill` and `killall`. */
const kill =
  (host: DockerHost, { nodes, container }: CommandPlace): ShellCommand =>
  ({ args: [signal = '', target] }) => {
    const { runtime } = host;
    if (container?.nodes.length === 0) return host.notFollowed(host.unknownContentsOf(container), 'data');
    if (target !== '1' && target !== 'servers')
      return host.notSimulated('other processes of a container', 'state');
    const running = nodes.filter((node) => runtime.isUp(node));
    const action = actionOfSignal(signal, running, runtime.deployment.kubernetes !== undefined);
    // The kernel shields PID 1 from a SIGKILL or SIGSTOP that comes from its own container.
    const isShielded = /^(?:KILL|STOP|19)$/.test(signal) && (target === '1' || isServerPid1(container));
    if (action !== null && running.length > 0 && !isShielded) runtime.do(action);
    runtime.advanceOneCommand();
    return successResult();
  };

export function containerCommands(host: DockerHost, place: CommandPlace): ReadonlyMap<string, ShellCommand> {
  const servers = ['redis-server', 'redis-sentinel', 'valkey-server', 'valkey-sentinel'];
  return new Map([
    ...['redis-cli', 'valkey-cli'].map((name) => [name, cli(host, place, name)] as const),
    ...servers.map((name) => [name, host.withRecording(name, server(host, place))] as const),
    ['kill', host.withRecording('kill', kill(host, place))],
    [
      'ping',
      host.withRecording(
        'ping',
        ping(host, () => sourceNodeOf(host, place)),
      ),
    ],
  ]);
}
