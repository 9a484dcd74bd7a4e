/** Simulates `kubectl` on the pods of a Helm chart. A deleted pod returns with the same name and data. */

import { currentMastersOf } from '../containers/clusterSnapshot.ts';
import { secondsToUs } from '../containers/dockerRuntime.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  combineResults,
  errorResult,
  hasOption,
  optionOf,
  type ParsedOptions,
  parseOptions,
  successResult,
} from '../shell/command.ts';
import { formatColumns } from './dockerFormat.ts';
import { printLogs } from './dockerQueries.ts';

type Subcommand = (call: CommandCall, host: DockerHost) => CommandResult | Promise<CommandResult>;

const VALUE_OPTIONS =
  'n namespace c container l selector o output f filename tail since timeout context replicas grace-period for kubeconfig';
/** Seconds until a replacement pod is scheduled and its volume is attached. */
const RESCHEDULE_DELAY_S = 5;

/** The `CLIENT PAUSE` duration and the failover timeout of the chart's preStop hook. */
const WRITE_PAUSE_MS = '22000';
const FAILOVER_TIMEOUT_MS = 20_000;

const podNotFound = (name: string) => errorResult(`Error from server (NotFound): pods "${name}" not found`);

function findPod({ runtime }: DockerHost, name: string): RunningContainer | undefined {
  const podName = name.replace(/^(?:pods?|po)\//, '');
  return runtime.containers.find((container) => container.name === podName);
}

const exec: Subcommand = ({ args, stdin, isStdoutTty, isStdinTty }, host) => {
  const separatorIndex = args.indexOf('--');
  const options = parseOptions(
    separatorIndex < 0 ? args : args.slice(0, separatorIndex),
    VALUE_OPTIONS,
    separatorIndex >= 0,
  );
  const [name = '', ...rest] = options.rest;
  const command = separatorIndex < 0 ? rest : args.slice(separatorIndex + 1);
  const pod = findPod(host, name);
  if (pod === undefined) return podNotFound(name);
  if (command.length === 0)
    return errorResult('error: you must specify at least one command for the container');
  const tty = hasOption(options, 't', 'tty') && isStdinTty;
  return host.containerShells.exec(pod, command, {
    stdin: hasOption(options, 'i', 'stdin') ? stdin : '',
    tty,
    isStdoutTty: isStdoutTty && tty,
    env: {},
  });
};

/**
 * Simulates the chart's preStop hook: a master pauses writes and triggers a failover before its pod stops.
 */
function runPreStopHook({ nodes }: RunningContainer, host: DockerHost): void {
  const { runtime } = host;
  const sentinel = runtime.deployment.sentinels.find(({ name }) => runtime.isUp(name));
  for (const [name, master] of currentMastersOf(runtime)) {
    if (sentinel === undefined || !nodes.includes(master)) continue;
    runtime.do({ do: 'command', target: [master], words: ['CLIENT', 'PAUSE', WRITE_PAUSE_MS, 'WRITE'] });
    runtime.do({ do: 'command', target: [sentinel.name], words: ['SENTINEL', 'FAILOVER', name] });
    runtime.advanceUntil(() => currentMastersOf(runtime).get(name) !== master, FAILOVER_TIMEOUT_MS);
  }
}

/** Deletes and recreates pods. With `isForced`, kills them without the preStop hook or a grace period. */
function replacePods(pods: readonly RunningContainer[], host: DockerHost, isForced = false): void {
  if (isForced) host.runtime.kill(pods);
  else {
    for (const pod of pods) runPreStopHook(pod, host);
    host.runtime.stop(pods, 30_000);
  }
  host.runtime.advance(secondsToUs(RESCHEDULE_DELAY_S));
  host.runtime.start(pods);
}

const deleteCommand: Subcommand = ({ args: [kind = '', ...args] }, host) => {
  const options = parseOptions(args, VALUE_OPTIONS, true);
  const names = kind.includes('/') ? [kind, ...options.rest] : options.rest;
  if (!/^po/.test(kind)) {
    host.notSimulated(`kubectl delete ${kind}`, 'state');
    return successResult();
  }
  const pods = names.map((name) => findPod(host, name));
  replacePods(
    pods.filter((pod) => pod !== undefined),
    host,
    hasOption(options, 'force'),
  );
  return combineResults(
    names.map((name, index) =>
      pods[index] === undefined ? podNotFound(name) : successResult(`pod "${name}" deleted\n`),
    ),
  );
};

/** Simulates `kubectl get secret`. The chart stores the password in a secret, base64-encoded. */
function printSecret(options: ParsedOptions, { runtime }: DockerHost): CommandResult {
  const format = optionOf(options, 'o', 'output') ?? '';
  const password = btoa(runtime.deployment.redis[0]!.config.requirepass);
  return successResult(
    /jsonpath|template/.test(format) ? password : `data:\n  redis-password: ${password}\n`,
  );
}

const get: Subcommand = ({ args: [kind = '', ...args] }, host) => {
  const options = parseOptions(args, VALUE_OPTIONS, true);
  if (/^secrets?\b/.test(kind)) return printSecret(options, host);
  if (hasOption(options, 'w', 'watch')) host.waitUntilSettled();
  if (!/^(?:po|pods?|all)/.test(kind)) return successResult();
  const rows = host.runtime.containers.map((pod) => {
    const isUp = host.runtime.isRunning(pod);
    return [
      pod.name,
      `${isUp ? pod.nodes.length : 0}/${pod.nodes.length}`,
      isUp ? 'Running' : 'Pending',
      String(pod.restarts.count),
      '2m',
    ];
  });
  return successResult(formatColumns([['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE'], ...rows]));
};

const rollout: Subcommand = ({ args: [action = ''] }, host) => {
  if (action === 'restart') for (const pod of host.runtime.containers.toReversed()) replacePods([pod], host);
  else host.notSimulated(`kubectl rollout ${action}`);
  return successResult();
};

const unsimulatedCommand =
  (name: string): Subcommand =>
  (_, host) => {
    host.notSimulated(`kubectl ${name}`, /^(?:get|describe|logs|top)$/.test(name) ? 'output' : 'state');
    return successResult();
  };

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  exec,
  delete: deleteCommand,
  get,
  rollout,
  wait: () => successResult(),
  logs: ({ args }, host) => {
    const options = parseOptions(args, VALUE_OPTIONS, true);
    const [name = '', containerName = optionOf(options, 'c', 'container')] = options.rest;
    const pod = findPod(host, name);
    if (pod === undefined) return podNotFound(name);
    const nodes = pod.nodes.filter((node) => node.endsWith('-sentinel') === (containerName === 'sentinel'));
    // Drop `-n`: in kubectl it is the namespace, but the code shared with `docker logs` would read it as a
    // number of lines.
    const values = new Map([...options.values].filter(([option]) => option !== 'n'));
    return printLogs([{ ...pod, nodes }], { ...options, values }, host, false);
  },
};

export async function kubectl(call: CommandCall, host: DockerHost): Promise<CommandResult> {
  const { rest } = parseOptions(call.args, VALUE_OPTIONS);
  const [name = '', ...args] = rest;
  if (host.runtime.project !== null || host.runtime.containers.length === 0) {
    host.notSimulated(`kubectl ${name}`, /^(?:get|describe|logs|top)$/.test(name) ? 'output' : 'state');
    return successResult();
  }
  host.runtime.advanceOneCommand();
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name]! : unsimulatedCommand(name);
  return subcommand({ ...call, args }, host);
}
