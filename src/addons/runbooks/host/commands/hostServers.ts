/** Simulates servers that run directly on the host: `systemctl`, `service` and `redis-server FILE`. */

import { posix } from 'node:path';
import type { DockerHost } from '../dockerHost.ts';
import { type CommandResult, errorResult, type ShellCommand, successResult } from '../shell/hostCommand.ts';
import { shownCall } from './shownCall.ts';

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

export function systemctl(host: DockerHost, action: string, unit: string): CommandResult {
  const { runtime } = host;
  if (!/redis|valkey|sentinel/.test(unit)) {
    if (!/^(?:daemon-reload|enable|disable)$/.test(action))
      host.notSimulated(shownCall(['systemctl', action, unit].filter(Boolean)).join(' '));
    return successResult();
  }
  if (runtime.hasContainers)
    return host.notFollowed(`the deployment runs in containers, and not as the service ${unit}`, 'output');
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

/** Simulates `redis-server FILE` and `redis-sentinel FILE`. A node that already runs counts as started by it. */
export const hostServer =
  (host: DockerHost, program: string): ShellCommand =>
  ({ args }) => {
    const { runtime } = host;
    const { redis, sentinels } = runtime.deployment;
    const [path = ''] = args;
    const port = Number(args[args.indexOf('--port') + 1]);
    const ending = `/${posix.normalize(path).replace(/^(?:\.\.\/)+/, '')}`;
    const nodes = runtime.hasContainers ? [] : [...redis, ...sentinels];
    const candidates = [
      nodes.filter(({ at }) => posix.resolve(at.file).endsWith(ending)),
      nodes.filter(({ at }) => posix.basename(at.file) === posix.basename(path)),
      nodes.filter(({ config }) => config.port === port),
    ];
    const node = candidates.find((each) => each.length === 1)?.[0];
    if (node === undefined)
      return host.notFollowed(
        `this ${program} is not part of the deployment`,
        args.includes('--version') ? 'output' : 'state',
      );
    runtime.startNodes([node.name]);
    runtime.advanceOneCommand();
    return successResult();
  };
