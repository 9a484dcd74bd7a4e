/**
 * Reports a `bind` directive with an address that the container does not have, typical of a configuration
 * written for a physical host.
 */

import { isLoopback } from '../../../models/network/address.ts';
import { requiredBindAddresses } from '../../domain/deployment/config/bindDirective.ts';
import { shownConfLine } from '../../domain/deployment/config/shownConfLine.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { ComposeProject } from './composeProject.ts';
import { isInSubnet } from './parser/subnets.ts';
import type { ServiceInstance } from './serviceInstances.ts';

/** Docker's default address pools for subnets. */
const DEFAULT_POOLS = ['172.16.0.0/12', '192.168.0.0/16'];

/**
 * Whether Docker could assign the address on a default subnet. Those subnets are /20 or larger and a small
 * project uses only the first 256 addresses, so the third octet is a multiple of 16.
 */
export function mayBeAssigned(address: string): boolean {
  return DEFAULT_POOLS.some((pool) => isInSubnet(address, pool)) && Number(address.split('.')[2]) % 16 === 0;
}

function mayHaveAddress(
  { addresses }: ServiceInstance,
  address: string,
  { networks }: ComposeProject,
): boolean {
  if (!/^\d+(?:\.\d+){3}$/.test(address) || address === '0.0.0.0' || isLoopback(address)) return true;
  return [...addresses].some(([name, assigned]) => {
    const { subnet, isExternal, isOverlay } = networks.get(name)!;
    if (assigned.isFixed) return assigned.address === address;
    if (subnet !== null) return isInSubnet(address, subnet);
    return isExternal || isOverlay || mayBeAssigned(address);
  });
}

export function reportUnavailableBindAddress(
  { node, places }: RedisDraft | SentinelDraft,
  instance: ServiceInstance,
  project: ComposeProject,
  problems: Problems,
): void {
  const line = places.get('bind');
  if (line === undefined || instance.addresses.size === 0) return;
  const needed = requiredBindAddresses(line);
  const unavailable = needed.filter(({ text }) => !mayHaveAddress(instance, text, project));
  const [first] = unavailable;
  // Before 6.2, a server skips an unavailable address as long as it can bind another one.
  if (first === undefined || (unavailable.length < needed.length && !isVersionAtLeast(node.server, '6.2')))
    return;
  const text = `${instance.service.name} does not start: it binds to ${first.text}, which is not an address of its container`;
  addError(problems, { ...line.at, column: first.column }, text, {
    shown: shownConfLine(line),
    expected: 'an address of the container',
    hint: 'bind to the ipv4_address of the service',
  });
}
