/** The commands available in the shell of the simulated Docker host. */
import { scriptCommand } from '../../../util/text/shellCommand.ts';
import type { DockerHost } from '../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  errorResult,
  parseOptions,
  type ShellCommand,
  successResult,
} from '../shell/command.ts';
import { LOOP_GUARD_COMMAND } from '../shell/instrumentScript.ts';
import { routeFromHost } from './cliRouting.ts';
import { compose } from './compose.ts';
import { docker } from './docker.ts';
import { kubectl as kubectlOnPods } from './kubectl/kubectl.ts';
import { kubectl } from './kubectl.ts';
import { make } from './make.ts';
import { date, ping, sleep, tar } from './unixTools.ts';

/**
 * Common programs that are not simulated. Calling one succeeds without output and is recorded as unsimulated.
 */
const UNSIMULATED_PROGRAMS =
  `git npm npx node python python3 pip pip3 apt apt-get yum dnf brew apk curl wget openssl vi vim nano less more code open make go java mvn php
  composer journalctl dmesg iptables ip6tables ufw tc ip ss netstat lsof tcpdump nc telnet nslookup dig getent scp rsync crontab at mail top htop
  free df iostat vmstat sysctl helm aws gcloud az terraform ansible ansible-playbook redis-benchmark redis-check-aof redis-check-rdb promtool jq-web
  sentinelsim nginx psql mysql locust k6 ab wrk hey useradd usermod chown mount umount systemd-analyze update-rc.d dpkg rpm snap`.split(
    /\s+/,
  );

const MAX_LOOP_ITERATIONS = 20;

/**
 * Creates a command such as `sudo` that runs its arguments as a command, after dropping its own options and
 * the first `skipped` operands.
 */
const wrapperCommand =
  (valueOptions: string, skipped = 0): ShellCommand =>
  ({ args, run, stdin }) => {
    const { rest } = parseOptions(args, valueOptions);
    return run(scriptCommand(rest.slice(skipped)), stdin);
  };

/**
 * Creates an internal command such as `at-the-master`, which runs redis-cli on the node that `nodeOf` picks.
 * It is used for Redis commands in a runbook that do not say which server they go to.
 */
const cliAtNode =
  (host: DockerHost, nodeOf: () => string | null): ShellCommand =>
  (call) => {
    const node = nodeOf();
    return node === null
      ? errorResult('Could not connect to Redis at 127.0.0.1:6379: Connection refused')
      : host.cli(node, 'redis-cli', { ...call, args: ['-p', String(portOf(host, node))] }, true);
  };

function portOf({ runtime }: DockerHost, name: string): number {
  const { redis, sentinels } = runtime.deployment;
  return [...redis, ...sentinels].find((node) => node.name === name)!.config.port;
}

/**
 * Guesses the node that a systemd unit refers to in a deployment without containers: by name or port, else a
 * stopped node for `start`, else the master or the first node of that kind.
 */
function nodeOfUnit(host: DockerHost, unit: string, isStart: boolean): string | null {
  const { runtime } = host;
  const current = host.master();
  const { redis, sentinels } = runtime.deployment;
  const port = /\d{4,5}/.exec(unit)?.[0];
  const candidates = /sentinel/.test(unit) ? sentinels : redis;
  const named = candidates.find(({ name, config }) => unit.includes(name) || String(config.port) === port);
  if (named !== undefined) return named.name;
  const down = candidates.find(({ name }) => !runtime.isUp(name));
  if (isStart && down !== undefined) return down.name;
  return candidates === redis && current !== null ? current : (candidates[0]?.name ?? null);
}

function systemctl(host: DockerHost, action: string, unit: string): CommandResult {
  const { runtime } = host;
  if (!/redis|valkey|sentinel/.test(unit)) {
    if (!/^(?:daemon-reload|enable|disable)$/.test(action))
      host.unsimulated.push(`systemctl ${action} ${unit}`);
    return successResult();
  }
  if (runtime.containers.length > 0)
    return errorResult(`Failed to ${action} ${unit}.service: Unit ${unit}.service not found.`, 5);
  const node = nodeOfUnit(host, unit, action === 'start');
  if (node === null) return errorResult(`Unit ${unit}.service could not be found.`, 4);
  const stop = () => {
    runtime.do({ do: 'stop', target: [node] });
    runtime.advanceUntil(() => !runtime.isUp(node), 90_000);
  };
  if (action === 'stop' || action === 'restart') stop();
  if (action === 'start' || action === 'restart') runtime.startNodes([node]);
  runtime.advanceOneCommand();
  if (action !== 'status' && action !== 'is-active') return successResult();
  const isUp = runtime.isUp(node);
  const text =
    action === 'is-active'
      ? isUp
        ? 'active'
        : 'inactive'
      : `● ${unit}.service\n   Active: ${isUp ? 'active (running)' : 'inactive (dead)'}`;
  return { stdout: `${text}\n`, stderr: '', exitCode: isUp ? 0 : 3 };
}

export function hostCommands(host: DockerHost): Readonly<Record<string, ShellCommand>> {
  const cli =
    (name: string): ShellCommand =>
    (call) => {
      const route = routeFromHost(host, call.args);
      if ('node' in route) return host.cli(route.node, name, { ...call, args: route.args }, call.isStdoutTty);
      const result = errorResult(route.refusal);
      host.record(name, call.args, null, result, call.isCondition);
      return result;
    };
  const composeCommand: ShellCommand = (call) => compose(call, host);
  const dockerCommand: ShellCommand = (call) => {
    const index = call.args.findIndex((arg) => !arg.startsWith('-'));
    return call.args[index] === 'compose'
      ? compose({ ...call, args: call.args.slice(index + 1) }, host)
      : docker(call, host);
  };
  const runningSentinel = () =>
    host.runtime.deployment.sentinels.find(({ name }) => host.runtime.isUp(name))?.name ?? null;
  const placeholders = UNSIMULATED_PROGRAMS.map((name): [string, ShellCommand] => [
    name,
    ({ args }: CommandCall) => {
      host.unsimulated.push([name, ...args.slice(0, 1)].join(' '));
      return successResult();
    },
  ]);
  const placeholderByName = new Map(placeholders);
  return {
    ...Object.fromEntries(placeholders),
    make: async (call) => {
      const result = await make(call);
      if (result === null) return placeholderByName.get('make')!(call);
      // Add only a failure of make itself to the command history: the commands of its recipes are recorded
      // separately.
      if (result.stderr.startsWith('make: ***'))
        host.record('make', call.args, null, result, call.isCondition);
      return result;
    },
    docker: host.withRecording('docker', dockerCommand),
    podman: host.withRecording('docker', dockerCommand),
    'docker-compose': host.withRecording('docker compose', composeCommand),
    'podman-compose': host.withRecording('docker compose', composeCommand),
    'redis-cli': cli('redis-cli'),
    'valkey-cli': cli('valkey-cli'),
    'at-the-master': cliAtNode(host, () => host.master()),
    'at-a-sentinel': cliAtNode(host, runningSentinel),
    kubectl: host.withRecording('kubectl', (call) =>
      (host.runtime.deployment.kubernetes ? kubectlOnPods : kubectl)(call, host),
    ),
    systemctl: host.withRecording('systemctl', ({ args }) => {
      const { rest } = parseOptions(args, 'n', true);
      return systemctl(host, rest[0] ?? '', rest[1] ?? '');
    }),
    service: host.withRecording('service', ({ args: [unit = '', action = ''] }) =>
      systemctl(host, action, unit),
    ),
    ping: host.withRecording(
      'ping',
      ping(host, () => undefined),
    ),
    sleep: sleep(host),
    date: date(host),
    tar,
    sudo: wrapperCommand('u g user group'),
    nohup: wrapperCommand(''),
    timeout: wrapperCommand('k s kill-after signal', 1),
    watch: async ({ args, run }) => {
      const { rest } = parseOptions(args, 'n interval');
      host.waitUntilSettled();
      return run(rest.join(' '));
    },
    [LOOP_GUARD_COMMAND]: () => {
      host.loopIterations++;
      const isSettled = host.loopIterations > 5 && host.isSettled();
      return isSettled || host.loopIterations > MAX_LOOP_ITERATIONS ? errorResult('', 1) : successResult();
    },
    kill: () => successResult(),
    jobs: () => successResult(),
    ssh: async ({ args, run }) => {
      const { rest } = parseOptions(args, 'i p l o');
      return rest.length > 1 ? run(rest.slice(1).join(' ')) : successResult();
    },
  };
}
