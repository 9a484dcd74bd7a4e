/** After an error about a name: which one was meant, or where it is known. */

import type { DockerRuntime } from '../../experiment/host/containers/site.ts';
import { suggestion } from '../../util/parsing/nearest.ts';

function containerHint(name: string, { boxes }: DockerRuntime): string {
  const ofService = boxes.find(({ service, isRemoved }) => service.name === name && !isRemoved);
  if (ofService !== undefined) return `${name} is a service; its container is ${ofService.name}`;
  return suggestion(
    name,
    boxes.filter(({ isRemoved }) => !isRemoved).map((box) => box.name),
  );
}

function serviceHint(name: string, { boxes }: DockerRuntime): string {
  const ofContainer = boxes.find((box) => box.name === name);
  if (ofContainer !== undefined) return `${name} is a container; its service is ${ofContainer.service.name}`;
  return suggestion(name, [...new Set(boxes.map(({ service }) => service.name))]);
}

/** Names of the network of the containers lead nowhere on the host, as with a real Docker. */
function hostNameHint(name: string, site: DockerRuntime): string {
  const box = site.boxes.find(({ service, nodes }) => service.name === name || nodes.includes(name));
  // While it is stopped nobody knows it; pods are not Docker's.
  if (box === undefined || !site.isRunning(box) || site.project === null) return '';
  return `only containers know the name ${name}: docker exec ${box.name} redis-cli …`;
}

const HINTS: readonly (readonly [RegExp, (name: string, site: DockerRuntime) => string])[] = [
  [/No such container: (\S+)/, containerHint],
  [/no such service: (\S+)/, serviceHint],
  [/^redis-cli[\s\S]*\nCould not connect to Redis at (\S+):\d+: Name or service not known/, hostNameHint],
];

/** What helps whoever typed this line and reads this error, or an empty text. */
export function hintFor(line: string, stderr: string, site: DockerRuntime): string {
  for (const [pattern, hint] of HINTS) {
    const name = pattern.exec(`${line.trim()}\n${stderr}`)?.[1];
    if (name !== undefined) return hint(name, site);
  }
  return '';
}
