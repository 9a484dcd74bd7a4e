/** Builds the `sentinel monitor` line that hints suggest. */

import { isNumeric } from '../../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../../models/tls.ts';
import { type Addressing, fixedAddressOf, machineOf } from '../addressResolution.ts';
import type { RedisNode, SentinelNode } from '../deployment.ts';
import { addressPlaceholder } from '../inventedValues.ts';
import { resolvesHostnamesOnce } from '../versions/versions.ts';

/** 127.0.0.1 for a master on the same machine, else the address that the files give it, else its hostname. */
function hostOf(master: string, sentinel: string, addressing: Addressing): string {
  const { wiring } = addressing;
  const machine = machineOf(master, wiring);
  if (machine === machineOf(sentinel, wiring)) return '127.0.0.1';
  if (machine === HOST_NETWORK) return addressPlaceholder('the Docker host');
  // Docker gives such a container another address on another machine, but the same name.
  if ([...(wiring.dynamicAddresses?.values() ?? [])].flat(2).includes(master)) return machine;
  const address = fixedAddressOf(machine, addressing) ?? machine;
  return wiring.invented?.has(address) ? addressPlaceholder(machine) : address;
}

/** `advice` is the line, with `resolve-hostnames` if that is needed. */
export function suggestMonitorLine(
  { name: sentinel, config, server }: SentinelNode,
  { name, quorum }: Pick<MonitoredMaster, 'name' | 'quorum'>,
  master: RedisNode,
  addressing: Addressing,
): { readonly line: string; readonly advice: string } {
  const host = hostOf(master.name, sentinel, addressing);
  const line = `sentinel monitor ${name} ${host} ${servicePortOf(master.config)} ${quorum}`;
  const isName = host === machineOf(master.name, addressing.wiring) && !isNumeric(host);
  const canResolve = !isName || config.resolveHostnames || resolvesHostnamesOnce(server);
  return { line, advice: canResolve ? line : `${line}, with sentinel resolve-hostnames yes above it` };
}
