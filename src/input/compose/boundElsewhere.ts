/** A configuration that was written for a machine may bind its server to an address that no container of the project has. */
import { isLoopback } from '../../../models/network/address.ts';
import { neededAddresses } from '../../domain/deployment/bind.ts';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import { isFrom } from '../../domain/deployment/versions.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import type { Place } from './placing.ts';
import type { ComposeProject } from './project.ts';
import { isInside } from './reading/subnets.ts';

/** Where Docker picks the subnets of a machine from. */
const POOLS = ['172.16.0.0/12', '192.168.0.0/16'];

/** A subnet that it picks there has 16 times 256 addresses at least, and few containers get the first of them. */
function mayBePicked(address: string): boolean {
  return POOLS.some((pool) => isInside(address, pool)) && Number(address.split('.')[2]) % 16 === 0;
}

function mayHave({ addresses }: Place, address: string, { networks }: ComposeProject): boolean {
  if (!/^\d+(?:\.\d+){3}$/.test(address) || address === '0.0.0.0' || isLoopback(address)) return true;
  return [...addresses].some(([name, own]) => {
    const { subnet, isExternal, isOverlay } = networks.get(name)!;
    if (own.isFixed) return own.address === address;
    if (subnet !== null) return isInside(address, subnet);
    return isExternal || isOverlay || mayBePicked(address);
  });
}

export function reportBoundElsewhere(
  { node, places }: RedisDraft | SentinelDraft,
  place: Place,
  project: ComposeProject,
  problems: Problems,
): void {
  const line = places.get('bind');
  if (line === undefined || place.addresses.size === 0) return;
  const needed = neededAddresses(line);
  const foreign = needed.filter(({ text }) => !mayHave(place, text, project));
  const [first] = foreign;
  // Before 6.2 a server did without an address that is not there.
  if (first === undefined || (foreign.length < needed.length && !isFrom(node.server, '6.2'))) return;
  const text = `${place.service.name} does not start: it is to listen at ${first.text}, an address that its container does not have`;
  addError(problems, { ...line.at, column: first.column }, text, {
    found: line.text,
    expected: 'an address of the container',
    hint: 'bind 0.0.0.0: who reaches a container is a matter of its networks and published ports',
  });
}
