/** `kubectl exec`, `logs` and `port-forward`. */

import { agentNameOf, runtimeOf } from '../../../../../platforms/runtime/containerRuntime.ts';
import { logOf } from '../../../console/nodeLog.ts';
import { portForwardsOf } from '../../containers/portForwards.ts';
import { combineResults, hasOption, optionOf, successResult } from '../../shell/hostCommand.ts';
import { runInContainer } from '../exec.ts';
import { KubectlError, type KubectlRequest, type KubectlSubcommand, Unsimulated } from './request.ts';
import {
  containerNamesOf,
  findOnePod,
  findService,
  type LivePod,
  selectPods,
  shortName,
} from './resources.ts';

/** Returns the container's name in the deployment, and kubectl's notice if it chose one of several. */
function chooseContainer(
  { name, pod }: LivePod,
  asked: string | undefined,
): { container: string; notice: string } {
  const names = containerNamesOf(pod);
  const chosen = asked ?? names[0]!;
  const simulated = [...pod.initContainers, ...pod.containers.map(({ container }) => container)];
  const container = simulated.find((each) => shortName(each) === chosen);
  if (container === undefined) {
    throw names.includes(chosen)
      ? new Unsimulated(`the container ${chosen}`)
      : new KubectlError(`error: container ${chosen} is not valid for pod ${name}`);
  }
  const isDefaulted = asked === undefined && names.length > 1;
  return {
    container,
    notice: isDefaulted ? `Defaulted container "${chosen}" out of: ${names.join(', ')}\n` : '',
  };
}

export const exec: KubectlSubcommand = async (request) => {
  const { host, options, call } = request;
  const [target = '', ...rest] = request.operands;
  const command = request.command.length > 0 ? request.command : rest;
  const pod = findOnePod(request, 'exec', target);
  if (command.length === 0)
    throw new KubectlError('error: you must specify at least one command for the container');
  const { container: name, notice } = chooseContainer(pod, optionOf(options, 'c', 'container'));
  const runtime = runtimeOf(host.runtime.simulation.cluster.world);
  if (!runtime.isRunning(name)) {
    throw new KubectlError(`error: unable to upgrade connection: container not found ("${shortName(name)}")`);
  }
  const definition = host.runtime.deployment.containerSetup!.containers.find((each) => each.name === name)!;
  const nodes = definition.nodes.filter((node) => pod.nodes.includes(node));
  if (nodes.length === 0) throw new Unsimulated('kubectl exec in a container without Redis or Sentinel');
  const result = await runInContainer(
    host,
    name,
    { nodes },
    {
      call,
      words: command,
      input: hasOption(options, 'i', 'stdin') ? call.stdin : '',
      tty: hasOption(options, 't', 'tty') && call.isStdinTty,
      changes: {},
    },
  );
  return { ...result, stderr: notice + result.stderr };
};

function containerLog({ host, options }: KubectlRequest, pod: LivePod, container: string): string[] {
  const { simulation, deployment } = host.runtime;
  const { logStart, previousLogStart, startedUs } = runtimeOf(simulation.cluster.world).startsOf(container);
  const { nodes } = deployment.containerSetup!.containers.find(({ name }) => name === container)!;
  const processes = [agentNameOf(container), ...nodes];
  const subject = `container "${shortName(container)}" in pod "${pod.name}"`;
  if (!hasOption(options, 'p', 'previous')) {
    if (startedUs < pod.createdUs)
      throw new KubectlError(`Error from server (BadRequest): ${subject} is waiting to start`);
    return logOf(simulation, processes, logStart);
  }
  if (previousLogStart === null || pod.restarts === 0) {
    throw new KubectlError(`Error from server (BadRequest): previous terminated ${subject} not found`);
  }
  return logOf(simulation, processes, previousLogStart, logStart);
}

/** With a selector, kubectl prints only this many lines by default. */
const SELECTOR_TAIL = 10;

export const logs: KubectlSubcommand = (request) => {
  const { host, options } = request;
  if (hasOption(options, 'f', 'follow')) host.waitUntilSettled();
  const [target, asked = optionOf(options, 'c', 'container')] = request.operands;
  if (target === undefined && !hasOption(options, 'l', 'selector'))
    throw new KubectlError('error: expected POD or TYPE/NAME');
  const pods = target === undefined ? selectPods(request, []) : [findOnePod(request, 'logs', target)];
  const tail = Number(optionOf(options, 'tail') ?? (target === undefined ? SELECTOR_TAIL : -1));
  const results = pods.flatMap((pod) => {
    const chosen = hasOption(options, 'all-containers')
      ? pod.pod.containers.map(({ container }) => ({ container, notice: '' }))
      : [chooseContainer(pod, asked)];
    return chosen.map(({ container, notice }) => {
      const lines = containerLog(request, pod, container);
      const prefix = hasOption(options, 'prefix') ? `[pod/${container}] ` : '';
      const shown = tail >= 0 ? lines.slice(Math.max(0, lines.length - tail)) : lines;
      return { stdout: shown.map((line) => `${prefix}${line}\n`).join(''), stderr: notice, exitCode: 0 };
    });
  });
  return combineResults(results);
};

/** Returns at once, as if the user had put it in the background or used another terminal. */
export const portForward: KubectlSubcommand = (request) => {
  const { runtime } = request.host;
  const [target = '', ...pairs] = request.operands;
  if (pairs.length === 0)
    throw new KubectlError('error: TYPE/NAME and list of ports are required for port-forward');
  const pod = findOnePod(request, 'port-forward', target);
  const [, serviceName] = /^(?:svc|services?)\/(.*)/.exec(target) ?? [];
  const nodes = [...runtime.deployment.redis, ...runtime.deployment.sentinels].filter(({ name }) =>
    pod.nodes.includes(name),
  );
  const lines = pairs.map((pair) => {
    const [local, remote = local] = pair
      .split(':')
      .map((port) => (/^\d+$/.test(port) ? Number(port) : Number.NaN));
    if (Number.isNaN(local! + remote!))
      throw new Unsimulated('kubectl port-forward with named or random ports');
    const port =
      serviceName === undefined
        ? remote
        : findService(request, serviceName).ports.find((each) => each.port === remote)?.targetPort;
    if (port === undefined)
      throw new KubectlError(`error: Service ${serviceName} does not have a service port ${remote}`);
    const node = nodes.find(({ config }) => config.port === port);
    if (node === undefined)
      throw new Unsimulated(`kubectl port-forward to port ${port}, which is not one of Redis or Sentinel`);
    portForwardsOf(runtime).set(local!, { pod: pod.name, createdUs: pod.createdUs, node });
    return `Forwarding from 127.0.0.1:${local} -> ${port}\n`;
  });
  return successResult(lines.join(''));
};
