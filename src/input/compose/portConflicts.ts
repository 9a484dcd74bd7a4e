/**
 * Reports published ports that keep a container from starting: a host port that is already taken, or an
 * address that the host does not have.
 */
import { addError, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import type { ComposeProject, ComposeService, PublishedPort } from './composeProject.ts';

/**
 * Whether a service has swarm placement rules. Such services may run on different machines, so their ports
 * need not conflict.
 */
function hasPlacement({ yaml }: ComposeService): boolean {
  return child(child(yaml, 'deploy'), 'placement') !== undefined;
}

function portsConflict(one: PublishedPort, other: PublishedPort): boolean {
  if (one.published === null || one.published !== other.published) return false;
  if (one.isOneOfRange === true || other.isOneOfRange === true) return false;
  const isWildcard = ({ address }: PublishedPort) => address === null || address === '0.0.0.0';
  return isWildcard(one) || isWildcard(other) || one.address === other.address;
}

function portsPosition({ yaml, at }: ComposeService) {
  return child(yaml, 'ports')?.at ?? at;
}

/**
 * Warns if several containers of one service publish the same host port. Not an error, because a swarm would
 * route the port to all of them.
 */
function warnOfSharedPort(service: ComposeService, problems: Problems): void {
  const { name, count, ports } = service;
  const taken = ports.find(({ published, isOneOfRange }) => published !== null && isOneOfRange !== true);
  if (count < 2 || taken === undefined) return;
  const last = taken.published! + count - 1;
  addWarning(
    problems,
    portsPosition(service),
    `docker compose up starts only ${name}-1, because only one container can use host port ${taken.published}`,
    {
      shown: `${taken.published}:${taken.target}`,
      expected: 'a different host port for each container',
      hint: `publish "${taken.published}-${last}:${taken.target}", or publish no port (other containers do not need one)`,
      rule: 'does-not-start',
    },
  );
}

/**
 * Reports a port published on a container's static address. Docker listens on the host, which does not have
 * that address.
 */
function reportContainerAddress(
  service: ComposeService,
  services: readonly ComposeService[],
  problems: Problems,
): void {
  const fixed = new Set(services.flatMap(({ networks }) => networks.map(({ address }) => address)));
  const invalid = service.ports.find(({ address }) => address !== null && fixed.has(address));
  if (invalid === undefined) return;
  const { address, published, target } = invalid;
  const text = `${service.name} does not start: Docker cannot publish a port on ${address}, which belongs to a container and not to the host`;
  addError(problems, portsPosition(service), text, {
    shown: `${address}:${published ?? ''}:${target}`,
    expected: 'an address of the host, or no address to publish on all interfaces',
    hint: `use "${published ?? target}:${target}"`,
  });
}

/**
 * Checks the published ports of a service. Call it only for services that run a Redis server or Sentinel,
 * because only their failure to start affects failovers.
 */
export function reportPortConflicts(
  service: ComposeService,
  { services }: ComposeProject,
  problems: Problems,
): void {
  if (hasPlacement(service)) return;
  reportContainerAddress(service, services, problems);
  warnOfSharedPort(service, problems);
  const earlier = services.slice(
    0,
    services.findIndex(({ name }) => name === service.name),
  );
  for (const other of earlier) {
    const taken = service.ports.find((port) => other.ports.some((each) => portsConflict(each, port)));
    if (taken === undefined || hasPlacement(other)) continue;
    const text = `${service.name} does not start: host port ${taken.published} is already used by ${other.name}`;
    addError(problems, portsPosition(service), text, {
      shown: `${taken.published}:${taken.target}`,
      expected: 'a different host port for each container',
      hint: `publish another port, or none (other containers reach ${service.name} without one)`,
    });
    return;
  }
}
