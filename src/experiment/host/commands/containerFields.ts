/** What Docker says of a container: its state, in words and field by field. */
import { processOf } from '../../../simulation/run/roles.ts';
import type { RunningContainer } from '../containers/box.ts';
import type { DockerHost } from '../dockerHost.ts';
import { clockMs } from './tools.ts';

/** `About a minute`, as Docker says it. */
function spanOf(ms: number): string {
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

/** One that waits for its next start counts among those that run. */
export function stateOf(
  box: RunningContainer,
  { site }: DockerHost,
): 'paused' | 'running' | 'restarting' | 'exited' {
  if (site.isRunning(box)) return box.isPaused ? 'paused' : 'running';
  return box.restarts.atMs === null ? 'exited' : 'restarting';
}

/** `health`: as it was when somebody last looked. */
export function statusOf(box: RunningContainer, host: DockerHost): string {
  const { site, health } = host;
  const sinceEnd = spanOf(site.nowMs - box.endedMs);
  if (stateOf(box, host) === 'restarting') return `Restarting (${box.exitCode}) ${sinceEnd} ago`;
  if (!site.isRunning(box)) return `Exited (${box.exitCode}) ${sinceEnd} ago`;
  const since = spanOf(site.nowMs - box.startedMs);
  if (box.isPaused) return `Up ${since} (Paused)`;
  const status = health.statusOf(box);
  return status === null
    ? `Up ${since}`
    : `Up ${since} (${status === 'starting' ? 'health: ' : ''}${status})`;
}

function portsOf({ service }: RunningContainer): string {
  return service.ports
    .filter(({ published }) => published !== null)
    .map(({ address, published, target }) => `${address ?? '0.0.0.0'}:${published}->${target}/tcp`)
    .join(', ');
}

/** What a container's address is now; empty while it does not run. */
export function addressOf(box: RunningContainer, { site }: DockerHost): string {
  const [node] = box.nodes;
  if (!site.isRunning(box)) return '';
  if (node === undefined) return [...box.place.addresses.values()][0]?.address ?? '';
  const { world } = site.play.cluster;
  return world.state.machines[processOf(site.play.cluster, node).machine]!.address;
}

/** None: the container has no health check. */
function healthFields(box: RunningContainer, { health }: DockerHost): Record<string, string> {
  const details = health.detailsOf(box);
  if (details === null) return {};
  const each = Object.entries(details).map(([name, value]): [string, string] => [
    `State.Health.${name}`,
    typeof value === 'object' ? JSON.stringify(value) : String(value),
  ]);
  return { 'State.Health': JSON.stringify(details), ...Object.fromEntries(each) };
}

/** As `docker inspect` has it. */
export function policyOf({ service: { restart } }: RunningContainer) {
  return { Name: restart.name, MaximumRetryCount: restart.retriesMax };
}

export function fieldsOf(box: RunningContainer, host: DockerHost): Record<string, string> {
  const status = stateOf(box, host);
  const isRunning = host.site.isRunning(box);
  const { name, retriesMax } = box.service.restart;
  return {
    ID: box.id,
    Id: box.id,
    Names: box.name,
    Name: `/${box.name}`,
    Image: box.service.image,
    Status: statusOf(box, host),
    State: status,
    Ports: portsOf(box),
    Service: box.service.name,
    Command: '"docker-entrypoint.s…"',
    'State.Status': status,
    'State.Running': String(status !== 'exited'),
    'State.Paused': String(box.isPaused),
    'State.OOMKilled': String(box.isOutOfMemory),
    'State.Restarting': String(status === 'restarting'),
    ...healthFields(box, host),
    'State.ExitCode': String(isRunning ? 0 : box.exitCode),
    'State.StartedAt': new Date(clockMs(host, box.startedMs)).toISOString(),
    'Config.Image': box.service.image,
    'Config.Hostname': box.place.hostname,
    IPAddress: addressOf(box, host),
    RestartCount: String(box.restarts.count),
    'json HostConfig.RestartPolicy': JSON.stringify(policyOf(box)),
    'HostConfig.RestartPolicy': `{${name} ${retriesMax}}`,
    'HostConfig.RestartPolicy.Name': name,
    'HostConfig.RestartPolicy.MaximumRetryCount': String(retriesMax),
  };
}
