/** Hints for errors about unknown container, service and host names in `sentinelsim shell`. */

import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import type { DockerRuntime } from '../host/containers/dockerRuntime.ts';

function containerHint(name: string, { containers }: DockerRuntime): string {
  const match = containers.find(({ service, state }) => service.name === name && !state.isRemoved);
  if (match !== undefined) return `${name} is a service; its container is ${match.name}`;
  return typoSuggestion(
    name,
    containers.filter(({ state }) => !state.isRemoved).map((container) => container.name),
  );
}

function serviceHint(name: string, { containers }: DockerRuntime): string {
  const match = containers.find((container) => container.name === name);
  if (match !== undefined) return `${name} is a container; its service is ${match.service.name}`;
  return typoSuggestion(name, [...new Set(containers.map(({ service }) => service.name))]);
}

/** Explains that container hostnames do not resolve on the Docker host, as with real Docker. */
function hostNameHint(name: string, runtime: DockerRuntime): string {
  const container = runtime.containers.find(
    ({ service, nodes }) => service.name === name || nodes.includes(name),
  );
  // No hint for a stopped container, whose hostname resolves nowhere, or for pods, which `docker exec` cannot
  // reach.
  if (container === undefined || !container.state.isRunning || runtime.project === null) return '';
  return `${name} resolves only inside containers; use docker exec ${container.name} redis-cli …`;
}

const HINTS: readonly (readonly [RegExp, (name: string, runtime: DockerRuntime) => string])[] = [
  [/No such container: (\S+)/, containerHint],
  [/no such service: (\S+)/, serviceHint],
  [/^redis-cli[\s\S]*\nCould not connect to Redis at (\S+):\d+: Name or service not known/, hostNameHint],
];

/** Returns a hint for a command line and its error output. Empty if there is none. */
export function hintFor(line: string, stderr: string, runtime: DockerRuntime): string {
  for (const [pattern, hint] of HINTS) {
    const name = pattern.exec(`${line.trim()}\n${stderr}`)?.[1];
    if (name !== undefined) return hint(name, runtime);
  }
  return '';
}
