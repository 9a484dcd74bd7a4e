/** A port of the host leads to one container: Docker does not start the next one that publishes it, nor one at an address of nobody. */
import { addError, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeProject, ComposeService, PublishedPort } from './project.ts';

/** Those of a swarm may be on different machines. */
function isPlaced({ yaml }: ComposeService): boolean {
  return child(child(yaml, 'deploy'), 'placement') !== undefined;
}

function clash(one: PublishedPort, other: PublishedPort): boolean {
  if (one.published === null || one.published !== other.published) return false;
  if (one.isOneOfRange === true || other.isOneOfRange === true) return false;
  const isAll = ({ address }: PublishedPort) => address === null || address === '0.0.0.0';
  return isAll(one) || isAll(other) || one.address === other.address;
}

function portsAt({ yaml, at }: ComposeService) {
  return child(yaml, 'ports')?.at ?? at;
}

/** In a swarm, which the file may be for as well, a port leads to all of them. */
function warnOfOwnPort(service: ComposeService, problems: Problems): void {
  const { name, count, ports } = service;
  const taken = ports.find(({ published, isOneOfRange }) => published !== null && isOneOfRange !== true);
  if (count < 2 || taken === undefined) return;
  const last = taken.published! + count - 1;
  addWarning(
    problems,
    portsAt(service),
    `docker compose up starts ${name}-1 alone: the others do not get port ${taken.published} of the host, which it has`,
    {
      found: `${taken.published}:${taken.target}`,
      expected: 'a port of the host for each container',
      hint: `publish "${taken.published}-${last}:${taken.target}", or no port: other containers reach them without`,
      rule: 'does-not-start',
    },
  );
}

/** Docker listens at the address for the container, and the host has none that a container has. */
function reportNoAddress(
  service: ComposeService,
  services: readonly ComposeService[],
  problems: Problems,
): void {
  const fixed = new Set(services.flatMap(({ networks }) => networks.map(({ address }) => address)));
  const lost = service.ports.find(({ address }) => address !== null && fixed.has(address));
  if (lost === undefined) return;
  const { address, published, target } = lost;
  const text = `${service.name} does not start: Docker cannot publish a port at ${address}, an address of a container, which the host does not have`;
  addError(problems, portsAt(service), text, {
    found: `${address}:${published ?? ''}:${target}`,
    expected: 'an address of the host, or none: then it is published at all of them',
    hint: `"${published ?? target}:${target}"`,
  });
}

/** `service` has a node: one that does not start is missing in every failover. */
export function reportUnpublishable(
  service: ComposeService,
  { services }: ComposeProject,
  problems: Problems,
): void {
  if (isPlaced(service)) return;
  reportNoAddress(service, services, problems);
  warnOfOwnPort(service, problems);
  const before = services.slice(
    0,
    services.findIndex(({ name }) => name === service.name),
  );
  for (const other of before) {
    const taken = service.ports.find((port) => other.ports.some((each) => clash(each, port)));
    if (taken === undefined || isPlaced(other)) continue;
    const text = `${service.name} does not start: port ${taken.published} of the host is taken by ${other.name}`;
    addError(problems, portsAt(service), text, {
      found: `${taken.published}:${taken.target}`,
      expected: 'a port of the host for each container',
      hint: `publish another port, or none: other containers reach ${service.name} without`,
    });
    return;
  }
}
