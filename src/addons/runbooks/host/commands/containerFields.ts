/**
 * The state, status text and template fields that `docker ps` and `docker inspect` report for a container.
 */
import { processOf } from '../../../../simulation/run/nodeRoles.ts';
import { commandLineOf, healthOf, type RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import { hostClockMs } from '../shell/hostClock.ts';

/** Formats a duration as Docker does, such as `About a minute`. */
function formatDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 1) return 'Less than a second';
  if (seconds === 1) return '1 second';
  if (seconds < 60) return `${seconds} seconds`;
  const minutes = Math.floor(seconds / 60);
  if (minutes === 1) return 'About a minute';
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.round(minutes / 60);
  return hours === 1 ? 'About an hour' : `${hours} hours`;
}

/**
 * Returns Docker's state for a container. A container that waits for a restart is `restarting`, not `exited`.
 */
export function containerStateOf(
  container: RunningContainer,
): 'paused' | 'running' | 'restarting' | 'exited' {
  if (container.state.isRunning) return container.state.isPaused ? 'paused' : 'running';
  return container.state.restartAtUs === null ? 'exited' : 'restarting';
}

/** Returns the STATUS column of `docker ps`. */
export function containerStatusOf(container: RunningContainer, host: DockerHost): string {
  const { runtime } = host;
  const sinceEnd = formatDuration(runtime.nowMs - runtime.toMs(container.state.endedUs));
  if (containerStateOf(container) === 'restarting')
    return `Restarting (${container.state.exitCode}) ${sinceEnd} ago`;
  if (!container.state.isRunning) return `Exited (${container.state.exitCode}) ${sinceEnd} ago`;
  const uptime = formatDuration(runtime.nowMs - runtime.toMs(container.state.startedUs));
  if (container.state.isPaused) return `Up ${uptime} (Paused)`;
  const status = healthOf(container);
  return status === null
    ? `Up ${uptime}`
    : `Up ${uptime} (${status === 'starting' ? 'health: ' : ''}${status})`;
}

const COMMAND_WIDTH = 20;

/** The COMMAND column of `docker ps`. */
function commandOf(container: RunningContainer): string {
  const text = commandLineOf(container).join(' ');
  return `"${text.length > COMMAND_WIDTH ? `${text.slice(0, COMMAND_WIDTH - 1)}…` : text}"`;
}

function portsOf({ service }: RunningContainer): string {
  return service.ports
    .filter(({ published }) => published !== null)
    .map(({ address, published, target }) => `${address ?? '0.0.0.0'}:${published}->${target}/tcp`)
    .join(', ');
}

/** Returns a container's current IP address. Empty if the container is not running. */
export function containerAddressOf(container: RunningContainer, { runtime }: DockerHost): string {
  const [node] = container.nodes;
  if (!container.state.isRunning || runtime.attachmentOf(container) === null) return '';
  if (node === undefined) return [...container.place.addresses.values()][0]?.address ?? '';
  const { world } = runtime.simulation.cluster;
  return world.state.machines[processOf(runtime.simulation.cluster, node).machine]!.address;
}

/** Returns the value of `{{json .State.Health}}`. Null if the container has no health check. */
export function healthDetailsOf({ check, state }: RunningContainer): object | null {
  const { status: Status, failingStreak: FailingStreak, last } = state.health;
  const Log = last === null ? [] : [{ ExitCode: last.exitCode, Output: last.output }];
  return check === null ? null : { Status, FailingStreak, Log };
}

/** Returns the `State.Health` fields. Empty if the container has no health check. */
function healthFields(container: RunningContainer): Record<string, string> {
  const details = healthDetailsOf(container);
  if (details === null) return {};
  const entries = Object.entries(details).map(([name, value]): [string, string] => [
    `State.Health.${name}`,
    typeof value === 'object' ? JSON.stringify(value) : String(value),
  ]);
  return { 'State.Health': JSON.stringify(details), ...Object.fromEntries(entries) };
}

/** Returns the restart policy in the format of `docker inspect`. */
export function restartPolicyOf({ service: { restart } }: RunningContainer) {
  return { Name: restart.name, MaximumRetryCount: restart.retriesMax };
}

export function containerFieldsOf(container: RunningContainer, host: DockerHost): Record<string, string> {
  const status = containerStateOf(container);
  const isRunning = container.state.isRunning;
  const { name, retriesMax } = container.service.restart;
  const image = container.service.image || `${host.runtime.project?.name}-${container.service.name}`;
  return {
    ID: container.id,
    Id: container.id,
    Names: container.name,
    Name: `/${container.name}`,
    Image: image,
    Status: containerStatusOf(container, host),
    State: status,
    Ports: portsOf(container),
    Service: container.service.name,
    Command: commandOf(container),
    'State.Status': status,
    'State.Running': String(status !== 'exited'),
    'State.Paused': String(container.state.isPaused),
    'State.OOMKilled': String(container.state.isOutOfMemory),
    'State.Restarting': String(status === 'restarting'),
    ...healthFields(container),
    'State.ExitCode': String(isRunning ? 0 : container.state.exitCode),
    'State.StartedAt': new Date(
      hostClockMs(host, host.runtime.toMs(container.state.startedUs)),
    ).toISOString(),
    'Config.Image': image,
    'Config.Hostname': container.place.hostname,
    IPAddress: containerAddressOf(container, host),
    RestartCount: String(container.state.restarts),
    'json HostConfig.RestartPolicy': JSON.stringify(restartPolicyOf(container)),
    'HostConfig.RestartPolicy': `{${name} ${retriesMax}}`,
    'HostConfig.RestartPolicy.Name': name,
    'HostConfig.RestartPolicy.MaximumRetryCount': String(retriesMax),
  };
}
