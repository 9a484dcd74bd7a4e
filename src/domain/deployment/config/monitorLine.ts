/** Builds the `sentinel monitor` line that hints suggest. */

import { isNumeric } from '../../../../models/network/address.ts';
import { HOST_NETWORK } from '../../../../models/network/membership.ts';
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../../models/tls.ts';
import { type Addressing, fixedAddressOf, machineOf, resolveNode } from '../addressResolution.ts';
import type { DeploymentNode, RedisNode, SentinelNode } from '../deployment.ts';
import { addressPlaceholder, withoutInvented } from '../inventedValues.ts';
import { resolvesHostnamesOnce } from '../versions/versions.ts';

/** 127.0.0.1 if all nodes share a machine, else the address or name that the files give the master. */
function hostOf(
  master: string,
  sentinel: string,
  nodes: readonly DeploymentNode[],
  addressing: Addressing,
): string {
  const { wiring } = addressing;
  const machine = machineOf(master, wiring);
  if (nodes.every(({ name }) => machineOf(name, wiring) === machine)) return '127.0.0.1';
  if (machine === HOST_NETWORK)
    return machineOf(sentinel, wiring) === machine ? '127.0.0.1' : addressPlaceholder('the Docker host');
  // Docker gives such a container another address on another machine, but the same name.
  if ([...(wiring.dynamicAddresses?.values() ?? [])].flat(2).includes(master)) return machine;
  const address = fixedAddressOf(machine, addressing) ?? machine;
  if (!wiring.invented?.has(address)) return address;
  const named = nodes
    .flatMap((node) => (node.kind === 'redis' && node.config.replicaof) || [])
    .find((to) => !isNumeric(to.host) && resolveNode(to, sentinel, nodes, addressing) === master);
  return withoutInvented(named?.host ?? addressPlaceholder(machine), wiring);
}

/** `advice` is the line, with `resolve-hostnames` if that is needed. */
export function suggestMonitorLine(
  { name: sentinel, config, server }: SentinelNode,
  { name, quorum }: Pick<MonitoredMaster, 'name' | 'quorum'>,
  master: RedisNode,
  nodes: readonly DeploymentNode[],
  addressing: Addressing,
): { readonly line: string; readonly advice: string } {
  const host = hostOf(master.name, sentinel, nodes, addressing);
  const line = `sentinel monitor ${name} ${host} ${servicePortOf(master.config)} ${quorum}`;
  const isName = !isNumeric(host) && !host.includes(' ');
  const canResolve = !isName || config.resolveHostnames || resolvesHostnamesOnce(server);
  return { line, advice: canResolve ? line : `${line}, with sentinel resolve-hostnames yes above it` };
}
