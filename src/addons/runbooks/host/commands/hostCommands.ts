/** The commands available in the shell of the simulated Docker host. */

import { operatorCredentials } from '../../../../domain/deployment/credentials.ts';
import { scriptCommand } from '../../../../util/text/shellCommand.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type GapReach, UNSIMULATED_PROGRAMS } from '../gaps.ts';
import { parseOptions, type ShellCommand, successResult } from '../shell/hostCommand.ts';
import { standIn } from '../shell/standIn.ts';
import { cliFromHost, routeFromHost } from './cliRouting.ts';
import { compose } from './compose.ts';
import { docker } from './docker.ts';
import { hostServer, systemctl } from './hostServers.ts';
import { kubectl } from './kubectl/kubectl.ts';
import { make } from './make.ts';
import { ping } from './ping.ts';
import { restartProject } from './restartProject.ts';

/**
 * Creates an internal command such as `at-the-master`, for Redis commands in a runbook that do not say where
 * they go. Its argument is the port in the prompt, if there is one. The reader is taken to have logged in.
 */
const cliAtNode =
  (host: DockerHost, defaultNode: () => string | null): ShellCommand =>
  (call) => {
    const { redis, sentinels } = host.runtime.deployment;
    const nodes = [...redis, ...sentinels];
    const route = call.args.length === 0 ? null : routeFromHost(host, ['-p', ...call.args]);
    const name = route !== null && 'node' in route && call.args[0] !== '6379' ? route.node : defaultNode();
    const node = nodes.find((each) => each.name === name);
    const reason = 'the document does not say which node the commands go to';
    if (node === undefined) return host.notFollowed(reason, 'data');
    host.notFollowed(reason, 'detail', true);
    const { user, password } = operatorCredentials(node);
    const login = [
      ...(user === null ? [] : ['--user', user]),
      ...(password === null ? [] : ['-a', password]),
    ];
    return host.cli(
      node.name,
      'redis-cli',
      { ...call, args: ['-p', String(node.config.port), ...login] },
      true,
    );
  };

/** The command that replaces a line that cannot be run. It takes the reason and the reach of the gap. */
export const NOT_FOLLOWED_COMMAND = 'not-followed';
/** The command that stands for "wait a moment" in a runbook. */
export const SETTLE_COMMAND = 'wait-until-settled';
/** The command that brings the project up again after a clean-up. */
export const RESTART_COMMAND = 'restart-the-project';

export function hostCommands(host: DockerHost): Readonly<Record<string, ShellCommand>> {
  const cli = (name: string) => host.withGapUse((call) => cliFromHost(host, name, call));
  const composeCommand: ShellCommand = (call) => compose(call, host);
  const dockerCommand: ShellCommand = (call) => {
    const index = call.args.findIndex((arg) => !arg.startsWith('-'));
    return call.args[index] === 'compose'
      ? compose({ ...call, args: call.args.slice(index + 1) }, host)
      : docker(call, host);
  };
  const runningSentinel = () =>
    host.runtime.deployment.sentinels.find(({ name }) => host.runtime.isUp(name))?.name ?? null;
  const servers = ['redis-server', 'redis-sentinel', 'valkey-server', 'valkey-sentinel'];
  return {
    ...Object.fromEntries(UNSIMULATED_PROGRAMS.map((name) => [name, standIn(host, name)])),
    ...Object.fromEntries(
      servers.map((name) => [name, host.withRecording('redis-server', hostServer(host, name))]),
    ),
    make: (call) => make(call, host),
    docker: host.withRecording('docker', dockerCommand),
    podman: host.withRecording('docker', dockerCommand),
    'docker-compose': host.withRecording('docker compose', composeCommand),
    'podman-compose': host.withRecording('docker compose', composeCommand),
    'redis-cli': cli('redis-cli'),
    'valkey-cli': cli('valkey-cli'),
    'at-the-master': cliAtNode(host, () => host.master()),
    'at-a-sentinel': cliAtNode(host, runningSentinel),
    kubectl: host.withRecording('kubectl', (call) => kubectl(call, host)),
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
    winpty: ({ args, run, stdin }) => run(scriptCommand(args), stdin),
    ...Object.fromEntries(['tput', 'stty', 'clear'].map((name) => [name, () => successResult()])),
    watch: async ({ args, run }) => {
      const { rest } = parseOptions(args, 'n interval');
      host.waitUntilSettled();
      return run(rest.join(' '));
    },
    [NOT_FOLLOWED_COMMAND]: ({ args: [reason = '', reach] }) => host.notFollowed(reason, reach as GapReach),
    [RESTART_COMMAND]: () => {
      restartProject(host, true);
      return successResult();
    },
    [SETTLE_COMMAND]: () => {
      host.waitUntilSettled();
      return successResult();
    },
    ssh: async ({ args, run }) => {
      const { rest } = parseOptions(args, 'i p l o');
      return rest.length > 1 ? run(rest.slice(1).join(' ')) : successResult();
    },
  };
}
